package io.quorate.store.service;

import com.google.protobuf.ByteString;
import io.quorate.store.access.Access;
import io.quorate.store.access.Passwords;
import io.quorate.store.access.Token;
import io.quorate.store.proto.AccessChange;
import io.quorate.store.proto.AuthProto;
import io.quorate.store.proto.AuthStatusResponse;
import io.quorate.store.proto.EmptyRequest;
import io.quorate.store.proto.EmptyResponse;
import io.quorate.store.proto.GrantRoleRequest;
import io.quorate.store.proto.Permission;
import io.quorate.store.proto.PermissionsResponse;
import io.quorate.store.proto.RevokeRoleRequest;
import io.quorate.store.proto.Role;
import io.quorate.store.proto.RoleChangeRequest;
import io.quorate.store.proto.RoleRequest;
import io.quorate.store.proto.RolesResponse;
import io.quorate.store.proto.StoreCommand;
import io.quorate.store.proto.TokenResponse;
import io.quorate.store.proto.User;
import io.quorate.store.proto.UserRequest;
import io.quorate.store.proto.UsersResponse;
import io.quorate.store.rpc.RpcRoutes;
import io.quorate.store.status.Code;
import io.quorate.store.status.EtcdError;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Users, roles and tokens. Passwords are hashed here, so that none enters the log. */
final class AuthService {

  private static final EmptyRequest NOTHING = EmptyRequest.getDefaultInstance();
  private static final UserRequest USER = UserRequest.getDefaultInstance();
  private static final RoleRequest ROLE = RoleRequest.getDefaultInstance();
  private static final RoleChangeRequest ROLE_CHANGE = RoleChangeRequest.getDefaultInstance();

  private static final Permission EVERYTHING =
      Permission.newBuilder()
          .setPermType(Permission.Type.READWRITE)
          .setRangeEnd(ByteString.copyFrom(new byte[1]))
          .build();

  private final Backend backend;
  private final Executor hashing;
  private final Passwords passwords;
  private final Duration tokenLifetime;

  /**
   * Serves one member.
   *
   * @param hashing runs the slow hashes, or throws the status that says it is busy
   */
  AuthService(Backend backend, Passwords passwords, Duration tokenLifetime, Executor hashing) {
    this.backend = backend;
    this.passwords = passwords;
    this.tokenLifetime = tokenLifetime;
    this.hashing = hashing;
  }

  void addTo(RpcRoutes routes) {
    Api.of(routes, AuthProto.getDescriptor(), "Auth")
        .unary(
            "AuthEnable",
            NOTHING,
            changing(_ -> change().setEnable(Token.newKey(new SecureRandom()))),
            "auth/enable")
        .unary(
            "AuthDisable", NOTHING, changing(change -> change().setDisable(change)), "auth/disable")
        .unary("AuthStatus", NOTHING, (from, _) -> read(from, this::status), "auth/status")
        .unary("Authenticate", USER, this::authenticate, "auth/authenticate")
        .unary("UserAdd", USER, withPassword(user -> change().setAddUser(user)), "auth/user/add")
        .unary("UserGet", USER, this::user, "auth/user/get")
        .unary("UserList", NOTHING, (from, _) -> users(from), "auth/user/list")
        .unary(
            "UserDelete",
            USER,
            changing(user -> change().setDeleteUser(user.getName())),
            "auth/user/delete")
        .unary("UserChangePassword", USER, this::changePassword, "auth/user/changepw")
        .unary(
            "UserGrantRole",
            GrantRoleRequest.getDefaultInstance(),
            changing(grant -> change().setGrantRole(grant)),
            "auth/user/grant")
        .unary(
            "UserRevokeRole",
            RevokeRoleRequest.getDefaultInstance(),
            changing(revoke -> change().setRevokeRole(revoke)),
            "auth/user/revoke")
        .unary(
            "RoleAdd",
            ROLE_CHANGE,
            changing(role -> change().setAddRole(role.getName())),
            "auth/role/add")
        .unary("RoleGet", ROLE, this::role, "auth/role/get")
        .unary("RoleList", NOTHING, (from, _) -> roles(from), "auth/role/list")
        .unary(
            "RoleDelete",
            ROLE,
            changing(role -> change().setDeleteRole(role.getRole())),
            "auth/role/delete")
        .unary(
            "RoleGrantPermission",
            ROLE_CHANGE,
            changing(grant -> change().setGrantPermission(grant)),
            "auth/role/grant")
        .unary(
            "RoleRevokePermission",
            ROLE,
            changing(revoke -> change().setRevokePermission(revoke)),
            "auth/role/revoke");
  }

  private static AccessChange.Builder change() {
    return AccessChange.newBuilder();
  }

