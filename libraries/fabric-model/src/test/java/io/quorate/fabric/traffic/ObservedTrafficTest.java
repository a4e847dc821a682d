package io.quorate.fabric.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.Answer;
import io.quorate.check.Checker;
import io.quorate.check.Engine;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryReader;
import io.quorate.check.history.HistoryWriter;
import io.quorate.check.model.Model;
import io.quorate.check.model.Models;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.UdpService;
import io.quorate.fabric.server.MemcachedFrame;
import io.quorate.fabric.server.UserClasses;
import io.quorate.spi.ServiceModel;
import io.quorate.spi.Step;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Captures of correct servers are never violations, and those of wrong ones are. */
final class ObservedTrafficTest {
  private static final Budget BUDGET = Budget.of(Duration.ofMinutes(5));
  private final List<Datagram> capture = new ArrayList<>();

  /** Lines such as {@code a> request} and {@code a< reply}, where a is the socket. */
  private List<Datagram> capture(String... lines) {
    capture.clear();
    for (String line : lines) {
      add(line.charAt(1) == '>', line.substring(0, 1), line.substring(3));
    }
    return capture;
  }

  private void add(boolean request, String socket, String payload) {
    capture.add(new Datagram(request, socket, capture.size(), payload));
  }

  private static String frame(int id, String text) {
    return new String(new MemcachedFrame(id, text).bytes(), StandardCharsets.ISO_8859_1);
  }

  private static String verdict(ObservedTraffic traffic) {
    Model<?> model = traffic.model();
    if (!traffic.violations().isEmpty()) {
      return "violation";
    }
    return model == null
        ? "unchecked"
        : Checker.check(traffic.history(), model, BUDGET).getClass().getSimpleName();
  }

  private String verdict(String... lines) {
    return verdict(ObservedTraffic.recognise(capture(lines)));
  }

  @Test
  void wrongAnswersAreFound() {
    assertThat(verdict("a> me 1 put x 5", "a< me 1 ok", "b> me 2 get x", "b< me 2 ok 5"))
        .isEqualTo("Valid");
    assertThat(verdict("a> me 1 put x 5", "a< me 1 ok", "b> me 2 get x", "b< me 2 nil"))
        .isEqualTo("Invalid");
    assertThat(verdict("a> me 1 append x 5", "a< me 1 ok 55")).isEqualTo("Invalid");
    assertThat(verdict("a> me 1 put x 5", "a< me 1 ok", "a> me 2 del x", "a< me 2 nil"))
        .isEqualTo("Invalid");
    assertThat(verdict("a> me 1 put x 5", "a< me 1 ok", "a> me 2 cas x 5 6", "a< me 2 fail 5"))
        .isEqualTo("violation");
    assertThat(verdict("a> me 1 get x", "a< me 1 banana")).isEqualTo("violation");
    assertThat(verdict("a> me 1 get x", "a< banana")).isEqualTo("violation");
  }

  @Test
  void wrongRepliesToWritesAreFoundInTheSavedHistoryToo(@TempDir Path directory) {
    String[][] captures = {
      {"a> me 1 put x 5", "a< me 1 ok", "a> me 2 append x 6", "a< me 2 ok 5"},
      {"a> me 1 append x 5", "b> you 1 append x 6", "a< me 1 ok 56", "b< you 1 ok 56"},
      {"a> me 1 get x", "a< me 1 nil", "a> me 2 del x", "a< me 2 ok"},
      {"a> " + frame(1, "delete x\r\n"), "a< " + frame(1, "DELETED\r\n")},
      {"a> " + frame(1, "add x 0 0 1\r\n5\r\n"), "a< " + frame(1, "NOT_STORED\r\n")},
      {"a> " + frame(1, "cas x 0 0 1 1\r\n5\r\n"), "a< " + frame(1, "EXISTS\r\n")}
    };
    for (String[] lines : captures) {
      ObservedTraffic traffic = ObservedTraffic.recognise(capture(lines));
      assertThat(verdict(traffic)).as("%s", capture).isEqualTo("Invalid");
      Path file = directory.resolve("history.edn");
      HistoryWriter.writeEdn(traffic.history(), file);
      assertThat(Checker.check(HistoryReader.read(file), Models.named("kv"), BUDGET))
          .as("%s", capture)
          .isInstanceOf(Verdict.Invalid.class);
    }
  }

  @Test
  void repliesThatAreLeftOutAreCounted() {
    Model<?> model = UserClasses.model(".:" + Tickets.class.getName());
    capture("a> take", "a< 1", "a> take", "a> take", "a< 1", "a> take", "a< 1");
    assertThat(ObservedTraffic.of(capture, model).unchecked())
        .containsExactly("replies to a socket with several unanswered requests (2)");

    capture("a> me 1 put x 5", "a< me 1 ok", "a> me 1 get x", "a< me 1 ok");
    assertThat(ObservedTraffic.recognise(capture).unchecked())
        .containsExactly("replies to a request id that was used twice (1)");

    String get = "a> " + frame(0, "get x\r\n");
    String nothing = "a< " + frame(0, "END\r\n");
    capture(get, nothing, get, "a< \0\0\0\0\0\2\0\0VALUE x 0 2000\r\n", get, get, nothing);
    assertThat(ObservedTraffic.recognise(capture).unchecked())
        .containsExactlyInAnyOrder(
            "replies to a socket with several unanswered requests of one id (1)",
            "replies that span several datagrams (1)");
  }

