package io.quorate.trunk.tls;

import io.netty.channel.Channel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.quorate.net.tls.Credentials;
import io.quorate.net.tls.RenewedTls;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;

/** TLS 1.3 in which both ends present a certificate. */
public final class MutualTls {

  private record Contexts(SslContext client, SslContext server) {}

  private final RenewedTls<Contexts> files;

  /** True if a peer with the same trusted certificates would accept those in use. */
  private boolean isSelfTrusted;

  /** Loads the files; throws IllegalArgumentException if one of them is wrong. */
  public MutualTls(int id, Path certificateFile, Path keyFile, Path trustFile) {
    files =
        new RenewedTls<>(
            certificateFile,
            keyFile,
            trustFile,
            next -> {
              CertificateNames.require(next.chain().getFirst(), certificateFile, id);
              if (isSelfTrusted && !next.isSelfTrusted()) {
                throw new IllegalArgumentException(
                    certificateFile + " is not signed by an authority in " + trustFile);
              }
              Contexts contexts = contexts(next);
              isSelfTrusted = next.isSelfTrusted();
              return contexts;
            });
  }

  public RenewedTls<?> files() {
    return files;
  }

  private static Contexts contexts(Credentials of) {
    // Peers move between hosts, so identifies() checks the id in place of the host name.
    return new Contexts(
        build(
            SslContextBuilder.forClient()
                .keyManager(of.key(), of.chain())
                .endpointIdentificationAlgorithm(null),
            of.trusted()),
        build(
            SslContextBuilder.forServer(of.key(), of.chain()).clientAuth(ClientAuth.REQUIRE),
            of.trusted()));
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
    Contexts loaded = files.context();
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
