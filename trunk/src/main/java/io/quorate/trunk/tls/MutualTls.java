package io.quorate.trunk.tls;

import io.netty.channel.Channel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/** TLS 1.3 in which both ends present a certificate. */
public final class MutualTls {

  private static final Duration EXPIRY_NOTICE = Duration.ofDays(14);

  /** How long the files may disagree while they are replaced one by one. */
  private static final Duration RENEWAL_TIME = Duration.ofSeconds(5);

  private record Loaded(SslContext client, SslContext server, Credentials credentials) {}

  private final int id;
  private final Path certificateFile;
  private final Path keyFile;
  private final Path trustFile;
  private volatile Loaded loaded;
  private List<String> loadedVersions;
  private @Nullable Instant failingSince;

  /** Loads the files; throws IllegalArgumentException if one of them is wrong. */
  public MutualTls(int id, Path certificateFile, Path keyFile, Path trustFile) {
    this.id = id;
    this.certificateFile = certificateFile;
    this.keyFile = keyFile;
    this.trustFile = trustFile;
    loadedVersions = versions();
    loaded = load();
  }

  private Loaded load() {
    List<X509Certificate> chain = PemFiles.chain(certificateFile, id);
    PrivateKey key = PemFiles.key(keyFile, chain.getFirst());
    List<X509Certificate> trusted = PemFiles.certificates(trustFile);
    // Peers move between hosts, so identifies() checks the id in place of the host name.
    return new Loaded(
        build(
            SslContextBuilder.forClient()
                .keyManager(key, chain)
                .endpointIdentificationAlgorithm(null),
            trusted),
        build(SslContextBuilder.forServer(key, chain).clientAuth(ClientAuth.REQUIRE), trusted),
        new Credentials(chain, trusted));
  }

  private List<String> versions() {
    return Stream.of(certificateFile, keyFile, trustFile).map(PemFiles::version).toList();
  }

  /**
   * Loads the files for later connections, if they have changed and are usable, and returns what an
   * operator should fix. Blocks; for one thread.
   */
  public Optional<String> refresh(Instant now) {
    return Stream.concat(reload(now).stream(), expiry(now).stream()).reduce((a, b) -> a + "; " + b);
  }

  private Optional<String> reload(Instant now) {
    List<String> versions = versions();
    try {
      if (!versions.equals(loadedVersions)) {
        Loaded next = load();
        if (loaded.credentials().isSelfTrusted() && !next.credentials().isSelfTrusted()) {
          throw new IllegalArgumentException(
              certificateFile + " is not signed by an authority in " + trustFile);
        }
        loaded = next;
        loadedVersions = versions;
      }
      failingSince = null;
      return Optional.empty();
    } catch (RuntimeException e) {
      failingSince = Objects.requireNonNullElse(failingSince, now);
      return now.isBefore(failingSince.plus(RENEWAL_TIME))
          ? Optional.empty()
          : Optional.of(
              "the TLS files cannot be reloaded, so the old certificates stay in use: "
                  + e.getMessage());
    }
  }

  private Optional<String> expiry(Instant now) {
    Instant own = loaded.credentials().chainEnd();
    Instant authority = loaded.credentials().authorityEnd();
    boolean isOwn = !authority.isBefore(own);
    Instant end = isOwn ? own : authority;
    return now.plus(EXPIRY_NOTICE).isBefore(end)
        ? Optional.empty()
        : Optional.of(
            "the TLS certificate in %s %s at %s; renew it"
                .formatted(
                    isOwn ? certificateFile : trustFile,
                    now.isAfter(end) ? "expired" : "expires",
                    end));
  }

  private static SslContext build(SslContextBuilder builder, List<X509Certificate> trusted) {
    try {
      return builder
          .sslProvider(SslProvider.JDK)
          .protocols("TLSv1.3")
          .trustManager(trusted)
          .build();
    } catch (SSLException e) {
      throw new IllegalArgumentException("cannot set up TLS: " + e.getMessage(), e);
    }
  }

  /** Adds TLS to a new channel. The caller limits how long the handshake may take. */
  public void secure(Channel channel, boolean outbound) {
    SslHandler handler = (outbound ? loaded.client() : loaded.server()).newHandler(channel.alloc());
    handler.setHandshakeTimeoutMillis(0);
    // A peer that does not read must not keep a closed channel open.
    handler.setCloseNotifyFlushTimeoutMillis(100);
    channel.pipeline().addFirst(handler);
  }

  /** Whether the other end of a secured channel presented a certificate for this id. */
  public static boolean identifies(Channel channel, int id) {
    try {
      var session = channel.pipeline().get(SslHandler.class).engine().getSession();
      return CertificateNames.identifies((X509Certificate) session.getPeerCertificates()[0], id);
    } catch (SSLPeerUnverifiedException e) {
      return false;
    }
  }
}
