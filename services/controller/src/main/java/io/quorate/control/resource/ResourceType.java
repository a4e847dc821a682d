package io.quorate.control.resource;

import io.quorate.base.json.JsonText;
import io.quorate.base.text.Printable;
import io.quorate.control.records.Edit;
import io.quorate.control.records.Index;
import io.quorate.control.records.RecordSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A collection of the web API. The type {@code blocked_host} is served at {@code
 * /v2.0/blocked-hosts}, and stored under {@code blocked_hosts/ID}. Besides the declared attributes,
 * each resource has an id, a description, a project, tags, a revision and two timestamps.
 *
 * <p>Immutable. Hooks run within the request's transaction, and refuse it by an {@link
 * ApiException}, as the methods here do.
 */
public final class ResourceType {

  /** The project of a request that names none. */
  public static final String DEFAULT_PROJECT = "default";

  private final String name;
  private final String collection;
  private final List<Attribute> attributes;
  private List<ResourceAction> actions = List.of();
  private BiConsumer<Edit, ResourceChange> onWrite = (_, _) -> {};
  private BiConsumer<Edit, AttributeMap> onDelete = (_, _) -> {};
  private BiConsumer<Edit, String> onList = (_, _) -> {};
  private Consumer<MemberRequest> onMemberWrite = _ -> {};
  private Consumer<MemberRequest> onMemberDelete = _ -> {};
  private BiConsumer<String, MemberRequest> onMemberAction = (_, _) -> {};
  private Predicate<Map<?, ?>> isOwnerless = _ -> false;
  private OptionalLong defaultQuota = OptionalLong.empty();

  private ResourceType(String name, List<Attribute> attributes) {
    this.name = name;
    this.collection = plural(name);
    this.attributes = attributes;
  }

  /** The name is singular, in lower case, with underscores between words. */
  public static ResourceType of(String name, Attribute... declared) {
    List<Attribute> all =
        Stream.of(List.of(CommonAttributes.ID), List.of(declared), CommonAttributes.OTHERS)
            .flatMap(List::stream)
            .toList();
    if (!name.matches("[a-z][a-z0-9_]*")) {
      throw new IllegalArgumentException(
          "invalid resource name \"" + name + "\"; write it like blocked_host");
    }
    if (all.stream().map(Attribute::name).distinct().count() < all.size()) {
      throw new IllegalArgumentException(
          name + " has an attribute twice, or declares one that every resource has");
    }
    return new ResourceType(name, all);
  }

  /** Adds a hook that checks and completes a resource before it is created or updated. */
  public ResourceType onWrite(BiConsumer<Edit, ResourceChange> hook) {
    ResourceType copy = copy();
    copy.onWrite = onWrite.andThen(hook);
    return copy;
  }

  /** Adds a hook that runs before a resource is deleted. */
  public ResourceType onDelete(BiConsumer<Edit, AttributeMap> hook) {
    ResourceType copy = copy();
    copy.onDelete = onDelete.andThen(hook);
    return copy;
  }

  /** Adds a hook that runs before a client lists the collection. */
  public ResourceType onList(Consumer<Edit> hook) {
    return onProjectList((edit, _) -> hook.accept(edit));
  }

  /** As {@link #onList}, with the token's project, or the one that an administrator filters by. */
  public ResourceType onProjectList(BiConsumer<Edit, String> hook) {
    ResourceType copy = copy();
    copy.onList = onList.andThen(hook);
    return copy;
  }

  public ResourceType with(List<ResourceAction> more) {
    ResourceType copy = copy();
    copy.actions = Stream.concat(actions.stream(), more.stream()).toList();
    return copy;
  }

  /**
   * Opens the collection to the members of projects; otherwise it is for administrators. A member
   * gets the project's own resources, and can make them {@linkplain Attribute#belongsTo belong}
   * only to others of its own. Each {@link Attribute} can say otherwise. Further ids in them are
   * for {@link #onMemberWrite} to check.
   *
   * @param quota how many a project may have, unless an administrator sets another number
   */
  public ResourceType forMembers(long quota) {
    if (quota < 0) {
      throw new IllegalArgumentException("a quota cannot be negative");
    }
    ResourceType copy = copy();
    copy.defaultQuota = OptionalLong.of(quota);
    return copy;
  }

  /** Adds a hook that checks a member's request to create or update one, before all others. */
  public ResourceType onMemberWrite(Consumer<MemberRequest> hook) {
    ResourceType copy = copy();
    copy.onMemberWrite = onMemberWrite.andThen(hook);
    return copy;
  }

  /** Adds a hook that checks a member's request to delete one. */
  public ResourceType onMemberDelete(Consumer<MemberRequest> hook) {
    ResourceType copy = copy();
    copy.onMemberDelete = onMemberDelete.andThen(hook);
    return copy;
  }

