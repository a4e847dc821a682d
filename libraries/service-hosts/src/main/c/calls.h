/*
 * The part of the library that runs inside the server's processes. A function named on_NAME answers
 * the system call NAME: it has the call's first arguments, and returns what the kernel would.
 */
#pragma once

#include <net/if.h>
#include <sys/epoll.h>
#include <sys/resource.h>
#include <sys/sem.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/sysinfo.h>
#include <sys/times.h>
#include <sys/timex.h>
#include <sys/uio.h>
#include <sys/utsname.h>
#include <utime.h>

#include "server.h"

/* Defines a function that the server gets in the place of another library's. */
#define OVERRIDE(type, name, ...)                                                     \
  __attribute__((visibility("default"))) type own_##name(__VA_ARGS__) __asm__(#name); \
  type own_##name(__VA_ARGS__)

/* Where the server finds its folders and this library, on every host. */
#define WORLD "/run/quorate-server"
#define WORLD_FILES WORLD "/files"
#define WORLD_TEMPORARY WORLD "/tmp"
#define WORLD_SHARED WORLD "/shm" /* also mounted as /dev/shm */
/* This folder is the server's private /tmp. The server's writes below /tmp are redirected here. */
#define WORLD_OWN WORLD "/own"
/* This folder has the server's changes in its working folders. No listing shows it. */
#define LAYERS_NAME ".working-folders"
#define WORLD_LAYERS WORLD_FILES "/" LAYERS_NAME
#define WORLD_LIBRARY WORLD "/libquorate-inside.so"
/* While these files exist, a recipe gives its server the settings with which an older log began. */
#define OLDER_LOG WORLD "/older-log" /* up to revision 3 */
#define OPEN_LOG WORLD "/open-log"   /* up to revision 4 */

/*
 * This folder holds copies of the programs, libraries and settings that the server has read, so
 * that a replay can read the same bytes. An image of the server includes only the open copies.
 */
#define OUTSIDE_COPIES "/run/quorate-outside"

/* Servers look their own name up, and this one needs no name server. */
#define WORLD_HOST "localhost"

/* Tells the library that its program runs inside a server. The value is 0, or 1 + the state_id. */
#define INSIDE_VARIABLE "QUORATE_INSIDE"

/*
 * These environment variables pass Quorate's options to the preloaded library, which hides the
 * variables from the server.
 */
#define TIMEOUT_VARIABLE "QUORATE_START_TIMEOUT"
#define SECCOMP_VARIABLE "QUORATE_SECCOMP"
/*
 * This environment variable names the folder in which Quorate saves a copy of each file that the
 * server reads, for later replays.
 */
#define OUTSIDE_VARIABLE "QUORATE_OUTSIDE"
#define TMP_VARIABLE "QUORATE_SHARED_TMP"
#define WRITTEN_VARIABLE "QUORATE_WRITTEN"
#define LIMITS_VARIABLE "QUORATE_LIMITS"

/* ------------------------------------------------------------------------------------ calls.c */

long answer_call(struct call *call);

/* Runs the function that the table has for the call. */
long dispatch(const struct call *call);

/* Lets the kernel answer the calling thread's system call. */
long forward(void);

/* Names what the library cannot do in the server's output, and returns the negative error. */
long refuse(const char *what, int error);

/*
 * Returns a hint to append to the error message about the last system call that the preloaded
 * library refused. The hint is empty if there is no advice for that call.
 */
const char *advice_on_refusal(void);

/* Names something that the library lets happen, although the hosts may differ afterwards. */
void not_covered(const char *what);

__attribute__((format(printf, 1, 2))) void say_once(const char *format, ...);

/* What a thread is doing, as part of a sentence. The next call overwrites the text. */
const char *describe_thread(const struct thread *thread);

/* ------------------------------------------------------------------------------------- trap.c */

#define LIBRARY_SIGNALS (SIGNAL_BIT(SIGSYS) | SIGNAL_BIT(SIGSEGV))

/* For each new program, and for each new thread or process. */
void begin_trapping(void);
void trap_calls_of_thread(void);

void trap_vdso(void);
void trap_time_stamps(bool is_on);
void on_system_call(int number, siginfo_t *details, void *context);
void on_fault(int number, siginfo_t *details, void *context);
void return_from_signal(void);
signal_set *mask_of(ucontext_t *context);
bool is_call_of_loader(void);

