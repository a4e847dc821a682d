package io.quorate.control.web;

import io.quorate.base.json.JsonObject;
import io.quorate.base.text.Printable;
import io.quorate.control.resource.ApiException;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** The only requests that an application credential may make of the service {@code network}. */
record AccessRules(List<Rule> rules) {

  // Members write the rules and the paths, so these bound the work for one request.
  private static final int RULES_MAX = 100;
  private static final int PATH_CHARS_MAX = 512;

  /** In a path, * and {name} stand for some characters within a segment, and ** for anything. */
  record Rule(String method, String path) {}

  /** Of a token as Keystone describes it; empty if no rules restrict it. */
  static Optional<AccessRules> of(JsonObject token) {
    String credential = "application_credential";
    if (!token.has(credential) || !token.object(credential).has("access_rules")) {
      return Optional.empty();
    }
    List<Rule> rules =
        token.object(credential).objects("access_rules").stream()
            .filter(rule -> rule.text("service").equals("network"))
            .map(rule -> new Rule(rule.text("method"), rule.text("path")))
            .toList();
    if (rules.size() > RULES_MAX) {
      throw new ApiException(
          403,
          "HTTPForbidden",
          "a credential may have at most " + RULES_MAX + " access rules for the service network");
    }
    return Optional.of(new AccessRules(rules));
  }

  /**
   * Refuses a request that no rule allows, with the status that OpenStack's services give.
   *
   * @param path as it was sent, without the query
   */
  void require(String method, String path) {
    // The API takes networks/.json for the collection, so it must not pass for networks/*.
    String meant = path.endsWith("/.json") ? path.substring(0, path.lastIndexOf('.')) : path;
    if (path.length() > PATH_CHARS_MAX
        || rules.stream()
            .noneMatch(it -> it.method().equals(method) && matches(it.path(), meant))) {
      throw new ApiException(
          401,
          "HTTPUnauthorized",
          "the application credential has no access rule for %s %s of the service network"
              .formatted(method, Printable.quoted(path)));
    }
  }

  /** A regular expression would take exponential time for some patterns. */
  private static boolean matches(String pattern, String path) {
    // The lengths of the path's beginnings that match the pattern so far.
    BitSet ends = new BitSet();
    ends.set(0);
    for (int at = 0; at < pattern.length() && !ends.isEmpty(); at++) {
      char wanted = pattern.charAt(at);
      int closing = wanted == '{' ? pattern.indexOf('}', at) : -1;
      BitSet next = new BitSet();
      if (pattern.startsWith("**", at)) {
        next.set(ends.nextSetBit(0), path.length() + 1);
        at++;
      } else if (wanted == '*' || closing >= 0) {
        for (int i = 0; i < path.length(); i++) {
          next.set(i + 1, path.charAt(i) != '/' && (ends.get(i) || next.get(i)));
        }
        at = Math.max(at, closing);
      } else {
        ends.stream()
            .filter(i -> i < path.length() && path.charAt(i) == wanted)
            .forEach(i -> next.set(i + 1));
      }
      ends = next;
    }
    return ends.get(path.length());
  }
}
