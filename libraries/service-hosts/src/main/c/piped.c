/* The processes and the pipes of a piped server; see piped.h. */
#include "piped.h"

#include <linux/sched.h>
#include <net/route.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/msg.h>
#include <sys/prctl.h>
#include <sys/wait.h>

#include "init.h"

struct piped piped;

/* -------------------------------------------------------------------------------------- pipes */

static uint8_t frames[2 * DATAGRAM_MAX];
static size_t frames_bytes;

void take_pipes(void) {
  must(KERNEL(dup2, STDIN_FILENO, STEPS_FD), "use the descriptors 1020 to 1022");
  must(KERNEL(dup2, STDOUT_FILENO, REPORTS_FD), "use the descriptors 1020 to 1022");
  must(KERNEL(dup2, STDERR_FILENO, STDOUT_FILENO), "redirect the server's output");
  KERNEL(close, STDIN_FILENO);
  must(KERNEL(open, "/dev/null", O_RDONLY), "open /dev/null");
}

/* The server ends with its pipes. */
static void transfer_all(long call, int fd, void *bytes, size_t count) {
  for (size_t done = 0; done < count;) {
    long more = system_call(call, fd, (long)bytes + done, count - done, 0, 0, 0);
    if (more <= 0) end_process(0);
    done += more;
  }
}

static void flush_frames(void) {
  transfer_all(SYS_write, REPORTS_FD, frames, frames_bytes);
  frames_bytes = 0;
}

size_t read_frame(void *bytes, size_t room) {
  uint32_t count = 0;
  flush_frames();
  transfer_all(SYS_read, STEPS_FD, &count, sizeof count);
  ASSERT(ntohl(count) <= room);
  transfer_all(SYS_read, STEPS_FD, bytes, ntohl(count));
  return ntohl(count);
}

void write_frame(const void *bytes, size_t count) {
  uint32_t header = htonl(count);
  if (sizeof header + count > sizeof frames - frames_bytes) flush_frames();
  memcpy(frames + frames_bytes, &header, sizeof header);
  memcpy(frames + frames_bytes + sizeof header, bytes, count);
  frames_bytes += sizeof header + count;
}

/* -------------------------------------------------------------------------------------- files */

static const char *in_folder(const char *name) {
  static char path[PATH_MAX];
  format_text(path, sizeof path, "%s/%s", piped.folder, name);
  return path;
}

/* Writes the text to a file, which is created if needed. Returns 0 or a negative errno. */
static long write_file(const char *path, const char *text) {
  long fd = KERNEL(open, path, O_WRONLY | O_CREAT, 0644);
  if (fd < 0) return fd;
  long written = KERNEL(write, fd, text, strlen(text));
  KERNEL(close, fd);
  if (written < 0) return written;
  return written == (long)strlen(text) ? 0 : -ENOSPC;
}

void note_source(int fd) {
  char link[32];
  char *end = server->sources + server->sources_bytes;
  if (sizeof server->sources - server->sources_bytes < PATH_MAX + 2) {
    say_once("the server reads so many files that its version leaves some out");
    return;
  }
  format_text(link, sizeof link, "/proc/self/fd/%d", fd);
  long length = KERNEL(readlink, link, end, PATH_MAX);
  if (length <= 0) return;
  end[length] = '\n';
  server->sources_bytes += length + 1;
}

void write_sources(void) {
  must(write_file(in_folder("sources"), server->sources), "write to $TMPDIR");
}

/* --------------------------------------------------------------------------------- namespaces */

/* The user keeps the same ids. Init has all rights in the namespace, and execve drops them. */
static bool map_user(long user, long group) {
  char users[48], groups[48];
  format_text(users, sizeof users, "%ld %ld 1", user, user);
  format_text(groups, sizeof groups, "%ld %ld 1", group, group);
  return write_file("/proc/self/setgroups", "deny") == 0 &&
         write_file("/proc/self/uid_map", users) == 0 &&
         write_file("/proc/self/gid_map", groups) == 0;
}

/* The loopback has the host's address, and a route to all clients. */
static bool make_network(void) {
  struct ifreq up = {.ifr_name = "lo", .ifr_flags = IFF_UP};
  struct ifreq host = {.ifr_name = "lo:host"}, mask = host;
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr = {piped.host}};
  struct rtentry route = {.rt_dst = {.sa_family = AF_INET}, .rt_flags = RTF_UP, .rt_dev = "lo"};
  memcpy(&host.ifr_addr, &address, sizeof address);
  address.sin_addr.s_addr = INADDR_BROADCAST;
  memcpy(&mask.ifr_netmask, &address, sizeof address);
  long raw = KERNEL(socket, AF_INET, SOCK_RAW, IPPROTO_RAW);
  KERNEL(dup2, raw, RAW_FD);
  KERNEL(close, raw);
  return write_file("/proc/sys/net/ipv4/ip_unprivileged_port_start", "0") == 0 &&
         KERNEL(ioctl, RAW_FD, SIOCSIFFLAGS, &up) == 0 &&
         KERNEL(ioctl, RAW_FD, SIOCSIFADDR, &host) == 0 &&
         KERNEL(ioctl, RAW_FD, SIOCSIFNETMASK, &mask) == 0 &&
         KERNEL(ioctl, RAW_FD, SIOCADDRT, &route) == 0;
}

