package io.quorate.operations.machine;

import static io.quorate.trunk.pem.PemFiles.der;

import io.quorate.fabric.Machines;
import io.quorate.trunk.config.TlsConfig;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.Signature;
import java.util.Base64;
import java.util.HexFormat;
import javax.security.auth.x500.X500Principal;

/**
 * The secrets of one machine, in a directory: its key and certificate, the certificates of all
 * machines, and the group's key. Each certificate is signed by its own key and is valid at all
 * times, so there is no authority to guard, and no wrong clock keeps a machine out.
 */
public record MachineKeys(Path directory) {
  private static final String ALGORITHM = "Ed25519";
  private static final int SEQUENCE = 0x30;

  /** Its AlgorithmIdentifier (RFC 8410, section 3). */
  private static final byte[] ED25519 = HexFormat.of().parseHex("300506032b6570");

  /** From 1970 on, without a well-defined end (RFC 5280, section 4.1.2.5). */
  private static final byte[] ALWAYS =
      der(SEQUENCE, der(0x17, ascii("700101000000Z")), der(0x18, ascii("99991231235959Z")));

  public TlsConfig tls() {
    return new TlsConfig(
        directory.resolve("certificate.pem"),
        directory.resolve("key.pem"),
        directory.resolve("trust.pem"));
  }

  public Path groupKey() {
    return directory.resolve("group.key");
  }

  /** The id of a machine's trunk, which its certificate names. */
  public static int trunkId(Machines machines, String name) {
    return machines.names().indexOf(name) + 1;
  }

  /** Creates a new directory that only its owner can enter, with one directory for each machine. */
  public static void create(Machines machines, Path parent) throws IOException {
    SecureRandom random = new SecureRandom();
    byte[] groupKey = new byte[16];
    random.nextBytes(groupKey);
    createPrivate(parent);
    StringBuilder trust = new StringBuilder();
    for (String name : machines.names()) {
      MachineKeys keys = new MachineKeys(createPrivate(parent.resolve(name)));
      trust.append(keys.createIdentity(trunkId(machines, name), random));
      write(keys.groupKey(), HexFormat.of().formatHex(groupKey) + "\n");
    }
    for (String name : machines.names()) {
      write(new MachineKeys(parent.resolve(name)).tls().trust(), trust.toString());
    }
  }

  /** Returns the certificate, which has only the fields of version 1 (RFC 5280, section 4.1). */
  private String createIdentity(int id, SecureRandom random) throws IOException {
    try {
      KeyPair pair = KeyPairGenerator.getInstance(ALGORITHM).generateKeyPair();
      byte[] name = new X500Principal("CN=quorate-" + id).getEncoded();
      byte[] serial =
          der(0x02, BigInteger.valueOf(random.nextLong(1, Long.MAX_VALUE)).toByteArray());
      byte[] content =
          der(SEQUENCE, serial, ED25519, name, ALWAYS, name, pair.getPublic().getEncoded());
      Signature signature = Signature.getInstance(ALGORITHM);
      signature.initSign(pair.getPrivate());
      signature.update(content);
      String certificate =
          pem(
              "CERTIFICATE",
              der(SEQUENCE, content, ED25519, der(0x03, new byte[1], signature.sign())));
      write(tls().key(), pem("PRIVATE KEY", pair.getPrivate().getEncoded()));
      write(tls().certificate(), certificate);
      return certificate;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java lacks " + ALGORITHM, e);
    }
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  private static String pem(String label, byte[] bytes) {
    return "-----BEGIN %s-----\n%s\n-----END %1$s-----\n"
        .formatted(label, Base64.getMimeEncoder(64, ascii("\n")).encodeToString(bytes));
  }

  private static Path createPrivate(Path directory) throws IOException {
    return Files.createDirectory(
        directory,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  private static void write(Path file, String text) throws IOException {
    Files.writeString(
        Files.createFile(
            file,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))),
        text);
  }
}
