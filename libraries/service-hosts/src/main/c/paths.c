/*
 * This file translates between the paths that the server uses in system calls and the real paths.
 * The two differ for the server's private /tmp (own_tmp.c), for a server without a mount namespace
 * (translated_paths.c), for /proc/self/exe of a statically linked program (loader.c), and for a
 * file that has changed since the server first read it (outside.c).
 */
#include "paths.h"

#include <alloca.h>
#include <sys/un.h>

#include "piped.h"

enum { ARGUMENTS = 5, NAME_OFFSET = offsetof(struct sockaddr_un, sun_path) };

/*
 * This table says, for each system call that takes a path, which arguments are paths and what the
 * call does with those files. The values are flags of `enum use`.
 */
static const uint16_t USES[][ARGUMENTS] = {
    [SYS_open] = {PATH | FOLLOWS | OPENS, OPEN_FLAGS},
    [SYS_openat] = {FOLDER_FD, PATH | FOLLOWS | OPENS, OPEN_FLAGS},
    [SYS_creat] = {PATH | FOLLOWS | CREATES | CHANGES},
    [SYS_stat] = {PATH | FOLLOWS},
    [SYS_statfs] = {PATH | FOLLOWS},
    [SYS_access] = {PATH | FOLLOWS},
    [SYS_execve] = {PATH | FOLLOWS | RUNS},
    [SYS_chdir] = {PATH | FOLLOWS},
    [SYS_chroot] = {PATH | FOLLOWS},
    [SYS_getxattr] = {PATH | FOLLOWS},
    [SYS_listxattr] = {PATH | FOLLOWS},
    [SYS_umount2] = {PATH | FOLLOWS},
    [SYS_mount] = {PATH | FOLLOWS, PATH | FOLLOWS},
    [SYS_lstat] = {PATH},
    [SYS_readlink] = {PATH},
    [SYS_lgetxattr] = {PATH},
    [SYS_llistxattr] = {PATH},
    [SYS_truncate] = {PATH | FOLLOWS | CHANGES},
    [SYS_chmod] = {PATH | FOLLOWS | CHANGES},
    [SYS_chown] = {PATH | FOLLOWS | CHANGES},
    [SYS_utime] = {PATH | FOLLOWS | CHANGES},
    [SYS_utimes] = {PATH | FOLLOWS | CHANGES},
    [SYS_setxattr] = {PATH | FOLLOWS | CHANGES},
    [SYS_removexattr] = {PATH | FOLLOWS | CHANGES},
    [SYS_lchown] = {PATH | CHANGES},
    [SYS_lsetxattr] = {PATH | CHANGES},
    [SYS_lremovexattr] = {PATH | CHANGES},
    [SYS_mkdir] = {PATH | CREATES},
    [SYS_mknod] = {PATH | CREATES},
    [SYS_mkdirat] = {FOLDER_FD, PATH | CREATES},
    [SYS_mknodat] = {FOLDER_FD, PATH | CREATES},
    [SYS_rmdir] = {PATH | REMOVES_FOLDER},
    [SYS_unlink] = {PATH | REMOVES_FILE},
    [SYS_unlinkat] = {FOLDER_FD, PATH | REMOVES_FILE, PATH_FLAGS},
    [SYS_fchownat] = {FOLDER_FD, PATH | FOLLOWS | CHANGES, 0, 0, PATH_FLAGS},
    [SYS_futimesat] = {FOLDER_FD, PATH | FOLLOWS | CHANGES},
    [SYS_fchmodat] = {FOLDER_FD, PATH | FOLLOWS | CHANGES},
    [SYS_utimensat] = {FOLDER_FD, PATH | FOLLOWS | CHANGES, 0, PATH_FLAGS},
    [SYS_newfstatat] = {FOLDER_FD, PATH | FOLLOWS, 0, PATH_FLAGS},
    [SYS_faccessat2] = {FOLDER_FD, PATH | FOLLOWS, 0, PATH_FLAGS},
    [SYS_faccessat] = {FOLDER_FD, PATH | FOLLOWS},
    [SYS_readlinkat] = {FOLDER_FD, PATH},
    [SYS_execveat] = {FOLDER_FD, PATH | FOLLOWS | RUNS, 0, 0, PATH_FLAGS},
    [SYS_statx] = {FOLDER_FD, PATH | FOLLOWS, PATH_FLAGS},
    [SYS_inotify_add_watch] = {0, PATH | FOLLOWS | FOR_NEW_FILES},
    [SYS_name_to_handle_at] = {FOLDER_FD, PATH, 0, 0, PATH_FLAGS},
    [SYS_rename] = {PATH | MOVES, PATH | MOVES | CREATES},
    [SYS_renameat] = {FOLDER_FD, PATH | MOVES, FOLDER_FD, PATH | MOVES | CREATES},
    [SYS_renameat2] = {FOLDER_FD, PATH | MOVES, FOLDER_FD, PATH | MOVES | CREATES},
    [SYS_link] = {PATH | CHANGES, PATH | CREATES},
    [SYS_linkat] = {FOLDER_FD, PATH | CHANGES, FOLDER_FD, PATH | CREATES, PATH_FLAGS},
    [SYS_symlink] = {PATH | LINK_TARGET, PATH | CREATES},
    [SYS_symlinkat] = {PATH | LINK_TARGET, FOLDER_FD, PATH | CREATES},
};

