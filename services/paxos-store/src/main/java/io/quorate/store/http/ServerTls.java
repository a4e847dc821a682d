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
import io.quorate.trunk.pem.Credentials;
import io.quorate.trunk.pem.RenewedTls;
import java.nio.file.Path;
import java.time.InstantSource;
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

  private final RenewedTls<SslContext> files;
  private final boolean namesClients;

  /**
   * Loads PEM files; throws IllegalArgumentException if one of them is wrong.
   *
   * @param trust null if clients need no certificate
   */
  public ServerTls(Path certificate, Path key, @Nullable Path trust) {
    this(new RenewedTls<>(certificate, key, trust, ServerTls::context), true);
  }

  private ServerTls(RenewedTls<SslContext> files, boolean namesClients) {
    this.files = files;
    this.namesClients = namesClients;
  }

  /** Checks certificates as this does, but no client has a {@linkplain #clientName name}. */
  public ServerTls withoutClientNames() {
    return new ServerTls(files, false);
  }

  private static SslContext context(Credentials of) {
    SslContextBuilder builder =
        SslContextBuilder.forServer(of.key(), of.chain())
            .sslProvider(SslProvider.JDK)
            .protocols("TLSv1.3", "TLSv1.2")
            .applicationProtocolConfig(BOTH_VERSIONS);
    if (!of.trusted().isEmpty()) {
      builder.trustManager(of.trusted()).clientAuth(ClientAuth.REQUIRE);
    }
    try {
      return builder.build();
    } catch (SSLException e) {
      throw new IllegalArgumentException("cannot set up TLS: " + e.getMessage(), e);
    }
  }

  /** Loads renewed files, and logs what an operator should fix, until it is interrupted. */
  void watch() {
    files.watch(InstantSource.system(), problem -> problem.ifPresent(LOG::warn));
  }

  void secure(Channel channel) {
    if (!namesClients) {
      channel.attr(CLIENT_NAME).set("");
    }
    channel.pipeline().addFirst(files.context().newHandler(channel.alloc()));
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
