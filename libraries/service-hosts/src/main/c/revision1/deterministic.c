/*
 * Revision 1, for the logs of Quorate 0.5.0 and for machines that cannot run a later revision. Do not
 * change what a server sees here: those logs would no longer rebuild their servers.
 *
 * Runs an unmodified server under the log's clock. LD_PRELOAD loads it; it needs 64-bit Linux,
 * glibc 2.34 and $SERVICE_PORT. docs/run/deterministic.md lists what it covers.
 *
 * The library takes the service's port, and moves the server's socket aside. The switch sends it
 * numbered steps, each with a time and perhaps a request. It fires the timers up to that time, hands
 * the request to the server's socket, and reports each datagram that the server sends. Step.java and
 * StepReport.java are the other side; SteppedServer.java does the same for a Java service.
 * streams.c, which this file includes, adds the connections of --tcp.
 *
 * Only the thread that has the turn runs, and it gives the turn up only where it would block. So
 * threads run in the same order on every host, and the server is at rest exactly when none can go on.
 * That thread alone changes the state below, which therefore needs no locks.
 *
 * The server is the process that binds the port, and the copies that it forks. Programs that run
 * before it, such as its shell, get the time of the start. Those that it runs later are left alone.
 */

#define _GNU_SOURCE
#undef _FORTIFY_SOURCE
#include <dlfcn.h>
#include <elf.h>
#include <endian.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/filter.h>
#include <linux/futex.h>
#include <net/if_arp.h>
#include <netinet/ip.h>
#include <netinet/tcp.h>
#include <netinet/udp.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <spawn.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <sys/resource.h>
#include <sys/sendfile.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/sysmacros.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <sys/times.h>
#include <sys/uio.h>
#include <sys/utsname.h>
#include <sys/wait.h>
#include <threads.h>
#include <unistd.h>

_Static_assert(sizeof(long) == 8, "the overrides assume a 64-bit machine");

/* Defines the function that the server gets in the place of the C library's. */
#define OVERRIDE(type, name, ...)                \
  type own_##name(__VA_ARGS__) __asm__(#name);   \
  type own_##name(__VA_ARGS__)