const char *below(const char *folder, const char *path) {
  size_t length = strlen(folder);
  if (strncmp(path, folder, length) != 0) return NULL;
  return path[length] == '/' || !path[length] ? path + length : NULL;
}

uint64_t hash_of_path(const char *path) {
  uint64_t hash = 0;
  for (; *path; path++) hash = ((hash ^ hash >> 32) + (uint8_t)*path) * 0x9e3779b97f4a7c15;
  return hash | 1;
}

bool takes_path(long number) {
  return (size_t)number < COUNT(USES) && (USES[number][0] || USES[number][1]);
}

bool find_path_of(int fd, char path[PATH_MAX]) {
  char link[40];
  if (fd == AT_FDCWD) return KERNEL(getcwd, path, PATH_MAX) > 0 && path[0] == '/';
  format_text(link, sizeof link, "/proc/thread-self/fd/%d", fd);
  long length = KERNEL(readlink, link, path, PATH_MAX - 1);
  path[MAX(length, 0)] = '\0';
  return path[0] == '/';
}

/* -------------------------------------------------------------------------------------- results */

static char result_path[PATH_MAX + 1];

static void replace_folder(char *path, const char *real, const char *shown) {
  const char *rest = path ? below(real, path) : NULL;
  if (rest) memmove(mempcpy(path, shown, strlen(shown)), rest, strlen(rest) + 1);
}

void show_path(char *path) {
  if (server->is_translated) replace_folder(path, server->world, WORLD);
  if (has(OWN_TMP)) replace_folder(path, WORLD_OWN, "/tmp");
}

static long read_link(int folder, const char *path, char *target, int room) {
  long length = room > 0 ? KERNEL(readlinkat, folder, path, result_path, PATH_MAX) : -EINVAL;
  if (length < 0) return length;
  if (!target) return -EFAULT;
  result_path[length] = '\0';
  const char *program = static_program_at(path);
  if (program) strcpy(result_path, program);
  if (strcmp(path, "/proc/self") == 0) {
    format_text(result_path, sizeof result_path, "%d", shown_id(ME->process->id));
  }
  show_path(result_path);
  show_working_folder(result_path);
  length = strnlen(result_path, room);
  memcpy(target, result_path, length);
  return length;
}

static long name_current_folder(char *path, size_t room) {
  long length = KERNEL(getcwd, result_path, PATH_MAX);
  if (length < 0) return length;
  show_path(result_path);
  show_working_folder(result_path);
  if (strlen(result_path) >= room) return -ERANGE;
  return path ? stpcpy(path, result_path) + 1 - path : -EFAULT;
}

static long answer(struct call *call) {
  return server->is_translated ? dispatch_translated(call) : dispatch(call);
}