static bool can_mount(void) {
  return KERNEL(mount, NULL, "/", NULL, MS_REC | MS_SLAVE) == 0 &&
         KERNEL(mount, "proc", "/proc", "proc", MS_NOSUID | MS_NODEV | MS_NOEXEC) == 0;
}

/*
 * Forks into new namespaces, or returns -1. Ubuntu lets every user make namespaces, and then denies
 * all rights inside. So the child tries its rights, and tells the parent.
 */
static long fork_warden(void) {
  long user = KERNEL(geteuid), group = KERNEL(getegid);
  long flags = CLONE_NEWPID | CLONE_NEWNET | CLONE_NEWNS | (user ? CLONE_NEWUSER : 0);
  int ends[2] = {-1, -1};
  bool has_rights = false;
  must(KERNEL(pipe, ends), "make a pipe");
  long child = KERNEL(clone, flags | SIGCHLD);
  if (child == 0) {
    has_rights = (!user || map_user(user, group)) && can_mount() && make_network();
    if (!has_rights) end_process(1);
    KERNEL(write, ends[1], &has_rights, sizeof has_rights);
  }
  KERNEL(close, ends[1]);
  if (child > 0) KERNEL(read, ends[0], &has_rights, sizeof has_rights);
  KERNEL(close, ends[0]);
  return has_rights ? child : -1;
}

static void build_translated_world(void) {
  make_open_folder(in_folder("tmp"));
  make_open_folder(in_folder("shm"));
  must(write_file(in_folder("processors"), "0\n"), "write to $TMPDIR");
  /* Only root's server can change its user, and must then still reach its files. */
  if (KERNEL(geteuid) == 0) must(KERNEL(chmod, piped.folder, 0711), "open the server's folder");
}

/* ------------------------------------------------------------------------------------ the end */

/* Orphans become children of the caller, so this also ends a process with a session of its own. */
static void end_descendants(void) {
  static char ids[1 << 16];
  do {
    pid_t id = 0;
    read_text(ids, sizeof ids, "/proc/thread-self/children");
    for (const char *each = ids; *each; each++) {
      if (*each == ' ' && id > 0) KERNEL(kill, id, SIGKILL);
      id = *each == ' ' ? 0 : 10 * id + *each - '0';
    }
  } while (KERNEL(wait4, -1, NULL, __WALL) > 0);
}

/* Without an IPC namespace, the objects of System V would outlive the server. */
static void remove_ipc_objects(void) {
  for (unsigned i = 0; server && i < server->ipc_objects_used; i++) {
    struct ipc_object object = server->ipc_objects[i];
    if (object.call == SYS_shmget) KERNEL(shmctl, object.id, IPC_RMID);
    if (object.call == SYS_msgget) KERNEL(msgctl, object.id, IPC_RMID);
    if (object.call == SYS_semget) KERNEL(semctl, object.id, 0, IPC_RMID);
  }
}

/* Waits until the child ends or the pipe of steps is closed, as when its writer was killed. */
static _Noreturn void outlast(pid_t child) {
  int status = SIGKILL;
  int watched = must(KERNEL(pidfd_open, child), "watch the server");
  struct pollfd ends[] = {{watched, POLLIN, 0}, {STEPS_FD, 0, 0}};
  while (real_poll(ends, COUNT(ends), NEVER) <= 0) continue;
  if (ends[0].revents) KERNEL(wait4, child, &status, __WALL);
  end_descendants();
  remove_ipc_objects();
  end_process(exit_status_of(status));
}

void fork_tethered(void) {
  must(KERNEL(prctl, PR_SET_CHILD_SUBREAPER, true), "adopt orphans");
  long child = must(KERNEL(fork), "start the command");
  if (child == 0) return;
  set_signal_mask(ALL_SIGNALS);
  must(KERNEL(dup2, STDIN_FILENO, STEPS_FD), "use the descriptors 1020 to 1022");
  outlast(child);
}

void fork_piped_init(const char *library, bool may_use_namespaces) {
  must(KERNEL(prctl, PR_SET_NAME, "quorate-server"), "name a process");
  must(KERNEL(prctl, PR_SET_CHILD_SUBREAPER, true), "adopt orphans");
  /* Shrinking a run repeats a crash hundreds of times, so a crash leaves no core file. */
  must(KERNEL(setrlimit, RLIMIT_CORE, &(struct rlimit){0}), "turn core files off");
  long warden = may_use_namespaces ? fork_warden() : -1;
  if (warden > 0) outlast(warden);
  piped.is_translated = warden < 0;
  if (piped.is_translated) {
    build_translated_world();
    create_private_state();
    open_relay();
  } else {
    build_world(library, in_folder("files"));
  }
  long init = must(KERNEL(fork), "start init");
  if (init > 0) outlast(init);
}
