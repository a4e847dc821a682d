package io.quorate.store.access;

import com.google.protobuf.ByteString;
import io.quorate.store.keys.KeyRange;
import io.quorate.store.proto.AccessChange;
import io.quorate.store.proto.AccessState;
import io.quorate.store.proto.Permission;
import io.quorate.store.proto.Role;
import io.quorate.store.proto.RoleChangeRequest;
import io.quorate.store.proto.RoleRequest;
import io.quorate.store.proto.User;
import io.quorate.store.status.Code;
import io.quorate.store.status.EtcdError;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Makes one change to a copy of the users and roles. */
final class AccessEditor {

  private static final int STATE_BYTES_MAX = 4 << 20;

  private final AccessState before;
  private final Map<String, User> users;
  private final Map<String, Role> roles;
  private final long revision;
  private ByteString tokenKey;

  AccessEditor(AccessState before, Map<String, User> users, Map<String, Role> roles) {
    this.before = before;
    this.users = new TreeMap<>(users);
    this.roles = new TreeMap<>(roles);
    this.revision = before.getRevision() + 1;
    this.tokenKey = before.getTokenKey();
  }

  AccessState apply(AccessChange change) {
    switch (change.getKindCase()) {
      case ENABLE -> enable(change.getEnable());
      case DISABLE -> tokenKey = ByteString.EMPTY;
      case ADD_USER -> addUser(change.getAddUser());
      case SET_PASSWORD -> setPassword(change.getSetPassword());
      case DELETE_USER -> deleteUser(change.getDeleteUser());
      case GRANT_ROLE ->
          grantRole(change.getGrantRole().getUser(), change.getGrantRole().getRole());
      case REVOKE_ROLE ->
          revokeRole(change.getRevokeRole().getName(), change.getRevokeRole().getRole());
      case ADD_ROLE -> addRole(change.getAddRole());
      case DELETE_ROLE -> deleteRole(change.getDeleteRole());
      case GRANT_PERMISSION -> grantPermission(change.getGrantPermission());
      case REVOKE_PERMISSION -> revokePermission(change.getRevokePermission());
      case KIND_NOT_SET -> throw Code.UNIMPLEMENTED.with("the change of access is unknown");
    }
    AccessState after =
        AccessState.newBuilder()
            .setTokenKey(tokenKey)
            .setRevision(revision)
            .addAllUsers(users.values())
            .addAllRoles(roles.values())
            .build();
    if (after.getSerializedSize() > Math.max(STATE_BYTES_MAX, before.getSerializedSize())) {
      throw Code.RESOURCE_EXHAUSTED.with("users and roles may take at most 4 MiB");
    }
    return after;
  }

  private void enable(ByteString key) {
    User root = found(users.get(Access.ROOT), EtcdError.ROOT_USER_MISSING);
    require(root.getRolesList().contains(Access.ROOT), EtcdError.ROOT_ROLE_MISSING);
    tokenKey = tokenKey.isEmpty() ? key : tokenKey;
  }

  private void addUser(User user) {
    require(!user.getName().isEmpty(), EtcdError.USER_EMPTY);
    require(!users.containsKey(user.getName()), EtcdError.USER_EXISTS);
    put(user.toBuilder().clearRoles().setPasswordRevision(revision));
  }

  /** As in etcd, a user who was created without a password never gets one. */
  private void setPassword(User change) {
    User user = user(change.getName());
    if (!user.getPasswordHash().isEmpty()) {
      put(user.toBuilder().setPasswordHash(change.getPasswordHash()).setPasswordRevision(revision));
    }
  }

  private void deleteUser(String name) {
    keepRoot(name.equals(Access.ROOT));
    users.remove(user(name).getName());
  }

  /** The role {@code root} can be granted without being created. */
  private void grantRole(String name, String role) {
    User user = user(name);
    require(role.equals(Access.ROOT) || roles.containsKey(role), EtcdError.ROLE_NOT_FOUND);
    TreeSet<String> granted = new TreeSet<>(user.getRolesList());
    granted.add(role);
    put(user.toBuilder().clearRoles().addAllRoles(granted));
  }

  private void revokeRole(String name, String role) {
    keepRoot(name.equals(Access.ROOT) && role.equals(Access.ROOT));
    User user = user(name);
    require(user.getRolesList().contains(role), EtcdError.ROLE_NOT_GRANTED);
    users.put(name, without(user, role));
  }

  private static User without(User user, String role) {
    List<String> rest = user.getRolesList().stream().filter(each -> !each.equals(role)).toList();
    return user.toBuilder().clearRoles().addAllRoles(rest).build();
  }

  private void addRole(String name) {
    require(!name.isEmpty(), EtcdError.ROLE_EMPTY);
    require(!roles.containsKey(name), EtcdError.ROLE_EXISTS);
    roles.put(name, Role.newBuilder().setName(name).build());
  }

  private void deleteRole(String name) {
    keepRoot(name.equals(Access.ROOT));
    roles.remove(role(name).getName());
    users.replaceAll((_, user) -> without(user, name));
  }

  private void grantPermission(RoleChangeRequest request) {
    Permission granted = request.getPerm();
    require(request.hasPerm(), EtcdError.PERMISSION_NOT_GIVEN);
    require(
        !granted.getKey().isEmpty()
            && !KeyRange.of(granted.getKey(), granted.getRangeEnd()).isEmpty(),
        EtcdError.INVALID_AUTH_MANAGEMENT);
    Role role = role(request.getName());
    List<Permission> all = except(role, granted.getKey(), granted.getRangeEnd());
    all.add(granted);
    all.sort(
        Comparator.comparing(Permission::getKey, ByteString.unsignedLexicographicalComparator()));
    put(role, all);
  }

  private void revokePermission(RoleRequest request) {
    Role role = role(request.getRole());
    List<Permission> rest = except(role, request.getKey(), request.getRangeEnd());
    require(rest.size() < role.getPermissionsCount(), EtcdError.PERMISSION_NOT_GRANTED);
    put(role, rest);
  }

  private static List<Permission> except(Role role, ByteString key, ByteString end) {
    List<Permission> rest = new ArrayList<>(role.getPermissionsList());
    rest.removeIf(each -> each.getKey().equals(key) && each.getRangeEnd().equals(end));
    return rest;
  }

  private void put(User.Builder user) {
    users.put(user.getName(), user.build());
  }

  private void put(Role role, List<Permission> permissions) {
    roles.put(
        role.getName(), role.toBuilder().clearPermissions().addAllPermissions(permissions).build());
  }

  private User user(String name) {
    return found(users.get(name), EtcdError.USER_NOT_FOUND);
  }

  private Role role(String name) {
    return found(roles.get(name), EtcdError.ROLE_NOT_FOUND);
  }

  /** While authentication is on, somebody must be able to turn it off. */
  private void keepRoot(boolean isRoot) {
    require(!isRoot || tokenKey.isEmpty(), EtcdError.INVALID_AUTH_MANAGEMENT);
  }

  private static <T> T found(@Nullable T value, EtcdError otherwise) {
    if (value == null) {
      throw otherwise.exception();
    }
    return value;
  }

  private static void require(boolean condition, EtcdError otherwise) {
    if (!condition) {
      throw otherwise.exception();
    }
  }
}