/*
 * Runs a system call that returns a socket address, and translates a Unix socket's real path to the
 * path that the server knows. `with` points to the call's address and length arguments.
 */
static long answer_with_name(struct call *call, const long *with) {
  struct sockaddr_un *address = (struct sockaddr_un *)with[0];
  socklen_t *length = (socklen_t *)with[1];
  if (!has(OWN_TMP) || !address || !length) return answer(call);
  socklen_t room = *length;
  long result = answer(call);
  if (result < 0 || *length > room || *length <= NAME_OFFSET) return result;
  if (address->sun_family != AF_UNIX || address->sun_path[0] != '/') return result;
  show_path(address->sun_path);
  *length = NAME_OFFSET + strlen(address->sun_path) + 1;
  return result;
}

/* ------------------------------------------------------------------------------------ arguments */

/*
 * If the path is relative to /run and leads into Quorate's folder for the server, returns the
 * absolute path, because only absolute paths are redirected to the real folder. `mkdir -p` uses
 * such relative paths.
 */
static const char *completed(int folder, const char *path) {
  static char whole[sizeof WORLD + PATH_MAX];
  const char *rest = below(&WORLD[strlen("/run/")], path);
  if (!rest || !find_path_of(folder, whole) || strcmp(whole, "/run") != 0) return path;
  format_text(whole, sizeof whole, WORLD "%s", rest);
  return whole;
}

/*
 * Replaces a path in a system call of the server by the real path to pass to the kernel. Returns 0,
 * an error, or ANSWERED if the call is already carried out and must not go to the kernel.
 */
static long reveal(int folder, const char **path, enum use use) {
  const char *given = *path;
  long result = has(OWN_TMP) ? redirect_tmp(folder, path, use) : 0;
  if (result) return result;
  if (server->is_translated && has(WORLD_FROM_RUN)) *path = completed(folder, *path);
  *path = real_path(*path);
  result = check_write(folder, *path, use);
  if (result == CLAIMED) {
    *path = given;
    return reveal(folder, path, use);
  }
  if (result) return result;
  const char *program = use & FOLLOWS ? static_program_at(*path) : NULL;
  *path = outside_file(folder, program ? program : *path, use);
  return 0;
}

/*
 * Translates a Unix socket address from the server's view to the real address. `with` points to the
 * system call's address and length arguments. Without a network namespace, an abstract socket name
 * gets a suffix, so that replicas on one machine do not collide.
 */
static long reveal_address(long *with, struct sockaddr_un *real, enum use use) {
  size_t length = (socklen_t)with[1];
  char name[sizeof *real] = "";
  if (!with[0] || length <= NAME_OFFSET || length > sizeof *real) return 0;
  memcpy(real, (void *)with[0], length);
  if (real->sun_family != AF_UNIX) return 0;
  const char *path = memcpy(name, real->sun_path, length - NAME_OFFSET);
  if (name[0]) {
    long error = reveal(AT_FDCWD, &path, use);
    if (error || path == name) return error;
    length = NAME_OFFSET + 1 + format_text(real->sun_path, sizeof real->sun_path, "%s", path);
  } else if (server->is_translated) {
    length += format_text((char *)real + length, sizeof *real - length, "/%d", server->state_id);
  }
  with[0] = (long)real;
  with[1] = length;
  return length > sizeof *real ? refuse("so long a name of a socket", ENAMETOOLONG) : 0;
}

static long answer_with_address(struct call *call, long *with, enum use use) {
  struct sockaddr_un real;
  long error = reveal_address(with, &real, use);
  return error ? error : answer(call);
}

long send_to_real_address(int fd, const struct msghdr *message, int flags) {
  struct sockaddr_un real;
  struct msghdr copy = *message;
  long with[] = {(long)copy.msg_name, copy.msg_namelen};
  bool is_shown = has(OWN_TMP) && ME->call->number != SYS_sendto;
  long error = is_shown ? reveal_address(with, &real, FOLLOWS) : 0;
  copy.msg_name = (void *)with[0];
  copy.msg_namelen = with[1];
  return error ? error : KERNEL(sendmsg, fd, &copy, flags);
}

