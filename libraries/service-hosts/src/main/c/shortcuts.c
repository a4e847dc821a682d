/*
 * Transfers without a trap. A server receives and sends for each request, and the trap's signal
 * costs more than such a call does. Only bytes that move at once take this way. A wait, and the end
 * of a connection, are left to the C library's function, whose system call is trapped.
 *
 * These functions never give up the turn, so they need not block signals.
 */
#include <dlfcn.h>
#include <pthread.h>

#include "bypass.h"
#include "calls.h"
#include "scheduler.h"
#include "sockets.h"

ssize_t trapped_read(int fd, void *bytes, size_t count) __asm__("__read");
ssize_t trapped_write(int fd, const void *bytes, size_t count) __asm__("__write");

/* The C library has no second name for these functions. */
#define TRAPPED(name)                          \
  ({                                           \
    static __typeof__(own_##name) *next;       \
    if (!next) next = dlsym(RTLD_NEXT, #name); \
    next;                                      \
  })

static bool may_skip_trap(void) {
  return server && ME->process && !is_busy();
}

/* Counts the call, and gives its result as the C library does. */
static ssize_t finish_call(long result) {
  server->calls++;
  if (result < 0) {
    errno = -result;
    return -1;
  }
  note_progress();
  return result;
}

/* -------------------------------------------------------------------------------- connections */

/* Null if the call needs the trap. */
static struct stream *intact_stream(int fd, const void *bytes, size_t count) {
  if (!may_skip_trap() || !bytes || count == 0 || count > INT_MAX) return NULL;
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
  return got > 0 ? finish_call(got) : trapped_read(fd, bytes, count);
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
  return sent > 0 ? finish_call(sent) : trapped_write(fd, bytes, count);
}

/* ---------------------------------------------------------------------------------- datagrams */

static bool is_plain_udp(int fd, int flags) {
  if (!may_skip_trap() || flags & ~MSG_DONTWAIT || kind_of(fd) != UDP_SOCKET) return false;
  pthread_testcancel();
  return true;
}

OVERRIDE(ssize_t, recvfrom, int fd, void *bytes, size_t count, int flags, void *sender,
         socklen_t *length) {
  if (sender && length && is_plain_udp(fd, flags)) {
    struct msghdr message = {sender, *length, &(struct iovec){bytes, count}, 1, NULL, 0, 0};
    long got = receive_udp(fd, &message, MSG_DONTWAIT);
    if (got >= 0) *length = message.msg_namelen;
    if (got != -EAGAIN) return finish_call(got);
  }
  return TRAPPED(recvfrom)(fd, bytes, count, flags, sender, length);
}

static bool may_send_at_once(int fd, const struct msghdr *message, int flags) {
  return message && is_plain_udp(fd, flags) && message->msg_iovlen <= UIO_MAXIOV &&
         fits_outbox(fd, message);
}

OVERRIDE(ssize_t, sendmsg, int fd, struct msghdr *message, int flags) {
  if (may_send_at_once(fd, message, flags)) return finish_call(send_udp(fd, message, flags));
  return TRAPPED(sendmsg)(fd, message, flags);
}

OVERRIDE(ssize_t, sendto, int fd, void *bytes, size_t count, int flags, void *to,
         socklen_t length) {
  struct msghdr message = {to, length, &(struct iovec){bytes, count}, 1, NULL, 0, 0};
  if (may_send_at_once(fd, &message, flags)) return finish_call(send_udp(fd, &message, flags));
  return TRAPPED(sendto)(fd, bytes, count, flags, to, length);
}
