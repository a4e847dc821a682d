/* Reading and writing. Each call tries without blocking, and lets the others run while it must
 * wait. */
#include "calls.h"
#include "paths.h"
#include "scheduler.h"
#include "sockets.h"

/* Moves bytes once, and fails with EAGAIN where the kernel would block. */
typedef long attempt(int fd, struct msghdr *message, int flags);

size_t bytes_in(const struct msghdr *message) {
  size_t bytes = 0;
  for (size_t i = 0; i < message->msg_iovlen; i++) {
    bytes += MIN(message->msg_iov[i].iov_len, (size_t)INT_MAX);
  }
  return bytes;
}

bool find_rest(const struct msghdr *message, size_t done, struct iovec *rest) {
  for (const struct iovec *part = message->msg_iov; part < message->msg_iov + message->msg_iovlen;
       part++) {
    if (done < part->iov_len) {
      *rest = (struct iovec){(char *)part->iov_base + done, part->iov_len - done};
      return true;
    }
    done -= part->iov_len;
  }
  return false;
}

void note_progress(void) {
  ME->effort.polls = 0;
  server->changes++;
}

static long transfer(attempt *once, int fd, struct msghdr *message, int flags, short events,
                     bool wants_all) {
  struct iovec rest;
  struct msghdr later = {.msg_iov = &rest, .msg_iovlen = 1};
  long done = 0;
  ns until = 0;
  while (true) {
    long result = once(fd, done ? &later : message, flags);
    if (result > 0) {
      note_progress();
      done += result;
      if (wants_all && find_rest(message, done, &rest)) continue;
    } else if (result == -EAGAIN) {
      result = await_descriptor(fd, events, flags, &until);
      if (result == 0) continue;
    }
    return done ? done : result;
  }
}

static struct msghdr message_of(struct iovec *parts, int count) {
  return (struct msghdr){.msg_iov = parts, .msg_iovlen = count};
}

static bool is_socket(enum kind kind) {
  return kind >= SOCKET;
}

/* ------------------------------------------------------------------------------------ reading */

static long read_pipe(int fd, struct msghdr *message, int flags) {
  (void)flags;
  int mode = begin_haste(fd);
  long result = KERNEL(readv, fd, message->msg_iov, message->msg_iovlen);
  end_haste(fd, mode);
  return result;
}

static long receive_once(int fd, struct msghdr *message, int flags) {
  enum kind kind = kind_of(fd);
  flags = (flags | MSG_DONTWAIT) & ~MSG_WAITALL;
  if (kind == UDP_SOCKET) return receive_udp(fd, message, flags);
  if (kind == LISTENER) return -ENOTCONN;
  if (kind == STREAM) return receive_stream(fd, message, flags);
  long got = KERNEL(recvmsg, fd, message, flags);
  if (got >= 0 && has(CHECKED_OPTIONS)) show_controls(message);
  return got;
}

/* For MSG_PEEK with MSG_WAITALL: finds nothing until all bytes, or the end, have come. */
static long peek_at_all(int fd, struct msghdr *message, int flags) {
  long got = receive_once(fd, message, flags);
  bool is_short = got > 0 && (size_t)got < bytes_in(message) && !events_of(fd, POLLRDHUP, 0);
  bool blocks = is_short && !(flags & MSG_DONTWAIT) && is_blocking(fd);
  return blocks ? -EAGAIN : got;
}

long on_recvmsg(int fd, struct msghdr *message, int flags) {
  if (!is_socket(kind_of(fd)) || !message) return forward();
  bool wants_all = flags & MSG_WAITALL && option_of(fd, SOL_SOCKET, SO_TYPE) == SOCK_STREAM;
  if (wants_all && flags & MSG_PEEK) {
    return transfer(peek_at_all, fd, message, flags, POLLIN, false);
  }
  return transfer(receive_once, fd, message, flags, POLLIN, wants_all);
}

