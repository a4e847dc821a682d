package io.quorate.store.access;

import com.google.protobuf.ByteString;
import io.quorate.store.proto.AccessChange;
import io.quorate.store.proto.AccessState;
import io.quorate.store.proto.Caller;
import io.quorate.store.proto.Role;
import io.quorate.store.proto.User;
import io.quorate.store.status.EtcdError;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The users and roles at one moment. Immutable. What is not allowed throws etcd's error. */
public final class Access {

  public static final Access DISABLED = new Access(AccessState.newBuilder().setRevision(1).build());

  /** The member's own process. */
  public static final Caller LOCAL = Caller.newBuilder().setIsLocal(true).build();

  /** The name of both the user who must exist, and the role that may do everything. */
  public static final String ROOT = "root";

  private final AccessState state;
  private final Map<String, User> users = new TreeMap<>();
  private final Map<String, Role> roles = new TreeMap<>();

  public Access(AccessState state) {
    this.state = state;
    state.getUsersList().forEach(user -> users.put(user.getName(), user));
    state.getRolesList().forEach(role -> roles.put(role.getName(), role));
  }

  /**
   * Authentication is on. The user has the role {@code root}, and so has the user {@code root}, who
   * must exist; both have this password.
   */
  public static Access ofAdministrator(String name, String password, RandomGenerator random) {
    Passwords passwords = new Passwords(Passwords.USUAL_COST);
    AccessState.Builder state = DISABLED.state.toBuilder().setTokenKey(Token.newKey(random));
    for (String each : new TreeSet<>(List.of(name, ROOT))) {
      ByteString hash = passwords.hash(password, random);
      state.addUsers(User.newBuilder().setName(each).setPasswordHash(hash).addRoles(ROOT));
    }
    return new Access(state.addRoles(Role.newBuilder().setName(ROOT)).build());
  }

  /** Users and roles are sorted by name. */
  public AccessState state() {
    return state;
  }

  public boolean isEnabled() {
    return !state.getTokenKey().isEmpty();
  }

  public @Nullable User user(String name) {
    return users.get(name);
  }

  public @Nullable Role role(String name) {
    return roles.get(name);
  }

  /** Identifies a caller by its token or, without one, by its certificate. */
  public Rights rightsOf(Caller caller) {
    if (!isEnabled() || caller.getIsLocal()) {
      return Rights.ALL;
    }
    User user = caller.getToken().isEmpty() ? byCertificate(caller) : byToken(caller.getToken());
    List<Role> granted =
        user.getRolesList().stream().filter(roles::containsKey).map(roles::get).toList();
    return new Rights(user.getName(), user.getRolesList().contains(ROOT), granted);
  }

  private User byCertificate(Caller caller) {
    if (caller.getCertificateName().isEmpty()) {
      throw EtcdError.USER_EMPTY.exception();
    }
    User user = users.get(caller.getCertificateName());
    if (user == null) {
      throw EtcdError.PERMISSION_DENIED.exception();
    }
    return user;
  }

  private User byToken(String text) {
    Token token = Token.parse(text);
    User user = token == null ? null : users.get(token.user());
    if (token == null || user == null || !token.isValidFor(user, state.getTokenKey())) {
      throw EtcdError.INVALID_TOKEN.exception();
    }
    return user;
  }

  public Access with(AccessChange change) {
    return new Access(new AccessEditor(state, users, roles).apply(change));
  }
}
