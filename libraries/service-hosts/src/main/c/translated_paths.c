/*
 * The paths and other names of a translated server; see piped.h. Each copy of a server uses the
 * same names, and must reach its own files by them. world.c achieves the same with mounts.
 */
#include <alloca.h>
#include <sys/prctl.h>
#include <sys/shm.h>
#include <sys/un.h>
#include <sys/utsname.h>

#include "piped.h"

#define AT(argument) (1 << (argument))

/* The arguments of each call that are paths. */
static const uint8_t PATHS[] = {
    [SYS_open] = AT(0),
    [SYS_creat] = AT(0),
    [SYS_stat] = AT(0),
    [SYS_lstat] = AT(0),
    [SYS_statfs] = AT(0),
    [SYS_access] = AT(0),
    [SYS_execve] = AT(0),
    [SYS_truncate] = AT(0),
    [SYS_chdir] = AT(0),
    [SYS_chroot] = AT(0),
    [SYS_mkdir] = AT(0),
    [SYS_rmdir] = AT(0),
    [SYS_mknod] = AT(0),
    [SYS_unlink] = AT(0),
    [SYS_readlink] = AT(0),
    [SYS_chmod] = AT(0),
    [SYS_chown] = AT(0),
    [SYS_lchown] = AT(0),
    [SYS_utime] = AT(0),
    [SYS_utimes] = AT(0),
    [SYS_setxattr] = AT(0),
    [SYS_getxattr] = AT(0),
    [SYS_listxattr] = AT(0),
    [SYS_removexattr] = AT(0),
    [SYS_lsetxattr] = AT(0),
    [SYS_lgetxattr] = AT(0),
    [SYS_llistxattr] = AT(0),
    [SYS_lremovexattr] = AT(0),
    [SYS_openat] = AT(1),
    [SYS_mkdirat] = AT(1),
    [SYS_mknodat] = AT(1),
    [SYS_fchownat] = AT(1),
    [SYS_futimesat] = AT(1),
    [SYS_newfstatat] = AT(1),
    [SYS_unlinkat] = AT(1),
    [SYS_readlinkat] = AT(1),
    [SYS_fchmodat] = AT(1),
    [SYS_faccessat] = AT(1),
    [SYS_faccessat2] = AT(1),
    [SYS_utimensat] = AT(1),
    [SYS_execveat] = AT(1),
    [SYS_statx] = AT(1),
    [SYS_inotify_add_watch] = AT(1),
    [SYS_name_to_handle_at] = AT(1),
    [SYS_rename] = AT(0) | AT(1),
    [SYS_link] = AT(0) | AT(1),
    [SYS_symlink] = AT(0) | AT(1),
    [SYS_symlinkat] = AT(0) | AT(2),
    [SYS_linkat] = AT(1) | AT(3),
    [SYS_renameat] = AT(1) | AT(3),
    [SYS_renameat2] = AT(1) | AT(3),
};

/* -------------------------------------------------------------------------------------- paths */

static char found[2 * PATH_MAX];

/* The rest of a path that leads to the folder or below it; null for another path. */
static const char *below(const char *folder, const char *path) {
  size_t length = strlen(folder);
  if (strncmp(path, folder, length) != 0) return NULL;
  return path[length] == '/' || !path[length] ? path + length : NULL;
}

/* Appends "/ID" to `found` if the path goes on with an id. Returns the rest of the path. */
static const char *append_real_id(const char *path) {
  pid_t id = 0;
  if (path[0] != '/' || path[1] < '1' || path[1] > '9') return path;
  for (path++; *path >= '0' && *path <= '9' && id < IDS_MAX; path++) id = 10 * id + *path - '0';
  sprintf(found + strlen(found), "/%d", real_id(id));
  return path;
}

static const char *append_name(const char *name, const char *path) {
  if (!below(name, path)) return path;
  strcat(found, name);
  return path + strlen(name);
}

static const char *in_proc(const char *rest) {
  strcpy(found, "/proc");
  rest = append_real_id(append_name("/self", rest));
  rest = append_real_id(append_name("/task", rest));
  return strncat(found, rest, PATH_MAX);
}

static const char *in_world(const char *folder, const char *rest) {
  snprintf(found, sizeof found, "%s%s%s", server->world, folder, rest);
  return found;
}

/* What the machine has in /dev/shm stays visible. */
static bool is_machines_shared_memory(const char *rest) {
  if (!rest[0] || !rest[1]) return false;
  snprintf(found, sizeof found, "/dev/shm/%.*s", (int)strcspn(rest + 1, "/"), rest + 1);
  return KERNEL(access, found, F_OK) == 0;
}

const char *real_path(const char *shown) {
  const char *rest;
  if (!server->is_translated) return shown;
  if ((rest = below(WORLD, shown))) return in_world("", rest);
  if ((rest = below("/proc", shown))) return in_proc(rest);
  if ((rest = below("/dev/shm", shown)) && !is_machines_shared_memory(rest)) {
    return in_world("/shm", rest);
  }
  rest = below("/sys/devices/system/cpu", shown);
  bool counts = rest && (strcmp(rest, "/online") == 0 || strcmp(rest, "/possible") == 0);
  return counts ? in_world("/processors", "") : shown;
}

