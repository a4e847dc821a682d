package io.quorate.control.api;

import static io.quorate.control.resource.Attribute.chosen;
import static io.quorate.control.resource.ValueType.FLAG;
import static io.quorate.control.resource.ValueType.TEXT;
import static io.quorate.control.resource.ValueType.listOf;

import io.quorate.base.text.Printable;
import io.quorate.control.access.Policy;
import io.quorate.control.records.Edit;
import io.quorate.control.records.RecordSet;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.Attribute;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ResourceType;
import io.quorate.control.resource.ValueType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One page of a collection: filtered, sorted, and cut down to the fields asked for. */
final class ResourceListing {

  static final Attribute FIELDS = chosen("fields", listOf(TEXT), "Shows only these attributes.");

  private static final Attribute LIMIT =
      chosen("limit", ValueType.number(0, Integer.MAX_VALUE), "The size of a page; 0 for all.");
  private static final Attribute MARKER =
      chosen("marker", ValueType.ID, "The last id of the page before.");
  private static final Attribute REVERSE =
      chosen("page_reverse", FLAG, "Gives the page before the marker.");
  private static final Attribute SORT_KEY =
      chosen("sort_key", listOf(TEXT), "Attributes to sort by. The last is always id.");
  private static final Attribute SORT_DIR =
      chosen("sort_dir", listOf(ValueType.oneOf("asc", "desc")), "One for each sort_key.");

  static final List<Attribute> PARAMETERS =
      List.of(FIELDS, LIMIT, MARKER, REVERSE, SORT_KEY, SORT_DIR);

  /** A resource with the values that it is sorted by, each computed once. */
  private record Sortable(AttributeMap resource, List<@Nullable Object> keys) {}

  private final ResourceType type;
  private final ApiCall call;
  private final ResourceFilter filter;
  private final long limit;
  private final @Nullable String marker;
  private final boolean isBackwards;
  private final List<Attribute> sortKeys;
  private final Comparator<Sortable> order;

  ResourceListing(ResourceType type, ApiCall call) {
    this.type = type;
    this.call = call;
    this.filter = new ResourceFilter(type, call);
    this.limit = (Long) call.value(LIMIT).orElse(0L);
    this.marker = (String) call.value(MARKER).orElse(null);
    this.isBackwards = (Boolean) call.value(REVERSE).orElse(false);
    this.sortKeys = call.values(SORT_KEY.name()).stream().map(key -> sortKey(type, key)).toList();
    sortKeys.forEach(filter::requireShown);
    Comparator<Sortable> forwards = order(sortKeys.size(), call.values(SORT_DIR.name()));
    this.order = isBackwards ? forwards.reversed() : forwards;
  }

  /** As in Neutron, a field that does not exist is left out. */
  static AttributeMap show(
      ResourceType type, RecordSet records, AttributeMap resource, ApiCall call) {
    List<String> fields = call.values(FIELDS.name()).stream().filter(f -> !f.isEmpty()).toList();
    AttributeMap shown = new AttributeMap();
    Policy policy = new Policy(call.caller(), type);
    for (Attribute each : type.attributes()) {
      if ((fields.isEmpty() || fields.contains(each.name())) && policy.shows(each)) {
        shown.put(each.name(), each.value(records, resource));
      }
    }
    return shown;
  }

  private static Attribute sortKey(ResourceType type, String name) {
    return type.attributes().stream()
        .filter(each -> each.name().equals(name) && !each.type().schema().has("items"))
        .findFirst()
        .orElseThrow(() -> ApiException.malformed("cannot sort by " + Printable.quoted(name)));
  }

  private static Comparator<Sortable> order(int keys, List<String> directions) {
    if (directions.size() != keys || !List.of("asc", "desc").containsAll(directions)) {
      throw ApiException.malformed("each sort_key needs a sort_dir, asc or desc");
    }
    Comparator<Sortable> order = (_, _) -> 0;
    for (int i = 0; i < keys; i++) {
      int at = i;
      Comparator<Sortable> one = (a, b) -> compare(a.keys().get(at), b.keys().get(at));
      order = order.thenComparing(directions.get(i).equals("asc") ? one : one.reversed());
    }
    return order.thenComparing(each -> each.resource().id());
  }

  private static int compare(@Nullable Object a, @Nullable Object b) {
    if (a == null || b == null) {
      return Boolean.compare(a != null, b != null);
    }
    return a instanceof Long x && b instanceof Long y
        ? Long.compare(x, y)
        : a.toString().compareTo(b.toString());
  }

  /** Makes what the project that is listed has from its start. */
  void prepare(Edit edit) {
    new Policy(call.caller(), type).prepareList(edit, filter.project());
  }

  AttributeMap read(RecordSet records) {
    Stream<AttributeMap> all = sortKeys.isEmpty() ? byId(records) : sorted(records);
    List<AttributeMap> found = (limit == 0 ? all : all.limit(limit + 1)).toList();
    boolean hasMore = limit > 0 && found.size() > limit;
    List<AttributeMap> cut = hasMore ? found.subList(0, found.size() - 1) : found;
    List<AttributeMap> page = isBackwards ? cut.reversed() : cut;
    AttributeMap answer =
        AttributeMap.of(
            type.collection(), page.stream().map(each -> show(type, records, each, call)).toList());
    if (limit > 0 && !page.isEmpty()) {
      answer.put(type.collection() + "_links", links(page, hasMore));
    }
    return answer;
  }

  /** In this order a client can go on after a marker that has been deleted. */
  private Stream<AttributeMap> byId(RecordSet records) {
    NavigableSet<String> ids = filter.candidates(records);
    NavigableSet<String> ordered = isBackwards ? ids.descendingSet() : ids;
    return matching(records, marker == null ? ordered : ordered.tailSet(marker, false));
  }

  private Stream<AttributeMap> sorted(RecordSet records) {
    Sortable start =
        marker == null
            ? null
            : sortable(records, new Policy(call.caller(), type).get(records, marker));
    return matching(records, filter.candidates(records))
        .map(each -> sortable(records, each))
        .filter(each -> start == null || order.compare(each, start) > 0)
        .sorted(order)
        .map(Sortable::resource);
  }

  private Stream<AttributeMap> matching(RecordSet records, NavigableSet<String> ids) {
    return ids.stream()
        .flatMap(id -> type.find(records, id).stream())
        .filter(each -> filter.accepts(records, each));
  }

  private Sortable sortable(RecordSet records, AttributeMap resource) {
    List<@Nullable Object> keys = new ArrayList<>();
    sortKeys.forEach(key -> keys.add(key.value(records, resource)));
    return new Sortable(resource, keys);
  }

  private List<AttributeMap> links(List<AttributeMap> page, boolean hasMore) {
    List<AttributeMap> links = new ArrayList<>();
    if (hasMore || isBackwards) {
      links.add(AttributeMap.of("rel", "next").with("href", call.link(page.getLast().id(), false)));
    }
    if (hasMore || !isBackwards) {
      String href = call.link(page.getFirst().id(), true);
      links.add(AttributeMap.of("rel", "previous").with("href", href));
    }
    return links;
  }
}
