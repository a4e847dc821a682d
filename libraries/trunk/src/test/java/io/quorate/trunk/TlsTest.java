package io.quorate.trunk;

import static io.quorate.trunk.TestTrunks.config;
import static io.quorate.trunk.TestTrunks.connect;
import static io.quorate.trunk.TestTrunks.waitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.quorate.trunk.TestTrunks.End;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.config.TlsConfig;
import io.quorate.trunk.config.TrunkConfig;
import io.quorate.trunk.tls.MutualTls;
import io.quorate.trunk.wire.FrameType;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Mutual TLS, with certificates made by OpenSSL 3 as docs/built-on/trunk.md shows. */
@Tag("real")
final class TlsTest {

  @TempDir private static Path directory = Path.of("");
  @AutoClose private final TestTrunks trunks = new TestTrunks();

  @BeforeAll
  static void makeCertificates() throws InterruptedException {
    String signed = " -CA ca.pem -CAkey ca.key -addext basicConstraints=CA:FALSE";
    openssl("ca", "-newkey ed25519 -subj /CN=ca -days 365");
    openssl("1", "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -subj /CN=quorate-1" + signed);
    openssl(
        "2", "-newkey rsa:2048 -subj /CN=quorate-9 -addext subjectAltName=URI:quorate:2" + signed);
    openssl("short-ca", "-newkey ed25519 -subj /CN=short-ca -days 20");
    for (String id : List.of("1", "2")) {
      openssl(
          "next-" + id,
          "-newkey ed25519 -days 90 -subj /CN=quorate-" + id + signed.replace("ca.", "short-ca."));
    }
    openssl("3", "-newkey ed25519 -subj /CN=quorate-3");
    String host = " -subj /CN=host -addext subjectAltName=";
    openssl("4", "-newkey rsa:2048" + host + "IP:127.0.0.1" + signed);
    openssl("5", "-newkey ec -pkeyopt ec_paramgen_curve:P-256" + host + "DNS:localhost" + signed);
    // These keys are bare, as Go's tools write them.
    for (String key : List.of("4.key", "5.key")) {
      run("openssl pkey -traditional -in " + key + " -out bare-" + key);
    }
  }

  private static void openssl(String name, String options) throws InterruptedException {
    run("openssl req -x509 -noenc -keyout " + name + ".key -out " + name + ".pem " + options);
  }

  private static void run(String command) throws InterruptedException {
    try {
      assertThat(
              new ProcessBuilder(command.split(" ", -1))
                  .directory(directory.toFile())
                  .redirectError(ProcessBuilder.Redirect.DISCARD)
                  .start()
                  .waitFor())
          .as(command)
          .isZero();
    } catch (IOException e) {
      abort("openssl is not installed");
    }
  }

  private static TlsConfig files(int id) {
    return new TlsConfig(
        directory.resolve(id + ".pem"),
        directory.resolve(id + ".key"),
        directory.resolve("ca.pem"));
  }

  private End secure(int id) {
    return trunks.open(config(id).withTls(files(id)));
  }

  private static Trunk.Builder namedByHost(int id) {
    Path key = directory.resolve("bare-" + id + ".key");
    return Trunk.builder(
            config(id).withTls(new TlsConfig(files(id).certificate(), key, files(id).trust())))
        .hostCertificates(true);
  }

  @Test
  void aCertificateForAHostAdmitsOnlyAPeerWhoseAddressHasThatHost() {
    End byIp = trunks.open(namedByHost(4));
    End byName = trunks.open(namedByHost(5));
    byIp.dial(byName);
    byName.dial(byIp);
    waitUntil(() -> byIp.refusals(Refusal.WRONG_CERTIFICATE) > 0);
    assertThat(byIp.events).isEmpty();

    byIp.trunk.putPeer(PeerConfig.of(5, new Address("localhost", byName.trunk.address().port())));
    waitUntil(() -> byIp.trunk.isUp(5) && byName.trunk.isUp(4));
  }

  @Test
  void onlyATrustedCertificateMayAskAndOnlyTheRightHostMayAnswer() throws IOException {
    End asked = trunks.open(namedByHost(4).answers(CompletableFuture::completedFuture));
    Address address = asked.trunk.address();
    byte[] question = {1, 2, 3};

    assertThat(namedByHost(5).ask(address, question)).isEqualTo(question);
    assertThatThrownBy(() -> namedByHost(5).ask(new Address("localhost", address.port()), question))
        .hasMessage("the certificate is not for id 4, or for its host localhost");
    for (TrunkConfig stranger : List.of(config(3).withTls(files(3)), config(3))) {
      assertThatThrownBy(() -> Trunk.builder(stranger).ask(address, question))
          .isInstanceOf(IOException.class);
    }
    assertThatThrownBy(() -> namedByHost(4).ask(secure(1).trunk.address(), question))
        .hasMessageContaining("it answers no questions");
  }