  private <Q> BiFunction<Origin, Q, CompletableFuture<EmptyResponse>> changing(
      Function<Q, AccessChange.Builder> change) {
    return (from, request) -> propose(from, change.apply(request));
  }

  private CompletableFuture<EmptyResponse> propose(Origin from, AccessChange.Builder change) {
    return backend.propose(
        from, StoreCommand.newBuilder().setAccess(change), EmptyResponse.getDefaultInstance());
  }

  private BiFunction<Origin, UserRequest, CompletableFuture<EmptyResponse>> withPassword(
      Function<User, AccessChange.Builder> change) {
    return (from, request) ->
        backend
            .asRoot(from)
            .thenApplyAsync(_ -> hashed(request), hashing)
            .thenCompose(user -> propose(from, change.apply(user)));
  }

  /** etcd would take a hash in place of the password, which must not pass for an empty one. */
  private CompletableFuture<EmptyResponse> changePassword(Origin from, UserRequest request) {
    if (request.getPassword().isEmpty()) {
      throw Code.INVALID_ARGUMENT.with(
          "the new password is empty; hashed passwords are not accepted");
    }
    return withPassword(user -> change().setSetPassword(user))
        .apply(from, request.toBuilder().clearOptions().build());
  }

  private User hashed(UserRequest request) {
    User.Builder user = User.newBuilder().setName(request.getName());
    if (!request.getOptions().getNoPassword()) {
      user.setPasswordHash(passwords.hash(request.getPassword(), new SecureRandom()));
    }
    return user.build();
  }

  private <R> CompletableFuture<R> read(Origin from, Function<Access, R> answer) {
    return backend.keys(from, false).thenApply(_ -> answer.apply(backend.access()));
  }

  private AuthStatusResponse status(Access access) {
    return AuthStatusResponse.newBuilder()
        .setHeader(backend.header())
        .setEnabled(access.isEnabled())
        .setAuthRevision(access.state().getRevision())
        .build();
  }

  /** If the password changes meanwhile, the token is of the old one and so is never valid. */
  private CompletableFuture<TokenResponse> authenticate(Origin from, UserRequest request) {
    return read(from, AuthService::enabled)
        .thenApplyAsync(access -> from.ifWaiting(() -> token(access, request)), hashing);
  }

  private static Access enabled(Access access) {
    if (!access.isEnabled()) {
      throw EtcdError.AUTH_NOT_ENABLED.exception();
    }
    return access;
  }

  private TokenResponse token(Access access, UserRequest request) {
    User user = access.user(request.getName());
    ByteString hash = user == null ? ByteString.EMPTY : user.getPasswordHash();
    if (!passwords.matches(request.getPassword(), hash) || user == null) {
      throw EtcdError.AUTH_FAILED.exception();
    }
    long expiresAt = Instant.now().plus(tokenLifetime).getEpochSecond();
    Token token = Token.issue(user, expiresAt, access.state().getTokenKey());
    return TokenResponse.newBuilder().setHeader(backend.header()).setToken(token.text()).build();
  }

  private CompletableFuture<RolesResponse> user(Origin from, UserRequest request) {
    return read(
        from,
        access -> {
          access.rightsOf(from.caller()).requireToBe(request.getName());
          User user = access.user(request.getName());
          if (user == null) {
            throw EtcdError.USER_NOT_FOUND.exception();
          }
          return roleNames(user.getRolesList());
        });
  }

  private CompletableFuture<PermissionsResponse> role(Origin from, RoleRequest request) {
    return read(
        from,
        access -> {
          access.rightsOf(from.caller()).requireRole(request.getRole());
          Role role = access.role(request.getRole());
          if (role == null) {
            throw EtcdError.ROLE_NOT_FOUND.exception();
          }
          return PermissionsResponse.newBuilder()
              .setHeader(backend.header())
              .addAllPerm(
                  role.getName().equals(Access.ROOT)
                      ? List.of(EVERYTHING)
                      : role.getPermissionsList())
              .build();
        });
  }

  private CompletableFuture<UsersResponse> users(Origin from) {
    return backend
        .asRoot(from)
        .thenApply(access -> access.state().getUsersList().stream().map(User::getName).toList())
        .thenApply(names ->
            UsersResponse.newBuilder().setHeader(backend.header()).addAllUsers(names).build());
  }

  private CompletableFuture<RolesResponse> roles(Origin from) {
    return backend
        .asRoot(from)
        .thenApply(access ->
            roleNames(access.state().getRolesList().stream().map(Role::getName).toList()));
  }

  private RolesResponse roleNames(List<String> names) {
    return RolesResponse.newBuilder().setHeader(backend.header()).addAllRoles(names).build();
  }
}
