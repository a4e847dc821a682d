package io.quorate.control.access;

import io.quorate.control.resource.ApiException;

/**
 * Whose token a request has.
 *
 * @param project empty for an administrator who has none
 */
public record Caller(String project, Role role) {

  /** Keystone's default roles. Each may do what the later ones may. */
  public enum Role {
    ADMIN,
    MEMBER,
    READER
  }

  /** Has a token without a project, or calls a controller that has no tokens. */
  public static final Caller ADMINISTRATOR = new Caller("", Role.ADMIN);

  public boolean isAdmin() {
    return role == Role.ADMIN;
  }

  /** Refuses the request unless the caller has this role or a higher one. */
  public void require(Role least, String action) {
    if (role.compareTo(least) > 0) {
      throw ApiException.forbidden(
          "only %s may %s"
              .formatted(least == Role.ADMIN ? "an administrator" : "a member", action));
    }
  }
}
