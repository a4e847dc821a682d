package io.quorate.trunk.tls;

import io.netty.channel.Channel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.quorate.trunk.pem.Credentials;
import io.quorate.trunk.pem.RenewedTls;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** TLS 1.3 in which both ends present a certificate. */
public final class MutualTls {

  private static final String PROTOCOL = "TLSv1.3";

  private record Contexts(SslContext client, SslContext server) {}

  private final RenewedTls<Contexts> files;
  private final boolean acceptsHosts;

  /** True if a peer with the same trusted certificates would accept those in use. */
  private boolean isSelfTrusted;

  /**
   * Loads the files; throws IllegalArgumentException if one of them is wrong.
   *
   * @param acceptsHosts whether a certificate may name a trunk's host instead of its id
   */
  public MutualTls(
      int id, boolean acceptsHosts, Path certificateFile, Path keyFile, Path trustFile) {
    this.acceptsHosts = acceptsHosts;
    files =
        new RenewedTls<>(
            certificateFile,
            keyFile,
            trustFile,
            next -> {
              if (acceptsHosts) {
                CertificateNames.requireValid(next.chain().getFirst(), certificateFile);
              } else {
                CertificateNames.require(next.chain().getFirst(), certificateFile, id);
              }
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
    // Peers move between hosts, so objection() checks the id in place of the host name.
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
      return builder.sslProvider(SslProvider.JDK).protocols(PROTOCOL).trustManager(trusted).build();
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

  /** Adds TLS to a connected socket, for a caller that blocks. */
  public SSLSocket secure(Socket socket) throws IOException {
    SSLSocketFactory factory =
        ((JdkSslContext) files.context().client()).context().getSocketFactory();
    SSLSocket secured = (SSLSocket) factory.createSocket(socket, null, socket.getPort(), true);
    secured.setEnabledProtocols(new String[] {PROTOCOL});
    return secured;
  }

  public static SSLSession session(Channel channel) {
    return channel.pipeline().get(SslHandler.class).engine().getSession();
  }

  /**
   * Why the other end's certificate is not that of a peer; null if it is.
   *
   * @param host of the peer's address, if it has one
   */
  public @Nullable String objection(SSLSession session, int id, @Nullable String host) {
    boolean checksHost = acceptsHosts && host != null;
    try {
      X509Certificate shown = (X509Certificate) session.getPeerCertificates()[0];
      if (CertificateNames.identifies(shown, id)
          || (acceptsHosts && host != null && CertificateNames.namesHost(shown, host))) {
        return null;
      }
    } catch (SSLPeerUnverifiedException _) {
      // It has shown none.
    }
    return "the certificate is not for id " + id + (checksHost ? ", or for its host " + host : "");
  }
}
