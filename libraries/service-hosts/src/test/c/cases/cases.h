/*
 * Small programs that run on plain Linux and under the preloaded library. PreloadedCasesTest
 * compares what they print, and differences.txt lists the intended differences.
 *
 * A case prints results and relations, which must not depend on the speed of the machine. A value
 * that changes from run to run on Linux is printed with RAW. Only two runs under the library must
 * agree on such a value.
 */
#pragma once

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

/* ---- Kinds of cases */

enum kind { AFTER_BIND, BEFORE_BIND, STARTED_AGAIN };

void enlist(const char *name, enum kind kind, void (*run)(void));

#define ENLISTED(name, kind)                                     \
  static void run_##name(void);                                  \
  __attribute__((constructor)) static void enlist_##name(void) { \
    enlist(#name, kind, run_##name);                             \
  }                                                              \
  static void run_##name(void)

/* Runs in the folder $SERVER_DIR, after serve(). */
#define CASE(name) ENLISTED(name, AFTER_BIND)

/* Calls serve() by itself. */
#define EARLY_CASE(name) ENLISTED(name, BEFORE_BIND)

/* Runs when a case starts `program` with this name as its argument. */
#define ROLE(name) ENLISTED(name, STARTED_AGAIN)

/* The path of this program. */
extern char *program;

/* ---- Printing */

/* Prints the result of a call, or the name of errno if the result is -1. */
#define SHOW(call) show_result(#call, (long)(call))

/* As SHOW, for a result such as an id. Linux and the library need only agree on the success. */
#define WORKS(call) show_success(#call, (long)(call))

/* Prints the name of the error number that a call returns. */
#define CODE(call) show_code(#call, call)

#define TEXT(text) show(#text, "%s", text)
#define RAW(value) show("# " #value, "%ld", (long)(value))
#define RAW_BYTES(value) show_bytes("# " #value, &(value), sizeof(value))

/* These two print the word FAILED, which no case may do on Linux. MUST is silent otherwise. */
#define HOLDS(condition) show(#condition, "%s", (condition) ? "yes" : "FAILED")
#define MUST(call) demand(#call, (long)(call))

/* Runs a statement, which must take at least NAP_MS. */
#define WAITS(statement)                                                                       \
  do {                                                                                         \
    long began = now_ns(CLOCK_MONOTONIC);                                                      \
    statement;                                                                                 \
    show("it has waited", "%s", now_ns(CLOCK_MONOTONIC) - began >= NAP_NS ? "yes" : "FAILED"); \
  } while (false)

__attribute__((format(printf, 2, 3))) void show(const char *label, const char *format, ...);
long show_result(const char *label, long result);
long show_success(const char *label, long result);
void show_code(const char *label, int code);
void show_bytes(const char *label, const void *bytes, size_t count);
long demand(const char *label, long result);

/* Reads once, and prints the text or the error. */
void show_read(int fd);

/* Prints the events that the descriptor has now. */
void show_events(int fd);

/* Waits for a child, and prints how the child has ended. */
void show_end(pid_t child);

/* ---- Time */

enum { NAP_MS = 10, NAP_US = NAP_MS * 1000, NAP_NS = NAP_US * 1000, SECOND_NS = 1000000000 };

/* No case waits until the end of this time. */
enum { HOUR_S = 3600 };

#define NAP (&(struct timespec){0, NAP_NS})
#define HOUR (&(struct timespec){HOUR_S, 0})

long ns_of(struct timespec time);
long now_ns(clockid_t clock);
void nap(void);

/* The result is valid until the thread's next call. */
const struct timespec *after_nap(clockid_t clock);

/* ---- Threads, processes and signals */

pthread_t in_thread(void (*run)(void));

/* As in_thread, but the thread first takes a nap. */
pthread_t later(void (*run)(void));

void join(pthread_t thread);

/* Declares `child`, and runs the block that follows in a child process. */
#define IN_CHILD(child)       \
  pid_t child = MUST(fork()); \
  for (; child == 0; _exit(0))

/* Zeroed memory that children share. */
void *shared(size_t bytes);

/* How often the handler of count_signal has run for each signal. */
extern atomic_int caught[NSIG];

void count_signal(int number, int flags);

/* The result is valid until the thread's next call. */
const sigset_t *only(int number);

void block(int number);

/* Sends SIGALRM again and again, so that one of the signals finds the process in its next wait. */
void start_interrupts(int flags);
void stop_interrupts(void);

/* ---- Descriptors */

/* More than the buffers of a pipe or of a socket pair hold. */
enum { LARGE = 600000 };

/* LARGE bytes, which repeat the alphabet. */
char *alphabet(void);

/* Reads until the end, and prints how many bytes have come and whether they repeat the alphabet. */
void show_drained(int fd);

void put(int fd, const char *text);
int file_with(const char *name, const char *text);
void await_events(int fd, short events);
void set_option(int fd, int level, int name, int value);

/* Send and receive a descriptor through a Unix socket. */
void pass_descriptor(int over, int fd);
int take_descriptor(int over);

/* The value of an option, or -1 with errno. */
int option(int fd, int level, int name);

/* ---- The client, which the test plays */

enum { PORT = 7000, CLIENT_PORT = 4001 };

#define SERVICE "10.0.0.100"
#define CLIENT "10.0.0.1"

/* The UDP socket on the service's port. Scripts for the client and their results use it too. */
enum { SERVICE_FD = 3 };

/* The result is valid until the thread's next call. */
struct sockaddr *address(const char *host, int port);

#define ADDRESS_BYTES ((socklen_t)sizeof(struct sockaddr_in))

/* Binds SERVICE_FD, and waits for the first request. */
void serve(void);

/* Lets the client begin a script. CaseClient.java has the verbs. */
void tell(const char *script);

/* Waits for the end of the script, and prints what the client has seen. */
void hear(void);

/* Calls tell and then hear. */
void client(const char *script);

/* A TCP socket that listens on the service's port. */
int listening(void);

/* The server's end of a new connection of the client. */
int connected(void);

/* Ends the case. The process that has begun a case calls this when the case returns. */
_Noreturn void finish(void);