/* Returns the stack pointer that the server's thread had when it made the current system call. */
char *callers_stack(void);

/* sigaltstack(2), as if the caller's stack pointer were `stack`. Signals must be blocked. */
long change_signal_stack(const stack_t *wanted, stack_t *former, char *stack);

/* Jumps to a program's first instruction, with the registers that the kernel would give it. */
_Noreturn void enter_program(uintptr_t entry, void *stack);

/* The child calls begin_thread, and then returns from the caller's system call on that stack. */
long clone_onto_stack(long flags, char *stack, int *parent_id, int *child_id, long tls,
                      struct thread *thread);

/* -------------------------------------------------------------------------------- environment.c */

/* Null if the environment has no such variable. */
const char *variable(char *const environment[], const char *name);

/* Each returns a changed copy of the environment, which the next call overwrites. */
char **preloading(const char *library, char *const environment[]);
char **without_options(char *const environment[]);
char **inside_environment(char *const arguments[], char *const environment[], bool is_first);

/* ------------------------------------------------------------------------------------- loader.c */

/*
 * Loads and starts a statically linked program in the calling process. `arguments` must be the
 * original argv on the stack.
 */
_Noreturn void run_static_program(char **arguments, char **environment);

/*
 * If `link` is /proc/PID/exe of a statically linked program, returns the program's path; otherwise
 * null. The kernel's link names the preloaded library instead, which has loaded the program.
 */
const char *static_program_at(const char *link);

/* ----------------------------------------------------------------------------------- programs.c */

/* Why the library cannot enter a program; null if the program's file shows no reason. */
const char *obstacle(int folder, const char *path);

/* The inode of the program that a process runs. */
ino_t program_of(const struct process *process);

/* For a program that has just been loaded, and that still has the turn. */
void rejoin_order(void);

long on_execve(const char *path, char *const arguments[], char *const environment[]);
long on_execveat(int folder, const char *path, char *const arguments[], char *const environment[],
                 int flags);

/* ---------------------------------------------------------------------------------- threads.c */

/* Each returns null if its table is full. */
struct process *new_process(struct process *parent);
struct thread *new_thread(struct process *process);

void begin_thread(struct thread *self);

/* Lets a parent that waits in vfork go on. */
void release_parent(struct process *process);

/* Call when a thread ends: the kernel then kills the children that have asked for that. */
void orphan_children_of(const struct thread *parent);

void forget_thread(struct thread *thread);

/* Forgets the process's threads and timers. */
void leave_order(struct process *process);

long on_clone(long flags, char *stack, int *parent_id, int *child_id, long tls);
long on_fork(void);
long on_vfork(void);
long on_thread_exit(int status);
long on_exit_group(int status);
long on_unshare(int flags);
long on_getppid(void);
long on_prctl(int option, long value, const void *filter);
long on_seccomp(unsigned operation, unsigned flags, const void *filter);
long on_munmap(char *address, size_t bytes);
long on_wait4(pid_t id, int *status, int options, struct rusage *used);
long on_waitid(int kind, pid_t id, siginfo_t *details, int options, struct rusage *used);

/* ------------------------------------------------------------------------------------ futex.c */

/* The kernel changes the words of robust mutexes and of joins when a thread or a process ends. */
void recheck_shared_futexes(void);

long on_futex(uint32_t *word, int operation, uint32_t value, const struct timespec *time,
              uint32_t *other, uint32_t bits);

/* ---------------------------------------------------------------------------------- signals.c */

void take_library_signals(void);
void run_hidden_action(int number, siginfo_t *details, void *context);
signal_set pending_signals(void);

/* A process that such a signal stops would keep the turn. */
bool is_stop_signal(int number);

/* Call after sending a signal. `thread` is 0 for a signal to the whole process. */
void notice_signal(struct process *process, pid_t thread);

/* Gives the calling thread's wait another mask, unless that is null. Returns 0 or -EINVAL. */
long wait_with_mask(const signal_set *mask, size_t bytes);

/* Lets the pending signals in that this mask does not block. */
void run_handlers(signal_set mask);

long on_rt_sigaction(int number, const struct action *wanted, struct action *former, size_t bytes);
long on_rt_sigprocmask(int how, const signal_set *wanted, signal_set *former, size_t bytes);
long on_rt_sigsuspend(const signal_set *mask, size_t bytes);
long on_rt_sigtimedwait(const signal_set *set, siginfo_t *details, const struct timespec *span,
                        size_t bytes);