/* The real folder's name is the longer one, so the path can be changed in its place. */
void show_path(char *path) {
  const char *rest = path ? below(server->world, path) : NULL;
  if (rest) memmove(mempcpy(path, WORLD, strlen(WORLD)), rest, strlen(rest) + 1);
}

static long read_link(int folder, const char *path, char *target, int room) {
  long length = room > 0 ? KERNEL(readlinkat, folder, path, found, PATH_MAX) : -EINVAL;
  if (length < 0) return length;
  found[length] = '\0';
  if (strcmp(path, "/proc/self") == 0) sprintf(found, "%d", shown_id(ME->process->id));
  show_path(found);
  length = strnlen(found, room);
  memcpy(target, found, length);
  return length;
}

static long name_current_folder(char *path, size_t room) {
  long length = KERNEL(getcwd, found, PATH_MAX);
  if (length < 0) return length;
  show_path(found);
  return strlen(found) < room ? stpcpy(path, found) + 1 - path : -ERANGE;
}

/* -------------------------------------------------------------------------------- other names */

/* An abstract name gets the copy's number at its end. `with` has the address and its length. */
static long reveal_unix_address(long *with, struct sockaddr_un *real) {
  size_t begin = offsetof(struct sockaddr_un, sun_path), length = (socklen_t)with[1];
  char name[sizeof *real] = "";
  if (!with[0] || length <= begin || length > sizeof *real) return 0;
  memcpy(real, (void *)with[0], length);
  if (real->sun_family != AF_UNIX) return 0;
  memcpy(name, real->sun_path, length - begin);
  if (name[0]) {
    length = begin + 1 + snprintf(real->sun_path, sizeof real->sun_path, "%s", real_path(name));
  } else {
    length += snprintf((char *)real + length, sizeof *real - length, "/%d", server->state_id);
  }
  with[0] = (long)real;
  with[1] = length;
  return length > sizeof *real ? refuse("so long a name of a socket", ENAMETOOLONG) : 0;
}

/* Each copy has keys of its own. The stand-in removes the objects at the end. */
static long get_ipc_object(struct call *call) {
  enum { SPREAD = 0x3779b1 };
  if ((key_t)call->arguments[0] != IPC_PRIVATE) call->arguments[0] ^= (long)real_id(1) * SPREAD;
  if (server->ipc_objects_used == COUNT(server->ipc_objects)) {
    return refuse("a further object of System V", ENOSPC);
  }
  long id = dispatch(call);
  int flags = call->arguments[call->number == SYS_msgget ? 1 : 2];
  if (id >= 0 && (flags & IPC_CREAT || (key_t)call->arguments[0] == IPC_PRIVATE)) {
    server->ipc_objects[server->ipc_objects_used++] = (struct ipc_object){call->number, id};
  }
  return id;
}

/* A program that runs as another user must be able to attach the shared state. */
static void share_state_with(uid_t user) {
  struct shmid_ds state = {.shm_perm = {.uid = user, .mode = 0600}};
  if (KERNEL(geteuid) == 0 && (int)user > 0) KERNEL(shmctl, server->state_id, IPC_SET, &state);
}

static long dispatch_with_names(struct call *call) {
  long *with = call->arguments, error = 0;
  struct sockaddr_un address;
  switch (call->number) {
    case SYS_readlink:
      return read_link(AT_FDCWD, (char *)with[0], (char *)with[1], with[2]);
    case SYS_readlinkat:
      return read_link(with[0], (char *)with[1], (char *)with[2], with[3]);
    case SYS_getcwd:
      return name_current_folder((char *)with[0], with[1]);
    case SYS_shmget:
    case SYS_semget:
    case SYS_msgget:
      return get_ipc_object(call);
    case SYS_mq_open:
      return refuse("mq_open without namespaces", ENOSYS);
    case SYS_sethostname:
      return refuse("sethostname without namespaces", EPERM);
    case SYS_uname:
      error = dispatch(call);
      if (!error) strncpy(((struct utsname *)with[0])->nodename, WORLD_HOST, _UTSNAME_LENGTH);
      return error;
    case SYS_prctl: /* Init could no longer take the process's listener. */
      if (with[0] == PR_SET_DUMPABLE && !with[1]) return 0;
      break;
    case SYS_setuid:
    case SYS_setreuid:
    case SYS_setresuid:
      share_state_with(with[0]);
      break;
    case SYS_bind:
    case SYS_connect:
      error = reveal_unix_address(&with[1], &address);
      break;
    case SYS_sendto:
      error = reveal_unix_address(&with[4], &address);
      break;
  }
  return error ? error : dispatch_with_ids(call);
}

/* The real paths lie on the stack, since other threads run while this call waits. */
long dispatch_translated(struct call *call) {
  uint8_t paths = (size_t)call->number < COUNT(PATHS) ? PATHS[call->number] : 0;
  for (long *each = call->arguments; paths; each++, paths >>= 1) {
    if (!(paths & 1) || !*each || real_path((char *)*each) != found) continue;
    *each = (long)strcpy(alloca(strlen(found) + 1), found);
  }
  return dispatch_with_names(call);
}