/* The machine's files are read-only, but a write succeeds in /tmp and in a working folder. */
static long answer_access(struct call *call, int folder, const char *path) {
  long error = answer(call);
  if (error != -EROFS || !has(CONFINED)) return error;
  if (was_in_shared_tmp()) return 0;
  long fd = KERNEL(openat, folder, path, O_PATH);
  bool is_known = fd >= 0 && find_path_of(fd, result_path);
  if (fd >= 0) KERNEL(close, fd);
  return is_known && is_claimable(result_path) ? 0 : error;
}

static long answer_with_real_paths(struct call *call) {
  long *with = call->arguments;
  switch (call->number) {
    case SYS_readlink:
      return read_link(AT_FDCWD, (char *)with[0], (char *)with[1], with[2]);
    case SYS_readlinkat:
      return read_link(with[0], (char *)with[1], (char *)with[2], with[3]);
    case SYS_access:
      return answer_access(call, AT_FDCWD, (char *)with[0]);
    case SYS_faccessat:
    case SYS_faccessat2:
      return answer_access(call, with[0], (char *)with[1]);
    case SYS_getcwd:
      return name_current_folder((char *)with[0], with[1]);
    case SYS_bind:
      return answer_with_address(call, &with[1], CREATES);
    case SYS_connect:
      return answer_with_address(call, &with[1], FOLLOWS);
    case SYS_sendto:
      return answer_with_address(call, &with[4], FOLLOWS);
    case SYS_accept:
    case SYS_accept4:
    case SYS_getsockname:
    case SYS_getpeername:
      return answer_with_name(call, &with[1]);
    case SYS_recvfrom:
      return answer_with_name(call, &with[4]);
    default:
      return answer(call);
  }
}

static enum use with_open_flags(enum use use, int flags) {
  if (flags & O_NOFOLLOW) use &= ~FOLLOWS;
  if (flags & O_PATH) return use;
  if ((flags & O_TMPFILE) == O_TMPFILE) return use | FOR_NEW_FILES;
  if (flags & O_CREAT && flags & O_EXCL) return PATH | CREATES;
  if (flags & O_CREAT) use |= CREATES;
  return flags & (O_ACCMODE | O_TRUNC) ? use | CHANGES : use;
}

static enum use with_path_flags(enum use use, int flags) {
  if (use & REMOVES_FILE && flags & AT_REMOVEDIR) return PATH | REMOVES_FOLDER;
  if (flags & AT_SYMLINK_FOLLOW && !(use & CREATES)) return use | FOLLOWS;
  return flags & AT_SYMLINK_NOFOLLOW ? use & ~FOLLOWS : use;
}

static enum use use_of(const struct call *call, int argument) {
  const uint16_t *uses = USES[call->number];
  for (int i = argument + 1; i < ARGUMENTS; i++) {
    if (uses[i] == OPEN_FLAGS) return with_open_flags(uses[argument], call->arguments[i]);
    if (uses[i] == PATH_FLAGS) return with_path_flags(uses[argument], call->arguments[i]);
  }
  return uses[argument];
}

/* The real paths lie on the stack, since other threads run while this call waits. */
long dispatch_with_paths(struct call *call) {
  long *with = call->arguments;
  bool shows_real_paths = !server->is_translated && !has(OWN_TMP);
  if (shows_real_paths && !server->outside.is_kept) return dispatch(call);
  for (int i = 0; (size_t)call->number < COUNT(USES) && i < ARGUMENTS; i++) {
    const char *path = (char *)with[i];
    if (!(USES[call->number][i] & PATH) || !path) continue;
    int folder = i > 0 && USES[call->number][i - 1] == FOLDER_FD ? with[i - 1] : AT_FDCWD;
    long result = reveal(folder, &path, use_of(call, i));
    if (result) return result == ANSWERED ? 0 : result;
    if (path != (char *)with[i]) with[i] = (long)strcpy(alloca(strlen(path) + 1), path);
  }
  return shows_real_paths ? dispatch(call) : answer_with_real_paths(call);
}
