/*
 * The state that all processes of one server share, at the same address in each. Only the thread
 * that has the turn changes it, so it needs no locks. README.md says where to start reading.
 */
#pragma once

#include <dirent.h>
#include <netinet/in.h>
#include <stdatomic.h>
#include <sys/resource.h>
#include <sys/uio.h>
#include <ucontext.h>

#include "kernel.h"
#include "revisions.h"
#include "wire.h"

enum { THREADS_MAX = 4096, PROCESSES_MAX = 2048, TIMERS_MAX = 4096, STREAMS_MAX = 8192 };
enum {
  BATCH_ENTRIES = 1024,
  IDS_MAX = 1 << 22,
  FILES_MAX = 1 << 22,
  FILE_BUCKETS = 1 << 18,
  UNLINKED_MAX = 1 << 16,
  PARKED_FDS_MAX = 8,
  LOANS_MAX = 4096,
  STREAM_OPTIONS_MAX = 32
};

/* A system call that the library is answering. It lies on its thread's stack. */
struct call {
  long number, arguments[6];
  ucontext_t *context; /* the registers with which the thread goes on */
  signal_set mask;     /* the signals that do not interrupt the call */
  bool is_interrupted;
};

/* What a thread waits for. A signal ends every wait. */
struct wait {
  ns until;
  const struct pollfd *fds;
  nfds_t count;
  bool is_epoll; /* the thread is in epoll_wait, for the following descriptor */
  int epoll;
  bool retries;      /* no descriptor shows the end, so the thread tries after each change */
  bool for_children; /* it ends when a process does */
  bool is_pause;     /* the thread is busy; see busy.c */
  bool is_brief;     /* it began between steps, and need not wait for the log's clock */
};

/* What a thread has done since it last waited; see busy.c. */
struct effort {
  unsigned reads, reads_max, polls, pauses;
  ns since; /* the time of its first pause, or 0 */
};

struct thread {
  struct process *process; /* null if the place is free */
  pid_t id;
  atomic_int bell; /* the futex on which it sleeps until it gets the turn */
  bool can_run, has_timed_out, may_have_signals;
  /*
   * True if the thread has waited for file descriptors during a whole step. To save context
   * switches, the descriptors of all such idle threads are checked in one combined poll.
   */
  bool is_parked;
  /* True if a file descriptor that this idle thread waits for is ready, so the thread must wake. */
  bool is_ready;
  /*
   * Says whether the server's init process (PID 1 of its namespace) has duplicated the file
   * descriptors that this thread waits for, in order to poll them while the thread is idle.
   */
  enum loan { NO_LOAN, LENT, NOT_LENDABLE } loan;
  /*
   * The number of the step (request or tick) in which the thread's latest system call began. The
   * number shows how long a blocked thread has been idle.
   */
  uint64_t call_step;
  bool dies_with_parent; /* it has asked for SIGKILL when the parent thread ends */
  uint64_t ticket;       /* orders the threads that can run */
  uint64_t looked;       /* the count of changes at which its wait was last found not to be over */
  struct wait wait;
  struct effort effort;
  unsigned restores; /* those that the thread has caught up with */
  struct call *call;
  /*
   * The thread's own stack, if the thread has called munmap on it. The preloaded library still runs
   * on that stack, so the unmapping is delayed until the thread has exited.
   */
  struct iovec freed_stack;
  long call_number;       /* -1 while it runs the server's own code */
  signal_set hidden_mask; /* the library's signals that the server believes it has blocked */
  struct futex_wait {
    const uint32_t *word; /* null unless it waits, and once it is woken */
    uint32_t bits;
    bool is_shared, must_recheck;
    uint64_t ticket;
  } futex;
};

/* The kernel's struct sigaction. */
struct action {
  void *handler;
  unsigned long flags;
  void (*restorer)(void);
  signal_set mask;
};

enum kind {
  UNKNOWN,       /* not looked at yet, or not open */
  PLAIN,         /* never blocks: a folder, or a device such as /dev/null */
  REGULAR_FILE,  /* never blocks, and has times */
  RANDOM_DEVICE, /* /dev/random or /dev/urandom */
  PIPE,          /* or whatever else can block and is no socket */
  OUTSIDE,       /* leads out of the server, so a wait for it is a real one */
  SOCKET,
  UDP_SOCKET,
  LISTENER, /* stands in for a TCP socket on the service's port */
  STREAM,   /* stands in for a client's TCP connection */
};

struct file_id {
  dev_t device;
  ino_t inode;
};

