/*
 * read and write without a trap. A server makes both calls for each request, and the trap's signal
 * costs more than the call does. Only bytes that an intact connection moves at once take this way.
 * Any wait, end or error is left to the C library's function, whose system call is trapped.
 *
 * These functions never give up the turn, so they need not block signals.
 */
#include <pthread.h>

#include "calls.h"
#include "scheduler.h"
#include "sockets.h"

ssize_t trapped_read(int fd, void *bytes, size_t count) __asm__("__read");
ssize_t trapped_write(int fd, const void *bytes, size_t count) __asm__("__write");

/* Null if the call needs the trap. */
static struct stream *intact_stream(int fd, size_t count) {
  if (!server || !ME->process || count == 0 || count > INT_MAX || is_busy()) return NULL;
  const struct descriptor *known = descriptor_of(fd);
  if (known->kind != STREAM || known->stream->is_broken) return NULL;
  pthread_testcancel();
  return known->stream;
}

OVERRIDE(ssize_t, read, int fd, void *bytes, size_t count) {
  long got = intact_stream(fd, count) ? KERNEL(recvfrom, fd, bytes, count, MSG_DONTWAIT) : 0;
  if (got <= 0) return trapped_read(fd, bytes, count);
  server->calls++;
  note_progress();
  return got;
}

OVERRIDE(ssize_t, write, int fd, const void *bytes, size_t count) {
  /* A Unix socket takes so few bytes all together, or not at all. */
  enum { WHOLE_BYTES_MAX = 2048 };
  struct stream *stream = count <= WHOLE_BYTES_MAX ? intact_stream(fd, count) : NULL;
  long sent = stream ? KERNEL(sendto, fd, bytes, count, MSG_DONTWAIT | MSG_NOSIGNAL) : 0;
  if (sent <= 0) return trapped_write(fd, bytes, count);
  server->calls++;
  note_progress();
  note_output(stream, sent);
  return sent;
}
