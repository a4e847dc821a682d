package io.quorate.control.resource;

import static io.quorate.control.resource.ValueType.TEXT;

import io.quorate.control.records.Edit;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;

/** The attributes that every resource has. */
final class CommonAttributes {

  private static final int TAGS_MAX = 50;
  private static final long SECONDS_A_DAY = 86_400;

  private static final ValueType TIME = ValueType.format("date-time", text -> text);
  private static final ValueType PROJECT = ValueType.format("project", CommonAttributes::nonEmpty);
  private static final ValueType TAG = ValueType.format("tag", CommonAttributes::tag);

  static final Attribute ID = Attribute.readOnly("id", ValueType.ID, "Chosen by the server.");

  static final List<Attribute> OTHERS =
      List.of(
          Attribute.optional("description", TEXT, "", "Free text.").editable(),
          Attribute.chosen(
                  "project_id",
                  PROJECT,
                  "By default the token's, or that of what it belongs to, or \"default\"."
                      + " Empty for one that belongs to no project.")
              .indexed(),
          Attribute.chosen("tenant_id", PROJECT, "Another name for project_id.")
              .computedBy((_, resource) -> resource.get("project_id")),
          Attribute.optional("tags", ValueType.listOf(TAG, TAGS_MAX), List.of(), "For filters.")
              .editable(),
          Attribute.readOnly(
              "revision_number", ValueType.number(1, Long.MAX_VALUE), "Grows with each change."),
          Attribute.readOnly("created_at", TIME, "In UTC."),
          Attribute.readOnly("updated_at", TIME, "In UTC."));

  private CommonAttributes() {}

  /** A UUID of version 4. */
  static String newId(RandomGenerator random) {
    StringBuilder id =
        new StringBuilder()
            .append(HexFormat.of().toHexDigits((random.nextLong() & ~0xf000L) | 0x4000L))
            .append(HexFormat.of().toHexDigits((random.nextLong() >>> 2) | Long.MIN_VALUE));
    return id.insert(20, '-').insert(16, '-').insert(12, '-').insert(8, '-').toString();
  }

  /** Raises the revision, and sets the times. */
  static void stamp(Edit edit, AttributeMap resource) {
    long seconds = edit.nowMs() / 1000;
    String now =
        LocalDate.ofEpochDay(seconds / SECONDS_A_DAY)
            + "T"
            + DateTimeFormatter.ISO_LOCAL_TIME.format(
                LocalTime.ofSecondOfDay(seconds % SECONDS_A_DAY))
            + "Z";
    boolean isNew = !resource.has("revision_number");
    resource.put("revision_number", isNew ? 1 : resource.number("revision_number") + 1);
    resource.putIfAbsent("created_at", now);
    resource.put("updated_at", now);
  }

  private static String nonEmpty(String text) {
    if (text.isBlank()) {
      throw new IllegalArgumentException("it must not be empty");
    }
    return text;
  }

  private static String tag(String text) {
    if (text.contains(",")) {
      throw new IllegalArgumentException("a tag cannot contain a comma");
    }
    return nonEmpty(text);
  }
}