long on_sigaltstack(const stack_t *wanted, stack_t *former);
long on_pause(void);
long on_pidfd_send_signal(void);
long on_kill(pid_t id, int number);
long on_tgkill(pid_t id, pid_t thread, int number);
long on_tkill(pid_t thread, int number);

/* ----------------------------------------------------------------------------------- clocks.c */

/* For code that runs outside a trap. */
ns read_clock(void);

bool is_processor_clock(clockid_t id);

long on_clock_gettime(clockid_t id, struct timespec *time);
long on_gettimeofday(struct timeval *time, struct timezone *zone);
long on_time(time_t *copy);
long on_times(struct tms *used);
long on_getrusage(int who, struct rusage *used);
long on_adjtimex(struct timex *state);
long on_clock_adjtime(clockid_t id, struct timex *state);
long on_clock_nanosleep(clockid_t id, int flags, const struct timespec *time,
                        struct timespec *left);
long on_nanosleep(const struct timespec *span, struct timespec *left);
long on_sched_yield(void);

/* ----------------------------------------------------------------------------------- timers.c */

/* These follow a timerfd through dup, fork, close and execve. False means too many timers. */
bool duplicate_timer(int fd, int copy);
bool inherit_timers(struct process *child);
void forget_timers(unsigned first_fd, unsigned last_fd);
void forget_timers_at_exec(void);

/*
 * Advances the simulated CPU time of the calling process, and fires the profiling timers that are
 * due.
 */
void spend_processor_time(ns span);

long on_alarm(unsigned seconds);
long on_getitimer(int kind, struct itimerval *setting);
long on_setitimer(int kind, const struct itimerval *wanted, struct itimerval *former);
long on_timer_create(clockid_t clock, const struct sigevent *event, int *id);
long on_timer_settime(int id, int flags, const struct itimerspec *setting,
                      struct itimerspec *former);
long on_timer_gettime(int id, struct itimerspec *setting);
long on_timer_getoverrun(int id);
long on_timer_delete(int id);
long on_timerfd_create(void);
long on_timerfd_settime(int fd, int flags, const struct itimerspec *setting,
                        struct itimerspec *former);
long on_timerfd_gettime(int fd, struct itimerspec *setting);

/* ------------------------------------------------------------------------------------ polls.c */

long on_poll(struct pollfd *fds, unsigned count, int span_ms);
long on_ppoll(struct pollfd *fds, unsigned count, struct timespec *span, const signal_set *mask,
              size_t mask_bytes);
long on_select(int end, uint64_t *in, uint64_t *out, uint64_t *urgent, struct timeval *span);
long on_pselect6(int end, uint64_t *in, uint64_t *out, uint64_t *urgent, struct timespec *span,
                 const struct iovec *mask);
long on_epoll_ctl(int epoll, int operation, int fd, const struct epoll_event *event);
long on_epoll_wait(int fd, struct epoll_event *events, int most, int span_ms);
long on_epoll_pwait(int fd, struct epoll_event *events, int most, int span_ms,
                    const signal_set *mask, size_t mask_bytes);
long on_epoll_pwait2(int fd, struct epoll_event *events, int most, const struct timespec *span,
                     const signal_set *mask, size_t mask_bytes);

/* ------------------------------------------------------------------------------------ locks.c */

/* `command` is the one that does not wait. */
long await_record_lock(int fd, int command, struct flock *range);

long on_flock(int fd, int operation);
long on_semop(int id, const struct sembuf *wanted, unsigned count);
long on_semtimedop(int id, const struct sembuf *wanted, unsigned count,
                   const struct timespec *span);
long on_msgsnd(int id, const void *message, size_t bytes, int flags);
long on_msgrcv(int id, void *message, size_t room, long type, int flags);
long on_message_queue(int fd, void *bytes, size_t count, long priority,
                      const struct timespec *until);
long on_mq_notify(void);

/* ------------------------------------------------------------------------------ descriptors.c */

/* The result is valid until the next call of these three, and until the thread waits. */
struct descriptor *descriptor_of(int fd);
enum kind kind_of(int fd);
void forget_descriptor(int fd);

bool is_blocking(int fd);

/* Makes calls on a descriptor fail where they would block. Returns what end_haste needs. */
int begin_haste(int fd);
void end_haste(int fd, int flags);

