package io.quorate.control.api;

import io.quorate.base.json.JsonText;
import io.quorate.control.access.Caller;
import io.quorate.control.access.Policy;
import io.quorate.control.records.RecordSet;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.Attribute;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ResourceType;
import io.quorate.control.resource.ValueType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The filters of a query. All attributes must match, each by any of the values given for it. */
final class ResourceFilter {

  private static final String SUBSTRING = "_substr";

  private static final List<Attribute> BY_TAGS =
      List.of(
          Attribute.chosen("tags", ValueType.TEXT, "It has all of these, separated by commas."),
          Attribute.chosen("tags-any", ValueType.TEXT, "It has any of these."),
          Attribute.chosen("not-tags", ValueType.TEXT, "It lacks any of these."),
          Attribute.chosen("not-tags-any", ValueType.TEXT, "It lacks all of these."));

  private final ResourceType type;
  private final ApiCall call;
  private final Policy policy;
  private final List<BiPredicate<RecordSet, AttributeMap>> tests = new ArrayList<>();

  ResourceFilter(ResourceType type, ApiCall call) {
    this.type = type;
    this.call = call;
    this.policy = new Policy(call.caller(), type);
    tests.add(policy::sees);
    for (Attribute each : attributes(type).toList()) {
      if (!call.values(each.name()).isEmpty()) {
        requireShown(each);
        Predicate<@Nullable Object> test = testOf(each, call.values(each.name()));
        tests.add((records, resource) -> test.test(each.value(records, resource)));
      }
    }
    byTags("tags", List::containsAll);
    byTags("tags-any", (has, given) -> given.stream().anyMatch(has::contains));
    byTags("not-tags", (has, given) -> !has.containsAll(given));
    byTags("not-tags-any", (has, given) -> given.stream().noneMatch(has::contains));
  }

  /** A filter or an order would give a hidden value away. */
  void requireShown(Attribute attribute) {
    if (!policy.shows(attribute)) {
      call.caller().require(Caller.Role.ADMIN, "filter or sort by " + attribute.name());
    }
  }

  private static Stream<Attribute> attributes(ResourceType type) {
    return type.attributes().stream().filter(each -> !each.name().equals("tags"));
  }

  static List<Attribute> parameters(ResourceType type) {
    ValueType values = ValueType.listOf(ValueType.TEXT);
    return Stream.concat(
            attributes(type).map(each -> Attribute.chosen(each.name(), values, "")),
            BY_TAGS.stream())
        .toList();
  }

  /** The first project that it filters by, if a project can have that name. */
  Optional<String> project() {
    for (Attribute each : type.attributes()) {
      if (List.of("project_id", "tenant_id").contains(each.name())
          && !call.values(each.name()).isEmpty()) {
        try {
          return Optional.of(ApiCall.checked(each, call.values(each.name()).getFirst()).toString());
        } catch (ApiException _) {
          return Optional.empty();
        }
      }
    }
    return Optional.empty();
  }

  boolean accepts(RecordSet records, AttributeMap resource) {
    return tests.stream().allMatch(test -> test.test(records, resource));
  }

  /** The ids that may match: by the most selective index, or else all. */
  NavigableSet<String> candidates(RecordSet records) {
    if (!call.values("id").isEmpty()) {
      return new TreeSet<>(texts(type.attributes().getFirst()));
    }
    NavigableSet<String> fewest = policy.visibleIds(records).orElse(null);
    for (Attribute each : type.attributes()) {
      List<String> values = each.isIndexed() ? texts(each) : List.of();
      // An index has no key for null, which the empty string matches.
      if (!values.isEmpty() && !values.contains("")) {
        NavigableSet<String> ids = new TreeSet<>();
        values.forEach(value -> ids.addAll(records.ids(type.index(each.name()), value)));
        fewest = fewest == null || ids.size() < fewest.size() ? ids : fewest;
      }
    }
    return fewest != null ? fewest : all(records);
  }

  private NavigableSet<String> all(RecordSet records) {
    String prefix = type.key("");
    NavigableSet<String> ids = new TreeSet<>();
    records.under(prefix).keySet().forEach(key -> ids.add(key.substring(prefix.length())));
    return ids;
  }

  private List<String> texts(Attribute attribute) {
    return call.values(attribute.name()).stream().map(text -> normal(attribute, text)).toList();
  }

  /** A value as it would be stored. Text that could not be stored matches nothing. */
  private static String normal(Attribute attribute, String text) {
    Object kind = attribute.type().schema().get("type");
    try {
      return ApiCall.checked(attribute, text).toString();
    } catch (ApiException e) {
      if ("boolean".equals(kind) || ("integer".equals(kind) && !text.matches("-?[0-9]+"))) {
        throw e;
      }
      return text;
    }
  }

  private Predicate<@Nullable Object> testOf(Attribute attribute, List<String> given) {
    List<String> wanted = texts(attribute);
    return value ->
        (value instanceof Collection<?> items ? items.stream() : Stream.of(value))
            .anyMatch(item ->
                switch (item) {
                  case null -> wanted.contains("");
                  case Map<?, ?> object -> hasFields(attribute, object, given);
                  case Boolean flag -> wanted.stream().anyMatch(flag.toString()::equalsIgnoreCase);
                  default -> wanted.contains(item.toString());
                });
  }

  /** For filters such as {@code fixed_ips=ip_address=10.0.0.2} and {@code ip_address_substr=}. */
  private static boolean hasFields(Attribute attribute, Map<?, ?> object, List<String> given) {
    Map<String, Boolean> matches = new LinkedHashMap<>();
    for (String each : given) {
      String[] sides = each.split("=", 2);
      boolean isPart = sides[0].endsWith(SUBSTRING);
      String field = sides[0].substring(0, sides[0].length() - (isPart ? SUBSTRING.length() : 0));
      if (sides.length < 2 || !object.containsKey(field)) {
        throw ApiException.malformed(
            "filter %s by FIELD=VALUE, with a field of %s"
                .formatted(attribute.name(), JsonText.write(object.keySet())));
      }
      String value = String.valueOf(object.get(field));
      matches.merge(
          sides[0], isPart ? value.contains(sides[1]) : value.equals(sides[1]), Boolean::logicalOr);
    }
    return !matches.containsValue(false);
  }

  private void byTags(String parameter, BiPredicate<List<String>, List<String>> test) {
    List<String> given = ApiCall.parts(String.join(",", call.values(parameter)), ",");
    if (!given.isEmpty()) {
      tests.add((_, resource) -> test.test(resource.texts("tags"), given));
    }
  }
}