struct descriptor {
  int fd;
  enum kind kind;
  struct file_id file;
  struct stream *stream; /* of a LISTENER or a STREAM */
  int mark;
  /* Of a UDP socket. It holds as long as `changes` equals the server's udp_changes. */
  struct sender {
    uint64_t changes;
    uint16_t port;
    uint8_t tos;
  } sender;
};

struct process {
  bool is_used;
  pid_t id;
  struct process *parent;
  const struct thread *parent_thread; /* the thread that has forked it, until that ends */
  bool may_have_signals, has_expirations;
  bool gets_io_signals; /* the kernel may signal it after any change */
  bool has_port;        /* it has bound the service's port, or was forked by a process that has */
  bool holds_parent;    /* after vfork, until it runs a program or ends */
  bool is_ending;       /* it exits, or a process of the server has killed it */
  bool is_loading;      /* it runs execve, and the library is not back yet */
  bool is_unreachable;  /* the library cannot enter that program */
  bool is_outsider;     /* it runs such a program, and so has no threads here */
  bool is_overdue;      /* an outsider for which steps wait no longer */
  uint64_t looked;      /* the count of changes at which its signals were last looked at */
  ns busy;              /* the processor time that it is shown */
  signal_set mask_after_loading;
  ino_t former_program;            /* the one that has called execve */
  uint32_t *ending_thread;         /* a word that the kernel clears when that thread is gone */
  struct action hidden_actions[2]; /* what the server has set for SIGSYS and SIGSEGV */
  void *handlers[NSIG];            /* of a translated server; see translated_ids.c */
  bool asks_for_stops;             /* it has handled SIGCHLD without SA_NOCLDSTOP */
  pid_t lock_holder;               /* the process for whose record lock it waits, or 0 */
  int next_timer_id;
  unsigned restores;                  /* those that the process has caught up with */
  struct descriptor descriptors[256]; /* a cache; see descriptors.c */

  /*
   * The kernel clears this word when a thread has exited, so that the next thread can wait for the
   * exit. The word is used only if the exiting thread has registered none with set_tid_address(2).
   */
  uint32_t ending_word;
  /* The stack of an exiting thread. The next thread to run unmaps the stack after the exit. */
  struct iovec freed_stack;
  struct profiling_timer {
    ns left, interval;
  } profiling_timers[2];
  /* The resource limits that getrlimit reports to this process. The kernel's limits may differ. */
  struct rlimit limits[RLIM_NLIMITS];
  /*
   * True during the execve of a statically linked program, which the preloaded library must load.
   */
  bool loads_static;
  /* The file descriptor from which the preloaded library loads a statically linked program. */
  int program_fd;
  /* The path that the server passed to execve in order to start a statically linked program. */
  char started_as[PATH_MAX];
  /* The path of the process's executable if that program is statically linked; otherwise empty. */
  char static_program[PATH_MAX];
};

struct timer {
  struct process *process; /* null if the place is free */
  enum timer_kind { ALARM, POSIX_TIMER, TIMER_FD } kind;
  int id;            /* of a POSIX timer, or the descriptor */
  uint64_t identity; /* equal for the descriptors that are copies of one timerfd */
  ns due, interval;
  uint64_t expirations; /* that the process has yet to get */
  struct sigevent event;
  bool is_queued;
  int overruns;
};

/* Some bytes in the memory of the bypass. */
struct span {
  uint32_t at, bytes;
};

/* A connection that a process has given to a level-triggered epoll, only for reading. */
struct reader {
  const struct process *process; /* null if the place is free */
  const struct stream *stream;
  int epoll, fd;
  uint64_t data;
};

/* What the server is shown of a listener or a connection; see tcp.c. */
struct stream {
  int mark;     /* which the server's Unix socket has too; see sockets.h */
  bool is_live; /* init has the other end, so the place is not free */
  bool is_listener, is_listening, is_accepted;
  bool is_service; /* false for a listener that gets no connections; see translated_sockets.c */
  bool has_input_ended, is_broken, has_error; /* the error is a reset that no call has returned */
  bool has_output_ended, has_written_after_end, resets_on_close;
  pid_t user; /* the process that has last looked the socket up, and its descriptor */
  int user_fd;
  uint16_t family, client_port;
  uint32_t address, client;
  size_t written; /* an upper bound of the memory that the server's unread writes take */
  int options[STREAM_OPTIONS_MAX];

  /* See bypass.c. */
  struct span input, output;
  struct reader *reader;
  unsigned socket_inputs; /* so many more inputs must not take the bypass */
  bool is_drained;        /* a read has found the socket's last input */
  bool is_shut_down;      /* by the server, in either direction */
  bool has_room;          /* init can take a short answer at once */
};

