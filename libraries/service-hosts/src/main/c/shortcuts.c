/*
 * read and write without a trap. A server makes both calls for each request, and the trap's signal
 * costs more than the call does. Only bytes that an intact connection moves at once take this way.
 * Any wait, end or error is left to the C library's function, whose system call is trapped.
 *
 * These functions never give up the turn, so they need not block signals.
 */
#include <pthread.h>

#include "bypass.h"
#include "calls.h"
#include "scheduler.h"
#include "sockets.h"

ssize_t trapped_read(int fd, void *bytes, size_t count) __asm__("__read");
ssize_t trapped_write(int fd, const void *bytes, size_t count) __asm__("__write");

/* Null if the call needs the trap. */
static struct stream *intact_stream(int fd, const void *bytes, size_t count) {
  if (!server || !ME->process || is_busy()) return NULL;
  if (!bytes || count == 0 || count > INT_MAX) return NULL;
  const struct descriptor *known = descriptor_of(fd);
  if (known->kind != STREAM || known->stream->is_broken) return NULL;
  pthread_testcancel();
  return known->stream;
}

static long read_at_once(struct stream *stream, int fd, void *bytes, size_t count) {
  long got = read_bypassed(stream, bytes, count);
  if (got) return got;
  got = KERNEL(recvfrom, fd, bytes, count, MSG_DONTWAIT);
  if (got > 0 && (size_t)got < count) stream->is_drained = true;
  return got;
}

OVERRIDE(ssize_t, read, int fd, void *bytes, size_t count) {
  struct stream *stream = intact_stream(fd, bytes, count);
  long got = stream ? read_at_once(stream, fd, bytes, count) : 0;
  if (got <= 0) return trapped_read(fd, bytes, count);
  server->calls++;
  note_progress();
  return got;
}

static long write_at_once(struct stream *stream, int fd, const void *bytes, size_t count) {
  if (write_bypassing(stream, bytes, count)) return count;
  long sent = KERNEL(sendto, fd, bytes, count, MSG_DONTWAIT | MSG_NOSIGNAL);
  if (sent > 0) note_output(stream, sent);
  return sent;
}

OVERRIDE(ssize_t, write, int fd, const void *bytes, size_t count) {
  struct stream *stream = count <= SHORT_TRANSFER_MAX ? intact_stream(fd, bytes, count) : NULL;
  long sent = stream ? write_at_once(stream, fd, bytes, count) : 0;
  if (sent <= 0) return trapped_write(fd, bytes, count);
  server->calls++;
  note_progress();
  return sent;
}
