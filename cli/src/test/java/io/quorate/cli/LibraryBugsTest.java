package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.base.disk.FileTrees;
import io.quorate.fixture.Programs;
import io.quorate.hosts.process.PreloadedLibrary;
import io.quorate.hosts.step.Revision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Campaigns with real servers find bugs that are planted in the preloaded library. */
final class LibraryBugsTest {

  private static final Path SOURCES = Invocation.ROOT.resolve("libraries/service-hosts/src/main/c");

  private static final Campaign REDIS =
      new Campaign("redis", "redis-server", List.of("--workload=redis"));
  private static final Campaign MEMCACHED =
      new Campaign(
          "memcached",
          "memcached",
          List.of("--tcp", "--requests=examples/servers/memcached/requests"));

  static final List<Bug> BUGS =
      List.of(
          new Bug(
              "repeated-input-taken-again",
              "streams.c",
              "uint64_t known = connection->taken - be64toh(segment->offset);",
              "uint64_t known = 0;",
              REDIS,
              "input once"),
          new Bug(
              "bypassed-input-lost",
              "bypass.c",
              "server->bypass.unread++;\n  wake(waiter);",
              "stream->input.bytes = 0;",
              REDIS,
              "liveness"),
          new Bug(
              "only-first-waiter-polled",
              "parked.c",
              "ready && i < LOANS.count; i++",
              "ready && i < LOANS.count && LOANS.owners[i] == LOANS.owners[0]; i++",
              MEMCACHED,
              "the server does not hang"),
          new Bug(
              "timer-late-by-real-time",
              "scheduler.c",
              "server->now = MAX(server->now, time);",
              "server->now = MAX(server->now, time) + (server->is_starting ? 0 : real_now() % US);",
              REDIS,
              "copies answer alike"));

  /** {@code program} is also the name of its Debian package. */
  record Campaign(String recipe, String program, List<String> options) {

    Invocation soak(String seeds, List<String> javaOptions)
        throws IOException, InterruptedException {
      List<String> words = new ArrayList<>(List.of("soak", "--jobs=1", "--seeds=" + seeds));
      words.add("--server=examples/servers/" + recipe + "/serve");
      words.addAll(options);
      return Invocation.inFreshJvm(Invocation.ROOT, javaOptions, words.toArray());
    }
  }

  record Bug(
      String name, String file, String right, String wrong, Campaign campaign, String caughtBy) {
    @Override
    public String toString() {
      return name;
    }
  }

  @Test
  void everyPatchFitsTheSourceAndIsOnThePage() {
    for (Bug each : BUGS) {
      assertThat(SOURCES.resolve(each.file)).content().containsOnlyOnce(each.right);
      assertThat(Invocation.ROOT.resolve("docs/reference/planted-bugs.md"))
          .content()
          .containsPattern(
              "`%s` .* `%s` . %s . %s "
                  .formatted(each, each.file, each.campaign.recipe, each.caughtBy));
    }
  }

  @Tag("planted")
  @Tag("real")
  @ParameterizedTest
  @FieldSource("BUGS")
  void aCampaignFindsTheBugWithASeedThatIsOtherwiseFine(Bug bug, @TempDir Path folder)
      throws Exception {
    assumeTrue(PreloadedLibrary.newestRevision() == Revision.NEWEST, "needs Linux 5.11 on x86-64");
    var _ = Programs.require(bug.campaign.program, bug.campaign.program);
    List<String> options = new ArrayList<>(Invocation.BRIEF);
    options.add("-D" + PreloadedLibrary.PROPERTY + "=" + compile(bug, folder));

    Invocation hunt = bug.campaign.soak("0..300", options);

    Matcher found =
        Pattern.compile("VIOLATION +seed (\\d+)\\s+" + bug.caughtBy).matcher(hunt.out());
    assertThat(found.find()).as(hunt.out() + hunt.err()).isTrue();
    Invocation without =
        bug.campaign.soak(found.group(1) + ".." + found.group(1), Invocation.BRIEF);
    assertThat(without.exitCode()).as(without.out() + without.err()).isEqualTo(ExitCode.FINE);
  }

  private static Path compile(Bug bug, Path folder) throws IOException, InterruptedException {
    var _ = Programs.require("cc", "gcc");
    for (Path each : FileTrees.list(SOURCES)) {
      if (Files.isRegularFile(each)) {
        String text = Files.readString(each);
        Files.writeString(
            folder.resolve(each.getFileName()),
            each.endsWith(bug.file) ? text.replace(bug.right, bug.wrong) : text);
      }
    }
    Files.copy(Invocation.ROOT.resolve("build/clock-library"), folder.resolve("clock-library"));
    Invocation script = Invocation.of(folder, List.of("bash", "clock-library"));
    assertThat(script.exitCode()).as(script.err()).isZero();
    return folder.resolve("libquorate-x86_64.so");
  }
}
