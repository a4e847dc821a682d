package io.quorate.simulations.control;

import static io.quorate.simulations.control.RunScope.pick;

import io.quorate.base.json.JsonText;
import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.run.Figure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Calls the web API through any controller, and holds the store to each answer. */
final class ApiCalls {
  private static final int NOT_FOUND = 404;
  private static final int UNAVAILABLE = 503;

  /** A subnet is deleted with its network, and a rule with either of its groups. */
  private static final List<String> PARENT_FIELDS =
      List.of("network_id", "security_group_id", "remote_group_id");

  /**
   * An answer; the status is 0 if the controller has died.
   *
   * @param body the outermost object
   */
  record Answer(int status, StoredObject body) {
    boolean isDone() {
      return status / 100 == 2;
    }

    boolean isRefused() {
      return status / 100 == 4;
    }
  }

  private final RunScope scope;
  private final CommitLog log;
  private final List<ControllerMachine> controllers;
  private final SeededRandom random;

  /** The id that each name has ever had in the store. No two requests give the same name. */
  private final Map<String, String> idsByName = new TreeMap<>();

  /** The names in requests that were refused. */
  private final Set<String> refused = new TreeSet<>();

  /** The ids that a request has asked to delete, and those whose deletion was acknowledged. */
  private final Set<String> doomed = new TreeSet<>();

  private final Set<String> deleted = new TreeSet<>();

  /** By key, the last revision_number of the named records. */
  private final Map<String, Long> revisions = new TreeMap<>();

  /** The ids in the {@link #PARENT_FIELDS}, by a record's key and by a request's name. */
  private final Map<String, List<String>> parents = new TreeMap<>();

  private int names;
  private int pending;

  ApiCalls(RunScope scope, CommitLog log, List<ControllerMachine> controllers) {
    this.scope = scope;
    this.log = log;
    this.controllers = controllers;
    this.random = scope.random("calls");
    log.watch(commit -> commit.writes().keySet().forEach(this::changed));
  }

  int pending() {
    return pending;
  }

  /** Creates one resource, or several in one request. Each gets a new description as its name. */
  void create(String collection, String tenant, List<Map<String, Object>> resources) {
    List<String> given = new ArrayList<>();
    for (Map<String, Object> fields : resources) {
      given.add("%s-%s-%s".formatted(tenant, singular(collection), ++names));
      fields.put("description", given.getLast());
      fields.put("project_id", tenant);
      parents.put(
          collection + "/" + given.getLast(),
          PARENT_FIELDS.stream().map(field -> String.valueOf(fields.get(field))).toList());
      if (!collection.equals("floatingips") && !collection.equals("security_group_rules")) {
        fields.putIfAbsent("name", given.getLast());
      }
    }
    Map<String, Object> body =
        resources.size() == 1
            ? Line.object(singular(collection), resources.getFirst())
            : Line.object(collection, resources);
    call("POST", path(collection), body, answer -> created(collection, given, answer));
  }

  private void created(String collection, List<String> given, Answer answer) {
    for (String name : given) {
      String id = idsByName.get(name);
      if (answer.isRefused()) {
        refused.add(name);
        require(id == null, "%s was refused with status %s, but it was made", name, answer.status);
      } else if (answer.isDone() && (id != null || !mayBeDeleted(collection + "/" + name, name))) {
        // One commit may hold both the creation and the deletion of the parent.
        require(id != null, "the creation of %s was acknowledged, but it was not made", name);
        readBack(collection, name, Objects.requireNonNullElse(id, name));
      }
    }
  }

  /** Any controller must know at once what another has acknowledged. */
  private void readBack(String collection, String name, String id) {
    call(
        "GET",
        path(collection) + "/" + id,
        null,
        answer ->
            require(
                answer.status != NOT_FOUND || mayBeDeleted(collection + "/" + id, id),
                "the creation of %s was acknowledged, but a later request did not find it",
                name));
  }