  /** Adds a hook that checks a member's request for an action, which it must have already. */
  public ResourceType onMemberAction(String action, Consumer<MemberRequest> hook) {
    if (actions.stream().noneMatch(each -> each.name().equals(action))) {
      throw new IllegalArgumentException(name + " has no action " + action + "; add that first");
    }
    ResourceType copy = copy();
    copy.onMemberAction =
        onMemberAction.andThen((asked, request) -> {
          if (asked.equals(action)) {
            hook.accept(request);
          }
        });
    return copy;
  }

  /**
   * Resources whose stored fields pass the test belong to no project, whichever they were stored
   * with: their {@code project_id} is empty, and they count for no quota. The test should read only
   * fields that members cannot set.
   */
  public ResourceType ownerlessIf(Predicate<Map<?, ?>> test) {
    ResourceType copy = copy();
    copy.isOwnerless = isOwnerless.or(test);
    return copy;
  }

  Consumer<MemberRequest> memberWriteHook() {
    return onMemberWrite;
  }

  Consumer<MemberRequest> memberDeleteHook() {
    return onMemberDelete;
  }

  BiConsumer<String, MemberRequest> memberActionHook() {
    return onMemberAction;
  }

  /** Empty unless it is {@linkplain #forMembers for members}. */
  public OptionalLong defaultQuota() {
    return defaultQuota;
  }

  /** The types that it {@linkplain Attribute#belongsTo belongs to}, by attribute. */
  public Map<String, ResourceType> parents() {
    Map<String, ResourceType> parents = new LinkedHashMap<>();
    for (Attribute each : attributes) {
      ResourceType parent = each.parent();
      if (parent != null) {
        parents.put(each.name(), parent);
      }
    }
    return parents;
  }

  /** A client's values as they would be stored. Refuses the request if one has the wrong form. */
  public AttributeMap checked(Map<?, ?> request) {
    return wellFormed(() -> Attribute.checked(attributes, request));
  }

  private ResourceType copy() {
    ResourceType copy = new ResourceType(name, attributes);
    copy.actions = actions;
    copy.onWrite = onWrite;
    copy.onDelete = onDelete;
    copy.onList = onList;
    copy.onMemberWrite = onMemberWrite;
    copy.onMemberDelete = onMemberDelete;
    copy.onMemberAction = onMemberAction;
    copy.isOwnerless = isOwnerless;
    copy.defaultQuota = defaultQuota;
    return copy;
  }

  public String name() {
    return name;
  }

  /** The plural, which is also what its keys in the store begin with. */
  public String collection() {
    return collection;
  }

  private static String plural(String name) {
    if (name.matches(".*[^aeiou]y")) {
      return name.substring(0, name.length() - 1) + "ies";
    }
    return name + (name.matches(".*(s|x|ch|sh)") ? "es" : "s");
  }

  public String key(String id) {
    return collection + "/" + id;
  }

  String noun() {
    return name.replace('_', ' ');
  }

  public List<Attribute> attributes() {
    return attributes;
  }

  public List<ResourceAction> actions() {
    return actions;
  }

  /** The index of an {@linkplain Attribute#indexed indexed} attribute. */
  public Index index(String attribute) {
    if (!Attribute.named(attributes, attribute).isIndexed()) {
      throw new IllegalArgumentException(attribute + " of " + name + " is not indexed");
    }
    Index stored = Index.of(collection, attribute);
    return attribute.equals("project_id")
        ? new Index(
            collection,
            attribute,
            fields -> isOwnerless.test(fields) ? List.of() : stored.values().apply(fields))
        : stored;
  }

  /** Those of its indexed attributes. */
  public List<Index> indexes() {
    return attributes.stream().filter(Attribute::isIndexed).map(a -> index(a.name())).toList();
  }

  /** The JSON Schema of a resource as it is shown. */
  public AttributeMap schema() {
    return Attribute.schema(attributes, _ -> false);
  }

  /** The JSON Schema of a request to create one. */
  public AttributeMap createSchema() {
    return Attribute.schema(
        attributes.stream().filter(Attribute::isWritable).toList(), Attribute::isRequired);
  }

  /** The JSON Schema of a request to update one. It has no defaults: what is left out stays. */
  public AttributeMap updateSchema() {
    return ValueType.object(
            attributes.stream()
                .filter(Attribute::isEditable)
                .map(each -> Attribute.chosen(each.name(), each.type(), each.description()))
                .toList())
        .schema();
  }

  /** A resource as it is stored. */
  public Optional<AttributeMap> find(RecordSet records, String id) {
    return Optional.ofNullable(records.get(key(id)))
        .map(json -> AttributeMap.from((Map<?, ?>) Objects.requireNonNull(JsonText.parse(json))))
        .map(this::withOwner);
  }

  private AttributeMap withOwner(AttributeMap resource) {
    return isOwnerless.test(resource) ? resource.with("project_id", "") : resource;
  }