long on_recvfrom(int fd, void *bytes, size_t count, int flags, void *sender, socklen_t *length) {
  if (sender && !length) return -EFAULT;
  struct iovec part = {bytes, count};
  struct msghdr message = message_of(&part, 1);
  message.msg_name = sender;
  message.msg_namelen = sender ? *length : 0;
  long got = on_recvmsg(fd, &message, flags);
  if (got >= 0 && sender && is_socket(kind_of(fd))) *length = message.msg_namelen;
  return got;
}

/* As in Linux, the time is checked only after a datagram has come. */
long on_recvmmsg(int fd, struct mmsghdr *messages, unsigned most, int flags,
                 const struct timespec *span) {
  if (!is_socket(kind_of(fd)) || !messages) return forward();
  if (!is_valid(span)) return -EINVAL;
  ns until = after(ns_of(span));
  unsigned count = 0;
  while (count < MIN(most, UIO_MAXIOV) && (count == 0 || server->now < until)) {
    long got = on_recvmsg(fd, &messages[count].msg_hdr, flags & ~MSG_WAITFORONE);
    if (got < 0) return count ? count : got;
    messages[count++].msg_len = got;
    if (flags & MSG_WAITFORONE) flags |= MSG_DONTWAIT;
  }
  return count;
}

static long draw_into(const struct iovec *parts, int count) {
  long bytes = 0;
  for (int i = 0; i < count; i++) {
    draw(parts[i].iov_base, parts[i].iov_len);
    bytes += parts[i].iov_len;
  }
  return bytes;
}

long on_readv(int fd, struct iovec *parts, int count) {
  enum kind kind = kind_of(fd);
  struct msghdr message = message_of(parts, count);
  if (count < 0 || count > UIO_MAXIOV || !parts || !bytes_in(&message)) return forward();
  if (kind == RANDOM_DEVICE) return draw_into(parts, count);
  if (kind == PIPE) return transfer(read_pipe, fd, &message, 0, POLLIN, false);
  return is_socket(kind) ? on_recvmsg(fd, &message, 0) : forward();
}

long on_read(int fd, void *bytes, size_t count) {
  return on_readv(fd, &(struct iovec){bytes, count}, 1);
}

long on_preadv(int fd, struct iovec *parts, int count) {
  return kind_of(fd) == RANDOM_DEVICE ? on_readv(fd, parts, count) : forward();
}

long on_pread64(int fd, void *bytes, size_t count) {
  return on_preadv(fd, &(struct iovec){bytes, count}, 1);
}

static bool can_block(int fd) {
  return kind_of(fd) == PIPE || is_socket(kind_of(fd));
}

long on_preadv2(int fd, struct iovec *parts, int count, off_t at, long unused, int flags) {
  (void)unused;
  if (at != -1 || !can_block(fd)) return on_preadv(fd, parts, count);
  return flags ? -EOPNOTSUPP : on_readv(fd, parts, count);
}

/* ------------------------------------------------------------------------------------ writing */

static long write_pipe(int fd, struct msghdr *message, int flags) {
  (void)flags;
  int mode = begin_haste(fd);
  long result = KERNEL(writev, fd, message->msg_iov, message->msg_iovlen);
  end_haste(fd, mode);
  return result;
}

static long send_once(int fd, struct msghdr *message, int flags) {
  enum kind kind = kind_of(fd);
  flags |= MSG_DONTWAIT;
  if (kind == UDP_SOCKET) return send_udp(fd, message, flags);
  if (kind == LISTENER) return -EPIPE;
  return kind == STREAM ? send_stream(fd, message, flags)
                        : send_to_real_address(fd, message, flags);
}

long on_sendmsg(int fd, struct msghdr *message, int flags) {
  if (!is_socket(kind_of(fd)) || !message || message->msg_iovlen > UIO_MAXIOV) return forward();
  return transfer(send_once, fd, message, flags, POLLOUT, true);
}

