package io.quorate.control.ovs;

import io.quorate.trunk.tls.PemFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The controller's certificate, and the authorities that sign those of switches. */
public final class SwitchTls {
  private static final char[] NO_PASSWORD = {};

  private final Path certificate;
  private final Path key;
  private final Path trust;
  private volatile SSLContext context;
  private List<String> versions;

  /** Loads PEM files; throws IllegalArgumentException if one of them is wrong. */
  public SwitchTls(Path certificate, Path key, Path trust) {
    this.certificate = certificate;
    this.key = key;
    this.trust = trust;
    this.versions = versions();
    this.context = load();
  }

  SSLContext context() {
    return context;
  }

  /** Loads renewed files for later connections, or throws as above. Blocks; for one thread. */
  void refresh() {
    List<String> now = versions();
    if (!now.equals(versions)) {
      context = load();
      versions = now;
    }
  }

  private List<String> versions() {
    return Stream.of(certificate, key, trust).map(PemFiles::version).toList();
  }

  private SSLContext load() {
    List<X509Certificate> chain = PemFiles.certificates(certificate);
    try {
      KeyStore own = emptyStore();
      own.setKeyEntry(
          "own",
          PemFiles.key(key, chain.getFirst()),
          NO_PASSWORD,
          chain.toArray(X509Certificate[]::new));
      KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
      keys.init(own, NO_PASSWORD);
      KeyStore authorities = emptyStore();
      for (X509Certificate each : PemFiles.certificates(trust)) {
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
