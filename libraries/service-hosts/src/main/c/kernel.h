/*
 * The library's own way to the kernel. It passes the C library by, because it runs before that is
 * ready and inside signal handlers. Results follow the kernel's rule: an error is a negative errno.
 */
#pragma once

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <sys/param.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#define COUNT(array) (sizeof(array) / sizeof(array)[0])

/* Makes a system call that is not trapped: KERNEL(close, fd). */
#define KERNEL(name, ...) SIX_ARGUMENTS(SYS_##name, ##__VA_ARGS__, 0, 0, 0, 0, 0, 0, 0)
#define SIX_ARGUMENTS(number, a, b, c, d, e, f, ...) \
  system_call(number, (long)(a), (long)(b), (long)(c), (long)(d), (long)(e), (long)(f))

long system_call(long number, long a, long b, long c, long d, long e, long f);

/* Nanoseconds: a span, or a time since 1970. */
typedef int64_t ns;
#define US 1000L
#define MS 1000000L
#define SECOND 1000000000L
#define NEVER INT64_MAX

struct timespec timespec_of(ns time);
struct timeval timeval_of(ns time);

/* A null pointer, and a time beyond the year 2262, are NEVER. */
ns ns_of(const struct timespec *time);
ns ns_of_timeval(const struct timeval *time);

/* True for a null pointer, and for a time that Linux accepts. */
bool is_valid(const struct timespec *time);

/*
 * Replacements for snprintf and vsnprintf that also work in a statically linked program. glibc's
 * formatting needs glibc's thread pointer, which such a program overwrites. So these functions
 * temporarily restore the pointer that keep_thread_pointer has saved.
 */
__attribute__((format(printf, 3, 4))) int format_text(char *text, size_t room, const char *format,
                                                      ...);
int format_values(char *text, size_t room, const char *format, va_list values);
void keep_thread_pointer(void);

/* Writes one line to the server's output. */
__attribute__((format(printf, 1, 2))) void say(const char *format, ...);

/* Ends the process. ServerOutput.java shows the reason to the user. */
__attribute__((format(printf, 1, 2))) _Noreturn void give_up(const char *format, ...);

_Noreturn void end_process(int status);

/*
 * Returns `result` if that result of a system call means success. Otherwise prints "cannot `what`"
 * with the error's text, and ends the process.
 */
long must(long result, const char *what);

#define ASSERT(condition) \
  ((condition) ? (void)0 : give_up("a bug in Quorate: %s:%d: %s", __FILE__, __LINE__, #condition))

/* These two use real time. */
ns real_now(void);
long real_poll(struct pollfd *fds, nfds_t count, ns span);

/* The events of poll that a descriptor has within a span of real time. */
short events_of(int fd, short wanted, ns span);

/* An option whose value is an int; 0 if the descriptor has no such option. */
int option_of(int fd, int level, int name);
long set_option(int fd, int level, int name, int value);

/* Reads the beginning of a file as a string, which is empty if the file cannot be read. */
__attribute__((format(printf, 3, 4))) void read_text(char *text, size_t room, const char *path,
                                                     ...);

/* Copies the file `source` to the new file `target`, with mode 0600. Returns 0 or an error. */
long copy_file(const char *source, const char *target);

/* A number of /proc/PID/status, in base 10 or 16; 0 if the file cannot be read. */
uint64_t status_field(pid_t process, const char *name, unsigned base);

/* Sets of signals, as the kernel has them. */
typedef uint64_t signal_set;
#define SIGNAL_BIT(number) ((signal_set)1 << ((number)-1))
#define ALL_SIGNALS UINT64_MAX

bool has_handler(pid_t process, int number);

/* Returns the former mask. */
signal_set set_signal_mask(signal_set mask);

/* Removes one pending signal of the set, and returns its number or -EAGAIN. */
long take_signal(signal_set set, siginfo_t *details);
