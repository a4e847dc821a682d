/*
 * The server's side of its TCP connections. TCP would hold bytes back by timers of the real clock,
 * so Unix sockets stand in: their bytes are at the other end when the write returns. Init has the
 * other ends (streams.c). No socket has a name, so nobody else can connect.
 *
 * A listener is one end of a socket pair too. Init passes each new connection through it, with the
 * index of the struct stream that holds the addresses and options which the server is shown.
 */
#include "calls.h"
#include "scheduler.h"
#include "sockets.h"

/* About the memory that the kernel takes for one write to a Unix socket, beside its bytes. */
enum { WRITE_BYTES = 1024 };

/* The latest sockets that the process has given to epoll. One of them may become a listener. */
static struct registration {
  int epoll, fd;
  struct epoll_event event;
} registrations[16];
static unsigned registration_count;

/* ------------------------------------------------------------------------------------ streams */

/* The place of a stream that has ended is taken as late as possible. */
struct stream *attach_stream(int fd, struct stream stream) {
  while (server->streams[server->next_stream % STREAMS_MAX].is_live) server->next_stream++;
  stream.mark = MARK_MIN + server->next_stream++ % MARK_MIN;
  must(set_option(fd, SOL_SOCKET, MARK_OPTION, stream.mark), "mark a socket");
  server->streams[stream.mark % STREAMS_MAX] = stream;
  return &server->streams[stream.mark % STREAMS_MAX];
}

/* A connection whose place was taken has long been broken. */
struct stream *find_stream(int fd) {
  int mark = option_of(fd, SOL_SOCKET, MARK_OPTION);
  if (mark < MARK_MIN) return NULL;
  struct stream *stream = &server->streams[mark % STREAMS_MAX];
  if (stream->mark == mark) return stream;
  return attach_stream(fd,
                       (struct stream){.is_broken = true, .has_error = true, .family = AF_INET});
}

long name_stream(const struct stream *stream, bool is_peer, void *to, socklen_t *room) {
  if (is_peer && (stream->is_listener || stream->is_broken)) return -ENOTCONN;
  uint32_t ipv4 = is_peer ? stream->client : stream->address;
  uint16_t port = is_peer ? stream->client_port : server->service_port;
  union address shown = address_of(stream->family, ipv4, port);
  return show_address(&shown, to, room);
}

/* ---------------------------------------------------------------------------------- listeners */

void remember_registration(int epoll, int fd, const struct epoll_event *event) {
  struct registration *place = NULL;
  for (struct registration *each = registrations; each < registrations + COUNT(registrations);
       each++) {
    if (each->epoll == epoll && each->fd == fd) place = each;
  }
  if (!place) place = &registrations[registration_count++ % COUNT(registrations)];
  *place = (struct registration){epoll, fd, *event};
}

/* Epoll knows a socket and not its number, so the new one must be registered again. */
static void replace_socket(int fd, int replacement) {
  bool was_registered[COUNT(registrations)];
  for (size_t i = 0; i < COUNT(registrations); i++) {
    was_registered[i] = registrations[i].fd == fd &&
                        KERNEL(epoll_ctl, registrations[i].epoll, EPOLL_CTL_DEL, fd) == 0;
  }
  int flags = KERNEL(fcntl, fd, F_GETFD) & FD_CLOEXEC ? O_CLOEXEC : 0;
  must(KERNEL(dup3, replacement, fd, flags), "replace the listener");
  forget_descriptor(fd);
  for (size_t i = 0; i < COUNT(registrations); i++) {
    if (!was_registered[i]) continue;
    must(KERNEL(epoll_ctl, registrations[i].epoll, EPOLL_CTL_ADD, fd, &registrations[i].event),
         "give the listener to epoll");
  }
}

/* The process may have made copies of the descriptor before its bind. */
static void replace_copies(int fd, int replacement) {
  struct file_id socket = descriptor_of(fd)->file;
  long mode = KERNEL(fcntl, fd, F_GETFL);
  KERNEL(fcntl, replacement, F_SETFL, mode);
  copy_timeouts(fd, replacement);
  for (int each = 0; each < fd + FD_SETSIZE; each++) {
    struct stat file;
    if (KERNEL(fstat, each, &file) < 0) continue;
    if (file.st_dev == socket.device && file.st_ino == socket.inode) {
      replace_socket(each, replacement);
    }
  }
}

bool is_for_service(int fd, const union address *address) {
  uint32_t ipv4 = ipv4_of(address);
  return address->four.sin_port == server->service_port &&
         option_of(fd, SOL_SOCKET, SO_PROTOCOL) == IPPROTO_TCP &&
         option_of(fd, SOL_SOCKET, SO_DOMAIN) == address->any.sa_family &&
         !option_of(fd, IPPROTO_IPV6, IPV6_V6ONLY) &&
         (!ipv4 || ipv4 == server->first_host || ipv4 == server->service);
}