  void update(String collection, StoredObject target, Map<String, Object> fields) {
    String key = collection + "/" + target.id();
    call(
        "PUT",
        path(collection) + "/" + target.id(),
        Line.object(singular(collection), fields),
        answer -> {
          for (StoredObject shown : answer.body.objects(singular(collection))) {
            // One commit may hold both a change and the deletion.
            require(
                shown.number("revision_number") <= revisions.getOrDefault(key, 0L)
                    || (doomed.contains(target.id())
                        && log.find(collection, target.id()).isEmpty()),
                "revision %s of %s was acknowledged, but the store does not have it",
                shown.text("revision_number"),
                target);
          }
        });
  }

  /** Calls an action of a resource, such as {@code add_router_interface}. */
  void act(String collection, StoredObject target, String action, Map<String, Object> body) {
    call("PUT", path(collection) + "/" + target.id() + "/" + action, body, _ -> {});
  }

  void delete(String collection, StoredObject target) {
    doomed.add(target.id());
    call(
        "DELETE",
        path(collection) + "/" + target.id(),
        null,
        answer -> {
          if (answer.isDone()) {
            deleted.add(target.id());
            require(
                log.find(collection, target.id()).isEmpty(),
                "the deletion of %s was acknowledged, but the store still has it",
                target);
          }
        });
  }

  private void changed(String key) {
    int slash = key.indexOf('/');
    String id = key.substring(slash + 1);
    StoredObject stored = log.find(key.substring(0, slash), id).orElse(null);
    if (stored == null) {
      require(
          !revisions.containsKey(key) || mayBeDeleted(key, id),
          "%s is gone from the store, although nobody has deleted it",
          key);
    } else if (stored.text("description").matches("\\w+-\\w+-\\d+")) {
      String name = stored.text("description");
      require(id.equals(idsByName.computeIfAbsent(name, _ -> id)), "%s was made twice", name);
      require(!refused.contains(name), "%s was made after it had been refused", name);
      require(!deleted.contains(id), "%s is back after its deletion was acknowledged", name);
      long revision = stored.number("revision_number");
      require(revision >= revisions.getOrDefault(key, 0L), "%s has lost a change", name);
      revisions.put(key, revision);
      parents.put(key, PARENT_FIELDS.stream().map(stored::text).toList());
    }
  }

  private boolean mayBeDeleted(String key, String id) {
    return doomed.contains(id)
        || (!key.startsWith("ports/")
            && parents.getOrDefault(key, List.of()).stream().anyMatch(doomed::contains));
  }

  private void require(boolean condition, String format, Object... arguments) {
    if (!condition) {
      scope.violated(ControlInvariant.CHANGES_KEPT, format, arguments);
    }
  }

  private void call(
      String method, String path, @Nullable Map<String, Object> body, Consumer<Answer> then) {
    ControllerMachine controller = pick(random, controllers);
    String json = body == null ? "" : JsonText.write(body);
    scope.count(Figure.API_REQUESTS);
    scope.note(controller.name, () -> ("gets " + method + " " + path + " " + json).strip());
    pending++;
    controller.request(
        method,
        path,
        json,
        answer -> {
          pending--;
          scope.note(controller.name, () -> method + " " + path + ": " + describe(answer));
          count(method, path, answer);
          then.accept(answer);
        });
  }

  private void count(String method, String path, Answer answer) {
    if (answer.isDone()) {
      scope.count(Figure.API_CHANGES, method.equals("GET") ? 0 : 1);
    } else if (answer.isRefused()) {
      scope.count(Figure.API_REFUSALS);
    } else if (answer.status == 0 || answer.status == UNAVAILABLE) {
      scope.count(Figure.API_UNANSWERED);
    } else {
      scope.violated(
          ControlInvariant.CONTROLLERS_RUN, "%s %s failed: %s", method, path, describe(answer));
    }
  }

  private static String describe(Answer answer) {
    return answer.status == 0
        ? "no answer"
        : "status "
            + answer.status
            + answer.body.objects("NeutronError").stream()
                .map(error -> ", " + error.text("message"))
                .collect(Collectors.joining());
  }

  private static String singular(String collection) {
    return collection.substring(0, collection.length() - 1);
  }

  private static String path(String collection) {
    return "/v2.0/" + collection.replace('_', '-');
  }
}
