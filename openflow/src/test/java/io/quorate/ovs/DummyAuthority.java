package io.quorate.ovs;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A certificate authority in a test's directory, and one certificate that it has signed. */
public record DummyAuthority(Path directory) {
  private static final String SCRIPT =
      """
      new='openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2'
      $new -subj /CN=authority -keyout trust.key -out trust.pem
      $new -subj /CN=holder -keyout key.pem -out certificate.pem -CA trust.pem -CAkey trust.key
      openssl pkcs12 -export -in certificate.pem -inkey key.pem -passout pass:test -out both.p12
      """;

  /** Skips the test where OpenSSL is not installed. */
  public static DummyAuthority create(Path directory) throws IOException {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/openssl")), "openssl is not installed");
    Process process =
        new ProcessBuilder("sh", "-ec", SCRIPT)
            .directory(Files.createDirectories(directory).toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(output);
    }
    return new DummyAuthority(directory);
  }

  public Path certificate() {
    return directory.resolve("certificate.pem");
  }

  public Path key() {
    return directory.resolve("key.pem");
  }

  public Path trust() {
    return directory.resolve("trust.pem");
  }

  /** Presents this authority's certificate, and trusts those of another one. */
  public SSLContext trusting(DummyAuthority other) throws GeneralSecurityException, IOException {
    char[] password = "test".toCharArray();
    KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(KeyStore.getInstance(directory.resolve("both.p12").toFile(), password), password);
    KeyStore authorities = KeyStore.getInstance("JKS");
    authorities.load(null, null);
    try (InputStream in = Files.newInputStream(other.trust())) {
      authorities.setCertificateEntry(
          "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
    }
    TrustManagerFactory trusted = TrustManagerFactory.getInstance("PKIX");
    trusted.init(authorities);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trusted.getTrustManagers(), null);
    return context;
  }
}