long on_sendto(int fd, void *bytes, size_t count, int flags, void *to, socklen_t length) {
  struct iovec part = {bytes, count};
  struct msghdr message = message_of(&part, 1);
  message.msg_name = to;
  message.msg_namelen = length;
  return on_sendmsg(fd, &message, flags);
}

long on_sendmmsg(int fd, struct mmsghdr *messages, unsigned count, int flags) {
  if (!is_socket(kind_of(fd)) || !messages) return forward();
  unsigned done = 0;
  while (done < MIN(count, UIO_MAXIOV)) {
    struct msghdr *message = &messages[done].msg_hdr;
    long sent = message->msg_iovlen > UIO_MAXIOV ? -EMSGSIZE : on_sendmsg(fd, message, flags);
    if (sent < 0) return done ? done : sent;
    messages[done++].msg_len = sent;
    if ((size_t)sent < bytes_in(message)) break;
  }
  return done;
}

long on_writev(int fd, struct iovec *parts, int count) {
  enum kind kind = kind_of(fd);
  struct msghdr message = message_of(parts, count);
  if (count < 0 || count > UIO_MAXIOV || !parts) return forward();
  if (is_socket(kind)) return on_sendmsg(fd, &message, 0);
  if (kind == PIPE) return transfer(write_pipe, fd, &message, 0, POLLOUT, true);
  long written = forward();
  if (written > 0) note_written(fd);
  return written;
}

long on_write(int fd, void *bytes, size_t count) {
  return on_writev(fd, &(struct iovec){bytes, count}, 1);
}

long on_pwritev2(int fd, struct iovec *parts, int count, off_t at, long unused, int flags) {
  (void)unused;
  if (at != -1 || !can_block(fd)) return on_modify(fd);
  return flags ? -EOPNOTSUPP : on_writev(fd, parts, count);
}

/* ------------------------------------------------------------------ between two descriptors */

static long move_once(int in, int out) {
  long result = take_reset(out);
  if (result) return result;
  if (kind_of(out) == UDP_SOCKET) return refuse("sendfile or splice to UDP", EINVAL);
  if (kind_of(in) == RANDOM_DEVICE) return refuse("sendfile or splice of random bytes", EINVAL);
  int in_mode = begin_haste(in);
  int out_mode = begin_haste(out);
  result = forward();
  end_haste(out, out_mode);
  end_haste(in, in_mode);
  struct stream *stream = descriptor_of(out)->stream;
  /* The kernel may hold whole pages for a few bytes. */
  if (stream && result > 0) note_output(stream, SOCKET_BYTES);
  return as_read_of_stream(in, result);
}

/* Makes the caller's system call until that has moved some bytes. */
static long move(int in, int out, bool may_wait) {
  ns until = 0;
  long result;
  while ((result = move_once(in, out)) == -EAGAIN) {
    int flags = may_wait ? 0 : MSG_DONTWAIT;
    result = events_of(in, POLLIN, 0) ? await_descriptor(out, POLLOUT, flags, &until)
                                      : await_descriptor(in, POLLIN, flags, &until);
    if (result) return result;
  }
  if (result > 0) {
    note_progress();
    note_written(out);
  }
  return result;
}

long on_sendfile(int out, int in, off_t *at, size_t count) {
  enum { COUNT_ARGUMENT = 3 };
  (void)at;
  size_t done = 0;
  long result;
  while ((result = move(in, out, true)) > 0) {
    done += result;
    if (done == count || !is_socket(kind_of(out))) break;
    ME->call->arguments[COUNT_ARGUMENT] = count - done;
  }
  return done ? (long)done : result;
}

long on_splice(int in, off_t *in_at, int out, off_t *out_at, size_t count, int flags) {
  (void)in_at;
  (void)out_at;
  return count ? move(in, out, !(flags & SPLICE_F_NONBLOCK)) : forward();
}

long on_tee(int in, int out, size_t count, int flags) {
  return on_splice(in, NULL, out, NULL, count, flags);
}
