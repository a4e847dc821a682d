package io.quorate.hosts.log;

import io.quorate.hosts.driver.HostFiles;
import java.util.HexFormat;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Files whose names are a prefix and a number in 16 hexadecimal digits. */
public record NumberedFiles(HostFiles files, String prefix) {

  private static final Pattern NUMBER = Pattern.compile("[0-7][0-9a-f]{15}");

  public String name(long number) {
    return prefix + HexFormat.of().toHexDigits(number);
  }

  /** The numbers of the files that exist. */
  public NavigableSet<Long> list() {
    return files.names().stream()
        .filter(name -> name.startsWith(prefix))
        .map(name -> name.substring(prefix.length()))
        .filter(NUMBER.asMatchPredicate())
        .map(HexFormat::fromHexDigitsToLong)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Makes an empty file; false if the disk has no room. */
  boolean create(long number) {
    return files.append(name(number), new byte[0]);
  }

  public void delete(long number) {
    files.delete(name(number));
  }
}
