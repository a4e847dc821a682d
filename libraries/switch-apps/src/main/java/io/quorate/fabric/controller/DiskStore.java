package io.quorate.fabric.controller;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.file.BadFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * One text file for each app: a header with the format's version, then a line for each item with
 * key, value and expiry, separated by tabs. A percent sign and all but printable ASCII are written
 * as {@code %XXXX}.
 *
 * <p>A large store has format 2, in which the line {@code changes} follows, and then a line for
 * each change: a CRC-32C of the rest, the number of items, the items, and the removed keys. The
 * file is rewritten when it has as many changes as items, so a change costs the same at any size.
 */
final class DiskStore implements Store {

  /** Up to this many items, each change rewrites the file in format 1. */
  static final int SMALL = 256;

  private static final String HEADER = "quorate app store 1";
  private static final String HEADER_2 = "quorate app store 2";
  private static final String CHANGES = "changes";
  private static final String FIX = "restore the file, or delete it to start with an empty store";
  private static final Pattern SPECIAL = Pattern.compile("[^ -$&-~]+");
  private static final Pattern ESCAPE = Pattern.compile("%([0-9a-f]{4})");
  private static final Pattern LINE = Pattern.compile("([ -~]*)\t([ -~]*)\t(-?\\d+)");

  private final Path directory;

  /** By app, how many keys may still be appended to a file that this object has written. */
  private final Map<String, Integer> room = new LinkedHashMap<>();

  DiskStore(Path directory) {
    this.directory = directory;
  }

  private Path file(String app) {
    return directory.resolve(app + ".store");
  }

  @Override
  public List<Item> load(String app) {
    Path file = file(app);
    try {
      return parse(file.toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
    } catch (NoSuchFileException e) {
      return List.of();
    } catch (IOException e) {
      throw BadFile.whole(file.toString(), "cannot be read: " + e.getMessage(), FIX);
    }
  }

  static List<Item> parse(String file, String text) {
    List<String> lines = text.lines().toList();
    boolean hasChanges = text.startsWith(HEADER_2 + "\n");
    int end = hasChanges ? lines.indexOf(CHANGES) : lines.size();
    if (hasChanges ? end < 0 : !text.endsWith("\n") || !lines.getFirst().equals(HEADER)) {
      throw BadFile.whole(file, "is truncated, or does not begin with \"" + HEADER + "\"", FIX);
    }
    Map<String, Item> items = new LinkedHashMap<>();
    for (int i = 1; i < lines.size(); i++) {
      boolean read =
          i < end ? readItem(lines.get(i), items) : i == end || readChange(lines.get(i), items);
      // A crash may have torn the last change, which was then never acted on.
      if (!read && (i < end || i < lines.size() - 1)) {
        throw BadFile.at(file, i + 1, 0, "the line is damaged", FIX);
      }
    }
    return List.copyOf(items.values());
  }

  private static boolean readItem(String line, Map<String, Item> items) {
    Matcher parts = LINE.matcher(line);
    if (!parts.matches() || new BigInteger(parts.group(3)).bitLength() >= Long.SIZE) {
      return false;
    }
    String key = unescape(parts.group(1));
    items.put(key, new Item(key, unescape(parts.group(2)), Long.parseLong(parts.group(3))));
    return true;
  }

  private static boolean readChange(String line, Map<String, Item> items) {
    String[] checked = line.split("\t", 2);
    if (checked.length < 2 || !checked[0].equals(checksum(checked[1]))) {
      return false;
    }
    List<String> fields = List.of(checked[1].split("\t", -1));
    int end =
        fields.getFirst().matches("\\d{1,8}") ? 1 + 3 * Integer.parseInt(fields.getFirst()) : 0;
    boolean read = end > 0 && end <= fields.size();
    for (int at = 1; read && at < end; at += 3) {
      read = readItem(String.join("\t", fields.subList(at, at + 3)), items);
    }
    if (read) {
      fields.subList(end, fields.size()).forEach(key -> items.remove(unescape(key)));
    }
    return read;
  }

  static String format(List<Item> items) {
    return HEADER + "\n" + lines(items);
  }

  private static String lines(List<Item> items) {
    return items.stream().map(item -> fields(item) + "\n").collect(Collectors.joining());
  }

  private static String fields(Item item) {
    return escape(item.key()) + "\t" + escape(item.value()) + "\t" + item.expiryNs();
  }

  private static String checksum(String text) {
    CRC32C crc = new CRC32C();
    crc.update(text.getBytes(StandardCharsets.ISO_8859_1));
    return HexFormat.of().toHexDigits((int) crc.getValue());
  }

  @Override
  public void save(String app, List<Item> items) {
    boolean large = items.size() > SMALL;
    room.remove(app);
    try {
      Files.createDirectories(directory);
      AtomicFile.replaceDurably(
          file(app), large ? HEADER_2 + "\n" + lines(items) + CHANGES + "\n" : format(items));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (large) {
      room.put(app, items.size());
    }
  }

  @Override
  public void change(String app, List<Item> put, List<String> removed, Supplier<List<Item>> all) {
    int left = room.getOrDefault(app, -1) - put.size() - removed.size();
    if (left >= 0 && append(app, put, removed)) {
      room.put(app, left);
    } else {
      save(app, all.get());
    }
  }

  /** False if it fails; the file may then end in a torn line. */
  private boolean append(String app, List<Item> put, List<String> removed) {
    StringJoiner change = new StringJoiner("\t").add(Integer.toString(put.size()));
    put.forEach(item -> change.add(fields(item)));
    removed.forEach(key -> change.add(escape(key)));
    try {
      Files.writeString(
          file(app),
          checksum(change.toString()) + "\t" + change + "\n",
          StandardOpenOption.APPEND,
          StandardOpenOption.DSYNC);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static String escape(String text) {
    return SPECIAL
        .matcher(text)
        .replaceAll(found ->
            found
                .group()
                .chars()
                .mapToObj(c -> String.format(Locale.ROOT, "%%%04x", c))
                .collect(Collectors.joining()));
  }

  private static String unescape(String text) {
    return ESCAPE
        .matcher(text)
        .replaceAll(found ->
            Matcher.quoteReplacement(Character.toString(Integer.parseInt(found.group(1), 16))));
  }
}
