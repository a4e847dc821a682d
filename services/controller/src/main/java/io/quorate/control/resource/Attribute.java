package io.quorate.control.resource;

import io.quorate.base.file.Nearest;
import io.quorate.base.json.JsonText;
import io.quorate.base.text.Printable;
import io.quorate.control.records.RecordSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One attribute of a resource. The factory methods say where its value comes from. Only an {@link
 * #editable} one can be changed later. Immutable.
 */
public final class Attribute {

  private enum Source {
    REQUIRED,
    OPTIONAL,
    CHOSEN,
    SERVER
  }

  /** What members may do with it. */
  enum Access {
    WRITE,
    READ,
    NONE
  }

  private final String name;
  private final ValueType type;
  private final String description;
  private final Source source;
  private @Nullable Object fallback;
  private @Nullable BiFunction<RecordSet, AttributeMap, @Nullable Object> derivation;
  private @Nullable ResourceType parent;
  private boolean isEditable;
  private boolean isIndexed;
  private Access access;
  private boolean isPublishing;
  private boolean isManaged;
  private @Nullable String seenIf;
  private @Nullable String openIf;

  private Attribute(String name, ValueType type, String description, Source source) {
    this.name = name;
    this.type = type;
    this.description = description;
    this.source = source;
    boolean isOfMachines =
        name.startsWith("provider:")
            || name.startsWith("quorate:")
            || (name.startsWith("binding:") && !name.equals("binding:vnic_type"));
    this.access = isOfMachines ? Access.NONE : Access.WRITE;
  }

  /** The client must give it. */
  public static Attribute required(String name, ValueType type, String description) {
    return new Attribute(name, type, description, Source.REQUIRED);
  }

  /** The client may give it; otherwise it has the fallback value. */
  public static Attribute optional(
      String name, ValueType type, @Nullable Object fallback, String description) {
    Attribute attribute = new Attribute(name, type, description, Source.OPTIONAL);
    attribute.fallback = type.check(fallback instanceof Integer n ? Long.valueOf(n) : fallback);
    return attribute;
  }

  /** The client may give it; otherwise {@link ResourceType#onWrite} chooses it. */
  public static Attribute chosen(String name, ValueType type, String description) {
    return new Attribute(name, type, description, Source.CHOSEN);
  }

  /** Only the server sets it. */
  public static Attribute readOnly(String name, ValueType type, String description) {
    return new Attribute(name, type, description, Source.SERVER);
  }

  /** It is not stored, but computed from the records and the resource whenever it is shown. */
  public static Attribute derived(
      String name,
      ValueType type,
      BiFunction<RecordSet, AttributeMap, @Nullable Object> derivation,
      String description) {
    return readOnly(name, type, description).computedBy(derivation);
  }

  /** One of Neutron's, of which only one value is supported. It is shown, but not stored. */
  public static Attribute constant(String name, @Nullable Object value) {
    String json = JsonText.write(value);
    ValueType only =
        ValueType.described(AttributeMap.of("const", value))
            .after(given -> {
              if (!Objects.equals(given, value)) {
                throw new IllegalArgumentException("only " + json + " is supported");
              }
              return given;
            });
    return chosen(name, only, "Only " + json + " is supported.")
        .computedBy((_, _) -> value)
        .editable();
  }

  /**
   * The id of the resource that this one is part of. It must exist, and deleting it deletes this
   * one. Its members see this one and may delete it, and its project is this one's if neither the
   * request nor the token has one. Required and indexed.
   */
  public static Attribute belongsTo(String name, ResourceType parent) {
    Attribute attribute =
        required(name, ValueType.ID, "The " + parent.noun() + " that it belongs to.").indexed();
    attribute.parent = parent;
    return attribute;
  }

  /** Lets PUT change it. */
  public Attribute editable() {
    Attribute copy = copy();
    copy.isEditable = true;
    return copy;
  }

  /** Gives it a {@link ResourceType#index}, which filters use too. */
  public Attribute indexed() {
    Attribute copy = copy();
    copy.isIndexed = true;
    return copy;
  }

  /** Members see it, but only administrators give it another value than it has by default. */
  public Attribute setByAdministrators() {
    Attribute copy = copy();
    copy.access = access == Access.NONE ? access : Access.READ;
    return copy;
  }

  /**
   * Only administrators set and see it, and filter or sort by it. As in Neutron, that holds anyway
   * for names that begin with {@code provider:} or {@code binding:}, and for {@code quorate:}.
   */
  public Attribute forAdministrators() {
    Attribute copy = copy();
    copy.access = Access.NONE;
    return copy;
  }

  /** For a stored flag: while it is true, all projects see the resource. Indexed. */
  public Attribute publishing() {
    if (!isFlag()) {
      throw new IllegalArgumentException(name + " must be a stored flag to publish its resource");
    }
    Attribute copy = indexed();
    copy.isPublishing = true;
    return copy;
  }

  /** For {@link #belongsTo}: all projects see the part while this flag of the whole is true. */
  public Attribute seenByAllIf(String flag) {
    Attribute copy = copy();
    copy.seenIf = publishingFlag(flag);
    return copy;
  }

  /** For {@link #belongsTo}: all projects may make parts while this flag of the whole is true. */
  public Attribute openToAllIf(String flag) {
    Attribute copy = copy();
    copy.openIf = publishingFlag(flag);
    return copy;
  }

  /** For {@link #belongsTo}: the whole's members may change the part, whoever's it is. */
  public Attribute managedWithWhole() {
    whole();
    Attribute copy = copy();
    copy.isManaged = true;
    return copy;
  }

  private boolean isFlag() {
    return isStored() && "boolean".equals(type.schema().get("type"));
  }

  private ResourceType whole() {
    if (parent == null) {
      throw new IllegalArgumentException(name + " must be declared by belongsTo");
    }
    return parent;
  }

  private String publishingFlag(String flag) {
    if (!named(whole().attributes(), flag).isPublishing) {
      throw new IllegalArgumentException(flag + " of " + whole().name() + " must be publishing");
    }
    return flag;
  }

  Attribute computedBy(BiFunction<RecordSet, AttributeMap, @Nullable Object> function) {
    Attribute copy = copy();
    copy.derivation = function;
    return copy;
  }

  private Attribute copy() {
    Attribute copy = new Attribute(name, type, description, source);
    copy.fallback = fallback;
    copy.derivation = derivation;
    copy.parent = parent;
    copy.isEditable = isEditable;
    copy.isIndexed = isIndexed;
    copy.access = access;
    copy.isPublishing = isPublishing;
    copy.isManaged = isManaged;
    copy.seenIf = seenIf;
    copy.openIf = openIf;
    return copy;
  }

  public String name() {
    return name;
  }

  public ValueType type() {
    return type;
  }

  public String description() {
    return description;
  }

  public boolean isIndexed() {
    return isIndexed;
  }

  /** What clients see of it, in a stored resource. */
  public @Nullable Object value(RecordSet records, AttributeMap resource) {
    return derivation != null
        ? derivation.apply(records, resource)
        : resource.getOrDefault(name, fallback);
  }

  boolean isRequired() {
    return source == Source.REQUIRED;
  }

  boolean isWritable() {
    return source != Source.SERVER;
  }

  boolean isEditable() {
    return isEditable;
  }

  boolean isStored() {
    return derivation == null;
  }

  @Nullable ResourceType parent() {
    return parent;
  }

  Access access() {
    return access;
  }

  boolean isPublishing() {
    return isPublishing;
  }

  boolean isManaged() {
    return isManaged;
  }

  @Nullable String seenIf() {
    return seenIf;
  }

  @Nullable String openIf() {
    return openIf;
  }

  /** Checks and normalizes the values that a client has sent. */
  static AttributeMap checked(List<Attribute> attributes, Map<?, ?> request) {
    AttributeMap values = new AttributeMap();
    request.forEach((key, value) -> {
      Attribute attribute = named(attributes, key.toString());
      if (!attribute.isWritable()) {
        throw new IllegalArgumentException(attribute.name + " is read-only");
      }
      try {
        values.put(attribute.name, attribute.type.check(value));
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("invalid " + key + ": " + e.getMessage(), e);
      }
    });
    return values;
  }

  /** The given values in the order of the attributes, with fallbacks for the others. */
  static AttributeMap completed(List<Attribute> attributes, AttributeMap given) {
    AttributeMap values = new AttributeMap();
    for (Attribute each : attributes) {
      if (given.containsKey(each.name) || each.source == Source.OPTIONAL) {
        values.put(each.name, given.getOrDefault(each.name, each.fallback));
      } else if (each.isRequired()) {
        throw new IllegalArgumentException(each.name + " is required");
      }
    }
    return values;
  }

  static Attribute named(List<Attribute> attributes, String name) {
    for (Attribute each : attributes) {
      if (each.name.equals(name)) {
        return each;
      }
    }
    throw new IllegalArgumentException(
        "the attribute "
            + Printable.quoted(name)
            + " is not supported"
            + Nearest.of(name, attributes.stream().map(Attribute::name).toList())
                .map(near -> "; did you mean \"" + near + "\"?")
                .orElse(""));
  }

  /** The JSON Schema of an object. */
  static AttributeMap schema(List<Attribute> attributes, Predicate<Attribute> isPresent) {
    AttributeMap properties = new AttributeMap();
    for (Attribute each : attributes) {
      AttributeMap property = each.type.schema();
      if (!each.description.isEmpty()) {
        property.put("description", each.description);
      }
      if (each.source == Source.OPTIONAL) {
        property.put("default", each.fallback);
      }
      properties.put(each.name, property);
    }
    return AttributeMap.of("type", "object")
        .with("properties", properties)
        .with("required", attributes.stream().filter(isPresent).map(Attribute::name).toList())
        .with("additionalProperties", false);
  }
}
