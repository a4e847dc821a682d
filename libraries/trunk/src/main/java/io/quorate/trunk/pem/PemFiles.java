package io.quorate.trunk.pem;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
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
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads certificates and keys (RFC 7468). Every mistake is an IllegalArgumentException. */
public final class PemFiles {

  private static final int SEQUENCE = 0x30;
  private static final int OCTET_STRING = 4;
  private static final byte[] VERSION_0 = {2, 1, 0};

  private PemFiles() {}

  /** The certificates of a file; at least one. */
  public static List<X509Certificate> certificates(Path file) {
    List<X509Certificate> certificates = new ArrayList<>();
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      for (byte[] block : blocks(text(file), "CERTIFICATE")) {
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
    byte[] pkcs8 = pkcs8(file, certificate);
    String mismatch = file + " is not the key of the certificate";
    try {
      PrivateKey key =
          KeyFactory.getInstance(certificate.getPublicKey().getAlgorithm())
              .generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
      if (!matches(key, certificate)) {
        throw new IllegalArgumentException(mismatch);
      }
      return key;
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException(mismatch + ", or not an RSA, EC or EdDSA key", e);
    }
  }

  /**
   * Go's tools, such as kubeadm and cfssl, write a bare RSA or EC key. PKCS #8 (RFC 5208) is that
   * with a version and the algorithm before it, and the certificate has the algorithm.
   */
  private static byte[] pkcs8(Path file, X509Certificate certificate) {
    String text = text(file);
    List<byte[]> wrapped = blocks(text, "PRIVATE KEY");
    if (!wrapped.isEmpty()) {
      return wrapped.getFirst();
    }
    List<byte[]> bare = blocks(text, "(?:RSA|EC) PRIVATE KEY");
    if (bare.isEmpty()) {
      throw new IllegalArgumentException(
          file + " has no unencrypted key in PEM format; 'openssl pkey' converts other keys");
    }
    byte[] publicKey = certificate.getPublicKey().getEncoded();
    int start = publicKey[1] < 0 ? 2 + (publicKey[1] & 0x7f) : 2;
    byte[] algorithm =
        Arrays.copyOfRange(publicKey, start, start + 2 + (publicKey[start + 1] & 0x7f));
    return der(SEQUENCE, VERSION_0, algorithm, der(OCTET_STRING, bare.getFirst()));
  }

  /** A value in the distinguished encoding (X.690, section 10). */
  public static byte[] der(int tag, byte[]... parts) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    Stream.of(parts).forEach(content::writeBytes);
    int length = content.size();
    int lengthBytes = length < 0x80 ? 0 : (39 - Integer.numberOfLeadingZeros(length)) / 8;
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    out.write(lengthBytes == 0 ? length : 0x80 | lengthBytes);
    for (int i = lengthBytes - 1; i >= 0; i--) {
      out.write(length >> (8 * i));
    }
    out.writeBytes(content.toByteArray());
    return out.toByteArray();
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

  private static List<byte[]> blocks(String text, String label) {
    return Pattern.compile("-----BEGIN " + label + "-----([^-]*)-----END")
        .matcher(text)
        .results()
        .map(block -> Base64.getMimeDecoder().decode(block.group(1)))
        .toList();
  }

  private static String text(Path file) {
    try {
      return TextFile.readAny(file).text();
    } catch (BadFile e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }
}
