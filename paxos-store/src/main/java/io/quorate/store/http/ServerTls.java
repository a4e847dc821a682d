package io.quorate.store.http;

import io.netty.channel.Channel;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.AttributeKey;
import io.quorate.trunk.tls.PemFiles;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A server's certificate and, if clients must show one, the authorities that sign theirs. */
public final class ServerTls {

  private static final Logger LOG = LoggerFactory.getLogger(ServerTls.class);
  private static final AttributeKey<String> CLIENT_NAME = AttributeKey.valueOf("quorate.client");

  private static final ApplicationProtocolConfig BOTH_VERSIONS =
      new ApplicationProtocolConfig(
          ApplicationProtocolConfig.Protocol.ALPN,
          ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
          ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
          ApplicationProtocolNames.HTTP_2,
          ApplicationProtocolNames.HTTP_1_1);

  private final Path certificate;
  private final Path key;
  private final @Nullable Path trust;
  private volatile SslContext context;
  private List<String> versions;
  private @Nullable String failure;

  /**
   * Loads PEM files; throws IllegalArgumentException if one of them is wrong.
   *
   * @param trust null if clients need no certificate
   */
  public ServerTls(Path certificate, Path key, @Nullable Path trust) {
    this.certificate = certificate;
    this.key = key;
    this.trust = trust;
    this.versions = versions();
    this.context = load();
  }

  private SslContext load() {
    List<X509Certificate> chain = PemFiles.certificates(certificate);
    SslContextBuilder builder =
        SslContextBuilder.forServer(PemFiles.key(key, chain.getFirst()), chain)
            .sslProvider(SslProvider.JDK)
            .protocols("TLSv1.3", "TLSv1.2")
            .applicationProtocolConfig(BOTH_VERSIONS);
    if (trust != null) {
      builder.trustManager(PemFiles.certificates(trust)).clientAuth(ClientAuth.REQUIRE);
    }
    try {
      return builder.build();
    } catch (SSLException e) {
      throw new IllegalArgumentException("cannot set up TLS: " + e.getMessage(), e);
    }
  }

  private List<String> versions() {
    return Stream.of(certificate, key, trust)
        .filter(Objects::nonNull)
        .map(PemFiles::version)
        .toList();
  }

  /** Loads renewed files for later connections, if they are usable. Blocks; for one thread. */
  public void refresh() {
    List<String> now = versions();
    if (now.equals(versions)) {
      return;
    }
    try {
      context = load();
      versions = now;
      failure = null;
    } catch (IllegalArgumentException e) {
      if (!Objects.equals(failure, e.getMessage())) {
        failure = e.getMessage();
        LOG.warn("the TLS files cannot be reloaded, so the old ones stay in use: {}", failure);
      }
    }
  }

  void secure(Channel channel) {
    channel.pipeline().addFirst(context.newHandler(channel.alloc()));
  }

  /** The common name in the certificate of a channel's client; empty if it has shown none. */
  public static String clientName(Channel channel) {
    String name = channel.attr(CLIENT_NAME).get();
    if (name == null) {
      name = readClientName(channel.pipeline().get(SslHandler.class));
      channel.attr(CLIENT_NAME).set(name);
    }
    return name;
  }

  private static String readClientName(@Nullable SslHandler tls) {
    if (tls == null) {
      return "";
    }
    try {
      LdapName subject = new LdapName(tls.engine().getSession().getPeerPrincipal().getName());
      return subject.getRdns().reversed().stream()
          .filter(part -> part.getType().equalsIgnoreCase("CN"))
          .map(part -> part.getValue().toString())
          .findFirst()
          .orElse("");
    } catch (SSLPeerUnverifiedException | InvalidNameException _) {
      return "";
    }
  }
}