  @Test
  void trustedTrunksExchangeMessagesAndBlocks() {
    End a = secure(1);
    End b = secure(2);
    connect(a, b);
    byte[] block = new byte[300_000];
    new Random(1).nextBytes(block);
    a.trunk.send(2, 0, TestTrunks.INBOX, block);

    assertThat(b.take().payload().array()).isEqualTo(block);
    b.assertReaches(a);
    a.trunk.close();
    waitUntil(() -> !b.trunk.isUp(1));
    assertThat(a.warnings).isEmpty();
    assertThat(b.warnings).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCertificateOfAnotherAuthorityIsRefusedWhoeverDials(boolean strangerDials) {
    End a = secure(1);
    End stranger = secure(3);
    a.expectPeer(3);
    stranger.expectPeer(1);
    (strangerDials ? stranger : a).dial(strangerDials ? a : stranger);
    waitUntil(() -> a.refusals(Refusal.WRONG_CERTIFICATE) >= 2);

    assertThat(a.warnings).singleElement().asString().startsWith("wrong certificate");
    assertThat(a.events).isEmpty();
    awaitProblem(strangerDials ? stranger : a, "another authority");
  }

  @Test
  void aRefusedCertificateIsAProblemUntilThePeerIsUp() {
    End a = secure(1);
    End foreign = trunks.open(config(2).withTls(named(directory, "next-2", "ca")));
    a.dial(foreign);
    awaitProblem(a, "no connection to peer 2 at " + foreign.trunk.address());

    foreign.trunk.close();
    connect(a, secure(2));
    assertThat(a.trunk.certificateProblem()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"2, HELLO, 0", "9, REFUSAL, 1"})
  void aCertificateAdmitsOnlyItsOwnId(int claimed, FrameType answer, int refusals)
      throws IOException {
    End a =
        trunks.open(Trunk.builder(config(1).withTls(files(1))).admission(Applicant::authenticated));
    TlsConfig two = files(2);
    var tls =
        (JdkSslContext)
            SslContextBuilder.forClient()
                .sslProvider(SslProvider.JDK)
                .keyManager(two.certificate().toFile(), two.key().toFile())
                .trustManager(two.trust().toFile())
                .build();
    try (var peer =
        new ScriptedPeer(
            tls.context()
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), a.trunk.address().port()),
            claimed)) {
      assertThat(peer.greet(1)).isEqualTo(answer);
    }
    assertThat(a.refusals(Refusal.WRONG_CERTIFICATE)).isEqualTo(refusals);
  }

  @Test
  void tlsAtOneEndOnlyIsNamedAtBoth() {
    End secure = secure(1);
    End plain = trunks.open(2);
    secure.dial(plain);
    plain.dial(secure);

    assertThat(secure.firstWarning()).contains("it does not speak TLS");
    assertThat(plain.firstWarning()).contains("it speaks TLS");
  }

  @ParameterizedTest
  @CsvSource({
    "1.pem, 1.key, ca.pem, 4, is not for id 3",
    "3.pem, ca.key, ca.pem, 5, is not the key of the certificate",
    "3.pem, 3.pem, ca.pem, 5, has no unencrypted key",
    "3.pem, 3.key, ca.key, 6, has no certificate",
    "3.pem, 3.key, none.pem, 6, no such file"
  })
  void aWrongFileIsReportedWithItsLine(
      String certificate, String key, String trust, int line, String problem) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("a.yaml"),
            "id: 3\nlisten: 127.0.0.1:0\ntls:\n  certificate: %s\n  key: %s\n  trust: %s"
                .formatted(certificate, key, trust));

    assertThatThrownBy(() -> TrunkConfig.read(file))
        .hasMessageContainingAll("a.yaml:" + line + ":", problem);
  }

  private static void install(String name, Path target) throws IOException {
    Files.write(target, Files.readAllBytes(directory.resolve(name)));
  }

  /** Trunk 1 with files of its own, and a clock that gains ten seconds whenever it is read. */
  private End renewable(TlsConfig own) throws IOException {
    install("1.pem", own.certificate());
    install("1.key", own.key());
    install("ca.pem", own.trust());
    AtomicLong gained = new AtomicLong();
    return trunks.open(
        Trunk.builder(config(1).withTls(own))
            .clock(() -> Instant.now().plusSeconds(gained.addAndGet(10))));
  }

  private static TlsConfig named(Path folder, String name, String trust) {
    return new TlsConfig(
        folder.resolve(name + ".pem"),
        folder.resolve(name + ".key"),
        folder.resolve(trust + ".pem"));
  }

  private static void awaitProblem(End end, String text) {
    waitUntil(() -> end.trunk.certificateProblem().orElse("").contains(text));
  }

  @Test
  void aRenewalTakesEffectWhenAllItsFilesAgree(@TempDir Path folder) throws IOException {
    TlsConfig own = named(folder, "own", "trust");
    End a = renewable(own);

    install("next-1.key", own.key());
    awaitProblem(a, "own.key is not the key of the certificate");
    install("next-1.pem", own.certificate());
    awaitProblem(a, "own.pem is not signed by an authority in");
    Files.writeString(own.trust(), "-----BEGIN CERTIFICATE-----");
    awaitProblem(a, "trust.pem has no certificate");
    End old = secure(2);
    connect(old, a);
    install("short-ca.pem", own.trust());
    waitUntil(() -> a.trunk.certificateProblem().isEmpty());
    old.assertReaches(a);

    old.trunk.close();
    End renewed = trunks.open(config(2).withTls(named(directory, "next-2", "short-ca")));
    connect(renewed, a);
    renewed.assertReaches(a);
  }

  @ParameterizedTest
  @CsvSource({
    "1, ca, 17, 1.pem expires at",
    "1, ca, 31, 1.pem expired at",
    "next-1, short-ca, 7, short-ca.pem expires at"
  })
  void aCertificateIsReportedFromTwoWeeksBeforeItsEnd(
      String name, String trust, int days, String problem) {
    TlsConfig files = named(directory, name, trust);
    MutualTls tls = new MutualTls(1, false, files.certificate(), files.key(), files.trust());

    assertThat(tls.files().refresh(Instant.now())).isEmpty();
    assertThat(tls.files().refresh(Instant.now().plus(Duration.ofDays(days))).orElseThrow())
        .contains(problem);
  }
}
