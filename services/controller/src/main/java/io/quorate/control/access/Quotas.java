package io.quorate.control.access;

import io.quorate.base.json.JsonText;
import io.quorate.control.records.Edit;
import io.quorate.control.records.RecordSet;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ResourceType;
import java.util.List;
import java.util.Map;

/**
 * How many resources of each type a project may have. A quota that an administrator has set binds
 * everybody. A default binds only members, so that administrators need none to build a large cloud.
 */
public final class Quotas {

  public static final long UNLIMITED = -1;

  /** No resource's collection has a hyphen. */
  private static final String PREFIX = "project-quotas/";

  private Quotas() {}

  /** The projects for which some are set. */
  public static List<String> projects(RecordSet records) {
    return records.under(PREFIX).keySet().stream()
        .map(key -> key.substring(PREFIX.length()))
        .toList();
  }

  private static AttributeMap stored(RecordSet records, String project) {
    String json = records.get(PREFIX + project);
    return json != null && JsonText.parse(json) instanceof Map<?, ?> limits
        ? AttributeMap.from(limits)
        : new AttributeMap();
  }

  /** Sets some, by the names of their types. What the project has already stays. */
  public static void set(Edit edit, String project, AttributeMap limits) {
    if (!limits.isEmpty()) {
      AttributeMap next = stored(edit, project);
      next.putAll(limits);
      edit.put(PREFIX + project, next);
    }
  }

  public static void reset(Edit edit, String project) {
    edit.remove(PREFIX + project);
  }

  /** That for the project's members. */
  public static long limit(RecordSet records, ResourceType type, String project) {
    return stored(records, project).get(type.name()) instanceof Long set
        ? set
        : type.defaultQuota().orElse(UNLIMITED);
  }

  public static long used(RecordSet records, ResourceType type, String project) {
    return records.under(type.index("project_id").prefix(project)).size();
  }

  /** Refuses the request if the project has no room for so many more. */
  static void require(
      RecordSet records, Caller caller, ResourceType type, String project, int more) {
    if (caller.isAdmin() && !stored(records, project).has(type.name())) {
      return;
    }
    long limit = limit(records, type, project);
    if (limit != UNLIMITED && used(records, type, project) + more > limit) {
      // The first sentence is Neutron's, which clients look for.
      throw ApiException.conflict(
          "OverQuota",
          "Quota exceeded for resources: ['%s']. The project may have %s."
              .formatted(type.name(), limit));
    }
  }
}
