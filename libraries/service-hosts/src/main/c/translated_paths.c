/*
 * The paths and other names of a translated server; see piped.h. Each copy of a server uses the
 * same names, and must reach its own files by them. world.c achieves the same with mounts.
 */
#include <sys/prctl.h>
#include <sys/shm.h>

#include "paths.h"
#include "piped.h"

/* -------------------------------------------------------------------------------------- paths */

static char found[2 * PATH_MAX];

/* Appends "/ID" to `found` if the path goes on with an id. Returns the rest of the path. */
static const char *append_real_id(const char *path) {
  pid_t id = 0;
  if (path[0] != '/' || path[1] < '1' || path[1] > '9') return path;
  for (path++; *path >= '0' && *path <= '9' && id < IDS_MAX; path++) id = 10 * id + *path - '0';
  format_text(found + strlen(found), PATH_MAX, "/%d", real_id(id));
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
  format_text(found, sizeof found, "%s%s%s", server->world, folder, rest);
  return found;
}

/* What the machine has in /dev/shm stays visible. */
static bool is_machines_shared_memory(const char *rest) {
  if (!rest[0] || !rest[1]) return false;
  format_text(found, sizeof found, "/dev/shm/%.*s", (int)strcspn(rest + 1, "/"), rest + 1);
  return KERNEL(access, found, F_OK) == 0;
}

const char *real_path(const char *shown) {
  const char *rest;
  if (!server->is_translated || shown == found) return shown;
  if ((rest = below(WORLD, shown))) return in_world("", rest);
  if ((rest = below("/proc", shown))) return in_proc(rest);
  if ((rest = below("/dev/shm", shown)) && !is_machines_shared_memory(rest)) {
    return in_world("/shm", rest);
  }
  rest = below("/sys/devices/system/cpu", shown);
  bool counts = rest && (strcmp(rest, "/online") == 0 || strcmp(rest, "/possible") == 0);
  return counts ? in_world("/processors", "") : shown;
}

/* -------------------------------------------------------------------------------- other names */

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

long dispatch_translated(struct call *call) {
  long *with = call->arguments;
  switch (call->number) {
    case SYS_shmget:
    case SYS_semget:
    case SYS_msgget:
      return get_ipc_object(call);
    case SYS_mq_open:
      return refuse("mq_open without namespaces", ENOSYS);
    case SYS_sethostname:
      return refuse("sethostname without namespaces", EPERM);
    case SYS_prctl: /* Init could no longer take the process's listener. */
      if (with[0] == PR_SET_DUMPABLE && !with[1]) return 0;
      break;
    case SYS_setuid:
    case SYS_setreuid:
    case SYS_setresuid:
      share_state_with(with[0]);
      break;
  }
  return dispatch_with_ids(call);
}