/* A listener is never writable, so its buffer is filled with bytes that nobody reads. */
static void make_unwritable(int fd) {
  set_option(fd, SOL_SOCKET, SO_SNDBUF, 0);
  while (KERNEL(sendto, fd, "", 1, MSG_DONTWAIT) > 0) continue;
}

long offer_listener(struct stream *stream, int fd) {
  server->offer = (struct offer){stream, ME->process->id, fd, 0};
  call_init();
  return server->offer.result;
}

long bind_listener(int fd, const union address *address, bool is_service) {
  int ends[2];
  long error = KERNEL(socketpair, AF_UNIX, SOCK_STREAM, 0, ends);
  if (error) return error;
  struct stream listener = {.is_listener = true,
                            .is_service = is_service,
                            .family = address->any.sa_family,
                            .address = ipv4_of(address) ? server->service : 0};
  keep_options(&listener, fd);
  struct stream *stream = attach_stream(ends[0], listener);
  make_unwritable(ends[0]);
  error = offer_listener(stream, ends[1]);
  if (!error) {
    replace_copies(fd, ends[0]);
    if (is_service) become_binder();
  }
  KERNEL(close, ends[0]);
  KERNEL(close, ends[1]);
  return error;
}

/* Returns the next connection's descriptor, and leaves the connection in the queue. */
static long peek_at_connection(int listener, uint32_t *index, int flags) {
  _Alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof(int))];
  struct iovec part = {index, sizeof *index};
  struct msghdr message = {NULL, 0, &part, 1, control, sizeof control, 0};
  long got = KERNEL(recvmsg, listener, &message, flags | MSG_PEEK | MSG_DONTWAIT);
  if (got <= 0) return got < 0 ? got : -EINVAL;
  const struct cmsghdr *rights = CMSG_FIRSTHDR(&message);
  if (!rights) return -EMFILE;
  int fd;
  memcpy(&fd, CMSG_DATA(rights), sizeof fd);
  return fd;
}

long accept_stream(int listener, void *peer, socklen_t *room, int flags) {
  if (flags & ~(SOCK_NONBLOCK | SOCK_CLOEXEC)) return -EINVAL;
  if (!descriptor_of(listener)->stream->is_listening) return -EINVAL;
  uint32_t index = 0;
  long fd = peek_at_connection(listener, &index, flags & SOCK_CLOEXEC ? MSG_CMSG_CLOEXEC : 0);
  if (fd < 0) return fd;
  KERNEL(recvfrom, listener, &index, sizeof index, MSG_DONTWAIT);
  if (flags & SOCK_NONBLOCK) KERNEL(fcntl, fd, F_SETFL, O_NONBLOCK);
  copy_timeouts(listener, fd);
  struct stream *stream = &server->streams[index % STREAMS_MAX];
  stream->is_accepted = true;
  stream->user = ME->process->id;
  stream->user_fd = fd;
  /* Linux also names the peer of a connection that was reset in the queue. */
  struct stream shown = *stream;
  shown.is_broken = false;
  if (peer) name_stream(&shown, true, peer, room);
  ME->effort.polls = 0;
  return fd;
}

/* -------------------------------------------------------------------------------------- bytes */

/* As with TCP, one call gets the error of a reset, and later ones find the connection ended. */
long take_reset(int fd) {
  struct stream *stream = descriptor_of(fd)->stream;
  if (!stream || !stream->is_broken) return 0;
  bool has_error = stream->has_error;
  stream->has_error = false;
  option_of(fd, SOL_SOCKET, SO_ERROR); /* That clears the Unix socket's own error. */
  return has_error ? -ECONNRESET : 0;
}

long as_read_of_stream(int fd, long result) {
  struct stream *stream = descriptor_of(fd)->stream;
  if (!stream || (result != 0 && result != -ECONNRESET)) return result;
  return stream->has_input_ended ? 0 : take_reset(fd);
}

long receive_stream(int fd, struct msghdr *message, int flags) {
  if (flags & MSG_OOB) return -EINVAL;
  if (flags & MSG_ERRQUEUE) return -EAGAIN;
  if (flags & MSG_TRUNC) return refuse("MSG_TRUNC on a connection", EOPNOTSUPP);
  long got = KERNEL(recvmsg, fd, message, flags);
  if (got >= 0) message->msg_namelen = 0;
  return got == 0 && !bytes_in(message) ? 0 : as_read_of_stream(fd, got);
}

void note_output(struct stream *stream, size_t bytes) {
  stream->written += WRITE_BYTES + 2 * bytes;
  stream->has_written_after_end = stream->has_input_ended;
}

long send_stream(int fd, struct msghdr *message, int flags) {
  if (flags & MSG_OOB) return refuse("urgent data", EOPNOTSUPP);
  struct stream *stream = descriptor_of(fd)->stream;
  struct msghdr bare = {.msg_iov = message->msg_iov, .msg_iovlen = message->msg_iovlen};
  long result = take_controls(message, NULL);
  if (!result) result = take_reset(fd);
  if (!result) result = KERNEL(sendmsg, fd, &bare, flags);
  if (result > 0) note_output(stream, result);
  return result;
}
