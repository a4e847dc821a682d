/* Prints what cases observe. A line takes one write, so lines of several processes do not mix. */

#include <stdarg.h>

#include "cases.h"

enum { LINE_BYTES = 1000 };

void show(const char *label, const char *format, ...) {
  int error = errno;
  char value[LINE_BYTES];
  va_list values;
  va_start(values, format);
  vsnprintf(value, sizeof value, format, values);
  va_end(values);
  char line[2 * LINE_BYTES];
  int length = snprintf(line, sizeof line, "%.900s -> %s\n", label, value);
  if (write(STDOUT_FILENO, line, length) != length) {
    abort();
  }
  errno = error;
}

long show_result(const char *label, long result) {
  if (result == -1) {
    show_code(label, errno);
  } else {
    show(label, "%ld", result);
  }
  return result;
}

long show_success(const char *label, long result) {
  if (result == -1) {
    show_code(label, errno);
  } else {
    show(label, "works");
    show("# its result", "%ld", result);
  }
  return result;
}

void show_code(const char *label, int code) {
  const char *name = strerrorname_np(code);
  if (name) {
    show(label, "%s", name);
  } else {
    show(label, "error %d", code);
  }
}

void show_bytes(const char *label, const void *bytes, size_t count) {
  char text[LINE_BYTES] = "";
  for (size_t i = 0; i < count && 2 * i + 2 < sizeof text; i++) {
    sprintf(text + 2 * i, "%02x", ((const uint8_t *)bytes)[i]);
  }
  show(label, "%s", text);
}

long demand(const char *label, long result) {
  if (result == -1) {
    show(label, "FAILED with %s", strerrorname_np(errno));
  }
  return result;
}

void show_read(int fd) {
  char text[99] = "";
  if (read(fd, text, sizeof text - 1) < 0) {
    show_code("read", errno);
  } else {
    show("read", "\"%s\"", text);
  }
}

void show_events(int fd) {
  struct pollfd polled = {fd, POLLIN | POLLOUT | POLLPRI | POLLRDHUP, 0};
  MUST(poll(&polled, 1, 0));
  const char *names[] = {" in", " pri", " out", " err", " hup", " nval", " rdhup"};
  const short bits[] = {POLLIN, POLLPRI, POLLOUT, POLLERR, POLLHUP, POLLNVAL, POLLRDHUP};
  char text[99] = "";
  for (size_t i = 0; i < sizeof bits / sizeof *bits; i++) {
    strcat(text, polled.revents & bits[i] ? names[i] : "");
  }
  show("events", "[%s ]", text);
}

void show_end(pid_t child) {
  int status = 0;
  MUST(TEMP_FAILURE_RETRY(waitpid(child, &status, 0)));
  if (WIFSIGNALED(status)) {
    show("the child", "killed by %s", sigabbrev_np(WTERMSIG(status)));
  } else {
    show("the child", "exit %d", WEXITSTATUS(status));
  }
}

void show_drained(int fd) {
  char bytes[30000];
  long total = 0;
  bool is_alphabet = true;
  ssize_t count;
  while ((count = MUST(read(fd, bytes, sizeof bytes))) > 0) {
    is_alphabet &= memcmp(bytes, alphabet() + total % 26, count) == 0;
    total += count;
  }
  show("drained", "%ld bytes%s", total, is_alphabet ? " of the alphabet" : "");
}
