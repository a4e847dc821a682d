package io.quorate.net.tls;

import io.quorate.fabric.file.BadFile;
import io.quorate.fabric.file.ConfigFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/** Reads certificates and keys (RFC 7468). Every mistake is an IllegalArgumentException. */
public final class PemFiles {

  private PemFiles() {}

  /** The certificates of a file; at least one. */
  public static List<X509Certificate> certificates(Path file) {
    List<X509Certificate> certificates = new ArrayList<>();
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      for (byte[] block : blocks(file, "CERTIFICATE")) {
        certificates.add(
            (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block)));
      }
    } catch (CertificateException e) {
      throw new IllegalArgumentException(file + " has a damaged certificate: " + e.getMessage(), e);
    }
    if (certificates.isEmpty()) {
      throw new IllegalArgumentException(file + " has no certificate in PEM format");
    }
    return certificates;
  }

  /** The private key of a file, which must belong to the certificate. */
  public static PrivateKey key(Path file, X509Certificate certificate) {
    List<byte[]> blocks = blocks(file, "PRIVATE KEY");
    if (blocks.isEmpty()) {
      throw new IllegalArgumentException(
          file
              + " has no unencrypted PKCS #8 key; 'openssl pkcs8 -topk8 -nocrypt' converts other keys");
    }
    String mismatch = file + " is not the key of the certificate";
    try {
      PrivateKey key =
          KeyFactory.getInstance(certificate.getPublicKey().getAlgorithm())
              .generatePrivate(new PKCS8EncodedKeySpec(blocks.getFirst()));
      if (!matches(key, certificate)) {
        throw new IllegalArgumentException(mismatch);
      }
      return key;
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException(mismatch + ", or not an RSA, EC or EdDSA key", e);
    }
  }

  /** Changes when the file does. A pipe cannot be read again, so it never changes. */
  static String version(Path file) {
    try {
      BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
      return now.isRegularFile()
          ? now.fileKey() + " " + now.lastModifiedTime() + " " + now.size()
          : "";
    } catch (IOException _) {
      return "";
    }
  }

  private static boolean matches(PrivateKey key, X509Certificate certificate)
      throws GeneralSecurityException {
    String algorithm =
        switch (key.getAlgorithm()) {
          case "RSA" -> "SHA256withRSA";
          case "EC" -> "SHA256withECDSA";
          default -> key.getAlgorithm();
        };
    Signature signature = Signature.getInstance(algorithm);
    signature.initSign(key);
    signature.update((byte) 0);
    byte[] signed = signature.sign();
    signature.initVerify(certificate.getPublicKey());
    signature.update((byte) 0);
    return signature.verify(signed);
  }

  private static List<byte[]> blocks(Path file, String label) {
    return Pattern.compile("-----BEGIN " + label + "-----([^-]*)-----END")
        .matcher(text(file))
        .results()
        .map(block -> Base64.getMimeDecoder().decode(block.group(1)))
        .toList();
  }

  private static String text(Path file) {
    try {
      return ConfigFile.read(file).text();
    } catch (BadFile e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }
}
