/*
 * The library's entry into a program. In the first program it waits for the start, and builds the
 * server's world:
 *
 *   the stand-in        is the process that was started; it passes signals in and the status out
 *     the warden        is process 1 of new namespaces, and keeps those and the service's port
 *       init            talks to the switch; an image holds init and all below it
 *         process 3     runs the program again, now under the order
 *
 * In a program that the server runs, the library only finds the shared state again.
 * piped.c makes the first two processes of a server that has no switch.
 */
#include <dlfcn.h>
#include <linux/sched.h>
#include <netinet/in.h>
#include <sys/prctl.h>
#include <sys/shm.h>
#include <sys/wait.h>

#include "calls.h"
#include "init.h"
#include "paths.h"
#include "piped.h"
#include "scheduler.h"

/* The shared state: its key in the server's own IPC namespace, and its address. */
enum { STATE_KEY = 0x51554f52 };
#define STATE_ADDRESS 0x6f0000000000L

/* Revision 1 is loaded through this descriptor if LD_PRELOAD cannot take its path. */
enum { FORMER_LIBRARY_FD = STEPS_FD - 1 };

/*
 * The linker puts the section .last_page at a fixed offset, so that the preloaded library always
 * has the same size in memory. The server's other libraries then keep their addresses when Quorate
 * is upgraded, which the replay of an older log needs.
 */
__asm__(".pushsection .last_page, \"aw\", @progbits; .zero 1; .popsection");

/* The program as it was started. */
static struct {
  char path[PATH_MAX], library[PATH_MAX];
  char **arguments, **environment;
  signal_set mask;
} program;

/* ------------------------------------------------------------------------------ the variables */

/* Reads a decimal number up to `most` and the character after it; -1 if they are not there. */
static long read_number(const char **text, long most, char end) {
  long number = 0;
  const char *first = *text;
  for (; **text >= '0' && **text <= '9' && number <= most; ++*text) {
    number = 10 * number + **text - '0';
  }
  if (*text == first || number > most || **text != end) return -1;
  ++*text;
  return number;
}

/* 0 if the variable is not set. */
static uint32_t address_in(const char *name) {
  const char *text = variable(program.environment, name);
  uint32_t address = 0;
  for (int part = 0; text && part < 4; part++) {
    long byte = read_number(&text, UINT8_MAX, part < 3 ? '.' : '\0');
    if (byte < 0) give_up("$%s is no IPv4 address", name);
    address = address << 8 | byte;
  }
  return htonl(address);
}

static void read_options(void) {
  const char *timeout = variable(program.environment, TIMEOUT_VARIABLE);
  const char *seccomp = variable(program.environment, SECCOMP_VARIABLE);
  long seconds = timeout ? read_number(&timeout, INT_MAX, '\0') : USUAL_START_TIMEOUT / SECOND;
  if (seconds <= 0) give_up("$" TIMEOUT_VARIABLE " is no positive number of seconds");
  server->start_timeout = seconds * SECOND;
  server->ignores_seccomp = seccomp && strcmp(seccomp, "ignore") == 0;
  server->shares_tmp = !has(CONFINED) && variable(program.environment, TMP_VARIABLE);
  server->outside.is_kept = !piped.folder && variable(program.environment, OUTSIDE_VARIABLE);
}

static void check_revision(int revision) {
  if (revision > NEWEST_REVISION) give_up("its log has revision %d; upgrade Quorate", revision);
  if (revision < OLDEST_REVISION) give_up("revision %d runs only on a live fabric", revision);
}

/*
 * Finds the paths of the preloaded library and of the running program, with symbolic links
 * resolved.
 */
static void find_paths(void) {
  Dl_info own;
  char link[40];
  ASSERT(dladdr(&program, &own));
  long fd = must(KERNEL(open, own.dli_fname, O_PATH), "find the preloaded library");
  format_text(link, sizeof link, "/proc/self/fd/%ld", fd);
  must(KERNEL(readlink, link, program.library, PATH_MAX - 1), "read /proc");
  must(KERNEL(readlink, "/proc/self/exe", program.path, PATH_MAX - 1), "read /proc");
  KERNEL(close, fd);
}