/* The number and the times that a file is shown with; see inodes.c. */
struct inode {
  struct file_id file;
  uint32_t next; /* in its bucket, or among the free places; 0 for none */
  bool is_created, is_removed;
  /*
   * True for a private folder that receives the files which the server creates in a folder of the
   * machine's /tmp.
   */
  bool is_twin;
  uint64_t removal;               /* the count of removals when this file was removed */
  uint64_t number;                /* 0 until the file needs one */
  ns accessed, modified, changed; /* each 0 until the server sets it */
};

enum { WORKING_PATH_BYTES = 1024, WORKING_LAYERS_MAX = 8 };

struct server {
  unsigned revision;
  ns start_timeout; /* how long the server may take to start (--start-timeout) */
  /*
   * True with --ignore-seccomp: the server's attempt to install a seccomp filter then appears to
   * succeed, but installs nothing.
   */
  bool ignores_seccomp;
  /*
   * True if the server uses the machine's /tmp instead of a private /tmp, as it did with --save
   * up to revision 4.
   */
  bool shares_tmp;
  /*
   * True once the preloaded library has hit a fatal error in one of the server's processes. That
   * process prints the error, so the rest of the server then ends without a further message.
   */
  bool has_failed;
  bool has_synced;     /* it has waited for its disk in this step */
  bool writes_through; /* it has opened a file with O_SYNC or O_DSYNC */

  ns now, started;
  ns cycles;             /* the latest value of RDTSC */
  struct step step;      /* the latest */
  uint32_t service;      /* the service's address */
  uint32_t first_host;   /* the server's $HOST_ADDRESS, which an image takes along */
  uint16_t service_port; /* big-endian, as are all addresses and ports */
  bool has_streams, is_starting, is_in_step;
  uint8_t signs; /* for the next report */

  char selector;     /* the kernel traps system calls while this says so */
  unsigned restores; /* how often the server was restored from an image */

  struct thread *_Atomic turn;
  atomic_bool is_turn_taken; /* the thread that has got the turn has woken up */
  bool needs_init;           /* init has something to do before any other thread runs */
  uint64_t tickets, calls, calls_at_pause;
  uint64_t changes; /* counts whatever may end a wait for descriptors */
  struct thread init;
  struct thread *last_caller; /* has made the latest trapped call; null before the first */

  struct process *binder; /* has bound the service's port; null before that, and after its end */
  bool was_bound, is_bound_again;
  bool has_tcp_in_vain;      /* it has bound the port for TCP, which the fabric does not carry */
  bool watches_for_room;     /* it has asked epoll for each moment at which a socket gets room */
  bool has_small_udp_buffer; /* a socket may lack the room for the joined datagrams of a step */
  uint64_t udp_changes;      /* counts the binds, connects and new options of UDP sockets */
  uint8_t udp_ports[65536 / 8];
  /* Those that are bound to first_host. server-image makes that address local on another host. */
  uint8_t first_host_ports[65536 / 8];
  dev_t proc_device, sys_device, pipe_device, socket_device;
  struct file_id outputs[2]; /* the standard output and error with which the server began */

  /* What a process asks of init for a listener; see offer_listener. */
  struct offer {
    struct stream *stream;
    pid_t process;
    int fd;
    long result;
  } offer;

  struct {
    char name[40];
    uint64_t calls; /* how many calls the server had made by then */
  } last_refusal;
  char unreached[300];   /* the latest program of the start that runs outside the order, and why */
  char other_binds[160]; /* the addresses that were bound before the service's port */
  bool has_used_netlink; /* as a server does that lists the network interfaces */
  uint32_t named[64];    /* hashes of the lines that are said only once */

  struct {
    uint32_t blocks;
    unsigned left;
    uint8_t block[64];
  } random;

  size_t outbox_bytes;
  uint8_t outbox[4 * 65536]; /* the server's datagrams, each behind a struct sent */

  struct {
    size_t used;
    uint8_t bytes[1 << 16];
    unsigned given, unread; /* counts of the inputs */
    struct bypassed {
      struct stream *stream;
      int fd; /* init's */
    } inputs[64];
  } bypass;

  unsigned threads_used, processes_used, timers_used, readers_used, next_stream;
  struct thread threads[THREADS_MAX];
  struct process processes[PROCESSES_MAX];
  struct timer timers[TIMERS_MAX];
  struct stream streams[STREAMS_MAX];
  struct reader readers[STREAMS_MAX];