  /** As {@link #find}, but refuses the request with status 404 if there is none. */
  public AttributeMap get(RecordSet records, String id) {
    return find(records, id).orElseThrow(() -> notFound(id));
  }

  /** The refusal for an id that no resource has. */
  public ApiException notFound(String id) {
    String type =
        Arrays.stream(name.replace("floatingip", "floating_IP").split("_+"))
            .map(word -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
            .collect(Collectors.joining());
    return new ApiException(
        404, type + "NotFound", noun() + " " + Printable.quoted(id) + " does not exist");
  }

  /** The resources that an index has under a value. Each is read when the stream reaches it. */
  public Stream<AttributeMap> under(RecordSet records, Index index, String value) {
    return records.ids(index, value).stream().map(id -> get(records, id));
  }

  /** A stored resource as clients see it. */
  public AttributeMap show(RecordSet records, AttributeMap resource) {
    AttributeMap shown = new AttributeMap();
    attributes.forEach(each -> shown.put(each.name(), each.value(records, resource)));
    return shown;
  }

  /** Runs the hooks of {@link #onList}. */
  public void prepareList(Edit edit) {
    prepareList(edit, DEFAULT_PROJECT);
  }

  /** Runs the hooks of {@link #onList} and {@link #onProjectList}. */
  public void prepareList(Edit edit, String project) {
    onList.accept(edit, project);
  }

  /** Creates a resource as a client would, and returns it as it is stored. */
  public AttributeMap create(Edit edit, Map<?, ?> request) {
    return create(edit, request, new AttributeMap());
  }

  /**
   * Creates a resource for the server's own use.
   *
   * @param own further values, which are not checked and do not count as given by a client
   */
  public AttributeMap create(Edit edit, Map<?, ?> request, AttributeMap own) {
    AttributeMap given = checked(request);
    AttributeMap all = AttributeMap.from(given).with("id", CommonAttributes.newId(edit.random()));
    all.putAll(own);
    AttributeMap next = wellFormed(() -> Attribute.completed(attributes, all));
    next.putIfAbsent("project_id", project(edit, given));
    write(edit, new ResourceChange(withOwner(next), new AttributeMap(), given));
    return next;
  }

  private String project(RecordSet records, AttributeMap given) {
    List<String> named =
        Stream.of("project_id", "tenant_id").filter(given::has).map(given::text).toList();
    if (named.stream().distinct().count() > 1) {
      throw ApiException.malformed("project_id and tenant_id must be equal");
    }
    List<String> projects = new ArrayList<>(named);
    for (Attribute each : attributes) {
      ResourceType parent = each.parent();
      if (parent != null && given.has(each.name())) {
        projects.add(parent.get(records, given.text(each.name())).text("project_id"));
      }
    }
    return projects.stream().filter(each -> !each.isEmpty()).findFirst().orElse(DEFAULT_PROJECT);
  }

  /** Updates a resource as a client would. If nothing changes, its revision stays. */
  public AttributeMap update(Edit edit, String id, Map<?, ?> request) {
    AttributeMap before = get(edit, id);
    AttributeMap given = checked(request);
    for (Attribute each : attributes) {
      ResourceType parent = each.parent();
      if (given.containsKey(each.name()) && !each.isEditable()) {
        throw ApiException.malformed(each.name() + " of a " + noun() + " cannot be changed");
      } else if (given.has(each.name()) && parent != null) {
        parent.get(edit, given.text(each.name()));
      }
    }
    AttributeMap next = AttributeMap.from(before);
    next.putAll(given);
    write(edit, new ResourceChange(next, before, given));
    return next;
  }

  private void write(Edit edit, ResourceChange change) {
    AttributeMap next = change.next();
    next.put("tags", next.texts("tags").stream().distinct().toList());
    onWrite.accept(edit, change);
    attributes.stream().filter(each -> !each.isStored()).forEach(each -> next.remove(each.name()));
    if (!next.equals(change.before())) {
      save(edit, next);
    }
  }

  /** Stores a resource with its next revision, without checks or hooks. */
  public void save(Edit edit, AttributeMap resource) {
    CommonAttributes.stamp(edit, resource);
    edit.put(key(resource.id()), resource);
  }

  /** Deletes a resource as a client would. */
  public void delete(Edit edit, String id) {
    onDelete.accept(edit, get(edit, id));
    edit.remove(key(id));
  }

  /** Deletes the resources that belong to the record of a key. The controller calls it. */
  public void deletePartsOf(String key, Edit edit) {
    for (Attribute each : attributes) {
      ResourceType parent = each.parent();
      if (parent != null && key.startsWith(parent.key(""))) {
        edit.ids(index(each.name()), key.substring(parent.key("").length()))
            .forEach(id -> delete(edit, id));
      }
    }
  }

  private AttributeMap wellFormed(Supplier<AttributeMap> check) {
    try {
      return check.get();
    } catch (IllegalArgumentException e) {
      throw ApiException.malformed(noun() + ": " + e.getMessage());
    }
  }
}