static _Noreturn void run_program(char *const environment[]) {
  must(KERNEL(execve, program.path, program.arguments, environment), "run the program again");
  __builtin_unreachable();
}

/* A log keeps the revision under which it was written. That library finds the start waiting. */
static _Noreturn void hand_over_to_revision_1(void) {
  char path[PATH_MAX + 16];
  const char *name = strrchr(program.library, '/');
  ASSERT(name);
  format_text(path, sizeof path, "%.*s/revision1%s", (int)(name - program.library), program.library,
              name);
  long fd = must(KERNEL(open, path, O_RDONLY | O_CLOEXEC), "find the library of revision 1");
  if (strpbrk(path, " \t\n:$")) {
    must(KERNEL(dup2, fd, FORMER_LIBRARY_FD), "keep the library of revision 1");
    format_text(path, sizeof path, "/proc/self/fd/%d", FORMER_LIBRARY_FD);
  }
  run_program(without_options(preloading(path, program.environment)));
}

/* ---------------------------------------------------------------------------------- processes */

static void attach_state(long id) {
  server = (struct server *)must(KERNEL(shmat, id, STATE_ADDRESS), "map the shared state");
}

static long state_of_namespace(int flags) {
  return KERNEL(shmget, STATE_KEY, sizeof *server, flags);
}

/* Linux keeps removed memory while a process has it, and lets further processes attach it. */
void create_private_state(void) {
  long id = KERNEL(shmget, IPC_PRIVATE, sizeof *server, SHM_NORESERVE | 0600);
  attach_state(must(id, "make shared memory"));
  must(KERNEL(shmctl, id, IPC_RMID), "make shared memory");
  server->state_id = id;
  server->is_translated = true;
  ASSERT(strlen(piped.folder) >= strlen(WORLD));
  format_text(server->world, sizeof server->world, "%s", piped.folder);
  assign_id(KERNEL(getpid));
}

static void create_state(const struct step *start, uint32_t service, uint16_t port) {
  if (!piped.is_translated) {
    must(KERNEL(unshare, CLONE_NEWIPC), "make namespaces");
    attach_state(must(state_of_namespace(IPC_CREAT | SHM_NORESERVE | 0666), "make shared memory"));
  }
  assign_id(KERNEL(getpid));
  server->is_piped = piped.folder != NULL;
  server->step = *start;
  server->revision = revision_of(start);
  read_options();
  server->first_host = start->host;
  server->selector = SYSCALL_DISPATCH_FILTER_BLOCK;
  server->service = service;
  server->service_port = port;
  server->has_streams = start->port != 0;
  server->is_starting = true;
  /* The start takes a second, in which a server that pauses after its bind gets ready. */
  server->started = be64toh(start->time) - SECOND;
  server->now = server->started;
  server->turn = &server->init;
  note_devices();
  note_first_files();
  if (has(NAMED_TMP) && !has(CONFINED)) find_named_entries(program.arguments);
  if (has(OWN_TMP)) make_own_tmp();
  if (has(KEPT_TMP)) put_back_temporary_files();
  if (has(OWN_WORKING_FOLDER)) find_working_folders();
  if (!has(DURABLE_RECIPES) && !server->is_piped) mark_log(OLDER_LOG);
  if (!has(PRIVATE_RECIPES) && !server->is_piped) mark_log(OPEN_LOG);
}

/* The server must not depend on the signals that its caller blocks or ignores. */
static void reset_signals(void) {
  program.mask = 0;
  for (int number = 1; number < NSIG; number++) {
    if (number == SIGKILL || number == SIGSTOP) continue;
    must(KERNEL(rt_sigaction, number, &(struct action){0}, NULL, sizeof(signal_set)),
         "reset a signal");
  }
}