/*
 * Call after EAGAIN. Waits as the descriptor's mode and timeout say, and returns 0 if the caller
 * should try again. `until` is 0 at first, and keeps the end of the timeout.
 */
long await_descriptor(int fd, short events, int message_flags, ns *until);

long on_close(int fd);
long on_close_range(unsigned first, unsigned last, int flags);
long on_dup(int fd);
long on_fcntl(int fd, int command, void *argument);
long on_ioctl(int fd, unsigned command, void *argument);

/* -------------------------------------------------------------------------------- transfers.c */

size_t bytes_in(const struct msghdr *message);

/* Finds the rest of the part in which so many bytes of the message end; false if none are left. */
bool find_rest(const struct msghdr *message, size_t done, struct iovec *rest);

/* Call after the calling thread has moved some bytes. */
void note_progress(void);

long on_read(int fd, void *bytes, size_t count);
long on_readv(int fd, struct iovec *parts, int count);
long on_pread64(int fd, void *bytes, size_t count);
long on_preadv(int fd, struct iovec *parts, int count);
long on_preadv2(int fd, struct iovec *parts, int count, off_t at, long unused, int flags);
long on_recvfrom(int fd, void *bytes, size_t count, int flags, void *sender, socklen_t *length);
long on_recvmsg(int fd, struct msghdr *message, int flags);
long on_recvmmsg(int fd, struct mmsghdr *messages, unsigned most, int flags,
                 const struct timespec *span);
long on_write(int fd, void *bytes, size_t count);
long on_writev(int fd, struct iovec *parts, int count);
long on_pwritev2(int fd, struct iovec *parts, int count, off_t at, long unused, int flags);
long on_sendto(int fd, void *bytes, size_t count, int flags, void *to, socklen_t length);
long on_sendmsg(int fd, struct msghdr *message, int flags);
long on_sendmmsg(int fd, struct mmsghdr *messages, unsigned count, int flags);
long on_sendfile(int out, int in, off_t *at, size_t count);
long on_splice(int in, off_t *in_at, int out, off_t *out_at, size_t count, int flags);
long on_tee(int in, int out, size_t count, int flags);

/* ---------------------------------------------------------------------------------- sockets.c */

long on_socket(int family, int type, int protocol);
long on_bind(int fd, const void *address, socklen_t length);
long on_listen(int fd);
long on_accept(int fd, void *peer, socklen_t *room);
long on_accept4(int fd, void *peer, socklen_t *room, int flags);
long on_connect(int fd, const void *address, socklen_t length);
long on_shutdown(int fd, int how);
long on_getsockname(int fd, void *own, socklen_t *room);
long on_getpeername(int fd, void *peer, socklen_t *room);
long on_setsockopt(int fd, int level, int name, const void *value, socklen_t length);
long on_getsockopt(int fd, int level, int name, void *value, socklen_t *room);

/* ----------------------------------------------------------------------------------- inodes.c */

/* The server has made a file, changed its bytes or attributes, named it, or removed it. */
void note_created(struct file_id file);
void note_modified(struct file_id file);
void note_changed(struct file_id file);
void note_linked(struct file_id file);
void note_removed(struct file_id file);

/* Null stands for the present time, and UTIME_NOW and UTIME_OMIT count as in utimensat. */
void note_times(struct file_id file, const struct timespec *times);

/* Puts the numbers and times into a file's status that are equal on all hosts. */
void show_file(struct stat *file);
uint64_t shown_number(struct file_id file);

/* As note_created, for a file outside $SERVER_DIR, $TMPDIR and /dev/shm. */
void note_created_outside(struct file_id file);

bool was_created(struct file_id file);

/* Whether written.c has looked at the file. */

/* True if the server has created or changed the file. */
bool was_changed(struct file_id file);

/* True if the device number is that of /proc or /sys. */
bool is_of_kernel(dev_t device);

/*
 * Marks a folder as a "twin": a private folder that receives the files which the server creates in
 * a folder of the machine's /tmp, so that other replicas do not see those files.
 */
void note_twin(struct file_id folder);
bool is_twin(struct file_id folder);

/* True for those three folders, and for the folders that the server has made in them. */
bool is_own_folder(struct file_id file);

/* For a restored copy, whose files have other inodes. The index is 0 for a file without an entry.
 */
uint32_t entry_index(struct file_id file);
void forget_removed_files(void);
void move_entry(uint32_t index, struct file_id file);

struct file_id id_of(const struct stat *file);

/* ------------------------------------------------------------------------------------ files.c */