/* The C library's function. */
#define REAL(name)                                             \
  ({                                                           \
    static void *found;                                        \
    (__typeof__(&name))(found ? found : (found = next(#name))); \
  })

#define LOCAL static __thread __attribute__((tls_model("initial-exec")))
#define MIN(a, b) ((a) < (b) ? (a) : (b))
#define MAX(a, b) ((a) > (b) ? (a) : (b))

/* ------------------------------------------------------------------------------------- the state */

typedef int64_t ns;
#define US 1000L
#define MS 1000000L
#define SECOND 1000000000L
#define NEVER INT64_MAX

enum { THREADS_MAX = 1024, PROCESSES_MAX = 256, TIMERS_MAX = 256, POLLED_MAX = 4096, FILES_MAX = 4096 };
enum { DATAGRAM_MAX = 65507, REPORTS_MAX = 8192, SPINS_MAX = 64, FIRINGS_MAX = 10000 };

/* The library's descriptors, which the server cannot close. */
enum { STEPS_FD = 1020, RAW_FD, LOCKS_FD, BELL_FD };

/* The ports of the server's sockets lie above those that Linux chooses. */
enum { ASIDE_PORT = 61000, CHOSEN_PORTS = 61002 };

/* No real process has such an id, so a file with it cannot get another one killed. */
enum { FIRST_PID = (1 << 22) + 1 };

/* Servers look their own name up, and this one needs no name server. */
#define HOST_NAME "localhost"

/* The formats of docs/internals/wire-format.md; numbers are big-endian. */
enum { START = 0x51530100, TICK, REQUEST };
enum { RUNNING = 0x51520100, AT_REST, NOT_STARTED, FOREIGN };
enum { BUNDLE = 0x51420100, BUNDLE_MAX = 1400 };
enum { HAS_DATAGRAM = 1, NO_SOCKET = 2, OUTSIDE_INPUT = 4, DROPPED = 8, COUNTERS = 16, UNCOVERED = 32 };

struct step {
  uint32_t kind, host;
  uint64_t number, time;
  uint32_t seed[4], client;
  uint16_t client_port, port;
};

struct report {
  uint32_t state;
  uint16_t index;
  uint8_t signs, tos;
  uint64_t number, timer;
  uint32_t address;
  uint16_t port, source_port;
};

/* The abstract name of a Unix socket that stands in for one of TCP, with the address that it is to show. */
static const struct socket_name {
  sa_family_t unix_family;
  char mark[10];
  uint16_t family, port;
  uint32_t address, unused;
  uint64_t serial;
} SOCKET_NAME = {AF_UNIX, .mark = "\0quorate"};

enum ending { WOKEN, TIMED_OUT, INTERRUPTED };

/* What a thread waits for: whichever comes first. */
struct wait {
  ns until;
  const void *key; /* an address that another thread names in wake() */
  const struct pollfd *fds;
  nfds_t count;
  int signal_fd; /* -1 for none */
};

struct thread {
  struct process *process; /* null if the place is free */
  pthread_t id;
  void *(*body)(void *), *argument;
  struct wait wait;
  bool can_run;
  uint64_t ticket; /* orders the threads that can run, and those that wait for the same key */
  enum ending ending;
  uint64_t signals;           /* to raise when it has the turn */
  uint64_t process_signals;   /* those of them that any thread may take */
  bool takes_children;        /* it has blocked SIGCHLD only while it waits */
  atomic_bool is_interrupted; /* by a signal from outside */
  atomic_int futex;
};

struct process {
  pid_t pid, parent; /* the real ids; 0 if the place is free */
  pid_t shown;       /* what getpid returns */
  uint64_t polled;   /* the count of changes at which none of its descriptors was ready */
  atomic_bool holds_lock;
  bool is_ending;
};

/* An alarm, or a timerfd, for which an eventfd stands in. */
struct timer {
  struct thread *alarmed;
  struct process *process; /* null if the place is free */
  int fd;                  /* -1 for the alarm */
  ns due, interval;
  uint64_t expirations; /* that the descriptor has yet to get */
};

/* All that the server's processes share. */
static struct server {
  struct given {
    ns now, started;
    struct step step;
    uint32_t service; /* its address, from which steps come */
    uint8_t ports[65536 / 8]; /* those that the server has bound */
    bool has_streams;
  } given;

  uint32_t stream, blocks; /* with the step's number, the position in the random bytes */
  uint8_t random[64];
  unsigned random_left, forks;

  bool is_bound, is_in_step, has_request, has_children;
  uint8_t signs;
  unsigned reports, firings;
  size_t request_bytes, report_bytes, bundle_bytes;
  uint8_t *request, *next_step, *steps_end; /* in the latest datagram of steps */
  uint8_t steps[DATAGRAM_MAX];
  bool is_bundled;
  struct sockaddr_in sender;
  uint8_t bundle[BUNDLE_MAX]; /* reports that wait for those of the bundle's other steps */
  struct report report; /* the latest; it is held back until it is known whether it is the last */
  uint8_t reported[DATAGRAM_MAX - sizeof(struct report)];
  struct socket_name listener; /* all 0 if there is none */

  _Atomic(struct thread *) turn;
  atomic_int lock_waits;
  atomic_bool has_rung, was_unlocked;
  uint64_t tickets, changes;
  int threads_used, processes_used, timers_used, programs_used;
  pid_t programs[PROCESSES_MAX];           /* those that the server has just started */
  struct process processes[PROCESSES_MAX]; /* the first has bound the port */
  struct thread threads[THREADS_MAX];
  struct timer timers[TIMERS_MAX];
} *server; /* null in a program that is left alone */

#define EACH(each, table) \
  for (__typeof__(&server->table[0]) each = server->table; each < server->table + server->table##_used; each++)

/* The first place of a table whose field is 0; null if the table is full. */
#define PLACE(table, field)                                                              \
  ({                                                                                     \
    int at = 0, most = sizeof server->table / sizeof server->table[0];                   \
    while (at < most && server->table[at].field) at++;                                   \
    server->table##_used = MAX(server->table##_used, MIN(at + 1, most));                 \
    at < most ? &server->table[at] : NULL;                                               \
  })

static uint16_t service_port, aside_port; /* big-endian */
static struct process *own_process;
static pthread_key_t farewell;

LOCAL struct thread *me; /* null in a thread that the library has not started */
LOCAL bool is_waiting;   /* true also in a signal's handler that interrupts the wait */
LOCAL unsigned idle_waits, clock_reads, hasty_reads; /* in a row: signs that the thread spins */

static void load(void);

/* In streams.c. */
static bool take_segment(void), tend_connections(void), is_stream_name(const void *address, socklen_t length);
static ns report_connections(void);
static void leave_connections(void);
static int accept_stream(int fd, struct sockaddr *peer, socklen_t *room, int flags), stream_family(int fd);

static void *next(const char *name) {
  /* Before glibc 2.36, dlsym finds the oldest of several versions. */
  void *found = strstr(name, "pthread_cond_") ? dlvsym(RTLD_NEXT, name, "GLIBC_2.3.2") : NULL;
  return found ? found : dlsym(RTLD_NEXT, name);
}

/* True unless the program is left alone. Other libraries may ask before the constructor has run. */
static bool is_on(void) {
  static bool is_loaded;
  if (!is_loaded) {
    is_loaded = true;
    int error = errno;
    load();
    errno = error;
  }
  return server;
}

static bool has_turn(void) { return is_on() && me && !is_waiting; }

__attribute__((format(printf, 1, 2))) static void say(const char *format, ...) {
  char line[PATH_MAX] = "quorate: ";
  va_list values;
  va_start(values, format);
  size_t length = strlen(line);
  vsnprintf(line + length, sizeof line - length - 1, format, values);
  va_end(values);
  length = strlen(strcat(line, "\n"));
  REAL(syscall)(SYS_write, STDERR_FILENO, line, length);
}

/* Ends the program unless a system call has succeeded. */
static int must(long result, const char *what) {
  if (result < 0) {
    say("cannot %s: %m", what);
    _exit(1);
  }
  return (int)result;
}

static int fail(int error) {
  errno = error;
  return -1;
}

/* Names, once for each place, something that can make the hosts differ. */
#define NOT_COVERED(what)                                                 \
  do {                                                                    \
    static bool is_said;                                                  \
    if (is_on()) {                                                        \
      server->signs |= UNCOVERED;                                         \
      if (!is_said) say("the server uses %s, which is not covered", what); \
      is_said = true;                                                     \
    }                                                                     \
  } while (false)

static struct timespec timespec_of(ns time) { return (struct timespec){time / SECOND, time % SECOND}; }

static struct timeval timeval_of(ns time) { return (struct timeval){time / SECOND, time % SECOND / US}; }

/* Null, and more than two centuries, are never. */
static ns ns_of(const struct timespec *time) {
  return !time || time->tv_sec >= NEVER / SECOND ? NEVER : MAX(time->tv_sec, -1) * SECOND + time->tv_nsec;
}

static ns ns_of_timeval(const struct timeval *time) {
  return time ? ns_of(&(struct timespec){time->tv_sec, time->tv_usec * US}) : NEVER;
}

static ns after(ns span) { return span >= NEVER - server->given.now ? NEVER : server->given.now + span; }

static ns after_ms(int span) { return span < 0 ? NEVER : after(span * MS); }

/* Waits in real time. */
static int real_poll(struct pollfd *fds, nfds_t count, ns span) {
  struct timespec limit = timespec_of(span);
  return (int)REAL(syscall)(SYS_ppoll, fds, count, span == NEVER ? NULL : &limit, NULL, 0);
}

static bool is_readable(int fd, ns span) { return real_poll(&(struct pollfd){fd, POLLIN, 0}, 1, span) > 0; }

/* ---------------------------------------------------------------------------------- random bytes */

static void quarter_round(uint32_t *x, int a, int b, int c, int d) {
  static const int shifts[] = {16, 12, 8, 7};
  for (int i = 0; i < 4; i++) {
    uint32_t *mixed = i % 2 ? &x[b] : &x[d];
    *mixed ^= i % 2 ? (x[c] += x[d]) : (x[a] += x[b]);
    *mixed = *mixed << shifts[i] | *mixed >> (32 - shifts[i]);
  }
}

/* ChaCha20 (RFC 8439), whose key is the seed twice. */
static void next_block(void) {
  uint32_t in[16], x[16];
  memcpy(in, "expand 32-byte k", 16);
  memcpy(in + 4, server->given.step.seed, 16);
  memcpy(in + 8, server->given.step.seed, 16);
  in[12] = server->blocks++;
  in[13] = server->stream;
  memcpy(in + 14, &server->given.step.number, 8);
  memcpy(x, in, sizeof x);
  for (int round = 0; round < 20; round++) {
    for (int i = 0, slant = round % 2; i < 4; i++) {
      quarter_round(x, i, 4 + (i + slant) % 4, 8 + (i + 2 * slant) % 4, 12 + (i + 3 * slant) % 4);
    }
  }
  for (int i = 0; i < 16; i++) x[i] += in[i];
  memcpy(server->random, x, sizeof x);
  server->random_left = sizeof x;
}

/* Each step has bytes of its own, so a host that was loaded or asked from outside draws the same. */
static void draw(void *to, size_t count) {
  uint8_t *bytes = to;
  if (!has_turn()) {
    for (long got; count > 0; bytes += got, count -= got) {
      got = REAL(syscall)(SYS_getrandom, bytes, count, 0);
      got = got < 0 && errno == EINTR ? 0 : must(got, "get random bytes");
    }
    return;
  }
  if (server->given.step.kind == htonl(START) && !server->stream) {
    /* The programs of one start must not share their bytes. The file's offset counts them. */
    server->stream = must(lseek(LOCKS_FD, 1, SEEK_CUR), "count the programs");
  }
  while (count-- > 0) {
    if (!server->random_left) next_block();
    *bytes++ = server->random[sizeof server->random - server->random_left--];
  }
}

static uint32_t draw_below(uint32_t bound) {
  uint64_t wide;
  draw(&wide, sizeof wide);
  return (unsigned __int128)wide * bound >> 64;
}

/* ----------------------------------------------------------------------------- steps and reports */

static void send_back(const void *datagram, size_t bytes) {
  /* The switch repeats a step whose report is lost. */
  REAL(sendto)(STEPS_FD, datagram, bytes, 0, (struct sockaddr *)&server->sender, sizeof server->sender);
}

static void send_bundle(void) {
  if (server->bundle_bytes) send_back(server->bundle, server->bundle_bytes);
  server->bundle_bytes = 0;
}

static void add_to_bundle(const void *part, size_t bytes) {
  memcpy(server->bundle + server->bundle_bytes, part, bytes);
  server->bundle_bytes += bytes;
}

static void tell(const void *report, size_t bytes) {
  if (server->bundle_bytes + 2 + bytes > BUNDLE_MAX) send_bundle();
  /* One step may have reports on a thousand connections. */
  bool is_bundled = server->is_bundled || server->given.has_streams;
  if (!is_bundled || 4 + 2 + bytes > BUNDLE_MAX) return send_back(report, bytes);
  if (!server->bundle_bytes) add_to_bundle(&(uint32_t){htonl(BUNDLE)}, 4);
  add_to_bundle(&(uint16_t){htons(bytes)}, 2);
  add_to_bundle(report, bytes);
}

static void refuse(uint32_t state) { tell(&(struct report){.state = htonl(state), .timer = htobe64(NEVER)}, sizeof(struct report)); }

static void send_report(uint32_t state, ns timer) {
  struct report *report = &server->report;
  report->state = htonl(state);
  report->index = htons(server->reports++);
  report->signs |= server->signs;
  report->number = server->given.step.number;
  report->timer = htobe64(timer);
  server->signs = 0;
  tell(report, sizeof *report + server->report_bytes);
}

/* Reports a datagram with these addresses, or drops it and reports that, if it does not fit. */
static void report_sent(struct report report, const struct iovec *parts, size_t bytes) {
  if (bytes > sizeof server->reported || !server->is_in_step || server->reports == REPORTS_MAX - 1) {
    server->signs |= DROPPED;
    return;
  }
  if (server->report.signs & HAS_DATAGRAM) send_report(RUNNING, NEVER);
  server->report = report;
  server->report.signs = HAS_DATAGRAM;
  for (server->report_bytes = 0; server->report_bytes < bytes; server->report_bytes += parts++->iov_len) {
    memcpy(server->reported + server->report_bytes, parts->iov_base, parts->iov_len);
  }
}

static void begin_step(void) {
  server->is_in_step = true;
  server->report = (struct report){0};
  server->reports = server->firings = server->report_bytes = 0;
}

/* Reads the bundle's next step, or else the socket's; false if there is none. */
static bool receive_step(struct step *step, int flags) {
  if (server->steps_end - server->next_step < 2) {
    send_bundle();
    socklen_t length = sizeof server->sender;
    ssize_t got = REAL(recvfrom)(STEPS_FD, server->steps, DATAGRAM_MAX, flags | MSG_DONTWAIT, (struct sockaddr *)&server->sender, &length);
    server->is_bundled = got >= 6 && memcmp(server->steps, &(uint32_t){htonl(BUNDLE)}, 4) == 0;
    server->next_step = server->steps + 4 * server->is_bundled;
    server->steps_end = server->steps + MAX(got, 0);
  }
  uint8_t *at = server->next_step + 2 * server->is_bundled;
  size_t bytes = server->steps_end - at;
  if (server->is_bundled) bytes = MIN(bytes, (size_t)(at[-2] << 8 | at[-1]));
  server->next_step = flags & MSG_PEEK || bytes < sizeof *step ? server->steps_end : at + bytes;
  if (bytes < sizeof *step) return send_bundle(), false;
  memcpy(step, at, sizeof *step);
  server->request = at + sizeof *step;
  server->request_bytes = bytes - sizeof *step;
  if (ntohl(step->kind) >= START && ntohl(step->kind) <= REQUEST) return true;
  server->next_step = server->steps_end;
  return send_bundle(), false;
}

/* False if none has come. */
static bool take_step(void) {
  struct given *given = &server->given;
  struct step step;
  if (!receive_step(&step, 0)) return false;
  uint32_t difference = 0;
  for (int i = 0; i < 4; i++) difference |= step.seed[i] ^ given->step.seed[i];
  if (difference) {
    refuse(FOREIGN);
  } else if (step.kind == htonl(START) || be64toh(step.number) != be64toh(given->step.number) + 1) {
    tell(&server->report, sizeof server->report + server->report_bytes);
  } else {
    given->step = step;
    given->service = server->sender.sin_addr.s_addr;
    server->has_request = step.kind == htonl(REQUEST);
    server->stream = server->blocks = server->random_left = 0;
    begin_step();
  }
  return true;
}

/* Sends the request to the server's socket, from the client's address; false if it has none. */
static bool hand_over(void) {
  const struct step *step = &server->given.step;
  if (!(server->given.ports[step->port / 8] & 1 << step->port % 8)) {
    server->signs |= NO_SOCKET;
    return false;
  }
  struct iphdr ip = {.version = 4, .ihl = 5, .ttl = 64, .protocol = IPPROTO_UDP, .saddr = step->client, .daddr = step->host};
  struct udphdr udp = {.source = step->client_port,
                       .dest = step->port == service_port ? aside_port : step->port,
                       .len = htons(sizeof udp + server->request_bytes)};
  struct sockaddr_in host = {.sin_family = AF_INET, .sin_addr = {step->host}};
  struct iovec parts[] = {{&ip, sizeof ip}, {&udp, sizeof udp}, {server->request, server->request_bytes}};
  struct msghdr message = {.msg_name = &host, .msg_namelen = sizeof host, .msg_iov = parts, .msg_iovlen = 3};
  must(REAL(sendmsg)(RAW_FD, &message, 0), "give the server its request");
  return true;
}

/* ------------------------------------------------------------------------------------- the turn */

/* Sets a flag for the thread that has the turn, and wakes that. Also for a signal's handler. */
static void ring(atomic_bool *flag) {
  int error = errno;
  *flag = true;
  server->has_rung = true;
  REAL(sendto)(BELL_FD, "", 1, MSG_DONTWAIT, NULL, 0);
  errno = error;
}

static void end_wait(struct thread *thread, enum ending ending) {
  if (thread->process && !thread->can_run) {
    thread->can_run = true;
    thread->ticket = ++server->tickets;
    thread->ending = ending;
  }
}

static void send_signal(struct thread *thread, int number, bool is_for_process) {
  thread->process_signals |= (uint64_t)is_for_process << (number - 1);
  thread->signals |= 1UL << (number - 1);
  end_wait(thread, INTERRUPTED);
}

/* Ends the longest waits for a key. In another process it may be another object, so all of those end. */
static int wake(const void *key, int most) {
  if (!has_turn()) {
    if (server) ring(&server->was_unlocked);
    return 0;
  }
  int woken = 0;
  for (struct thread *first; woken < most; woken++, end_wait(first, WOKEN)) {
    first = NULL;
    EACH(each, threads) {
      if (!each->process || each->can_run || each->wait.key != key) continue;
      if (each->process != me->process) {
        end_wait(each, WOKEN);
      } else if (!first || each->ticket < first->ticket) {
        first = each;
      }
    }
    if (!first) break;
  }
  return woken;
}

static void answer_bell(void) {
  server->has_rung = false;
  bool was_unlocked = atomic_exchange(&server->was_unlocked, false);
  EACH(each, threads) {
    if (atomic_exchange(&each->is_interrupted, false)) end_wait(each, INTERRUPTED);
    if (was_unlocked && each->wait.key) end_wait(each, WOKEN);
  }
}

static ns next_timer(void) {
  ns first = NEVER;
  EACH(each, threads) first = each->process && !each->can_run ? MIN(first, each->wait.until) : first;
  EACH(each, timers) first = each->process ? MIN(first, each->due) : first;
  return first;
}

static void advance(ns time) {
  ns now = server->given.now = MAX(server->given.now, time);
  server->changes++;
  EACH(each, threads) if (each->wait.until <= now) end_wait(each, TIMED_OUT);
  EACH(each, timers) {
    if (!each->process || each->due > now) continue;
    each->due = each->interval ? after(each->interval) : NEVER;
    if (each->fd < 0) {
      send_signal(each->alarmed, SIGALRM, true);
    } else {
      each->expirations++;
    }
  }
}

static bool has_handler(int number, int without_flags) {
  struct sigaction action;
  return sigaction(number, NULL, &action) == 0 && action.sa_handler != SIG_DFL && action.sa_handler != SIG_IGN &&
         !(action.sa_flags & without_flags);
}

/* Waiting threads block SIGCHLD, so that its handler runs in turn, at the same place on every host. */
static void notice_children(void) {
  sigset_t pending;
  if (sigpending(&pending) < 0 || !sigismember(&pending, SIGCHLD) || !has_handler(SIGCHLD, 0)) return;
  EACH(each, threads) if (each->process == me->process && each->takes_children) return end_wait(each, INTERRUPTED);
}

/*
 * Ends this process's waits for descriptors that are ready, after at most so much real time; true if
 * there was one. With `takes_steps`, it otherwise takes a step that has come.
 */
static bool poll_process(ns span, bool takes_steps) {
  static struct pollfd fds[POLLED_MAX + 2];
  static struct thread *owners[POLLED_MAX];
  nfds_t count = 0;
  EACH(each, timers) {
    if (each->process == me->process && each->expirations) eventfd_write(each->fd, each->expirations), each->expirations = 0;
  }
  EACH(each, threads) {
    if (each->process != me->process) continue;
    for (nfds_t i = 0; i < each->wait.count + (each->wait.signal_fd >= 0); i++) {
      must(count < POLLED_MAX ? 0 : fail(EMFILE), "wait for so many descriptors");
      owners[count] = each;
      fds[count++] = i < each->wait.count ? each->wait.fds[i] : (struct pollfd){each->wait.signal_fd, POLLIN, 0};
    }
  }
  fds[count] = (struct pollfd){BELL_FD, POLLIN, 0};
  fds[count + 1] = (struct pollfd){takes_steps ? STEPS_FD : -1, POLLIN, 0};
  me->process->polled = server->changes;
  if (real_poll(fds, count + (span ? 2 : 0), span) < 0) {
    must(errno == EINTR ? 0 : -1, "wait for the server's descriptors");
    end_wait(me, INTERRUPTED);
    return true;
  }
  bool is_woken = fds[count].revents;
  for (char ringing; is_woken && REAL(recv)(BELL_FD, &ringing, 1, MSG_DONTWAIT) >= 0;) continue;
  for (nfds_t i = 0; i < count; i++) {
    if (fds[i].revents) end_wait(owners[i], WOKEN), is_woken = true;
  }
  if (!is_woken && fds[count + 1].revents) take_step();
  return is_woken;
}

/* The kernel may deliver a request late, but does so before a datagram that has followed it. */
static void await_delivery(void) {
  char byte;
  while (REAL(recv)(BELL_FD, &byte, 1, MSG_DONTWAIT) >= 0) continue;
  ring(&server->has_rung);
  is_readable(BELL_FD, SECOND);
  REAL(recv)(BELL_FD, &byte, 1, MSG_DONTWAIT);
  server->changes++;
}

/* No thread can run: fires the next timer, hands the request over, or ends the step and awaits the next. */
static void rest(void) {
  ns timer = next_timer(), now = server->given.now;
  ns time = server->is_in_step ? MAX(now, (ns)be64toh(server->given.step.time)) : now;
  if (timer <= time) {
    /* After a long outage or a jump of the time, the timers that are left fire once, and late. */
    advance(++server->firings > FIRINGS_MAX ? time : timer);
  } else if (!server->is_bound) {
    if (!poll_process(timer == NEVER ? NEVER : timer - now, false)) advance(timer);
  } else if (server->has_request) {
    server->given.now = time;
    server->changes++;
    server->has_request = false;
    if (!take_segment() && hand_over() && !poll_process(0, false)) await_delivery();
  } else if (server->is_in_step) {
    server->given.now = time;
    if (tend_connections()) {
      server->changes++;
      if (server->processes_used > 1 || poll_process(0, false)) return;
    }
    ns edges_due = report_connections();
    server->is_in_step = false;
    send_report(AT_REST, MIN(timer, edges_due));
  } else if (!take_step()) {
    /* Only a process itself can see what its descriptors get from outside. */
    bool is_alone = server->processes_used == 1;
    if (poll_process(is_alone ? NEVER : 100 * MS, true)) server->signs |= OUTSIDE_INPUT;
    if (!is_alone && !server->is_in_step) server->changes++;
  }
}

/* Each process locks a byte of a file, and loses that lock when it ends or runs another program. */
static bool lock(int command, long byte) {
  struct flock range = {.l_type = F_WRLCK, .l_start = byte, .l_len = 1};
  return fcntl(LOCKS_FD, command, &range) == 0 && range.l_type != F_UNLCK;
}

static void add_program(pid_t pid) {
  server->has_children = true;
  if (server->programs_used < PROCESSES_MAX) server->programs[server->programs_used++] = pid;
}

/* What a program gives the server belongs to the step that has started it, so that waits for its end. */
static void await_programs(void) {
  EACH(each, programs) {
    struct pollfd ended = {(int)REAL(syscall)(SYS_pidfd_open, *each, 0), POLLIN, 0};
    int ready = 1;
    while (ended.fd >= 0 && (ready = real_poll(&ended, 1, 2 * SECOND)) < 0 && errno == EINTR) end_wait(me, INTERRUPTED);
    if (!ready) NOT_COVERED("a program that runs for more than two seconds");
    REAL(close)(ended.fd);
    /* The kernel sends SIGCHLD a moment later, under a lock that this call takes too. */
    waitid(P_PID, *each, &(siginfo_t){0}, WEXITED | WNOHANG | WNOWAIT);
  }
  server->programs_used = 0;
  server->changes++;
}

static void forget(struct process *process) {
  add_program(process->pid);
  if (process->is_ending) await_programs();
  EACH(each, threads) if (each->process == process) each->process = NULL;
  EACH(each, timers) if (each->process == process) each->process = NULL;
  EACH(each, threads) if (each->wait.key == server->processes) end_wait(each, WOKEN);
  process->pid = 0;
  while (!server->processes[server->processes_used - 1].pid) server->processes_used--;
  server->changes++;
}

static void give_turn(struct thread *to) {
  server->turn = to;
  to->futex++;
  REAL(syscall)(SYS_futex, &to->futex, FUTEX_WAKE, 1);
}

/* A thread that has given the turn to another process `watches` that it does not end with it. */
static void await_turn(bool watches) {
  ns pause = 100 * US;
  for (int seen = me->futex; server->turn != me; seen = me->futex) {
    /* Without a limit the wait outlasts handlers with SA_RESTART, such as that by which setuid reaches all threads. */
    struct timespec limit = timespec_of(pause);
    if (REAL(syscall)(SYS_futex, &me->futex, FUTEX_WAIT, seen, watches ? &limit : NULL) == 0) continue;
    if (errno == EINTR) ring(&me->is_interrupted);
    struct thread *holder = server->turn;
    struct process *process = holder->process;
    pause = MIN(2 * pause, SECOND);
    watches &= process != me->process;
    if (watches && process && !lock(F_GETLK, process - server->processes)) {
      if (process == server->processes) _exit(1);
      if (atomic_compare_exchange_strong(&server->turn, &holder, me)) forget(process);
    }
  }
}

/* Another process that must look at its descriptors, or else the first one, which alone may rest. */
static struct thread *thread_elsewhere(void) {
  EACH(each, threads) if (each->process && each->process->polled != server->changes) return each;
  if (me->process == server->processes) return NULL;
  EACH(each, threads) if (each->process == server->processes) return each;
  _exit(1);
}

/* Returns when it is this thread's turn to run. */
static void schedule(void) {
  while (true) {
    if (server->has_rung) answer_bell();
    struct thread *first = NULL;
    EACH(each, threads) {
      if (each->process && each->can_run && (!first || each->ticket < first->ticket)) first = each;
    }
    if (first == me) return;
    if (!first && server->programs_used) {
      await_programs();
    } else if (!first && me->process->polled != server->changes) {
      poll_process(0, false);
      if (server->has_children) notice_children();
    } else if (first || (first = thread_elsewhere())) {
      bool leaves_process = first->process != me->process;
      give_turn(first);
      await_turn(leaves_process);
    } else {
      rest();
    }
  }
}

/* False if the thread has blocked them all. */
static bool raise_signals(const sigset_t *blocked) {
  bool is_taken = false;
  while (me->signals) {
    int number = __builtin_ctzl(me->signals) + 1, is_blocked = sigismember(blocked, number);
    uint64_t bit = 1UL << (number - 1), is_for_process = me->process_signals & bit;
    me->signals &= ~bit;
    me->process_signals &= ~bit;
    is_taken |= !is_blocked;
    is_blocked && is_for_process ? REAL(kill)(me->process->pid, number) : raise(number);
  }
  return is_taken;
}

/* Lets the others run until the wait ends. One that is over already ends when all others wait too. */
static enum ending await(struct wait wait) {
  int error = errno;
  /* A thread that polls until the clock moves would keep the server from coming to rest. */
  idle_waits = wait.until <= server->given.now ? idle_waits + 1 : 0;
  wait.until = idle_waits > SPINS_MAX ? after(MS) : wait.until;
  clock_reads = hasty_reads = 0;
  is_waiting = true;
  me->wait = wait;
  me->can_run = false;
  me->ticket = ++server->tickets;
  server->changes++;
  sigset_t children, blocked;
  sigemptyset(&children);
  if (server->is_bound) sigaddset(&children, SIGCHLD);
  pthread_sigmask(SIG_BLOCK, &children, &blocked);
  me->takes_children = server->is_bound && !sigismember(&blocked, SIGCHLD);
  schedule();
  is_waiting = false;
  enum ending ending = me->ending;
  if (me->takes_children) pthread_sigmask(SIG_UNBLOCK, &children, NULL);
  if (me->signals && !raise_signals(&blocked) && ending == INTERRUPTED) ending = WOKEN;
  errno = error;
  return ending;
}

static enum ending await_key(const void *key, ns until) {
  return await((struct wait){.until = until, .key = key, .signal_fd = -1});
}

/*
 * Waits for descriptors; 0 if the time is up, and -1 for a signal. The signals that `mask` lets through
 * stay blocked until the thread has the turn, so that none can slip in before the wait.
 */
static int await_fds(const struct pollfd *fds, nfds_t count, ns until, const sigset_t *mask) {
  struct wait wait = {.until = until, .fds = fds, .count = count, .signal_fd = -1};
  sigset_t before, awaited;
  if (mask) {
    pthread_sigmask(SIG_BLOCK, NULL, &before);
    awaited = before;
    for (int number = 1; number < NSIG; number++) {
      if (sigismember(mask, number) == 1) sigdelset(&awaited, number);
    }
    wait.signal_fd = must(signalfd(-1, &awaited, SFD_CLOEXEC), "wait for signals");
  }
  enum ending ending = await(wait);
  if (mask) {
    if (is_readable(wait.signal_fd, 0)) ending = INTERRUPTED;
    REAL(close)(wait.signal_fd);
    pthread_sigmask(SIG_SETMASK, mask, NULL);
    pthread_sigmask(SIG_SETMASK, &before, NULL);
  }
  return ending == INTERRUPTED ? fail(EINTR) : ending == WOKEN;
}

/* ------------------------------------------------------------------------------------- the start */

static void keep_as(int fd, int place, int flags) {
  must(dup3(fd, place, flags), "use the descriptors 1020 to 1023");
  REAL(close)(fd);
}

static struct thread *new_thread(struct process *process) {
  struct thread *thread = PLACE(threads, process);
  if (thread) {
    *thread = (struct thread){.process = process};
    end_wait(thread, WOKEN);
  }
  return thread;
}

/* Gives this process a state of its own. */
static void begin_alone(void) {
  server = mmap(NULL, sizeof *server, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  must(server == MAP_FAILED ? -1 : 0, "map memory");
  struct process *process = PLACE(processes, pid);
  *(own_process = process) = (struct process){.pid = REAL(getpid)(), .shown = FIRST_PID};
  server->turn = me = new_thread(process);
  me->id = pthread_self();
  struct sockaddr_in own = {.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
  socklen_t length = sizeof own;
  keep_as(must(socket(AF_INET, SOCK_DGRAM, 0), "open a socket"), BELL_FD, O_CLOEXEC);
  must(REAL(bind)(BELL_FD, (struct sockaddr *)&own, length), "use 127.0.0.1 (is the interface lo up?)");
  REAL(getsockname)(BELL_FD, (struct sockaddr *)&own, &length);
  must(REAL(connect)(BELL_FD, (struct sockaddr *)&own, length), "use 127.0.0.1 (is the interface lo up?)");
}

/* False if the port is taken or forbidden, as it is for a program that the server runs. */
static bool take_port(void) {
  struct sockaddr_in any = {.sin_family = AF_INET, .sin_port = service_port};
  int steps = must(socket(AF_INET, SOCK_DGRAM, 0), "open a socket"), bytes = 4 << 20;
  if (REAL(bind)(steps, (struct sockaddr *)&any, sizeof any) < 0) {
    must(errno == EADDRINUSE || errno == EACCES ? 0 : -1, "bind $SERVICE_PORT");
    REAL(close)(steps);
    return false;
  }
  if (REAL(setsockopt)(steps, SOL_SOCKET, SO_RCVBUFFORCE, &bytes, sizeof bytes) < 0) {
    REAL(setsockopt)(steps, SOL_SOCKET, SO_RCVBUF, &bytes, sizeof bytes);
  }
  keep_as(steps, STEPS_FD, 0);
  keep_as(must(socket(AF_INET, SOCK_RAW, IPPROTO_RAW), "open a raw socket (start the server as root)"), RAW_FD, 0);
  keep_as(must(memfd_create("quorate", 0), "make a file in memory"), LOCKS_FD, 0);
  return true;
}

/* The start stays in the socket for the programs that follow. False if one of them is the server by now. */
static bool await_start(void) {
  struct given *given = &server->given;
  for (bool has_datagram = false; !lock(F_GETLK, 0); has_datagram = is_readable(STEPS_FD, SECOND)) {
    if (!has_datagram) continue;
    if (receive_step(&given->step, MSG_PEEK) && given->step.kind == htonl(START)) {
      given->service = server->sender.sin_addr.s_addr;
      given->has_streams = given->step.port;
      /* The start takes a second, in which a server that pauses after its bind gets ready to be loaded. */
      given->now = given->started = be64toh(given->step.time) - SECOND;
      return true;
    }
    if (receive_step(&given->step, 0)) {
      server->next_step = server->steps_end;
      server->is_bundled = false;
      refuse(NOT_STARTED);
    }
  }
  return false;
}

/* This process has bound the service's port, and so is the server. */
static int become_server(void) {
  if (!lock(F_SETLK, 0)) {
    say("several processes bind the service's port; only one may, and it may fork after that");
    return fail(EADDRINUSE);
  }
  for (int fd = STEPS_FD; fd <= LOCKS_FD; fd++) fcntl(fd, F_SETFD, FD_CLOEXEC);
  server->is_bound = true;
  begin_step();
  return 0;
}

/* Why the library cannot reach a program; null if the beginning of its file shows no reason. */
static const char *obstacle(const char *path) {
  static const char go_note[] = "\4\0\0\0Go\0";
  union {
    Elf64_Ehdr header;
    char bytes[8192];
  } file = {0};
  int fd = REAL(open)(path, O_RDONLY | O_CLOEXEC);
  size_t length = fd < 0 ? 0 : (size_t)REAL(read)(fd, &file, sizeof file);
  REAL(close)(fd);
  if (length > sizeof file || memcmp(file.bytes, ELFMAG, SELFMAG) != 0) return NULL;
  if (file.header.e_ident[EI_CLASS] != ELFCLASS64) return "is no 64-bit program";
  if (memmem(file.bytes, length, go_note, sizeof go_note)) return "is written in Go, which makes its own system calls";
  for (size_t i = 0, at = file.header.e_phoff; i < file.header.e_phnum; i++, at += sizeof(Elf64_Phdr)) {
    if (at > sizeof file - sizeof(Elf64_Phdr) || memcmp(file.bytes + at, &(Elf64_Word){PT_INTERP}, 4) == 0) return NULL;
  }
  return "is linked statically";
}

static void name_unreachable(const char *path, const char *why) { say("cannot reach %s: it %s", path, why); }

OVERRIDE(int, execve, const char *path, char *const arguments[], char *const environment[]) {
  const char *why = is_on() && !server->is_bound ? obstacle(path) : NULL;
  if (why) name_unreachable(path, why);
  return REAL(execve)(path, arguments, environment);
}

static void end_thread(void *rounds);

static void load(void) {
  const char *port = getenv("SERVICE_PORT");
  /* Since glibc 2.38, strtol is a symbol that older ones lack. */
  const char *end = port ? port : "";
  long number = 0;
  for (; *end >= '0' && *end <= '9' && number <= 65535; end++) number = 10 * number + *end - '0';
  if (number <= 0 || number > 65535 || *end) return name_unreachable(program_invocation_name, "has no port in $SERVICE_PORT");
  service_port = htons(number);
  aside_port = htons(ASIDE_PORT + (number == ASIDE_PORT));
  if (fcntl(LOCKS_FD, F_GET_SEALS) < 0 && !take_port()) return;
  if (lock(F_GETLK, 0)) return;
  const char *why = obstacle("/proc/self/exe");
  if (why) {
    name_unreachable(program_invocation_name, why);
    return;
  }
  begin_alone();
  if (!await_start()) server = NULL, me = NULL;
  pthread_key_create(&farewell, end_thread);
  if (me) pthread_setspecific(farewell, (void *)1);
}

/* ------------------------------------------------------------------------- threads and processes */

/* Runs as the last of the thread's destructors, since the others may still take locks. */
static void end_thread(void *rounds) {
  if ((intptr_t)rounds < PTHREAD_DESTRUCTOR_ITERATIONS) {
    pthread_setspecific(farewell, (char *)rounds + 1);
    return;
  }
  struct thread *ended = me, *heir = NULL;
  wake(ended, INT_MAX);
  EACH(each, threads) heir = !heir && each != ended && each->process == ended->process ? each : heir;
  me = NULL;
  if (!heir) return; /* The process ends, which the others notice. */
  EACH(each, timers) each->alarmed = each->alarmed == ended ? heir : each->alarmed;
  server->changes++;
  ended->process = NULL;
  give_turn(heir);
}

static void await_first_turn(struct thread *thread, bool watches) {
  me = thread;
  is_waiting = true;
  await_turn(watches);
  schedule();
  is_waiting = false;
}

static void *run_thread(void *thread) {
  await_first_turn(thread, false);
  pthread_setspecific(farewell, (void *)1);
  return me->body(me->argument);
}

OVERRIDE(int, pthread_create, pthread_t *id, const pthread_attr_t *attributes, void *(*body)(void *), void *argument) {
  if (!has_turn()) return REAL(pthread_create)(id, attributes, body, argument);
  struct thread *thread = new_thread(me->process);
  if (!thread) return say("the server may have only %d threads", THREADS_MAX), EAGAIN;
  thread->body = body;
  thread->argument = argument;
  int error = REAL(pthread_create)(id, attributes, run_thread, thread);
  thread->id = *id;
  thread->process = error ? NULL : thread->process;
  return error;
}

static struct thread *other_thread(pthread_t id) {
  if (!has_turn()) return NULL;
  EACH(each, threads) if (each != me && each->process == me->process && each->id == id) return each;
  return NULL;
}

OVERRIDE(int, pthread_join, pthread_t id, void **result) {
  for (struct thread *thread; (thread = other_thread(id));) await_key(thread, NEVER);
  return REAL(pthread_join)(id, result);
}

OVERRIDE(int, pthread_kill, pthread_t id, int number) {
  struct thread *thread = number > 0 && number < NSIG ? other_thread(id) : NULL;
  if (thread) send_signal(thread, number, false);
  return thread ? 0 : REAL(pthread_kill)(id, number);
}

static pid_t fork_before_bind(void) {
  struct given given = server->given;
  struct sockaddr_in sender = server->sender;
  pid_t child = REAL(fork)();
  if (child == 0) {
    munmap(server, sizeof *server);
    begin_alone();
    server->given = given;
    server->sender = sender;
  }
  return child;
}

OVERRIDE(pid_t, fork, void) {
  if (!has_turn()) {
    pid_t child = REAL(fork)();
    if (child == 0) server = NULL, me = NULL;
    return child;
  }
  if (!server->is_bound) return fork_before_bind();
  struct process *process = PLACE(processes, pid);
  if (!process || !PLACE(threads, process)) return say("the server has too many processes"), fail(EAGAIN);
  *process = (struct process){.pid = -1, .parent = me->process->pid, .shown = FIRST_PID + ++server->forks};
  /* Handlers of pthread_atfork may let other threads run, so the child's joins them only after these. */
  pid_t child = REAL(fork)();
  if (child == 0) {
    own_process = process;
    leave_connections();
    must(lock(F_SETLK, process - server->processes) ? 0 : -1, "lock a file");
    struct thread *thread = new_thread(process);
    thread->id = pthread_self();
    process->holds_lock = true;
    await_first_turn(thread, true);
    return 0;
  }
  process->pid = MAX(child, 0);
  while (child > 0 && !process->holds_lock && REAL(kill)(child, 0) == 0) real_poll(NULL, 0, 20 * US);
  return child;
}

OVERRIDE(pid_t, vfork, void) { return own_fork(); }

#define SPAWNING(name)                                                                                     \
  OVERRIDE(int, name, pid_t *copy, char *path, void *actions, void *attributes, char **words, char **environment) { \
    pid_t child = 0;                                                                                       \
    int error = REAL(name)(&child, path, actions, attributes, words, environment);                         \
    if (!error && has_turn() && server->is_bound) add_program(child);                                      \
    if (!error && copy) *copy = child;                                                                     \
    return error;                                                                                          \
  }

SPAWNING(posix_spawn)
SPAWNING(posix_spawnp)

__attribute__((destructor)) static void end_process(void) {
  if (server && own_process->pid == REAL(getpid)()) own_process->is_ending = true;
}

OVERRIDE(void, _exit, int status) {
  end_process();
  REAL(_exit)(status);
}

static int children(pid_t wanted) {
  int count = 0;
  EACH(each, processes) count += each->pid && each->parent == me->process->pid && (wanted <= 0 || each->pid == wanted);
  return count;
}

/* A program that the server has run needs no turn, so the wait for it is a real one. */
OVERRIDE(pid_t, wait4, pid_t wanted, int *status, int options, struct rusage *usage) {
  int running = has_turn() && !(options & WNOHANG) ? children(wanted) : 0;
  pid_t ended = running ? REAL(wait4)(wanted, status, options | WNOHANG, usage) : 0;
  while (!ended && running && children(wanted) >= running) await_key(server->processes, NEVER);
  return ended ? ended : REAL(wait4)(wanted, status, options, usage);
}

OVERRIDE(pid_t, waitpid, pid_t wanted, int *status, int options) { return own_wait4(wanted, status, options, NULL); }

OVERRIDE(pid_t, wait, int *status) { return own_wait4(-1, status, 0, NULL); }

/* ------------------------------------------------------------------------------------------ locks */

/* Defines a function that takes a lock by trying, and lets the others run while it is held. */
#define TAKING(name, attempt, until, arguments, ...)              \
  OVERRIDE(int, name, __VA_ARGS__) {                              \
    if (!me || is_waiting) return REAL(name) arguments;           \
    int error = attempt(lock);                                    \
    if (error != EBUSY) return error;                             \
    server->lock_waits++;                                         \
    while ((error = attempt(lock)) == EBUSY && await_key(lock, until) != TIMED_OUT) continue; \
    server->lock_waits--;                                         \
    return error == EBUSY ? ETIMEDOUT : error;                    \
  }

#define LOCK(type, kind, verb, attempt)                                                             \
  TAKING(kind##_##verb, attempt, NEVER, (lock), type *lock)                                         \
  TAKING(kind##_timed##verb, attempt, ns_of(until), (lock, until), type *lock, const struct timespec *until) \
  TAKING(kind##_clock##verb, attempt, ns_of(until), (lock, id, until), type *lock, clockid_t id, const struct timespec *until)

LOCK(pthread_mutex_t, pthread_mutex, lock, pthread_mutex_trylock)
LOCK(pthread_rwlock_t, pthread_rwlock, rdlock, pthread_rwlock_tryrdlock)
LOCK(pthread_rwlock_t, pthread_rwlock, wrlock, pthread_rwlock_trywrlock)

static int unlocked(const void *lock, int error) {
  if (server && server->lock_waits) wake(lock, INT_MAX);
  return error;
}

OVERRIDE(int, pthread_mutex_unlock, pthread_mutex_t *lock) { return unlocked(lock, REAL(pthread_mutex_unlock)(lock)); }

OVERRIDE(int, pthread_rwlock_unlock, pthread_rwlock_t *lock) { return unlocked(lock, REAL(pthread_rwlock_unlock)(lock)); }

static int await_condition(pthread_cond_t *condition, pthread_mutex_t *lock, ns until) {
  own_pthread_mutex_unlock(lock);
  enum ending ending = await_key(condition, until);
  own_pthread_mutex_lock(lock);
  return ending == TIMED_OUT ? ETIMEDOUT : 0;
}

OVERRIDE(int, pthread_cond_wait, pthread_cond_t *condition, pthread_mutex_t *lock) {
  return has_turn() ? await_condition(condition, lock, NEVER) : REAL(pthread_cond_wait)(condition, lock);
}

OVERRIDE(int, pthread_cond_timedwait, pthread_cond_t *condition, pthread_mutex_t *lock, const struct timespec *until) {
  return has_turn() ? await_condition(condition, lock, ns_of(until)) : REAL(pthread_cond_timedwait)(condition, lock, until);
}

OVERRIDE(int, pthread_cond_clockwait, pthread_cond_t *condition, pthread_mutex_t *lock, clockid_t id, const struct timespec *until) {
  if (has_turn()) return await_condition(condition, lock, ns_of(until));
  return ((__typeof__(&pthread_cond_clockwait))dlsym(RTLD_NEXT, "pthread_cond_clockwait"))(condition, lock, id, until);
}

OVERRIDE(int, pthread_cond_signal, pthread_cond_t *condition) {
  wake(condition, 1);
  return REAL(pthread_cond_signal)(condition);
}

OVERRIDE(int, pthread_cond_broadcast, pthread_cond_t *condition) {
  wake(condition, INT_MAX);
  return REAL(pthread_cond_broadcast)(condition);
}

static int await_semaphore(sem_t *semaphore, ns until) {
  while (sem_trywait(semaphore) < 0) {
    enum ending ending = await_key(semaphore, until);
    if (ending != WOKEN) return fail(ending == TIMED_OUT ? ETIMEDOUT : EINTR);
  }
  return 0;
}

OVERRIDE(int, sem_wait, sem_t *semaphore) { return has_turn() ? await_semaphore(semaphore, NEVER) : REAL(sem_wait)(semaphore); }

OVERRIDE(int, sem_clockwait, sem_t *semaphore, clockid_t id, const struct timespec *until) {
  return has_turn() ? await_semaphore(semaphore, ns_of(until)) : REAL(sem_clockwait)(semaphore, id, until);
}

OVERRIDE(int, sem_timedwait, sem_t *semaphore, const struct timespec *until) {
  return own_sem_clockwait(semaphore, CLOCK_REALTIME, until);
}

OVERRIDE(int, sem_post, sem_t *semaphore) {
  int result = REAL(sem_post)(semaphore);
  wake(semaphore, INT_MAX);
  return result;
}

/* What the library keeps in a pthread_barrier_t. */
struct barrier {
  unsigned threads;
  uint64_t arrivals;
};

OVERRIDE(int, pthread_barrier_init, struct barrier *barrier, const pthread_barrierattr_t *attributes, unsigned threads) {
  if (!is_on() || !threads) return REAL(pthread_barrier_init)((void *)barrier, attributes, threads);
  *barrier = (struct barrier){threads, 0};
  return 0;
}

/* The last thread may free the barrier at once, so the others do not look at it again. */
OVERRIDE(int, pthread_barrier_wait, struct barrier *barrier) {
  if (!is_on()) return REAL(pthread_barrier_wait)((void *)barrier);
  if (++barrier->arrivals % barrier->threads == 0) {
    EACH(each, threads) if (each->argument == barrier && each->process == me->process) each->argument = NULL;
    wake(barrier, INT_MAX);
    return PTHREAD_BARRIER_SERIAL_THREAD;
  }
  for (me->argument = barrier; me->argument;) await_key(barrier, NEVER);
  return 0;
}

OVERRIDE(int, pthread_barrier_destroy, pthread_barrier_t *barrier) { return is_on() ? 0 : REAL(pthread_barrier_destroy)(barrier); }

static long await_futex(const int *word, int expected, ns until) {
  if (*word != expected) return fail(EAGAIN);
  enum ending ending = await_key(word, until);
  return ending == WOKEN ? 0 : fail(ending == TIMED_OUT ? ETIMEDOUT : EINTR);
}

/* ------------------------------------------------------------------------------ clocks and timers */

/* All clocks show the log's time, which stands still unless a thread spins on it. */
static ns read_clock(void) {
  if (has_turn() && ++clock_reads > 100000) server->given.now += US;
  return server->given.now;
}

OVERRIDE(int, clock_gettime, clockid_t id, struct timespec *time) {
  if (!is_on()) return REAL(clock_gettime)(id, time);
  *time = timespec_of(read_clock());
  return 0;
}

OVERRIDE(int, gettimeofday, struct timeval *time, void *zone) {
  if (!is_on()) return REAL(gettimeofday)(time, zone);
  if (time) *time = timeval_of(read_clock());
  if (zone) memset(zone, 0, sizeof(struct timezone));
  return 0;
}

OVERRIDE(time_t, time, time_t *copy) {
  time_t seconds = is_on() ? read_clock() / SECOND : REAL(time)(NULL);
  return copy ? *copy = seconds : seconds;
}

OVERRIDE(int, timespec_get, struct timespec *time, int base) { return own_clock_gettime(CLOCK_REALTIME, time) ? 0 : base; }

OVERRIDE(clock_t, clock, void) { return is_on() ? read_clock() / US : REAL(clock)(); }

OVERRIDE(clock_t, times, struct tms *used) {
  if (!is_on()) return REAL(times)(used);
  if (used) *used = (struct tms){0};
  return read_clock() / (SECOND / sysconf(_SC_CLK_TCK));
}

OVERRIDE(int, getrusage, int who, struct rusage *used) {
  if (!is_on()) return REAL(getrusage)(who, used);
  *used = (struct rusage){0};
  return 0;
}

OVERRIDE(int, clock_nanosleep, clockid_t id, int flags, const struct timespec *time, struct timespec *left) {
  if (!has_turn()) return REAL(clock_nanosleep)(id, flags, time, left);
  ns until = flags & TIMER_ABSTIME ? ns_of(time) : after(ns_of(time)), span = until - server->given.now;
  /* A command that saves the server must not wait for a clock that stands still meanwhile. */
  if (server->is_bound && !server->is_in_step && span > 0 && span <= 10 * MS && !is_readable(STEPS_FD, span)) {
    until = server->given.now;
    idle_waits = 0;
  }
  int result;
  while ((result = await_fds(NULL, 0, until, NULL)) > 0) continue;
  if (result == 0) return 0;
  if (left && !(flags & TIMER_ABSTIME)) *left = timespec_of(MAX(0, until - server->given.now));
  return EINTR;
}

OVERRIDE(int, nanosleep, const struct timespec *span, struct timespec *left) {
  int error = own_clock_nanosleep(CLOCK_MONOTONIC, 0, span, left);
  return error ? fail(error) : 0;
}

OVERRIDE(int, usleep, useconds_t span) {
  struct timespec time = timespec_of(span * US);
  return own_nanosleep(&time, NULL);
}

OVERRIDE(unsigned, sleep, unsigned seconds) {
  struct timespec time = {seconds, 0};
  return own_nanosleep(&time, &time) ? time.tv_sec : 0;
}

OVERRIDE(int, sched_yield, void) { return has_turn() ? (await_key(NULL, 0), 0) : REAL(sched_yield)(); }

static struct timer *timer_of(int fd) {
  if (!has_turn()) return NULL;
  EACH(each, timers) if (each->process == me->process && each->fd == fd) return each;
  return NULL;
}

static struct timer *new_timer(int fd) {
  struct timer *timer = PLACE(timers, process);
  must(timer ? 0 : fail(EMFILE), "keep so many timers");
  *timer = (struct timer){.process = me->process, .fd = fd, .due = NEVER};
  return timer;
}

static ns time_left(const struct timer *timer) { return timer->due == NEVER ? 0 : MAX(US, timer->due - server->given.now); }

OVERRIDE(int, timerfd_create, int id, int flags) {
  if (!has_turn()) return REAL(timerfd_create)(id, flags);
  int fd = eventfd(0, flags);
  if (fd >= 0) new_timer(fd);
  return fd;
}

OVERRIDE(int, timerfd_gettime, int fd, struct itimerspec *setting) {
  struct timer *timer = timer_of(fd);
  if (!timer) return REAL(timerfd_gettime)(fd, setting);
  *setting = (struct itimerspec){timespec_of(timer->interval), timespec_of(time_left(timer))};
  return 0;
}

OVERRIDE(int, timerfd_settime, int fd, int flags, const struct itimerspec *setting, struct itimerspec *former) {
  struct timer *timer = timer_of(fd);
  if (!timer) return REAL(timerfd_settime)(fd, flags, setting, former);
  ns value = ns_of(&setting->it_value), interval = ns_of(&setting->it_interval);
  if (former) own_timerfd_gettime(fd, former);
  if (is_readable(fd, 0)) REAL(eventfd_read)(fd, &timer->expirations);
  timer->expirations = 0;
  /* A timer that is due at once, again and again, must not keep the server from coming to rest. */
  timer->due = !value ? NEVER : MAX(after(US), flags & TFD_TIMER_ABSTIME ? value : after(value));
  timer->interval = interval;
  return 0;
}

OVERRIDE(int, setitimer, int kind, const struct itimerval *setting, struct itimerval *former) {
  if (!has_turn() || kind != ITIMER_REAL || !setting) return REAL(setitimer)(kind, setting, former);
  struct timer *timer = timer_of(-1) ?: new_timer(-1);
  ns value = ns_of_timeval(&setting->it_value), interval = ns_of_timeval(&setting->it_interval);
  if (former) *former = (struct itimerval){timeval_of(timer->interval), timeval_of(time_left(timer))};
  *timer = (struct timer){me, me->process, -1, value ? after(value) : NEVER, interval, 0};
  return 0;
}

OVERRIDE(unsigned, alarm, unsigned seconds) {
  struct itimerval former;
  own_setitimer(ITIMER_REAL, &(struct itimerval){.it_value = {seconds, 0}}, &former);
  return former.it_value.tv_sec + (former.it_value.tv_usec > 0);
}

/* -------------------------------------------------------------- waits for descriptors and signals */

OVERRIDE(int, ppoll, struct pollfd *fds, nfds_t count, const struct timespec *span, const sigset_t *mask) {
  if (!has_turn()) return REAL(ppoll)(fds, count, span, mask);
  ns until = after(ns_of(span));
  int ready;
  while (!(ready = real_poll(fds, count, 0)) && (ready = await_fds(fds, count, until, mask)) > 0) continue;
  return ready;
}

OVERRIDE(int, poll, struct pollfd *fds, nfds_t count, int span_ms) {
  struct timespec span = timespec_of(span_ms * MS);
  return own_ppoll(fds, count, span_ms < 0 ? NULL : &span, NULL);
}

OVERRIDE(int, pselect, int end, fd_set *in, fd_set *out, fd_set *odd, const struct timespec *span, const sigset_t *mask) {
  if (!has_turn() || end < 0) return REAL(pselect)(end, in, out, odd, span, mask);
  fd_set *sets[] = {in, out, odd};
  static const short events[] = {POLLIN, POLLOUT, POLLPRI};
  struct pollfd fds[MIN(end, POLLED_MAX) + 1];
  nfds_t count = 0;
  for (int fd = 0; fd < end && count < POLLED_MAX; fd++) {
    fds[count] = (struct pollfd){fd, 0, 0};
    for (int i = 0; i < 3; i++) fds[count].events |= sets[i] && FD_ISSET(fd, sets[i]) ? events[i] : 0;
    count += fds[count].events != 0;
  }
  return own_ppoll(fds, count, span, mask) < 0 ? -1 : REAL(pselect)(end, in, out, odd, &(struct timespec){0}, NULL);
}

OVERRIDE(int, select, int end, fd_set *in, fd_set *out, fd_set *odd, struct timeval *span) {
  if (!has_turn()) return REAL(select)(end, in, out, odd, span);
  ns until = after(ns_of_timeval(span));
  struct timespec time = timespec_of(ns_of_timeval(span));
  int ready = own_pselect(end, in, out, odd, &time, NULL);
  if (span) *span = timeval_of(MAX(0, until - server->given.now));
  return ready;
}

static int await_events(int fd, struct epoll_event *events, int most, ns until, const sigset_t *mask) {
  struct pollfd own = {fd, POLLIN, 0};
  int ready;
  while (!(ready = REAL(epoll_wait)(fd, events, most, 0)) && (ready = await_fds(&own, 1, until, mask)) > 0) continue;
  return ready;
}

OVERRIDE(int, epoll_pwait, int fd, struct epoll_event *events, int most, int span_ms, const sigset_t *mask) {
  return has_turn() ? await_events(fd, events, most, after_ms(span_ms), mask) : REAL(epoll_pwait)(fd, events, most, span_ms, mask);
}

OVERRIDE(int, epoll_pwait2, int fd, struct epoll_event *events, int most, const struct timespec *span, const sigset_t *mask) {
  if (has_turn()) return await_events(fd, events, most, after(ns_of(span)), mask);
  return (int)REAL(syscall)(SYS_epoll_pwait2, fd, events, most, span, mask, NSIG / 8);
}

OVERRIDE(int, epoll_wait, int fd, struct epoll_event *events, int most, int span_ms) {
  return own_epoll_pwait(fd, events, most, span_ms, NULL);
}

OVERRIDE(int, sigsuspend, const sigset_t *mask) {
  return has_turn() ? own_ppoll(NULL, 0, NULL, mask) : REAL(sigsuspend)(mask);
}

OVERRIDE(int, pause, void) { return own_ppoll(NULL, 0, NULL, NULL); }

OVERRIDE(int, sigtimedwait, const sigset_t *signals, siginfo_t *details, const struct timespec *span) {
  if (!has_turn()) return REAL(sigtimedwait)(signals, details, span);
  struct wait wait = {.until = after(ns_of(span)), .signal_fd = must(signalfd(-1, signals, SFD_CLOEXEC), "wait for signals")};
  int number;
  while ((number = REAL(sigtimedwait)(signals, details, &(struct timespec){0})) < 0 && await(wait) != TIMED_OUT) continue;
  REAL(close)(wait.signal_fd);
  return number < 0 ? fail(EAGAIN) : number;
}

OVERRIDE(int, sigwaitinfo, const sigset_t *signals, siginfo_t *details) { return own_sigtimedwait(signals, details, NULL); }

OVERRIDE(int, sigwait, const sigset_t *signals, int *number) {
  if (!has_turn()) return REAL(sigwait)(signals, number);
  *number = own_sigtimedwait(signals, NULL, NULL);
  return 0;
}

/* ---------------------------------------------------------------------------------------- reading */

/* Which signal has come is not known, so a call is repeated only if every handler asks for that. */
static bool restarts_after_signal(void) {
  for (int number = 1; number < SIGRTMIN; number++) {
    if (has_handler(number, SA_RESTART)) return false;
  }
  return true;
}

/* Lets the others run for as long as a call would block; false if a signal or the socket's timeout ends that. */
static bool await_ready(int fd, short events, int timeout_option) {
  struct pollfd own = {fd, events, 0};
  if (real_poll(&own, 1, 0) > 0) return true;
  struct timeval limit = {0};
  int error = errno;
  REAL(getsockopt)(fd, SOL_SOCKET, timeout_option, &limit, &(socklen_t){sizeof limit});
  ns until = timerisset(&limit) ? after(ns_of_timeval(&limit)) : NEVER;
  do {
    int ready = await_fds(&own, 1, until, NULL);
    if (ready == 0) return fail(EAGAIN), false;
    if (ready < 0 && !restarts_after_signal()) return fail(EINTR), false;
  } while (real_poll(&own, 1, 0) <= 0);
  errno = error;
  return true;
}

/* Lets the others run for as long as a read would block; false if that read must fail. */
static bool await_input(int fd, int flags) {
  if (!has_turn()) return true;
  if (flags & (MSG_DONTWAIT | MSG_ERRQUEUE) || fcntl(fd, F_GETFL) & O_NONBLOCK) {
    /* A thread that reads in a loop, and never waits, would keep the server from coming to rest. */
    if (++hasty_reads > SPINS_MAX && !is_readable(fd, 0)) {
      await_fds(&(struct pollfd){fd, POLLIN, 0}, 1, after(MS), NULL);
      hasty_reads = SPINS_MAX;
    }
    return true;
  }
  return await_ready(fd, POLLIN, SO_RCVTIMEO);
}

/* True for /dev/random and /dev/urandom. */
static bool is_random_device(int fd) {
  struct stat file;
  return has_turn() && fd >= 0 && REAL(fstat)(fd, &file) == 0 && S_ISCHR(file.st_mode) &&
         (file.st_rdev == makedev(1, 8) || file.st_rdev == makedev(1, 9));
}

OVERRIDE(ssize_t, read, int fd, void *bytes, size_t count) {
  if (count && has_turn() && server->given.has_streams) {
    /* Most reads find a connection's bytes, and so need no further system call. */
    int error = errno;
    ssize_t got = REAL(recv)(fd, bytes, count, MSG_DONTWAIT);
    if (got >= 0 || (errno != EAGAIN && errno != ENOTSOCK)) return got;
    errno = error;
  }
  if (is_random_device(fd)) return draw(bytes, count), count;
  return await_input(fd, 0) ? REAL(read)(fd, bytes, count) : -1;
}

OVERRIDE(ssize_t, pread, int fd, void *bytes, size_t count, off_t at) {
  return is_random_device(fd) ? own_read(fd, bytes, count) : REAL(pread)(fd, bytes, count, at);
}

OVERRIDE(ssize_t, pread64, int fd, void *bytes, size_t count, off_t at) { return own_pread(fd, bytes, count, at); }

OVERRIDE(ssize_t, readv, int fd, const struct iovec *parts, int count) {
  if (is_random_device(fd)) {
    size_t bytes = 0;
    for (int i = 0; i < count; bytes += parts[i++].iov_len) draw(parts[i].iov_base, parts[i].iov_len);
    return bytes;
  }
  return await_input(fd, 0) ? REAL(readv)(fd, parts, count) : -1;
}

OVERRIDE(int, eventfd_read, int fd, eventfd_t *count) { return own_read(fd, count, sizeof *count) < 0 ? -1 : 0; }

OVERRIDE(int, accept4, int fd, struct sockaddr *peer, socklen_t *length, int flags) {
  return await_input(fd, 0) ? accept_stream(fd, peer, length, flags) : -1;
}

OVERRIDE(int, accept, int fd, struct sockaddr *peer, socklen_t *length) { return own_accept4(fd, peer, length, 0); }

OVERRIDE(ssize_t, recvfrom, int fd, void *bytes, size_t count, int flags, struct sockaddr *peer, socklen_t *length) {
  if ((flags & (MSG_WAITALL | MSG_PEEK)) == MSG_WAITALL && has_turn() && stream_family(fd)) {
    size_t done = 0;
    ssize_t got = 0;
    while (done < count && (got = own_recvfrom(fd, (char *)bytes + done, count - done, flags & ~MSG_WAITALL, peer, length)) > 0) done += got;
    return done ? (ssize_t)done : got;
  }
  socklen_t room = peer && length ? *length : 0;
  ssize_t got = await_input(fd, flags) ? REAL(recvfrom)(fd, bytes, count, flags, peer, length) : -1;
  if (got >= 0 && room && is_stream_name(peer, MIN(room, *length))) *length = 0; /* TCP names no sender. */
  return got;
}

OVERRIDE(ssize_t, recv, int fd, void *bytes, size_t count, int flags) { return own_recvfrom(fd, bytes, count, flags, NULL, NULL); }

/* The server sees the service's address, from which steps come, in the place of its host's. */
static void swap_address(void *place, bool shows_service) {
  const uint32_t both[] = {server->given.step.host, server->given.service};
  if (memcmp(place, &both[!shows_service], 4) == 0) memcpy(place, &both[shows_service], 4);
}

/* Gives a datagram the same time of arrival and the same destination on every host. */
static void restamp(struct msghdr *message) {
  struct timespec fine = timespec_of(server->given.now);
  struct timeval coarse = timeval_of(server->given.now);
  for (struct cmsghdr *each = CMSG_FIRSTHDR(message); each; each = CMSG_NXTHDR(message, each)) {
#define IS(level, type, value) (each->cmsg_level == level && each->cmsg_type == type && each->cmsg_len == CMSG_LEN(sizeof(value)))
    void *value = CMSG_DATA(each);
    if (IS(SOL_SOCKET, SCM_TIMESTAMP, coarse)) memcpy(value, &coarse, sizeof coarse);
    if (IS(SOL_SOCKET, SCM_TIMESTAMPNS, fine)) memcpy(value, &fine, sizeof fine);
    if (IS(IPPROTO_IPV6, IPV6_PKTINFO, struct in6_pktinfo)) swap_address(&((struct in6_pktinfo *)value)->ipi6_addr.s6_addr32[3], true);
    if (IS(IPPROTO_IP, IP_PKTINFO, struct in_pktinfo)) {
      swap_address(&((struct in_pktinfo *)value)->ipi_addr, true);
      swap_address(&((struct in_pktinfo *)value)->ipi_spec_dst, true);
    }
  }
}

OVERRIDE(ssize_t, recvmsg, int fd, struct msghdr *message, int flags) {
  socklen_t room = message->msg_namelen;
  ssize_t bytes = await_input(fd, flags) ? REAL(recvmsg)(fd, message, flags) : -1;
  if (bytes >= 0 && is_stream_name(message->msg_name, MIN(room, message->msg_namelen))) message->msg_namelen = 0;
  if (bytes >= 0 && has_turn()) restamp(message);
  return bytes;
}

OVERRIDE(int, recvmmsg, int fd, struct mmsghdr *messages, unsigned most, int flags, struct timespec *span) {
  if (!has_turn()) return REAL(recvmmsg)(fd, messages, most, flags, span);
  int count = await_input(fd, flags) ? REAL(recvmmsg)(fd, messages, most, flags | MSG_WAITFORONE, NULL) : -1;
  for (int i = 0; i < count; i++) restamp(&messages[i].msg_hdr);
  return count;
}

/* What compilers call in the place of some of these, with the size of the buffer. */
_Noreturn void __chk_fail(void);
#define CHECKED(fits, call) ((fits) ? (call) : (__chk_fail(), 0))

OVERRIDE(ssize_t, __read_chk, int fd, void *bytes, size_t count, size_t room) { return CHECKED(count <= room, own_read(fd, bytes, count)); }

OVERRIDE(ssize_t, __recv_chk, int fd, void *bytes, size_t count, size_t room, int flags) {
  return CHECKED(count <= room, own_recv(fd, bytes, count, flags));
}

OVERRIDE(ssize_t, __recvfrom_chk, int fd, void *bytes, size_t count, size_t room, int flags, struct sockaddr *peer, socklen_t *length) {
  return CHECKED(count <= room, own_recvfrom(fd, bytes, count, flags, peer, length));
}

OVERRIDE(int, __poll_chk, struct pollfd *fds, nfds_t count, int span_ms, size_t room) {
  return CHECKED(count <= room / sizeof *fds, own_poll(fds, count, span_ms));
}

OVERRIDE(int, __ppoll_chk, struct pollfd *fds, nfds_t count, const struct timespec *span, const sigset_t *mask, size_t room) {
  return CHECKED(count <= room / sizeof *fds, own_ppoll(fds, count, span, mask));
}

/* ---------------------------------------------------------------------------- sockets and sending */

union address {
  struct sockaddr any;
  struct sockaddr_in four; /* Its port lies where that of IPv6 does. */
  struct sockaddr_in6 six;
  struct socket_name name;
  struct sockaddr_storage longest;
};

static int option(int fd, int level, int name) {
  int value = 0, error = errno;
  REAL(getsockopt)(fd, level, name, &value, &(socklen_t){sizeof value});
  errno = error;
  return value;
}

static bool is_udp(int fd) { return has_turn() && option(fd, SOL_SOCKET, SO_PROTOCOL) == IPPROTO_UDP; }

/* False unless it is an address of IPv4 or IPv6. */
static bool copy_address(union address *to, const void *from, socklen_t length) {
  *to = (union address){0};
  if (from) memcpy(to, from, MIN(length, sizeof *to));
  return length >= sizeof to->four && (to->any.sa_family == AF_INET || to->any.sa_family == AF_INET6);
}

/* 0 for the wildcard, and the loopback for an address of IPv6 that no client can have. */
static uint32_t ipv4_of(const union address *address) {
  const struct in6_addr *six = &address->six.sin6_addr;
  if (address->any.sa_family == AF_INET) return address->four.sin_addr.s_addr;
  return IN6_IS_ADDR_V4MAPPED(six) || IN6_IS_ADDR_UNSPECIFIED(six) ? six->s6_addr32[3] : htonl(INADDR_LOOPBACK);
}

static void *ipv4_place(union address *address) {
  return address->any.sa_family == AF_INET ? (void *)&address->four.sin_addr : &address->six.sin6_addr.s6_addr32[3];
}

static bool is_loopback(uint32_t address) { return ntohl(address) >> 24 == IN_LOOPBACKNET; }

#include "streams.c"

/* Steps come through the loopback. What other hosts send to the socket would pass the log by. */
static void shut_out_others(int fd) {
  struct sock_filter code[] = {BPF_STMT(BPF_LD | BPF_W | BPF_ABS, SKF_AD_OFF + SKF_AD_HATYPE),
                               BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ARPHRD_LOOPBACK, 0, 1),
                               BPF_STMT(BPF_RET | BPF_K, UINT_MAX), BPF_STMT(BPF_RET | BPF_K, 0)};
  struct sock_fprog filter = {sizeof code / sizeof *code, code};
  must(REAL(setsockopt)(fd, SOL_SOCKET, SO_ATTACH_FILTER, &filter, sizeof filter), "filter the server's socket");
}

OVERRIDE(int, bind, int fd, const struct sockaddr *wanted, socklen_t length) {
  union address address;
  if (wanted && length >= sizeof *wanted && wanted->sa_family == AF_PACKET) NOT_COVERED("a packet socket");
  if (!copy_address(&address, wanted, length)) return REAL(bind)(fd, wanted, length);
  if (!is_udp(fd)) return is_listener(fd, &address) ? bind_listener(fd, &address) : REAL(bind)(fd, wanted, length);
  swap_address(ipv4_place(&address), false);
  uint16_t port = address.four.sin_port;
  if (port == service_port || server->is_bound) shut_out_others(fd);
  int result, tries = port ? 1 : 100;
  do {
    if (tries > 1) port = htons(CHOSEN_PORTS + draw_below(65536 - CHOSEN_PORTS));
    address.four.sin_port = port == service_port ? aside_port : port;
    result = REAL(bind)(fd, &address.any, MIN(length, sizeof address));
  } while (result < 0 && errno == EADDRINUSE && --tries > 1);
  if (result < 0) return result;
  if (!is_loopback(ipv4_of(&address))) server->given.ports[port / 8] |= 1 << port % 8;
  return port == service_port && !server->is_bound ? become_server() : 0;
}

OVERRIDE(int, getsockname, int fd, struct sockaddr *own, socklen_t *length) {
  if (stream_family(fd)) return name_stream(fd, own, length);
  socklen_t room = *length;
  union address address;
  int result = REAL(getsockname)(fd, own, length);
  if (result == 0 && *length <= room && copy_address(&address, own, *length) && is_udp(fd)) {
    address.four.sin_port = address.four.sin_port == aside_port ? service_port : address.four.sin_port;
    swap_address(ipv4_place(&address), true);
    memcpy(own, &address, *length);
  }
  return result;
}

/* The port that clients see. A socket that has none gets one, which the kernel would choose at random. */
static uint16_t port_of(int fd) {
  union address own = {0};
  socklen_t length = sizeof own;
  REAL(getsockname)(fd, &own.any, &length);
  if (!own.four.sin_port && own_bind(fd, &own.any, length) == 0) REAL(getsockname)(fd, &own.any, &length);
  return own.four.sin_port == aside_port ? service_port : own.four.sin_port;
}

OVERRIDE(int, connect, int fd, const struct sockaddr *peer, socklen_t length) {
  if (is_udp(fd)) port_of(fd);
  return REAL(connect)(fd, peer, length);
}

OVERRIDE(int, setsockopt, int fd, int level, int name, const void *value, socklen_t length) {
  if (is_ignored_option(fd, level, name)) return 0;
  if (is_udp(fd)) {
    /* Of sockets that share a port, each kernel would choose another. This way the last gets all. */
    if (level == SOL_SOCKET && name == SO_REUSEPORT) name = SO_REUSEADDR;
    if ((level == SOL_SOCKET && name == SO_TIMESTAMPING) || level == SOL_UDP) return fail(ENOPROTOOPT);
  }
  return REAL(setsockopt)(fd, level, name, value, length);
}

/* Takes what is for a client, and sets `sent` as sendmsg would; false for other data. */
static bool send_to_client(int fd, const struct msghdr *message, int flags, ssize_t *sent) {
  if (!has_turn() || !server->is_bound) return false;
  if (stream_family(fd)) return *sent = send_on_stream(fd, message, flags), true;
  if (!is_udp(fd)) return false;
  union address to = {0};
  bool has_peer = message->msg_name && message->msg_namelen ? copy_address(&to, message->msg_name, message->msg_namelen)
                                                            : getpeername(fd, &to.any, &(socklen_t){sizeof to}) == 0;
  if (!has_peer || !ipv4_of(&to) || is_loopback(ipv4_of(&to))) return false;
  if (flags & MSG_MORE) NOT_COVERED("MSG_MORE");
  size_t bytes = 0;
  for (size_t i = 0; i < message->msg_iovlen; i++) bytes += MIN(message->msg_iov[i].iov_len, (size_t)DATAGRAM_MAX);
  *sent = bytes > sizeof server->reported ? fail(EMSGSIZE) : (ssize_t)bytes;
  uint8_t tos = option(fd, IPPROTO_IP, IP_TOS);
  report_sent((struct report){.tos = tos, .address = ipv4_of(&to), .port = to.four.sin_port, .source_port = port_of(fd)}, message->msg_iov, bytes);
  return true;
}

OVERRIDE(ssize_t, sendmsg, int fd, const struct msghdr *message, int flags) {
  ssize_t sent;
  return send_to_client(fd, message, flags, &sent) ? sent : REAL(sendmsg)(fd, message, flags);
}

OVERRIDE(int, sendmmsg, int fd, struct mmsghdr *messages, unsigned count, int flags) {
  if (!is_udp(fd)) return REAL(sendmmsg)(fd, messages, count, flags);
  for (unsigned i = 0; i < count; i++) {
    ssize_t sent = own_sendmsg(fd, &messages[i].msg_hdr, flags);
    if (sent < 0) return i > 0 ? (int)i : -1;
    messages[i].msg_len = sent;
  }
  return count;
}

OVERRIDE(ssize_t, sendto, int fd, void *bytes, size_t count, int flags, struct sockaddr *to, socklen_t length) {
  struct msghdr message = {.msg_name = to, .msg_namelen = length, .msg_iov = &(struct iovec){bytes, count}, .msg_iovlen = 1};
  ssize_t sent;
  return send_to_client(fd, &message, flags, &sent) ? sent : REAL(sendto)(fd, bytes, count, flags, to, length);
}

OVERRIDE(ssize_t, send, int fd, void *bytes, size_t count, int flags) { return own_sendto(fd, bytes, count, flags, NULL, 0); }

OVERRIDE(ssize_t, writev, int fd, struct iovec *parts, int count) {
  ssize_t sent;
  bool is_reported = count >= 0 && send_to_client(fd, &(struct msghdr){.msg_iov = parts, .msg_iovlen = count}, 0, &sent);
  return is_reported ? sent : REAL(writev)(fd, parts, count);
}

OVERRIDE(ssize_t, write, int fd, void *bytes, size_t count) {
  ssize_t sent;
  struct msghdr message = {.msg_iov = &(struct iovec){bytes, count}, .msg_iovlen = 1};
  return send_to_client(fd, &message, 0, &sent) ? sent : REAL(write)(fd, bytes, count);
}

/* ---------------------------------------------------------------------------------------- closing */

static void forget_timers(unsigned first, unsigned last) {
  if (!has_turn()) return;
  EACH(each, timers) {
    bool is_closed = each->process == me->process && each->fd >= 0 && (unsigned)each->fd - first <= last - first;
    if (is_closed) each->process = NULL;
  }
}

OVERRIDE(int, close, int fd) {
  if (is_on() && fd >= STEPS_FD && fd <= BELL_FD) return fail(EBADF);
  forget_timers(fd, fd);
  return REAL(close)(fd);
}

OVERRIDE(int, close_range, unsigned first, unsigned last, int flags) {
  if (!is_on() || first > last) return REAL(close_range)(first, last, flags);
  if (!(flags & CLOSE_RANGE_CLOEXEC)) forget_timers(first, last);
  if (first < STEPS_FD && REAL(close_range)(first, MIN(last, STEPS_FD - 1U), flags) < 0) return -1;
  return last > BELL_FD ? REAL(close_range)(MAX(first, BELL_FD + 1U), last, flags) : 0;
}

OVERRIDE(void, closefrom, int first) {
  if (own_close_range(MAX(first, 0), UINT_MAX, 0) == 0) return;
  for (int fd = first; fd < STEPS_FD; fd++) own_close(fd);
  REAL(closefrom)(is_on() ? BELL_FD + 1 : first);
}

/* ------------------------------------------------------------------ randomness, ids and counters */

OVERRIDE(ssize_t, getrandom, void *bytes, size_t count, unsigned flags) {
  return has_turn() ? (draw(bytes, count), (ssize_t)count) : REAL(getrandom)(bytes, count, flags);
}

OVERRIDE(int, getentropy, void *bytes, size_t count) { return draw(bytes, count), 0; }

OVERRIDE(void, arc4random_buf, void *bytes, size_t count) { draw(bytes, count); }

OVERRIDE(uint32_t, arc4random_uniform, uint32_t bound) { return draw_below(bound); }

OVERRIDE(uint32_t, arc4random, void) {
  uint32_t word;
  return draw(&word, sizeof word), word;
}

/* C++'s std::random_device, which would ask the processor. */
OVERRIDE(uint32_t, _ZNSt13random_device9_M_getvalEv, void) { return own_arc4random(); }

/* The generators of GnuTLS and OpenSSL mix in the addresses of their objects, so they are replaced. */
OVERRIDE(int, gnutls_rnd, __attribute__((unused)) int level, void *bytes, size_t count) { return draw(bytes, count), 0; }

static int draw_for_openssl(unsigned char *bytes, int count) { return count >= 0 && (draw(bytes, count), true); }

OVERRIDE(int, RAND_bytes, unsigned char *bytes, int count) { return draw_for_openssl(bytes, count); }

static int succeed(void) { return 1; }

__attribute__((weak)) int RAND_set_rand_method(const void *method);

__attribute__((constructor)) static void begin(void) {
  /* OpenSSL's RAND_METHOD: seed, bytes, cleanup, add, pseudorand and status. It serves calls within OpenSSL too. */
  static const void *const method[] = {succeed, draw_for_openssl, NULL, succeed, draw_for_openssl, succeed};
  if (is_on() && RAND_set_rand_method) RAND_set_rand_method(method);
}

static pid_t real_pid(pid_t shown) {
  if (is_on()) EACH(each, processes) if (each->pid && each->shown == shown) return each->pid;
  return shown;
}

OVERRIDE(pid_t, getpid, void) { return is_on() ? own_process->shown : REAL(getpid)(); }

OVERRIDE(pid_t, getppid, void) {
  pid_t parent = REAL(getppid)();
  if (is_on()) EACH(each, processes) if (each->pid == parent) return each->shown;
  return parent;
}

OVERRIDE(int, kill, pid_t pid, int number) {
  pid = real_pid(pid);
  if (has_turn() && number > 0 && number < NSIG && number != SIGKILL && pid != own_process->pid) {
    EACH(each, threads) if (each->process && each->process->pid == pid) return send_signal(each, number, true), 0;
  }
  return REAL(kill)(pid, number);
}

/* nginx names its own process id as the owner of a socket. */
OVERRIDE(int, fcntl, int fd, int command, long argument) {
  return REAL(fcntl)(fd, command, command == F_SETOWN ? real_pid(argument) : argument);
}

OVERRIDE(int, fcntl64, int fd, int command, long argument) { return own_fcntl(fd, command, argument); }

OVERRIDE(int, uname, struct utsname *names) {
  int result = REAL(uname)(names);
  if (result == 0 && is_on()) strcpy(names->nodename, HOST_NAME);
  return result;
}

OVERRIDE(int, gethostname, char *name, size_t room) {
  if (!is_on()) return REAL(gethostname)(name, room);
  return room < sizeof HOST_NAME ? fail(ENAMETOOLONG) : (strcpy(name, HOST_NAME), 0);
}

/* Hides where a file lies, when it was read and when the server wrote it, which FreeRADIUS mixes into its random numbers. */
static int disguised(int result, struct stat *file) {
  static struct { dev_t device; ino_t inode; } seen[FILES_MAX];
  static size_t count;
  if (result != 0 || !has_turn() || !S_ISREG(file->st_mode)) return result;
  size_t at = 0;
  while (at < count && (seen[at].inode != file->st_ino || seen[at].device != file->st_dev)) at++;
  struct stat locks; /* Its time is that of the start, by the real clock. */
  if (REAL(fstat)(LOCKS_FD, &locks) == 0 && ns_of(&file->st_mtim) >= ns_of(&locks.st_mtim)) {
    file->st_mtim = timespec_of(server->given.started);
  }
  file->st_atim = file->st_ctim = file->st_mtim;
  if (at == FILES_MAX) return 0;
  count = MAX(count, at + 1);
  seen[at].device = file->st_dev;
  seen[at].inode = file->st_ino;
  file->st_dev = 0;
  file->st_ino = at + 1;
  return 0;
}

#define DISGUISING(name, arguments, ...)                                               \
  OVERRIDE(int, name, __VA_ARGS__) { return disguised(REAL(name) arguments, file); }   \
  OVERRIDE(int, name##64, __VA_ARGS__) { return own_##name arguments; }

DISGUISING(stat, (path, file), const char *path, struct stat *file)
DISGUISING(lstat, (path, file), const char *path, struct stat *file)
DISGUISING(fstat, (fd, file), int fd, struct stat *file)
DISGUISING(fstatat, (fd, path, file, flags), int fd, const char *path, struct stat *file, int flags)

/* Nearly every program reads something of its host when it starts, so only later reads are a sign. */
static void reads_counters(const char *path) {
  bool is_counter = path && (strncmp(path, "/proc/", 6) == 0 || strncmp(path, "/sys/", 5) == 0);
  if (is_counter && has_turn() && server->given.step.kind != htonl(START)) server->signs |= COUNTERS;
}

/* A /proc/self/stat whose counters are all 0, like those of getrusage. Redis reads its size in memory there. */
static int open_own_counters(int flags) {
  char line[160];
  int length = snprintf(line, sizeof line, "%d (%.15s) R", own_getpid(), program_invocation_short_name);
  for (int field = 4; field <= 52; field++) length += sprintf(line + length, field < 52 ? " 0" : " 0\n");
  int fd = memfd_create("stat", flags & O_CLOEXEC ? MFD_CLOEXEC : 0);
  if (fd >= 0) must(pwrite(fd, line, length, 0), "write a file in memory");
  return fd;
}

/* The mode is passed on whether or not the caller has given one, which the 64-bit conventions allow. */
OVERRIDE(int, open, const char *path, int flags, mode_t mode) {
  if (has_turn() && path && strcmp(path, "/proc/self/stat") == 0) return open_own_counters(flags);
  return reads_counters(path), REAL(open)(path, flags, mode);
}

OVERRIDE(int, open64, const char *path, int flags, mode_t mode) { return own_open(path, flags, mode); }

static ssize_t read_device(void *device, char *bytes, size_t count) { return own_read(fileno(device), bytes, count); }

static int close_device(void *device) { return fclose(device); }

/* A stream of libc reads past the library, so one for random bytes gets another in front of it. */
OVERRIDE(FILE *, fopen, const char *path, const char *mode) {
  /* Redis keeps for INFO what its child has read there. */
  if (has_turn() && path && strcmp(path, "/proc/self/smaps") == 0) path = "/dev/null";
  reads_counters(path);
  FILE *file = REAL(fopen)(path, mode);
  if (!file || mode[0] != 'r' || !is_random_device(fileno(file))) return file;
  FILE *front = fopencookie(file, "r", (cookie_io_functions_t){.read = read_device, .close = close_device});
  if (!front) return fclose(file), NULL;
  setbuf(front, NULL);
  front->_fileno = fileno(file);
  return front;
}

OVERRIDE(FILE *, fopen64, const char *path, const char *mode) { return own_fopen(path, mode); }

OVERRIDE(int, sysinfo, struct sysinfo *figures) { return reads_counters("/proc/"), REAL(sysinfo)(figures); }

OVERRIDE(int, getloadavg, double *loads, int count) { return reads_counters("/proc/"), REAL(getloadavg)(loads, count); }

/* ------------------------------------------------------------------- other ways into the kernel */

OVERRIDE(int, timer_create, clockid_t id, struct sigevent *event, timer_t *timer) {
  NOT_COVERED("timer_create");
  return REAL(timer_create)(id, event, timer);
}

OVERRIDE(int, thrd_create, thrd_t *id, thrd_start_t body, void *argument) {
  NOT_COVERED("the threads of C11");
  return REAL(thrd_create)(id, body, argument);
}

OVERRIDE(int, pthread_cancel, pthread_t id) {
  NOT_COVERED("pthread_cancel");
  return REAL(pthread_cancel)(id);
}

int mallctl(const char *name, void *former, size_t *length, void *value, size_t value_length);

/* jemalloc would start its threads past the library, and its figures depend on where its memory lies. */
OVERRIDE(int, mallctl, const char *name, void *former, size_t *length, void *value, size_t value_length) {
  if (!REAL(mallctl)) return ENOENT;
  if (is_on() && value && strcmp(name, "background_thread") == 0) return 0;
  int error = REAL(mallctl)(name, former, length, value, value_length);
  if (!error && is_on() && former && strncmp(name, "stats.", 6) == 0) memset(former, 0, *length);
  return error;
}

static long futex(int *word, int operation, int value, const struct timespec *time, long other, long bits) {
  switch (operation & FUTEX_CMD_MASK) {
    case FUTEX_WAIT: return await_futex(word, value, after(ns_of(time)));
    case FUTEX_WAIT_BITSET: return await_futex(word, value, ns_of(time));
    case FUTEX_WAKE: return wake(word, value) + REAL(syscall)(SYS_futex, word, operation, value);
    case FUTEX_WAKE_BITSET: wake(word, INT_MAX); break;
    default: NOT_COVERED("futexes other than to wait and wake");
  }
  return REAL(syscall)(SYS_futex, word, operation, value, time, other, bits);
}

/* libuv, liburcu and Rust make some calls by their numbers. */
OVERRIDE(long, syscall, long number, long a, long b, long c, long d, long e, long f) {
  switch (has_turn() ? number : -1) {
    case SYS_futex: return futex((void *)a, b, c, (void *)d, e, f);
    case SYS_getrandom: return own_getrandom((void *)a, b, c);
    case SYS_clock_gettime: return own_clock_gettime(a, (void *)b);
    case SYS_getpid: return own_getpid();
    case SYS_tgkill: return REAL(syscall)(number, real_pid(a), b, c);
    case SYS_sched_yield: return own_sched_yield();
    case SYS_read: return own_read(a, (void *)b, c);
    case SYS_recvmmsg: return own_recvmmsg(a, (void *)b, c, d, (void *)e);
    case SYS_sendmmsg: return own_sendmmsg(a, (void *)b, c, d);
    case SYS_accept4: return own_accept4(a, (void *)b, (void *)c, d);
    case SYS_ppoll: return own_ppoll((void *)a, b, (void *)c, (void *)d);
    case SYS_epoll_pwait: return own_epoll_pwait(a, (void *)b, c, d, (void *)e);
    case SYS_epoll_pwait2: return own_epoll_pwait2(a, (void *)b, c, (void *)d, (void *)e);
    case SYS_close: return own_close(a);
    case SYS_close_range: return own_close_range(a, b, c);
    case SYS_io_uring_setup: return fail(ENOSYS);
    default: return REAL(syscall)(number, a, b, c, d, e, f);
  }
}