static _Noreturn void run_first_process(struct thread *thread) {
  for (int fd = STEPS_FD; fd <= LOCKS_FD; fd++) KERNEL(close, fd);
  must(KERNEL(setpgid), "make a process group");
  await_first_turn(thread);
  fix_addresses();
  const char *limits = has(GIVEN_LIMITS) ? variable(program.environment, LIMITS_VARIABLE) : NULL;
  if (has(FIXED_LIMITS)) set_first_limits(limits);
  if (has(FIXED_ENVIRONMENT)) reset_signals();
  thread->process->is_loading = true;
  thread->process->mask_after_loading = program.mask;
  run_program(inside_environment(program.arguments, program.environment, true));
}

/*
 * Ends the process with an error if the preloaded library cannot intercept the system calls of the
 * server's program, because the program would then not run deterministically.
 */
static void demand_reachable(void) {
  const char *why = obstacle(AT_FDCWD, "/proc/self/exe");
  if (!why) return;
  say("cannot reach %s: it %s", program.arguments[0], why);
  end_process(1);
}

static _Noreturn void start_server(const struct step *start, uint32_t service, uint16_t port) {
  must(KERNEL(prctl, PR_SET_NAME, "quorate-init"), "name a process");
  must(KERNEL(prctl, PR_SET_CHILD_SUBREAPER, true), "adopt orphans");
  must(KERNEL(setsid), "make a session");
  create_state(start, service, port);
  demand_reachable();
  struct thread *first = new_thread(new_process(NULL));
  long id = must(KERNEL(fork), "start the server");
  if (id == 0) run_first_process(first);
  first->id = id;
  first->process->id = id;
  assign_id(id);
  /*
   * The server's init process (PID 1 of its namespace) changes to "/", because an image can be
   * restored only if the working directory of each process still exists.
   */
  must(KERNEL(chdir, "/"), "leave the working directory");
  run_init();
}

/* The start is still in the socket. */
static _Noreturn void become_init(uint16_t port) {
  struct step start;
  uint32_t service;
  program.mask = set_signal_mask(ALL_SIGNALS);
  find_paths();
  await_start(&start, &service);
  start_server(&start, service, port);
}

static _Noreturn void launch_piped(uint16_t port) {
  struct step start;
  const char *namespaces = variable(program.environment, "QUORATE_NAMESPACES");
  set_signal_mask(ALL_SIGNALS);
  reset_signals();
  piped.host = address_in("HOST_ADDRESS");
  find_paths();
  take_pipes();
  fork_piped_init(program.library, !namespaces || strcmp(namespaces, "no") != 0);
  int revision = await_piped_start(&start);
  check_revision(revision);
  if (!piped.is_translated && revision >= CONFINED) {
    make_machine_read_only();
    open_to_writes(piped.folder); /* for write_sources */
  }
  start_server(&start, address_in("SERVICE_ADDRESS"), port);
}

/* Passes signals on to a child until that ends, and returns its exit status. */
static int stand_in_for(pid_t child) {
  int status = 0;
  signal_set all = ALL_SIGNALS;
  while (KERNEL(wait4, child, &status, WNOHANG | __WALL) == 0) {
    long number = KERNEL(rt_sigtimedwait, &all, NULL, NULL, sizeof all);
    if (number > 0 && number != SIGCHLD) KERNEL(kill, child, number);
  }
  return exit_status_of(status);
}

/* An image can hold only a program that was loaded through the server's own mounts. */
static _Noreturn void run_program_as_init(void) {
  set_signal_mask(program.mask);
  run_program(preloading(WORLD_LIBRARY, program.environment));
}

static bool is_init(void) {
  const char *libraries = variable(program.environment, "LD_PRELOAD");
  return KERNEL(getpid) == INIT_PROCESS && libraries &&
         strstr(libraries, WORLD_LIBRARY) == libraries;
}

