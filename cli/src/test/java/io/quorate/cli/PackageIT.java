package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.base.disk.FileTrees;
import io.quorate.fixture.Browser;
import io.quorate.fixture.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What {@code quorate package} makes, unpacked elsewhere and called from an empty folder. */
@Tag("real")
final class PackageIT {

  @TempDir private static Path packed = Path.of("");

  /** The site takes a minute to make, so it is packed only if a test asks for it. */
  @TempDir private static Path packedWithSite = Path.of("");

  @TempDir private Path temp = Path.of("");

  @BeforeAll
  static void pack() throws IOException, InterruptedException {
    assumeTrue(Files.isExecutable(Path.of("/bin/bash")), "the launcher needs bash");
    pack(packed, "--no-site");
  }

  private static void pack(Path into, String... options) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of(Invocation.ROOT + "/quorate", "package", "--out=" + into));
    command.addAll(List.of(options));
    Invocation made = Invocation.of(into, command);
    assertThat(made.exitCode()).as(made.err()).isZero();
    assertThat(made.out().lines()).allSatisfy(line -> assertThat(Path.of(line)).exists());
  }

  private static Path file(Path folder, String ending) throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.filter(each -> each.toString().endsWith(ending)).findFirst().orElseThrow();
    }
  }

  private Path unpacked() throws IOException, InterruptedException {
    return unpacked(packed);
  }

  private Path unpacked(Path folder) throws IOException, InterruptedException {
    Path place = Files.createDirectory(temp.resolve("opt"));
    Invocation tar =
        Invocation.of(
            place,
            List.of("tar", "-xzf", file(folder, ".tar.gz").toString(), "--strip-components=1"));
    assertThat(tar.exitCode()).as(tar.err()).isZero();
    return place;
  }

  /** Calls it with a Java and nothing else of this machine's but what bash itself needs. */
  private Invocation call(Path folder, String... words) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "-i",
                "PATH=/usr/bin:/bin",
                "HOME=" + temp,
                "JAVA_HOME=" + System.getProperty("java.home")));
    command.addAll(List.of(words));
    return Invocation.of(folder, command);
  }

  /** With a file in the place of their folder no startup caches are made, which takes long. */
  private void preventCaches() throws IOException {
    Files.createFile(temp.resolve(".cache"));
  }

  private void worksFromAnEmptyFolder(Path program) throws IOException, InterruptedException {
    Path empty = Files.createDirectory(temp.resolve("empty"));
    String quorate = program.toString();

    Invocation run = call(empty, quorate, "run", "wan-three", "--duration", "200ms");
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.field("run it again")).isEqualTo(quorate + " replay runs/wan-three-1");
    assertThat(empty.resolve("runs/wan-three-1/history.edn")).exists();

    Invocation replay = call(empty, quorate, "replay", "runs/wan-three-1");
    assertThat(replay.exitCode()).as(replay.err()).isZero();
    assertThat(replay.field("digest")).isEqualTo(run.field("digest"));

    Invocation check = call(empty, quorate, "check", "runs/wan-three-1/history.edn");
    assertThat(check.exitCode()).as(check.err()).isZero();

    Invocation shipped = call(empty, quorate, "check", "histories/register-stale.edn");
    assertThat(shipped.exitCode()).as(shipped.err()).isEqualTo(ExitCode.VIOLATION);
    assertThat(shipped.out()).contains("read -> 1").doesNotContain("?");
  }

  @Tag("long")
  @Test
  void aRecipeIsFoundFromAnyFolder() throws IOException, InterruptedException {
    assumeTrue(System.getProperty("os.name").equals("Linux"), "real servers need Linux");
    Programs.assumeOnPath("cc");
    Programs.assumeOnPath("redis-server");
    preventCaches();
    String recipe = "examples/servers/redis/";

    Invocation run =
        call(
            temp,
            unpacked() + "/bin/quorate",
            "run",
            recipe + "fabric.yaml",
            "--tcp",
            "--server=" + recipe + "serve",
            "--requests=" + recipe + "requests",
            "--duration=300ms",
            "--no-out");

    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
  }

  @Tag("long")
  @Test
  void aCommandThatEndsAFabricMakesNoStartupCache() throws IOException, InterruptedException {
    Invocation down = call(temp, unpacked() + "/bin/quorate", "live", "down", "--help");

    assertThat(down.exitCode()).as(down.err()).isZero();
    assertThat(temp.resolve(".cache")).doesNotExist();
  }

  @Test
  void theArchiveRunsWhereItIsUnpacked() throws IOException, InterruptedException {
    preventCaches();
    Path place = unpacked();

    assertThat(place).isDirectoryContaining("glob:**LICENSE");
    assertThat(place.resolve("share/doc/quorate/site")).doesNotExist();
    worksFromAnEmptyFolder(place.resolve("bin/quorate"));
  }

  @Tag("long")
  @Test
  void theClockLibraryIsPackedAndIsCompiledOnAnotherArchitecture()
      throws IOException, InterruptedException {
    assumeTrue(System.getProperty("os.name").equals("Linux"), "the library is for Linux");
    Programs.assumeOnPath("cc");
    preventCaches();
    Path place = unpacked();
    Path library = file(place.resolve("share/quorate/clock"), ".so");
    String quorate = place + "/bin/quorate";
    String variables =
        "LD_PRELOAD="
            + library.toRealPath()
            + "\nSERVICE_PORT=7\nSERVICE_ADDRESS=10.0.0.100\nQUORATE_LIMITS=inherited\n";

    assertThat(call(temp, "CC=none", quorate, "preload", "--port=7", "--address=10.0.0.100").out())
        .isEqualTo(variables);

    Files.delete(library);
    Invocation without =
        call(temp, "CC=none", quorate, "preload", "--port=7", "--address=10.0.0.100");
    assertThat(without.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(without.err()).hasLineCount(1).contains("install gcc");
    assertThat(call(temp, quorate, "preload", "--port=7", "--address=10.0.0.100").out())
        .isEqualTo(variables);
  }

  @Test
  void noLinkInTheArchiveIsDead() throws IOException, InterruptedException {
    Path place = unpacked();
    try (Stream<Path> files = Files.walk(place)) {
      List<Path> pages = files.filter(each -> each.toString().endsWith(".md")).toList();

      assertThat(pages).contains(place.resolve("README.md"));
      assertThat(DocumentsTest.brokenLinks(pages)).isEmpty();
    }
  }

  @Tag("long")
  @Test
  void aReadOnlyInstallationKeepsItsCachesWithTheUser() throws IOException, InterruptedException {
    Path place = unpacked();
    // As it is for users of what an administrator has installed.
    Files.setPosixFilePermissions(place, PosixFilePermissions.fromString("r-xr-xr-x"));

    worksFromAnEmptyFolder(place.resolve("bin/quorate"));
    Invocation demo = call(temp, place + "/bin/quorate", "demo");
    assertThat(demo.exitCode()).as(demo.err()).isZero();
    assertThat(demo.field("invariants")).isEqualTo("all held");

    // What makes starts quick is of this very program, and not of one that stood here before.
    String sum = Files.readString(place.resolve("share/quorate/quorate.jar.sum"));
    try (Stream<Path> caches = Files.list(temp.resolve(".cache/quorate"))) {
      assertThat(caches.filter(each -> each.toString().endsWith(".for")))
          .isNotEmpty()
          .allSatisfy(each -> assertThat(each).content().endsWith(" " + sum));
    }

    Files.setPosixFilePermissions(place, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  @Tag("long")
  @Test
  void theDebianPackageRuns() throws IOException, InterruptedException {
    Programs.assumeOnPath("dpkg-deb");
    preventCaches();
    Path root = temp.resolve("root");
    Path deb = file(packed, ".deb");
    Invocation unpacking =
        Invocation.of(temp, List.of("dpkg-deb", "-x", deb.toString(), root.toString()));
    assertThat(unpacking.exitCode()).as(unpacking.err()).isZero();

    Invocation control = Invocation.of(temp, List.of("dpkg-deb", "-f", deb.toString()));
    // It installs where a JDK was unpacked that no package brought.
    assertThat(control.out()).contains("\nDepends: bash\n", "Recommends: openjdk-25-jre-headless");
    assertThat(root.resolve("usr/share/man/man1/quorate.1.gz")).exists();
    assertThat(root.resolve("usr/share/doc/quorate/copyright")).content().contains("Pcap4J");
    worksFromAnEmptyFolder(root.resolve("usr/bin/quorate"));
  }

  @Tag("long")
  @Test
  void messagesNameTheCommandAsItWasCalled() throws IOException, InterruptedException {
    preventCaches();
    Path place = unpacked();
    Path link = Files.createSymbolicLink(temp.resolve("quorate"), place.resolve("bin/quorate"));

    for (String called : List.of("bin/quorate", place + "/bin/quorate", link.toString())) {
      assertThat(call(place, called, "--help").out()).contains("  " + called + " demo");
      assertThat(call(place, called, "run").err()).endsWith("see " + called + " run --help\n");
    }
    Invocation byPath =
        call(place, "bash", "-c", "PATH=$PWD/bin:$PATH; quorate run; quorate --help");
    assertThat(byPath.err()).endsWith("see quorate run --help\n");
    assertThat(byPath.out()).contains("  quorate demo");
  }

  /** Python plays systemd, since Java has no datagrams on Unix sockets. */
  @Tag("long")
  @Test
  void theLauncherNamedEtcdStartsAsDebiansUnitDoes() throws IOException, InterruptedException {
    Programs.assumeOnPath("python3");
    preventCaches();
    Path link =
        Files.createSymbolicLink(
            temp.resolve("etcd"), unpacked().resolve("share/quorate/tools/etcd/etcd"));
    String systemd =
        """
        import os, select, socket, subprocess, sys
        manager = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
        manager.bind("")
        os.environ["NOTIFY_SOCKET"] = "@" + manager.getsockname()[1:].decode()
        member = subprocess.Popen(sys.argv[1:])
        while member.poll() is None:
            if select.select([manager], [], [], 0.2)[0]:
                print(manager.recv(100).decode())
                member.terminate()
        print("exit code", member.returncode)
        """;

    Invocation unit =
        call(
            temp,
            "ETCD_NAME=debian",
            "ETCD_LISTEN_CLIENT_URLS=http://127.0.0.1:0",
            "ETCD_LISTEN_PEER_URLS=http://127.0.0.1:0",
            "python3",
            "-c",
            systemd,
            link.toString());
    assertThat(unit.out()).as(unit.err()).contains("serving clients on", "READY=1", "exit code 0");
    assertThat(temp.resolve("debian.etcd")).isNotEmptyDirectory();
    assertThat(call(temp, link.toString(), "--version").out()).startsWith("etcd Version: 3.");
  }

  @Tag("long")
  @Test
  void anOlderJavaIsToldInASentence() throws IOException, InterruptedException {
    Path place = unpacked();
    Path old = Files.createDirectories(temp.resolve("old/bin"));
    Files.writeString(temp.resolve("old/release"), "JAVA_VERSION=\"17.0.1\"\n");
    Files.createSymbolicLink(old.resolve("java"), Path.of("/bin/false"));
    Invocation call =
        Invocation.of(
            temp,
            List.of(
                "env", "JAVA_HOME=" + temp.resolve("old"), place + "/bin/quorate", "--version"));

    // Where there is a newer one besides, that is taken.
    assertThat(call.err()).doesNotContain("UnsupportedClassVersionError");
    assertThat(call.out() + call.err()).containsAnyOf("quorate 0", "needs Java 25 or newer");
  }

  private Path site() throws IOException, InterruptedException {
    assumeTrue(
        Files.exists(Path.of("/usr/share/mkdocs/themes/material")),
        "mkdocs-material is not installed");
    if (FileTrees.list(packedWithSite).isEmpty()) {
      pack(packedWithSite);
    }
    return unpacked(packedWithSite).resolve("share/doc/quorate/site");
  }

  @Tag("long")
  @Test
  void everyLinkOfTheSiteLeadsToItsPlaceAndNothingIsFetched()
      throws IOException, InterruptedException {
    Path site = site();
    Pattern reference = Pattern.compile("<(\\w+) [^>]*?(?:href|src)=\"([^\"#]*)(?:#([^\"]+))?\"");
    List<Path> pages;
    try (Stream<Path> files = Files.walk(site, 2)) {
      pages =
          files
              .filter(each -> site.relativize(each).toString().matches("(?!api/|runs/).*\\.html"))
              .toList();
    }

    assertThat(pages).hasSizeGreaterThan(DocumentsTest.writtenPages().size());
    Map<Path, String> texts = new TreeMap<>();
    for (Path page : pages) {
      texts.put(page, Files.readString(page));
    }
    texts.forEach((page, text) -> {
      for (MatchResult link : reference.matcher(text).results().toList()) {
        String name = site.relativize(page) + ": " + link.group();
        if (link.group(2).matches("\\w+://.*")) {
          assertThat(link.group(1)).as(name).isEqualTo("a");
          continue;
        }
        Path target =
            link.group(2).isEmpty() ? page : page.resolveSibling(link.group(2)).normalize();
        assertThat(target).as(name).isRegularFile();
        if (link.group(3) != null) {
          assertThat(texts.get(target)).as(name).contains(" id=\"" + link.group(3) + "\"");
        }
      }
    });
  }

  @Tag("long")
  @Test
  @Tag("browser")
  @Timeout(900)
  void theSiteIsSearchedFromItsFilesAndShowsTwoRuns() throws IOException, InterruptedException {
    Path site = site();

    try (Browser browser = new Browser(temp.resolve("profile"))) {
      browser.load(site.resolve("test/runs.html").toUri().toString());
      // The theme can lose its index if a query arrives before it is ready.
      while (!browser.text(".md-search-result__meta").contains("Type to start")) {
        assertThat(browser.complaints()).isEmpty();
        Thread.sleep(100);
      }
      browser.evaluate(
          "const field = document.forms.search.query; field.focus(); field.value = 'memcached'");
      String found = "[...document.querySelectorAll('.md-search-result a')].join(' ')";
      while (!browser.evaluate(found).contains(site.resolve("run/services.html").toString())) {
        assertThat(browser.complaints()).isEmpty();
        browser.evaluate("document.forms.search.query.dispatchEvent(new Event('keyup'))");
        Thread.sleep(100);
      }
      assertThat(browser.complaints()).isEmpty();

      assertThat(site.resolve("index.html")).content().contains("href=\"runs/good.html\"");
      browser.open(site.resolve("runs/good.html"));
      assertThat(browser.text("body")).contains("Passed");
      browser.open(site.resolve("runs/failed.html"));
      assertThat(browser.text("body")).contains("Failed", "fresh reads");
    }
  }

  @Tag("long")
  @Test
  void everyBundledLibraryIsCredited() throws IOException, InterruptedException {
    Path place = unpacked();
    String credits = Files.readString(place.resolve("share/doc/quorate/licences/README.md"));
    List<String> bundled;
    try (ZipFile jar = new ZipFile(place.resolve("share/quorate/quorate.jar").toFile())) {
      bundled =
          jar.stream()
              .map(entry -> entry.getName().split("/", -1))
              .filter(path -> path.length == 5 && path[1].equals("maven"))
              .map(path -> path[2])
              .filter(group -> !group.equals("io.quorate"))
              .distinct()
              .collect(Collectors.toList());
    }
    assertThat(bundled).isNotEmpty();
    assertThat(bundled).allSatisfy(group -> assertThat(credits).contains("`" + group + "`"));
  }

  @Tag("long")
  @Test
  void theManualAndTheCompletionKnowEveryVerb() throws IOException, InterruptedException {
    Path place = unpacked();
    String manual = Files.readString(place.resolve("share/man/man1/quorate.1"));
    Path completion = place.resolve("share/bash-completion/completions/quorate");

    for (Verb verb : Verb.values()) {
      assertThat(manual).contains(".SS quorate " + verb.word());
    }
    Invocation completed =
        Invocation.of(
            temp,
            List.of(
                "bash",
                "-c",
                ". "
                    + completion
                    + "; COMP_WORDS=(quorate re); COMP_CWORD=1;"
                    + " _complete_quorate; echo ${COMPREPLY[@]}"));
    assertThat(completed.out().strip()).as(completed.err()).isEqualTo("replay");
  }
}
