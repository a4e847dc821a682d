#include "kernel.h"

#include <asm/prctl.h>
#include <stdio.h>
#include <sys/socket.h>

#include "server.h"

struct timespec timespec_of(ns time) {
  return (struct timespec){time / SECOND, time % SECOND};
}

struct timeval timeval_of(ns time) {
  return (struct timeval){time / SECOND, time % SECOND / US};
}

ns ns_of(const struct timespec *time) {
  if (!time || time->tv_sec >= NEVER / SECOND) return NEVER;
  return MAX(time->tv_sec, -1) * SECOND + time->tv_nsec;
}

ns ns_of_timeval(const struct timeval *time) {
  return time ? ns_of(&(struct timespec){time->tv_sec, time->tv_usec * US}) : NEVER;
}

bool is_valid(const struct timespec *time) {
  return !time || (time->tv_sec >= 0 && time->tv_nsec >= 0 && time->tv_nsec < SECOND);
}

/*
 * The address of glibc's thread-local storage, which vsnprintf needs. It is saved before a
 * statically linked program replaces the thread pointer, and is null in other programs.
 */
static void *thread_pointer;

void keep_thread_pointer(void) {
  thread_pointer = __builtin_thread_pointer();
}

int format_values(char *text, size_t room, const char *format, va_list values) {
  void *of_program = NULL;
  if (thread_pointer) {
    KERNEL(arch_prctl, ARCH_GET_FS, &of_program);
    KERNEL(arch_prctl, ARCH_SET_FS, thread_pointer);
  }
  int length = vsnprintf(text, room, format, values);
  if (thread_pointer) KERNEL(arch_prctl, ARCH_SET_FS, of_program);
  return length;
}

int format_text(char *text, size_t room, const char *format, ...) {
  va_list values;
  va_start(values, format);
  int length = format_values(text, room, format, values);
  va_end(values);
  return length;
}

static void write_line(const char *beginning, const char *format, va_list values) {
  char line[600];
  size_t length = format_text(line, sizeof line, "quorate: %s", beginning);
  format_values(line + length, sizeof line - length - 1, format, values);
  length = strlen(line);
  line[length] = '\n';
  KERNEL(write, STDERR_FILENO, line, length + 1);
}

void say(const char *format, ...) {
  va_list values;
  va_start(values, format);
  write_line("", format, values);
  va_end(values);
}

void give_up(const char *format, ...) {
  va_list values;
  va_start(values, format);
  write_line("cannot run the server: ", format, values);
  va_end(values);
  end_process(1);
}

void end_process(int status) {
  while (true) KERNEL(exit_group, status);
}

long must(long result, const char *what) {
  if (result >= 0) return result;
  const char *error = strerrordesc_np((int)-result);
  if (server) server->has_failed = has(FAILURE_ENDS_ALL);
  if (server && server->revision && !server->is_starting) give_up("cannot %s: %s", what, error);
  say("cannot set up deterministic mode: cannot %s: %s", what, error);
  end_process(1);
}

ns real_now(void) {
  struct timespec time = {0};
  KERNEL(clock_gettime, CLOCK_MONOTONIC, &time);
  return ns_of(&time);
}

long real_poll(struct pollfd *fds, nfds_t count, ns span) {
  struct timespec limit = timespec_of(span);
  return KERNEL(ppoll, fds, count, span == NEVER ? NULL : &limit);
}

short events_of(int fd, short wanted, ns span) {
  struct pollfd own = {fd, wanted, 0};
  real_poll(&own, 1, span);
  return own.revents;
}

int option_of(int fd, int level, int name) {
  int value = 0;
  socklen_t length = sizeof value;
  KERNEL(getsockopt, fd, level, name, &value, &length);
  return value;
}

long set_option(int fd, int level, int name, int value) {
  return KERNEL(setsockopt, fd, level, name, &value, sizeof value);
}

void read_text(char *text, size_t room, const char *path, ...) {
  char name[100];
  va_list values;
  va_start(values, path);
  format_values(name, sizeof name, path, values);
  va_end(values);
  long fd = KERNEL(open, name, O_RDONLY | O_CLOEXEC);
  long length = KERNEL(read, fd, text, room - 1);
  text[MAX(length, 0)] = '\0';
  KERNEL(close, fd);
}

long copy_file(const char *source, const char *target) {
  long from = KERNEL(open, source, O_RDONLY | O_NOFOLLOW | O_NONBLOCK);
  if (from < 0) return from;
  long to = KERNEL(open, target, O_WRONLY | O_CREAT | O_EXCL, 0600);
  long result = to;
  while (to >= 0 && (result = KERNEL(sendfile, to, from, NULL, INT_MAX)) > 0) continue;
  KERNEL(close, to);
  KERNEL(close, from);
  return result;
}

uint64_t status_field(pid_t process, const char *name, unsigned base) {
  static const char digits[] = "0123456789abcdef";
  static char text[4096];
  char label[32];
  format_text(label, sizeof label, "\n%s:\t", name);
  read_text(text, sizeof text, "/proc/%d/status", process);
  const char *field = strstr(text, label);
  if (!field) return 0;
  uint64_t number = 0;
  for (const char *each = field + strlen(label); memchr(digits, *each, base); each++) {
    number = number * base + (strchr(digits, *each) - digits);
  }
  return number;
}

bool has_handler(pid_t process, int number) {
  return status_field(process, "SigCgt", 16) & SIGNAL_BIT(number);
}

signal_set set_signal_mask(signal_set mask) {
  signal_set former = 0;
  KERNEL(rt_sigprocmask, SIG_SETMASK, &mask, &former, sizeof mask);
  return former;
}

long take_signal(signal_set set, siginfo_t *details) {
  struct timespec at_once = {0};
  return KERNEL(rt_sigtimedwait, &set, details, &at_once, sizeof set);
}