/* While an image is loaded, one init ends and another takes its id. */
static _Noreturn void become_warden(int revision) {
  must(KERNEL(prctl, PR_SET_PDEATHSIG, SIGKILL), "tie the server to its first process");
  must(KERNEL(prctl, PR_SET_NAME, "quorate-warden"), "name a process");
  const char *folder = variable(program.environment, "SERVER_DIR");
  if (folder) hold_mark(folder);
  build_world(program.library, folder);
  const char *copies = variable(program.environment, OUTSIDE_VARIABLE);
  const char *list = variable(program.environment, WRITTEN_VARIABLE);
  if (list) mount_list_of_refusals(list);
  if (copies) mount_outside_files(copies);
  if (revision >= CONFINED) make_machine_read_only();
  reopen_streams();
  if (must(KERNEL(fork), "start init") == 0) run_program_as_init();
  while (true) {
    int status = stand_in_for(INIT_PROCESS);
    if (!is_held()) end_process(status);
    while (is_held()) {
      if (KERNEL(wait4, -1, NULL, WNOHANG | __WALL) <= 0) real_poll(NULL, 0, MS);
    }
    if (KERNEL(kill, INIT_PROCESS) < 0) end_process(128 + SIGKILL);
  }
}

static _Noreturn void launch(uint16_t port) {
  struct step start;
  uint32_t service;
  piped.folder = variable(program.environment, PIPED_VARIABLE);
  if (piped.folder) launch_piped(port);
  if (is_init()) become_init(port);
  take_port(port, address_in("SERVICE_ADDRESS"));
  long locks = must(KERNEL(memfd_create, "quorate"), "make a file in memory");
  must(KERNEL(dup2, locks, LOCKS_FD), "use the descriptors 1020 to 1022");
  KERNEL(close, locks);
  find_paths();
  int revision = await_start(&start, &service);
  if (revision == 1) hand_over_to_revision_1();
  check_revision(revision);
  program.mask = set_signal_mask(ALL_SIGNALS);
  /* A process that ignores SIGCHLD cannot wait for its children. */
  must(KERNEL(rt_sigaction, SIGCHLD, &(struct action){0}, NULL, sizeof(signal_set)),
       "reset a signal");
  long warden = must(KERNEL(clone, CLONE_NEWPID | SIGCHLD), "make namespaces (start it as root)");
  if (warden == 0) become_warden(revision);
  KERNEL(close, STEPS_FD);
  KERNEL(close, RAW_FD);
  must(KERNEL(prctl, PR_SET_NAME, "quorate-server"), "name a process");
  int status = stand_in_for(warden);
  if (KERNEL(lseek, LOCKS_FD, 0, SEEK_END) == 0) end_process(status);
  KERNEL(close, LOCKS_FD);
  set_signal_mask(program.mask);
  run_program(program.environment);
}

/*
 * After execve, attaches the new program to the memory that the server's processes share, and to
 * the deterministic scheduler. `padding` is the value of $QUORATE_INSIDE, which identifies that
 * memory.
 */
static void enter_server(char *padding) {
  /*
   * Skips a second initialization in the same process. The preloaded library is loaded twice if the
   * server executes the dynamic loader (ld.so) directly.
   */
  if (!*padding) return;
  long state = read_number(&(const char *){padding}, UINT_MAX, '\0');
  *padding = '\0'; /* It has placed the stack. A copy of it would shift the heap. */
  attach_state(must(state > 0 ? state - 1 : state_of_namespace(0), "find the shared state"));
  rejoin_order();
  if (!server) return;
  note_loaded_files();
  show_path((char *)variable(program.environment, "LD_PRELOAD"));
  if (ME->process->loads_static) run_static_program(program.arguments, program.environment);
}

/* The linker's option initfirst makes this run before the constructors of all other libraries. */
__attribute__((constructor)) static void enter(int count, char **arguments, char **environment) {
  (void)count;
  program.arguments = arguments;
  program.environment = environment;
  if (variable(environment, "QUORATE_TETHERED")) {
    fork_tethered();
    return;
  }
  char *padding = (char *)variable(environment, INSIDE_VARIABLE);
  if (padding) {
    enter_server(padding);
    return;
  }
  const char *text = variable(environment, "SERVICE_PORT");
  long port = text ? read_number(&text, UINT16_MAX, '\0') : -1;
  if (port <= 0) give_up("$SERVICE_PORT has no port");
  demand_reachable();
  launch(htons(port));
}
