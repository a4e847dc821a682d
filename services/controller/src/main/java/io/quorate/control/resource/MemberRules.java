package io.quorate.control.resource;

import io.quorate.control.records.Edit;
import io.quorate.control.records.RecordSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Internal: what a type's declarations let the members of one project see and do. What they may not
 * see gives 404, like what does not exist; what they may see but not change gives 403.
 */
public final class MemberRules {

  private static final String PROJECT = "project_id";

  private final String project;
  private final ResourceType type;

  public MemberRules(String project, ResourceType type) {
    this.project = project;
    this.type = type;
  }

  private MemberRules of(ResourceType other) {
    return new MemberRules(project, other);
  }

  private boolean owns(AttributeMap resource) {
    return project.equals(resource.get(PROJECT));
  }

  private static boolean isSet(AttributeMap resource, @Nullable String flag) {
    return flag != null && Objects.equals(resource.get(flag), true);
  }

  /** Tests what a part belongs to, with the attribute that says so. */
  private boolean anyWhole(
      RecordSet records, AttributeMap part, BiPredicate<Attribute, AttributeMap> test) {
    for (Attribute each : type.attributes()) {
      ResourceType parent = each.parent();
      if (parent != null
          && part.has(each.name())
          && parent
              .find(records, part.text(each.name()))
              .filter(whole -> test.test(each, whole))
              .isPresent()) {
        return true;
      }
    }
    return false;
  }

  public boolean sees(RecordSet records, AttributeMap resource) {
    return owns(resource)
        || type.attributes().stream()
            .anyMatch(it -> it.isPublishing() && isSet(resource, it.name()))
        || anyWhole(records, resource, (by, whole) -> owns(whole) || isSet(whole, by.seenIf()));
  }

  /** The ids of what they {@linkplain #sees see}, found by index. */
  public NavigableSet<String> visibleIds(RecordSet records) {
    NavigableSet<String> ids = new TreeSet<>(ownIds(records));
    for (Attribute each : type.attributes()) {
      ResourceType parent = each.parent();
      if (each.isPublishing()) {
        ids.addAll(records.ids(type.index(each.name()), "true"));
      } else if (parent != null) {
        NavigableSet<String> wholes = new TreeSet<>(of(parent).ownIds(records));
        String flag = each.seenIf();
        if (flag != null) {
          wholes.addAll(records.ids(parent.index(flag), "true"));
        }
        wholes.forEach(whole -> ids.addAll(records.ids(type.index(each.name()), whole)));
      }
    }
    return ids;
  }

  private List<String> ownIds(RecordSet records) {
    return records.ids(type.index(PROJECT), project);
  }

  public static boolean shows(Attribute attribute) {
    return attribute.access() != Attribute.Access.NONE;
  }

  public AttributeMap get(RecordSet records, String id) {
    return type.find(records, id)
        .filter(resource -> sees(records, resource))
        .orElseThrow(() -> type.notFound(id));
  }

  /** A resource that they may change. */
  public AttributeMap getOwn(RecordSet records, String id) {
    AttributeMap resource = get(records, id);
    if (!owns(resource) && !anyWhole(records, resource, (by, it) -> by.isManaged() && owns(it))) {
      throw ApiException.forbidden(type.noun() + " " + id + " does not belong to your project");
    }
    return resource;
  }

  /** For a new resource, {@code before} is empty. */
  public void admitWrite(Edit edit, AttributeMap before, AttributeMap request) {
    AttributeMap changes = type.checked(request);
    for (Attribute each : type.attributes()) {
      if (changes.containsKey(each.name()) && stays(edit, each, before, changes.get(each.name()))) {
        changes.remove(each.name());
      }
      ResourceType parent = each.parent();
      if (parent != null && changes.has(each.name())) {
        AttributeMap whole = of(parent).get(edit, changes.text(each.name()));
        if (!isSet(whole, each.openIf())) {
          of(parent).getOwn(edit, whole.id());
        }
      }
      if (changes.containsKey(each.name()) && each.access() != Attribute.Access.WRITE) {
        throw ApiException.forbidden("only an administrator may set " + each.name());
      }
    }
    type.memberWriteHook().accept(new MemberRequest(edit, project, before, changes));
  }

  /**
   * True if a value changes nothing: clients such as Terraform send defaults too. A hidden value
   * must also be the default, or the answer would tell whether a guess is right.
   */
  private static boolean stays(
      RecordSet records, Attribute attribute, AttributeMap before, @Nullable Object value) {
    return Objects.equals(value, attribute.value(records, before))
        && (shows(attribute)
            || Objects.equals(value, attribute.value(records, new AttributeMap())));
  }

  public void admitAction(Edit edit, AttributeMap resource, String action, AttributeMap request) {
    type.memberActionHook().accept(action, new MemberRequest(edit, project, resource, request));
  }

  /** The owner of a whole may delete other projects' parts of it. */
  public void admitDelete(Edit edit, String id) {
    AttributeMap resource = get(edit, id);
    if (!anyWhole(edit, resource, (_, whole) -> owns(whole))) {
      getOwn(edit, id);
    }
    type.memberDeleteHook().accept(new MemberRequest(edit, project, resource, new AttributeMap()));
  }
}