  @Test
  void hostsThatDisagreeAreFoundAlthoughTheFirstReplyIsRight() {
    assertThat(
            ObservedTraffic.recognise(capture("a> me 1 get x", "a< me 1 nil", "a< me 1 ok \033[2J"))
                .violations())
        .containsExactly(
            "service hosts answered \"me 1 get x\" with both \"nil\" and \"ok \\x1b[2J\"");
    assertThat(
            verdict(
                "a> " + frame(1, "delete x\r\n"),
                "a< " + frame(1, "NOT_FOUND\r\n"),
                "a< " + frame(1, "DELETED\r\n")))
        .isEqualTo("violation");
  }

  @Test
  void anIdThatIsUsedAgainGetsTheCachedReply() {
    assertThat(
            verdict(
                "a> me 1 put x 5",
                "a< me 1 ok",
                "b> me 1 put x 6",
                "b< me 1 ok",
                "c> me 2 get x",
                "c< me 2 ok 5"))
        .isEqualTo("Valid");
  }

  @Test
  void aReadThatIsExecutedAgainIsNoDisagreement() {
    assertThat(
            verdict(
                "a> me 1 get x",
                "a< me 1 nil",
                "b> you 1 put x 5",
                "b< you 1 ok",
                "a> me 1 get x",
                "a< me 1 ok 5"))
        .isEqualTo("Valid");
  }

  @Test
  void memcachedMayAnswerSeveralKeysInSeveralMessages() {
    assertThat(
            verdict(
                "a> " + frame(1, "set x 0 0 1\r\n5\r\n"),
                "a< " + frame(1, "STORED\r\n"),
                "a> " + frame(2, "get x x y\r\n"),
                "a< " + frame(2, "VALUE x 0 1\r\n5\r\n"),
                "a< " + frame(2, "END\r\n")))
        .isEqualTo("Valid");
  }

  @Test
  void whatCannotBeCheckedIsSaid() {
    assertThat(verdict()).isEqualTo("unchecked");
    assertThat(verdict("a> me 1 get x")).isEqualTo("unchecked");
    assertThat(verdict("a> hello", "a< world")).isEqualTo("unchecked");
    assertThat(verdict("a> me 1 incr x", "a< me 1 ok", "a> me 2 get x", "a< me 2 ok 1"))
        .isEqualTo("unchecked");
    String[] set = {"a> " + frame(1, "set x 0 0 1\r\n5\r\n"), "a< " + frame(1, "STORED\r\n")};
    assertThat(verdict(set[0], set[1], "a> " + frame(2, "flush_all\r\n"))).isEqualTo("unchecked");
    assertThat(ObservedTraffic.recognise(capture).history().calls())
        .anyMatch(call -> "flush_all\r\n".equals(call.input()));
    ObservedTraffic expiring =
        ObservedTraffic.recognise(
            capture(
                set[0],
                set[1],
                "a> " + frame(2, "set y 0 1 1\r\n5\r\n"),
                "a< " + frame(2, "STORED\r\n"),
                "a> " + frame(3, "get y\r\n"),
                "a< " + frame(3, "END\r\n")));
    assertThat(verdict(expiring)).isEqualTo("Valid");
    assertThat(expiring.unchecked()).containsExactly("keys \"y\": the model has no expiry");
  }

  @Test
  void aServerThatHeldDataIsToldFromAWrongOne() {
    History held =
        ObservedTraffic.recognise(
                capture("a> me 1 get x", "a< me 1 ok 4", "a> me 2 append x 5", "a< me 2 ok 45"))
            .history();
    assertThat(Checker.check(held, new UnknownStart(), BUDGET)).isInstanceOf(Verdict.Valid.class);
    String[][] wrong = {
      {"a> me 1 get x", "a< me 1 ok 4", "a> me 2 get x", "a< me 2 ok 5"},
      {"a> me 1 append x 5", "a< me 1 ok 4"},
      {"a> me 1 append x 5", "a< me 1 ok", "a> me 2 get x", "a< me 2 nil"}
    };
    for (String[] lines : wrong) {
      History history = ObservedTraffic.recognise(capture(lines)).history();
      assertThat(Checker.check(history, new UnknownStart(), BUDGET))
          .as("%s", capture)
          .isInstanceOf(Verdict.Invalid.class);
    }
  }

  /** Answers every request with the number of requests so far. */
  static final class Tickets implements ServiceModel<Integer> {
    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public Step<Integer> next(Integer state, String request) {
      return new Step<>(state + 1, Integer.toString(state + 1));
    }
  }

