package io.quorate.hosts.process;

import io.quorate.base.disk.FileTrees;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the AppArmor profiles that the kernel enforces on servers. A package's profile allows only
 * the package's own folders, and so neither {@code $SERVER_DIR} nor the preloaded library. Quorate
 * names such a profile, and leaves it to the operator to change it.
 *
 * @param profiles has a folder for each loaded profile
 * @param searchPath where programs are looked for, as in {@code $PATH}
 */
public record AppArmor(Path profiles, String searchPath) {

  /** The servers of the recipes, and others for which distributions ship a profile. */
  private static final String SERVERS =
      """
      coap-server-notls freeradius kea-dhcp4 kea-lfc knotd mariadbd memcached mosquitto nats-server
      nginx redis-server chronyd dhcpd dnsmasq kea-dhcp6 mysqld named ntpd slapd unbound
      """;

  private static final Pattern WORD = Pattern.compile("[\\w./+-]+");
  private static final int SCRIPT_BYTES_MAX = 64 << 10;

  /** A program, and the name of the profile that is enforced on it. */
  public record Confined(Path program, String profile) {

    public String problem() {
      return "AppArmor enforces the profile %s, which stops a server unless it allows $SERVER_DIR and Quorate's library"
          .formatted(profile);
    }

    public String remedy() {
      return "extend that profile, or stop enforcing it on this whole machine: aa-complain "
          + program;
    }
  }

  private record Profile(String name, String attachment) {

    /**
     * Many parsers give the kernel only the compiled attachment. By convention, the name is then
     * the program's name or its path.
     */
    boolean confines(Path program) {
      String byName = name.startsWith("/") ? name : "**/" + name;
      String glob = attachment.equals("<unknown>") ? byName : attachment;
      try {
        return FileSystems.getDefault().getPathMatcher("glob:" + glob).matches(program);
      } catch (PatternSyntaxException nestedBraces) {
        return program.endsWith(name);
      }
    }
  }

  public static AppArmor ofThisMachine() {
    return new AppArmor(
        Path.of("/sys/kernel/security/apparmor/policy/profiles"),
        System.getenv().getOrDefault("PATH", "/usr/bin:/bin") + ":/usr/local/sbin:/usr/sbin:/sbin");
  }

  /** Those of the usual servers that are installed and confined. */
  public List<Confined> knownServers() {
    return confined(words(SERVERS));
  }

  /**
   * An end for the message about a shell command that has failed. It is empty unless the command,
   * or a script that it names, names a confined program.
   */
  public String explain(String command) {
    return confined(words(command).flatMap(AppArmor::withScript).flatMap(AppArmor::withScript))
        .stream()
        .map(each -> "; " + each.problem() + "; " + each.remedy())
        .collect(Collectors.joining());
  }

  private List<Confined> confined(Stream<String> words) {
    List<Profile> enforced = enforced();
    if (enforced.isEmpty()) {
      return List.of();
    }
    return words
        .distinct()
        .flatMap(word -> program(word).stream())
        .distinct()
        .flatMap(program ->
            enforced.stream()
                .filter(each -> each.confines(program))
                .map(each -> new Confined(program, each.name())))
        .toList();
  }

  private List<Profile> enforced() {
    try {
      return FileTrees.list(profiles).stream()
          .filter(each -> read(each.resolve("mode")).matches("enforce|kill"))
          .map(each -> new Profile(read(each.resolve("name")), read(each.resolve("attach"))))
          .toList();
    } catch (IOException noAppArmor) {
      return List.of();
    }
  }

  /** A profile is attached to the file itself, and not to a link. */
  private Optional<Path> program(String word) {
    Optional<Path> found =
        word.contains("/")
            ? Optional.of(Path.of(word))
            : Stream.of(searchPath.split(":"))
                .map(folder -> Path.of(folder, word))
                .filter(Files::isExecutable)
                .findFirst();
    try {
      return found.isEmpty() ? found : Optional.of(found.get().toRealPath());
    } catch (IOException missing) {
      return Optional.empty();
    }
  }

  private static Stream<String> words(String text) {
    return WORD.matcher(text.replaceAll("(?m)^\\s*#.*", "")).results().map(MatchResult::group);
  }

  /** The word, and the words of the script that it names. */
  private static Stream<String> withScript(String word) {
    File file = new File(word);
    boolean mayBeScript = file.isFile() && file.length() > 0 && file.length() <= SCRIPT_BYTES_MAX;
    String text = mayBeScript ? read(file.toPath()) : "";
    return Stream.concat(Stream.of(word), words(text.startsWith("#!") ? text : ""));
  }

  private static String read(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1).strip();
    } catch (IOException unreadable) {
      return "";
    }
  }
}
