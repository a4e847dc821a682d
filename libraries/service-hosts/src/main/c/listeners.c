/* Init's ends of the server's listeners, through which it passes new connections; see tcp.c. */
#include "calls.h"
#include "init.h"
#include "sockets.h"

/* A listener's queue has room for all the connections of a service. */
enum { LISTENERS_MAX = 256, QUEUE_BYTES = 4 << 20 };

static struct pollfd ends[LISTENERS_MAX];
static struct stream *listeners[LISTENERS_MAX];
static size_t count;

static void forget_closed_listeners(void) {
  size_t kept = 0;
  real_poll(ends, count, 0);
  for (size_t i = 0; i < count; i++) {
    if (ends[i].revents & POLLHUP) {
      KERNEL(close, ends[i].fd);
      listeners[i]->is_live = false;
    } else {
      ends[kept] = ends[i];
      listeners[kept++] = listeners[i];
    }
  }
  count = kept;
}

static bool both_have(const struct stream *one, const struct stream *other, int option) {
  return kept_option(one, SOL_SOCKET, option) && kept_option(other, SOL_SOCKET, option);
}

/* The rules of socket(7). */
static bool is_port_free_for(const struct stream *stream) {
  forget_closed_listeners();
  for (size_t i = 0; i < count; i++) {
    const struct stream *other = listeners[i];
    if (!stream->is_service || !other->is_service) continue;
    if (other == stream || both_have(stream, other, SO_REUSEPORT)) continue;
    if (other->is_listening || !both_have(stream, other, SO_REUSEADDR)) return false;
  }
  return true;
}

static long adopt(const struct offer *offer) {
  if (!is_port_free_for(offer->stream)) return -EADDRINUSE;
  if (offer->fd < 0) {
    offer->stream->is_listening = true;
    return 0;
  }
  if (count == LISTENERS_MAX) return refuse("a further listener", ENOBUFS);
  long process = must(KERNEL(pidfd_open, offer->process), "find the server's process");
  int fd = must(KERNEL(pidfd_getfd, process, offer->fd),
                "take the listener by pidfd_getfd (Docker needs --cap-add SYS_PTRACE)");
  KERNEL(close, process);
  /* Only root can exceed the machine's limit, whose default has room for about 500 connections. */
  long error = set_option(fd, SOL_SOCKET, SO_SNDBUFFORCE, QUEUE_BYTES);
  if (error && server->is_piped) error = set_option(fd, SOL_SOCKET, SO_SNDBUF, QUEUE_BYTES);
  must(error, "size the listener's queue");
  offer->stream->is_live = true;
  ends[count] = (struct pollfd){fd, 0, 0};
  listeners[count++] = offer->stream;
  return 0;
}

void adopt_listener(void) {
  server->offer.result = adopt(&server->offer);
  server->offer.stream = NULL;
}

/* Listeners that share the port take turns. Returns -1 if none listens. */
static int next_listener(void) {
  static size_t turn;
  forget_closed_listeners();
  for (size_t tries = 0; tries < count; tries++) {
    size_t index = turn++ % count;
    if (listeners[index]->is_listening && listeners[index]->is_service) return index;
  }
  return -1;
}

static bool pass(int fd, const struct stream *stream, int listener) {
  _Alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof fd)] = {0};
  uint32_t index = stream - server->streams;
  struct iovec part = {&index, sizeof index};
  struct msghdr message = {NULL, 0, &part, 1, control, sizeof control, 0};
  struct cmsghdr *rights = (struct cmsghdr *)control;
  *rights = (struct cmsghdr){CMSG_LEN(sizeof fd), SOL_SOCKET, SCM_RIGHTS};
  memcpy(control + CMSG_LEN(0), &fd, sizeof fd);
  return KERNEL(sendmsg, listener, &message, MSG_DONTWAIT | MSG_NOSIGNAL) > 0;
}

int connect_to_server(struct stream **made) {
  int listener = next_listener();
  if (listener < 0) return -1;
  int pair[2];
  must(KERNEL(socketpair, AF_UNIX, SOCK_STREAM, 0, pair), "make a connection");
  for (size_t i = 0; i < COUNT(pair); i++) {
    must(set_option(pair[i], SOL_SOCKET, SO_SNDBUF, SOCKET_BYTES), "size a socket's buffer");
  }
  struct stream shown = {.resets_on_close = listeners[listener]->resets_on_close,
                         .family = listeners[listener]->family,
                         .client_port = server->step.client_port,
                         .address = server->service,
                         .client = server->step.client};
  memcpy(shown.options, listeners[listener]->options, sizeof shown.options);
  struct stream *stream = attach_stream(pair[1], shown);
  stream->is_live = pass(pair[1], stream, ends[listener].fd);
  KERNEL(close, pair[1]);
  if (!stream->is_live) KERNEL(close, pair[0]);
  *made = stream;
  return stream->is_live ? pair[0] : -1;
}