/* For init: the first also after a restore, and both before the server runs. */
void note_devices(void);
void note_first_files(void);

/* Call after a write to a descriptor that may be a file's. */
void note_written(int fd);

long on_open(const char *path, int flags, mode_t mode);
long on_creat(const char *path, mode_t mode);
long on_openat(int folder, const char *path, int flags, mode_t mode);
long on_memfd_create(void);
long on_make(const char *path);
long on_make_at(int folder, const char *path);
long on_symlink(const char *target, const char *path);
long on_symlinkat(const char *target, int folder, const char *path);
long on_link(const char *former, const char *path);
long on_linkat(int former_folder, const char *former, int folder, const char *path);
long on_remove(const char *path);
long on_unlinkat(int folder, const char *path);
long on_rename(const char *former, const char *path);
long on_renameat(int former_folder, const char *former, int folder, const char *path);
long on_renameat2(int former_folder, const char *former, int folder, const char *path, int flags);
long on_modify(int fd);
long on_truncate(const char *path);
long on_copy_file_range(int in, off_t *in_at, int out);
long on_mmap(void *address, size_t bytes, int protection, int flags, int fd);
long on_change(const char *path);
long on_change_at(int folder, const char *path);
long on_change_open(int fd);
long on_lchown(const char *path);
long on_msync(uintptr_t address);
long on_utime(const char *path, const struct utimbuf *times);
long on_utimes(const char *path, const struct timeval *times);
long on_futimesat(int folder, const char *path, const struct timeval *times);
long on_utimensat(int folder, const char *path, const struct timespec *times, int flags);
long on_stat(long path_or_fd, struct stat *file);
long on_newfstatat(int folder, const char *path, struct stat *file);
long on_statx(int folder, const char *path, int flags, unsigned mask, struct statx *file);

/* ----------------------------------------------------------------------------------- random.c */

void begin_random_bytes(void);
void draw(void *to, size_t count);
void seed_program(void);

long on_getrandom(void *bytes, size_t count, unsigned flags);

/* ------------------------------------------------------------------------------------- host.c */

/* For init, in the server's mounts. */
void show_one_processor(void);
void hide_processor_number(void);

/* Opens a stand-in if the path is that of a file of /proc that differs between hosts; otherwise
 * -ENOENT. */
long open_counters(const char *path, int flags);

/* Answers SIOCGIFHWADDR. */
long show_hardware_address(struct ifreq *interface);

long on_sched_getaffinity(pid_t id, size_t bytes, void *set);
long on_sched_setaffinity(pid_t id, size_t bytes, const uint8_t *set);
long on_getcpu(unsigned *processor, unsigned *node);
long on_sysinfo(struct sysinfo *figures);
long on_uname(struct utsname *names);
long on_personality(unsigned persona);

/*
 * Turns address randomization off, so that the server has the same memory addresses on all hosts.
 * The server's first process calls this function before it executes the server's command.
 */
void fix_addresses(void);

/* True if the path is a file about control groups (cgroups), which the server must not see. */
bool is_of_control_groups(const char *path);

/* ------------------------------------------------------------------------------------- limits.c */

/*
 * Sets the umask and the resource limits of the server's first process. `given` is null for fixed
 * values, "inherited" for the process's own, or a list as ProcessLimits.java writes it.
 */
void set_first_limits(const char *given);

/*
 * Call after a system call fails with EMFILE. Warns the user if the machine's real limit on open
 * files is lower than the limit that the preloaded library reports to the server.
 */
void check_descriptor_limit(void);

/*
 * Returns the text that the server reads from /proc/self/limits. The text is in a static buffer,
 * which the next call overwrites.
 */
const char *limits_text(void);

long on_getrlimit(unsigned resource, struct rlimit *limit);
long on_setrlimit(unsigned resource, const struct rlimit *limit);
long on_prlimit64(pid_t id, unsigned resource, const struct rlimit *wanted, struct rlimit *former);

/* ---------------------------------------------------------------------------------- folders.c */

long on_getdents64(int fd, char *entries, unsigned room);

/* Returns 0 if the folder appears empty to the server; otherwise -ENOTEMPTY or another error. */
long check_empty(const char *path);

/* Visits all files below a folder, in the same order on every host. Only for init. Changes `path`.
 */
typedef void visitor(const char *path, const struct stat *file);
void visit_below(char path[PATH_MAX], visitor *visit);
