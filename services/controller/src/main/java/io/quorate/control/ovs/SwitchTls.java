package io.quorate.control.ovs;

import io.quorate.trunk.pem.Credentials;
import io.quorate.trunk.pem.RenewedTls;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The controller's certificate, and the authorities that sign those of switches. */
public final class SwitchTls {
  private static final char[] NO_PASSWORD = {};

  private SwitchTls() {}

  /** Loads PEM files; throws IllegalArgumentException if one of them is wrong. */
  public static RenewedTls<SSLContext> load(Path certificate, Path key, Path trust) {
    return new RenewedTls<>(certificate, key, trust, SwitchTls::context);
  }

  private static SSLContext context(Credentials of) {
    try {
      KeyStore own = emptyStore();
      own.setKeyEntry("own", of.key(), NO_PASSWORD, of.chain().toArray(X509Certificate[]::new));
      KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
      keys.init(own, NO_PASSWORD);
      KeyStore authorities = emptyStore();
      for (X509Certificate each : of.trusted()) {
        authorities.setCertificateEntry("authority" + authorities.size(), each);
      }
      TrustManagerFactory trusted = TrustManagerFactory.getInstance("PKIX");
      trusted.init(authorities);
      SSLContext made = SSLContext.getInstance("TLS");
      made.init(keys.getKeyManagers(), trusted.getTrustManagers(), null);
      return made;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalArgumentException("cannot set up TLS: " + e.getMessage(), e);
    }
  }

  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    return store;
  }
}