  /* The number of the server's threads that have waited for file descriptors for a whole step. */
  unsigned parked;
  /*
   * The value of the event counter `changes` when the file descriptors of idle threads were last
   * polled. As long as the counter keeps that value, no new poll is needed.
   */
  uint64_t swept;
  /* For each blocked thread of the server, the file descriptors that the thread waits for. */
  struct pollfd awaited[THREADS_MAX][PARKED_FDS_MAX];
  struct {
    unsigned count;
    /*
     * True if the server's init process (PID 1 of its namespace) must close file descriptors that
     * it duplicated to poll for an idle thread, because that thread is no longer idle.
     */
    bool have_ended;
    struct pollfd fds[LOANS_MAX];
    struct thread *owners[LOANS_MAX];
  } loans;

  /*
   * A buffer of the directory entries that the server gets next when it lists a folder. Each
   * entry's d_off holds the entry's position in the listing.
   */
  struct {
    struct dirent64 entries[BATCH_ENTRIES + 1], *sorted[BATCH_ENTRIES + 1];
    size_t count;
  } batch;

  uint32_t inodes_used, free_inode, buckets[FILE_BUCKETS];
  uint64_t created_files, found_files, nameless_files, unlinks;
  struct file_id unlinked[UNLINKED_MAX];
  struct inode inodes[FILES_MAX];

  /*
   * The files of the machine's /tmp that the server must no longer see, as a hash set of paths.
   * When the server deletes or changes such a file, the real file stays untouched and is only
   * hidden.
   */
  unsigned hidden_count;
  uint64_t hidden[1 << 17];

  /* See working_folders.c. */
  struct {
    char first[WORKING_PATH_BYTES]; /* where the server was started; empty if that is unknown */
    unsigned count, layers;
    struct working_folder {
      char path[WORKING_PATH_BYTES]; /* empty for the root */
      unsigned layer;
    } all[2 * WORKING_LAYERS_MAX];
  } working;

  /* See named_tmp.c. */
  unsigned named_count;
  struct named_entry {
    uint64_t hash;
    bool is_folder;
  } named_entries[256];

  /*
   * A queue of requests to save a copy of a file that the server has read, or to delete such a
   * copy. The copies let a replay read the same bytes. The queue is processed when a step ends.
   */
  struct {
    bool is_kept;
    size_t bytes;
    char notes[4 << 20];
  } outside;

  /* The paths to which the server could not write, each with a zero; see confine.c. */
  struct {
    size_t bytes, listed;
    char paths[1 << 20];
  } refused;

  /* Only a piped server uses the rest; see piped.h. */
  bool is_piped, is_translated;
  int state_id;         /* of this shared memory, if the server is translated */
  char world[PATH_MAX]; /* the folder that a translated server sees as WORLD */
  uint16_t relay_port;
  size_t client_count;
  struct client {
    uint32_t address;
    uint16_t port;
  } clients[1 << 16];
  unsigned unreachable_count, ipc_objects_used;
  struct unreachable {
    ino_t socket;
    struct sockaddr_in6 address;
  } unreachable[1024];
  struct ipc_object {
    int call, id;
  } ipc_objects[1 << 16];
  size_t sources_bytes;
  char sources[4 << 20]; /* a path in each line */
  pid_t last_id, real_ids[IDS_MAX], shown_ids[IDS_MAX];
};

/* A datagram in the outbox. */
struct sent {
  struct report report;
  size_t bytes;
};

/* Null in a program that is left alone. */
extern struct server *server;

static inline bool has(enum change change) {
  return server->revision >= change;
}

/* The calling thread, since no other one runs. */
#define ME (server->turn)

#define EACH(each, table, field)                            \
  for (__typeof__(&server->table[0]) each = server->table;  \
       each < server->table + server->table##_used; each++) \
    if (each->field)

#define EACH_THREAD(each) EACH (each, threads, process)
#define EACH_PROCESS(each) EACH (each, processes, is_used)
#define EACH_TIMER(each) EACH (each, timers, process)

/* The first place of a table whose field is 0; null if the table is full. */
#define FREE_PLACE(table, field)                                  \
  ({                                                              \
    unsigned *used = &server->table##_used, at = 0;               \
    while (*used > 0 && !server->table[*used - 1].field) --*used; \
    while (at < *used && server->table[at].field) at++;           \
    if (at == *used && at < COUNT(server->table)) ++*used;        \
    at < *used ? &server->table[at] : NULL;                       \
  })

/* The time at which a span from now ends. */
static inline ns after(ns span) {
  return span >= NEVER - server->now ? NEVER : server->now + span;
}
