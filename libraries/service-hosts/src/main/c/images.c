/*
 * The library's part in an image of the server. The script server-image does the rest with CRIU.
 * The two talk through files that only root can make: the script holds the server, init says that
 * the server stands still, and the script says whether this is a restored copy.
 *
 * An image has init, the server's processes and the files below WORLD. It lacks the sockets to the
 * switch, which the warden keeps, and what CRIU does not know: the traps and the inodes.
 */
#include <sys/prctl.h>

#include "calls.h"
#include "init.h"
#include "scheduler.h"

#define HELD WORLD "/held"
#define STILL WORLD "/still" /* has the number of the last step, and the last process id */
#define RESTORED WORLD "/restored"

/* For each file that has an entry in inodes.c: a struct listed, and the path. */
#define LIST WORLD "/inodes"

#define LAST_ID "/proc/sys/kernel/ns_last_pid"

struct listed {
  uint32_t file, device; /* indexes of entries */
  size_t path_bytes;
};

static char path[PATH_MAX];

static bool exists(const char *name) {
  return KERNEL(access, name, F_OK) == 0;
}

bool is_held(void) {
  return exists(HELD);
}

static void write_text(const char *name, const char *text) {
  long fd = must(KERNEL(open, name, O_WRONLY | O_CREAT, 0600), "prepare an image");
  must(KERNEL(write, fd, text, strlen(text)), "prepare an image");
  KERNEL(close, fd);
}

/* ------------------------------------------------------------------------------------- inodes */

static struct file_id device_of(const struct stat *file) {
  return (struct file_id){file->st_dev, 0};
}

static long new_list;

static void list_file(const char *name, const struct stat *file) {
  struct listed listed = {entry_index(id_of(file)), entry_index(device_of(file)), strlen(name) + 1};
  struct iovec parts[] = {{&listed, sizeof listed}, {(char *)name, listed.path_bytes}};
  if (listed.file) must(KERNEL(writev, new_list, parts, COUNT(parts)), "list the server's files");
}

static void write_list(void) {
  struct stat world;
  new_list = must(KERNEL(creat, LIST, 0600), "list the server's files");
  if (KERNEL(lstat, WORLD, &world) == 0) list_file(WORLD, &world);
  visit_below(strcpy(path, WORLD), list_file);
  KERNEL(close, new_list);
}

static void move_listed_entries(void) {
  long list = must(KERNEL(open, LIST, O_RDONLY), "read the list of the server's files");
  forget_removed_files();
  for (struct listed listed; KERNEL(read, list, &listed, sizeof listed) == sizeof listed;) {
    struct stat file;
    must(KERNEL(read, list, path, MIN(listed.path_bytes, sizeof path)), "read the list of files");
    if (KERNEL(lstat, path, &file) < 0) continue;
    move_entry(listed.file, id_of(&file));
    if (listed.device) move_entry(listed.device, device_of(&file));
  }
  KERNEL(close, list);
}

/* --------------------------------------------------------------------------------------- init */

static void take_descriptors_from_warden(void) {
  long warden = must(KERNEL(pidfd_open, WARDEN_PROCESS), "find the warden");
  for (int fd = STEPS_FD; fd <= LOCKS_FD; fd++) {
    long copy = must(KERNEL(pidfd_getfd, warden, fd), "take the service's port");
    must(KERNEL(dup2, copy, fd), "take the service's port");
    KERNEL(close, copy);
  }
  KERNEL(close, warden);
}

/* CRIU runs inside the namespace, where it uses ids up, and makes calls in the server's threads. */
void stand_still(void) {
  char last_id[16], facts[48];
  read_text(last_id, sizeof last_id, LAST_ID);
  close_all_loans();
  write_list();
  close_mark();
  for (int fd = STEPS_FD; fd <= LOCKS_FD; fd++) KERNEL(close, fd);
  server->selector = SYSCALL_DISPATCH_FILTER_ALLOW;
  format_text(facts, sizeof facts, "%lu %s", be64toh(server->step.number), last_id);
  write_text(STILL, facts);
  while (is_held()) real_poll(NULL, 0, MS);
  server->selector = SYSCALL_DISPATCH_FILTER_BLOCK;
  take_descriptors_from_warden();
  open_mark();
  write_mark();
  write_text(LAST_ID, last_id);
  if (KERNEL(unlink, RESTORED) == 0) {
    server->restores++;
    note_devices();
    move_listed_entries();
  }
  KERNEL(unlink, LIST);
  KERNEL(unlink, STILL);
}

/* -------------------------------------------------------------------------- the server's threads
 */

/*
 * CRIU has registered all descriptors anew, so edge-triggered ones report again. The server was at
 * rest, so no event of an epoll for which a thread waits is news.
 */
static void drop_repeated_events(const struct thread *thread) {
  static struct epoll_event events[4096];
  long number = thread->call_number;
  if (number != SYS_epoll_wait && number != SYS_epoll_pwait && number != SYS_epoll_pwait2) return;
  while (KERNEL(epoll_wait, thread->wait.fds->fd, events, COUNT(events)) == COUNT(events)) continue;
}

void resume_after_restore(void) {
  struct process *process = ME->process;
  ME->restores = server->restores;
  trap_calls_of_thread();
  trap_time_stamps(true);
  if (process->restores == server->restores) return;
  process->restores = server->restores;
  trap_vdso();
  memset(process->descriptors, 0, sizeof process->descriptors);
  EACH_THREAD (each) {
    if (each->process == process) drop_repeated_events(each);
  }
}