  @Test
  void aUsersModelGetsWholeDatagrams() {
    Model<?> model = UserClasses.model(".:" + Tickets.class.getName());
    assertThat(
            verdict(
                ObservedTraffic.of(
                    capture("a> take", "a> take", "a< 2", "b> take", "b< 3"), model)))
        .isEqualTo("Valid");
    assertThat(verdict(ObservedTraffic.of(capture("a> take", "a< 1", "b> take", "b< 1"), model)))
        .isEqualTo("Invalid");
  }

  /** Clients reuse sockets and ids, and the network loses, delays and reorders both ways. */
  @Tag("long")
  @ParameterizedTest
  @EnumSource(names = {"KEY_VALUE", "MEMCACHED"})
  void noCaptureOfACorrectServerIsAViolation(Protocol protocol, @TempDir Path directory) {
    int checked = 0;
    for (int seed = 0; seed < 300; seed++) {
      play(protocol, new Random(seed));
      ObservedTraffic traffic = ObservedTraffic.of(capture, protocol);
      String verdict = verdict(traffic);
      assertThat(verdict).as("seed %d: %s", seed, capture).isIn("Valid", "unchecked");
      checked += verdict.equals("Valid") ? 1 : 0;
      if (seed < 40) {
        assertThat(Checker.check(traffic.history(), new UnknownStart(), BUDGET))
            .as("seed %d", seed)
            .isInstanceOf(Verdict.Valid.class);
        Path file = directory.resolve(seed + ".edn");
        HistoryWriter.writeEdn(traffic.history(), file);
        Answer read =
            Checker.judge(HistoryReader.read(file), Models.named("kv"), Engine.AUTO, BUDGET);
        assertThat(read.verdict())
            .as("seed %d: %s", seed, read.remark())
            .isInstanceOf(Verdict.Valid.class);
      }
    }
    assertThat(checked).isGreaterThan(250);
  }

  private void play(Protocol protocol, Random random) {
    capture.clear();
    UdpService server = protocol.service();
    List<Datagram> travelling = new ArrayList<>();
    for (int step = 0; step < 80; step++) {
      if (travelling.isEmpty() || random.nextInt(4) == 0) {
        List<Datagram> sent = capture.stream().filter(Datagram::request).toList();
        boolean retries = !sent.isEmpty() && random.nextInt(5) == 0;
        add(
            true,
            "socket" + random.nextInt(3),
            retries
                ? sent.get(random.nextInt(sent.size())).payload()
                : request(protocol, step, random));
        travelling.add(capture.getLast());
        continue;
      }
      Datagram next = travelling.remove(random.nextInt(travelling.size()));
      if (random.nextInt(10) == 0) {
        continue;
      }
      if (!next.request()) {
        add(false, next.socket(), next.payload());
        continue;
      }
      byte[] reply = server.answer(next.bytes());
      if (reply != null) {
        travelling.add(
            new Datagram(false, next.socket(), 0, new String(reply, StandardCharsets.ISO_8859_1)));
      }
    }
  }

  private static String request(Protocol protocol, int step, Random random) {
    List<String> forms =
        protocol == Protocol.KEY_VALUE
            ? List.of(
                "get K",
                "get K",
                "put K V",
                "append K V",
                "cas K 1 V",
                "del K",
                "put K V\n",
                "nonsense")
            : List.of(
                "get K\r\n",
                "gets K\r\n",
                "set K 0 0 1\r\nV\r\n",
                "add K 0 0 1\r\nV\r\n",
                "replace K 0 0 1\r\nV\r\n",
                "append K 0 0 1\r\nV\r\n",
                "cas K 0 0 1 2\r\nV\r\n",
                "delete K\r\n");
    String text =
        forms
            .get(random.nextInt(forms.size()))
            .replace("K", "k" + random.nextInt(2))
            .replace("V", "" + random.nextInt(3));
    return protocol == Protocol.KEY_VALUE
        ? "c" + random.nextInt(2) + " " + (1 + step / 6) + " " + text
        : frame(random.nextInt(4), text);
  }

  @Tag("slow")
  @Test
  void damagedDatagramsAreReadWithoutFailure() {
    for (int seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      play(seed % 2 == 0 ? Protocol.KEY_VALUE : Protocol.MEMCACHED, random);
      for (int i = 0; i < 4; i++) {
        int at = random.nextInt(capture.size());
        Datagram old = capture.get(at);
        int cut = random.nextInt(old.payload().length() + 1);
        String rest =
            random.nextBoolean() ? "" : (char) random.nextInt(256) + old.payload().substring(cut);
        capture.set(
            at,
            new Datagram(
                old.request(), old.socket(), old.timeNs(), old.payload().substring(0, cut) + rest));
      }
      ObservedTraffic traffic = ObservedTraffic.recognise(capture);
      assertThat(traffic.violations()).as("seed %d", seed).allMatch(each -> each.matches("[ -~]+"));
      assertThat(traffic.model() != null || !traffic.unchecked().isEmpty())
          .as("seed %d", seed)
          .isTrue();
    }
  }
}
