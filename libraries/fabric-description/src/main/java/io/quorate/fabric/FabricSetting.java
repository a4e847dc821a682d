package io.quorate.fabric;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import io.quorate.base.file.ProgramLine;
import io.quorate.base.file.TextFile;
import io.quorate.base.file.YamlFile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.regex.Pattern;

/**
 * A new value for a key of a fabric file, such as {@code paxos.leader=S2} or {@code links.loss=1%}.
 *
 * @param key the keys from the top level down, joined by dots
 * @param value as in the file, on one line
 */
public record FabricSetting(String key, String value) {

  private static final Pattern KEY =
      Pattern.compile("[\\w-]+(\\.[\\w-]+){0,7}|(links|hosts)\\..+\\.[\\w-]+");
  private static final int VALUE_CHARS_MAX = 4_096;

  /**
   * Reads {@code KEY=VALUE}.
   *
   * @throws BadFile if the text has another form
   */
  public static FabricSetting parse(String text) {
    String[] parts = text.split("=", 2);
    if (parts.length < 2 || !KEY.matcher(parts[0].strip()).matches() || parts[1].isBlank()) {
      throw BadFile.whole(
          "setting " + Entry.quoted(text),
          "is not of the form KEY=VALUE",
          "write one like paxos.leader=S2 or links.loss=1%");
    }
    return new FabricSetting(parts[0].strip(), parts[1].strip());
  }

  /** The setting of a key to this very text. */
  public static FabricSetting ofText(String key, String text) {
    return new FabricSetting(key, text.matches("\\w[\\w./$:-]*\\w") ? text : Entry.yamlText(text));
  }

  /** The keys at the top level of a fabric file. */
  public static List<String> topKeys() {
    return FabricReader.KEYS;
  }

  /**
   * Reads a fabric file with these settings applied in order.
   *
   * @throws BadFile if the file is wrong, with or without the settings
   */
  public static Fabric read(TextFile file, List<FabricSetting> settings) {
    Entry root = YamlFile.parse(file);
    Fabric written = FabricReader.read(root);
    for (FabricSetting each : settings) {
      root = new FileEdit(written, each).of(root);
    }
    try {
      return settings.isEmpty() ? written : FabricReader.read(root);
    } catch (BadFile e) {
      throw e.file().equals(file.name()) ? conflict(settings, e) : e;
    }
  }

  /** The file is right as it is written, so the settings are at fault. */
  private static BadFile conflict(List<FabricSetting> settings, BadFile inFile) {
    String[] parts = inFile.getMessage().split("; ", 2);
    return BadFile.whole(
        String.join(" ", settings.stream().map(FabricSetting::toString).toList()),
        "conflicts with " + parts[0],
        parts[1]);
  }

  /** Errors in a setting's entries name the setting in place of a file. */
  ProgramLine source() {
    return new ProgramLine(toString(), 0);
  }

  Entry entry() {
    try {
      String line = YamlFile.parse(new TextFile(toString(), value)).yaml(VALUE_CHARS_MAX);
      return withoutPositions(YamlFile.parse(new TextFile(toString(), line)));
    } catch (BadFile notYaml) {
      throw BadFile.whole(toString(), "the value is not YAML", "write it as in a fabric file");
    }
  }

  private Entry withoutPositions(Entry entry) {
    if (entry.isText()) {
      return source().text(entry.text("a value"));
    }
    if (!entry.isTable()) {
      return source().list(entry.list("a value").stream().map(this::withoutPositions).toList());
    }
    SequencedMap<String, Entry> fields = new LinkedHashMap<>();
    entry.table("a value").forEach((key, each) -> fields.put(key, withoutPositions(each.value())));
    return source().table(fields);
  }

  @Override
  public String toString() {
    return key + "=" + value;
  }
}
