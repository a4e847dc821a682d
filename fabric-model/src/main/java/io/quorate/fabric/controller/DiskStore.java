package io.quorate.fabric.controller;

import io.quorate.base.disk.AtomicFile;
import io.quorate.fabric.file.BadFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One text file for each app: a header with the format's version, then a line for each item with
 * key, value and expiry, separated by tabs. A percent sign and all but printable ASCII are written
 * as {@code %XXXX}.
 */
record DiskStore(Path directory) implements Store {

  private static final String HEADER = "quorate app store 1";
  private static final String FIX = "restore the file, or delete it to start with an empty store";
  private static final Pattern SPECIAL = Pattern.compile("[^ -$&-~]+");
  private static final Pattern ESCAPE = Pattern.compile("%([0-9a-f]{4})");
  private static final Pattern LINE = Pattern.compile("([ -~]*)\t([ -~]*)\t(-?\\d+)");

  @Override
  public List<Item> load(String app) {
    Path file = directory.resolve(app + ".store");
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
    if (!text.endsWith("\n") || !lines.getFirst().equals(HEADER)) {
      throw BadFile.whole(file, "is truncated, or does not begin with \"" + HEADER + "\"", FIX);
    }
    List<Item> items = new ArrayList<>();
    for (int i = 1; i < lines.size(); i++) {
      Matcher parts = LINE.matcher(lines.get(i));
      if (!parts.matches() || new BigInteger(parts.group(3)).bitLength() >= Long.SIZE) {
        throw BadFile.at(file, i + 1, 0, "the line is damaged", FIX);
      }
      items.add(
          new Item(
              unescape(parts.group(1)), unescape(parts.group(2)), Long.parseLong(parts.group(3))));
    }
    return items;
  }

  static String format(List<Item> items) {
    return items.stream()
        .map(
            item ->
                escape(item.key()) + "\t" + escape(item.value()) + "\t" + item.expiryNs() + "\n")
        .collect(Collectors.joining("", HEADER + "\n", ""));
  }

  @Override
  public void save(String app, List<Item> items) {
    try {
      Files.createDirectories(directory);
      AtomicFile.replaceDurably(directory.resolve(app + ".store"), format(items));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String escape(String text) {
    return SPECIAL
        .matcher(text)
        .replaceAll(
            found ->
                found
                    .group()
                    .chars()
                    .mapToObj(c -> "%%%04x".formatted(c))
                    .collect(Collectors.joining()));
  }

  private static String unescape(String text) {
    return ESCAPE
        .matcher(text)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(Character.toString(Integer.parseInt(found.group(1), 16))));
  }
}
