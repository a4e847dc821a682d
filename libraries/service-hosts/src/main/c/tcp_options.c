/*
 * The options of listeners and connections. The client's switch runs the real TCP, so an option
 * that only tunes TCP is kept and shown again. An option that would change what the client or the
 * server reads, such as TLS in the kernel, is either done or refused.
 */
#include <netinet/tcp.h>

#include "calls.h"
#include "sockets.h"

enum { SEGMENT_BYTES = 1280 };

static const struct option {
  int level, name;
} TUNING[] = {
    {SOL_SOCKET, SO_REUSEPORT},
    {SOL_SOCKET, SO_REUSEADDR},
    {SOL_SOCKET, SO_KEEPALIVE},
    {SOL_SOCKET, SO_OOBINLINE},
    {SOL_SOCKET, SO_BROADCAST},
    {SOL_SOCKET, SO_DONTROUTE},
    {SOL_SOCKET, SO_SNDBUF},
    {SOL_SOCKET, SO_RCVBUF},
    {SOL_SOCKET, SO_PRIORITY},
    {SOL_SOCKET, SO_MARK},
    {IPPROTO_IP, IP_TOS},
    {IPPROTO_IP, IP_TTL},
    {IPPROTO_IP, IP_MTU_DISCOVER},
    {IPPROTO_IP, IP_FREEBIND},
    {IPPROTO_IPV6, IPV6_TCLASS},
    {IPPROTO_IPV6, IPV6_UNICAST_HOPS},
    {IPPROTO_TCP, TCP_NODELAY},
    {IPPROTO_TCP, TCP_CORK},
    {IPPROTO_TCP, TCP_QUICKACK},
    {IPPROTO_TCP, TCP_MAXSEG},
    {IPPROTO_TCP, TCP_KEEPIDLE},
    {IPPROTO_TCP, TCP_KEEPINTVL},
    {IPPROTO_TCP, TCP_KEEPCNT},
    {IPPROTO_TCP, TCP_SYNCNT},
    {IPPROTO_TCP, TCP_LINGER2},
    {IPPROTO_TCP, TCP_DEFER_ACCEPT},
    {IPPROTO_TCP, TCP_WINDOW_CLAMP},
    {IPPROTO_TCP, TCP_USER_TIMEOUT},
    {IPPROTO_TCP, TCP_FASTOPEN},
    {IPPROTO_TCP, TCP_NOTSENT_LOWAT},
};

_Static_assert(COUNT(TUNING) <= STREAM_OPTIONS_MAX, "a stream has room for its options");

/* -1 unless the option only tunes TCP. */
static int index_of(int level, int name) {
  for (size_t i = 0; i < COUNT(TUNING); i++) {
    if (TUNING[i].level == level && TUNING[i].name == name) return i;
  }
  return -1;
}

int kept_option(const struct stream *stream, int level, int name) {
  int index = index_of(level, name);
  return index < 0 ? 0 : stream->options[index];
}

/* The Unix socket itself keeps these. */
static bool is_kept_by_kernel(int level, int name) {
  return level == SOL_SOCKET && (name == SO_RCVTIMEO || name == SO_SNDTIMEO || name == SO_LINGER);
}

static bool has_zero_linger(int fd) {
  struct linger linger = {0};
  socklen_t length = sizeof linger;
  KERNEL(getsockopt, fd, SOL_SOCKET, SO_LINGER, &linger, &length);
  return linger.l_onoff && linger.l_linger == 0;
}

/* The listener lacks these, although the kernel has accepted them before the bind. */
static void name_lost_options(int fd) {
  static const struct {
    int level, name, usual;
    const char *what;
  } lost[] = {
      {SOL_SOCKET, SO_RCVLOWAT, 1, "SO_RCVLOWAT on its listener"},
      {SOL_SOCKET, SO_TIMESTAMP, 0, "SO_TIMESTAMP on its listener"},
      {SOL_SOCKET, SO_TIMESTAMPNS, 0, "SO_TIMESTAMPNS on its listener"},
      {SOL_SOCKET, SO_TIMESTAMPING, 0, "SO_TIMESTAMPING on its listener"},
      {SOL_SOCKET, SO_ZEROCOPY, 0, "SO_ZEROCOPY on its listener"},
      {IPPROTO_TCP, TCP_INQ, 0, "TCP_INQ on its listener"},
      {IPPROTO_TCP, TCP_SAVE_SYN, 0, "TCP_SAVE_SYN on its listener"},
  };
  for (size_t i = 0; i < COUNT(lost); i++) {
    if (option_of(fd, lost[i].level, lost[i].name) > lost[i].usual) not_covered(lost[i].what);
  }
  socklen_t instructions = 0;
  KERNEL(getsockopt, fd, SOL_SOCKET, SO_GET_FILTER, NULL, &instructions);
  if (instructions) not_covered("a filter on its listener");
}

void keep_options(struct stream *stream, int fd) {
  name_lost_options(fd);
  for (size_t i = 0; i < COUNT(TUNING); i++) {
    stream->options[i] = option_of(fd, TUNING[i].level, TUNING[i].name);
  }
  stream->resets_on_close = has_zero_linger(fd);
}

void copy_timeouts(int from, int to) {
  static const int names[] = {SO_RCVTIMEO, SO_SNDTIMEO, SO_LINGER};
  for (size_t i = 0; i < COUNT(names); i++) {
    struct timeval value = {0}; /* It also has room for a struct linger. */
    socklen_t length = sizeof value;
    KERNEL(getsockopt, from, SOL_SOCKET, names[i], &value, &length);
    if (timerisset(&value)) KERNEL(setsockopt, to, SOL_SOCKET, names[i], &value, length);
  }
}

/* True if a new socket has this value already. */
static bool is_usual(int trial, int level, int name, const void *value, socklen_t length) {
  int usual = 0;
  socklen_t bytes = sizeof usual;
  return KERNEL(getsockopt, trial, level, name, &usual, &bytes) == 0 && value &&
         bytes == sizeof usual && length == bytes && memcmp(value, &usual, bytes) == 0;
}

/*
 * True for socket options that affect only bind(2) or the host's local TCP stack. Clients cannot
 * notice such options, so the server may set them.
 */
static bool is_for_host(int level, int name) {
  if (level == SOL_SOCKET) {
    return name == SO_BINDTODEVICE || name == SO_BINDTOIFINDEX || name == SO_SNDBUFFORCE ||
           name == SO_RCVBUFFORCE || name == SO_INCOMING_CPU || name == SO_BUSY_POLL ||
           name == SO_DEBUG;
  }
  if (level == IPPROTO_IP) {
    return name == IP_TRANSPARENT || name == IP_BIND_ADDRESS_NO_PORT || name == IP_RECVERR ||
           name == IP_PKTINFO || name == IP_RECVTOS || name == IP_MULTICAST_ALL;
  }
  if (level == IPPROTO_TCP)
    return name == TCP_CONGESTION || name == TCP_FASTOPEN_CONNECT || name == TCP_FASTOPEN_KEY;
  return level == IPPROTO_IPV6;
}

long set_early_option(int fd, int level, int name, const void *value, socklen_t length) {
  bool is_honoured = index_of(level, name) >= 0 || is_kept_by_kernel(level, name) ||
                     is_for_host(level, name) || is_usual(fd, level, name, value, length);
  return is_honoured ? forward() : refuse_option(level, name);
}

/* A new TCP socket of the kernel checks the value, and says what becomes of it. */
long set_stream_option(int fd, int level, int name, const void *value, socklen_t length) {
  struct stream *stream = descriptor_of(fd)->stream;
  if (is_kept_by_kernel(level, name)) {
    long error = forward();
    stream->resets_on_close = has_zero_linger(fd);
    return error;
  }
  if (level == IPPROTO_IPV6 && stream->family != AF_INET6) return -ENOPROTOOPT;
  long trial = KERNEL(socket, stream->family, SOCK_STREAM);
  if (trial < 0) return -ENOBUFS;
  int index = index_of(level, name);
  long error = 0;
  if (index >= 0) {
    error = KERNEL(setsockopt, trial, level, name, value, length);
    if (!error) stream->options[index] = option_of(trial, level, name);
  } else if (!is_usual(trial, level, name, value, length)) {
    error = refuse_option(level, name);
  }
  KERNEL(close, trial);
  return error;
}

static long show(const void *shown, size_t bytes, void *value, socklen_t *room) {
  *room = MIN(*room, bytes);
  memcpy(value, shown, *room);
  return 0;
}

static long show_number(int number, void *value, socklen_t *room) {
  return show(&number, sizeof number, value, room);
}

/* An option that cannot be set has the value of a new socket. */
static long show_usual(const struct stream *stream, int level, int name, void *value,
                       socklen_t *room) {
  long trial = KERNEL(socket, stream->family, SOCK_STREAM);
  if (trial < 0) return -ENOBUFS;
  long error = KERNEL(getsockopt, trial, level, name, value, room);
  KERNEL(close, trial);
  return error;
}

static uint8_t state_of(const struct stream *stream) {
  if (stream->is_listener) return stream->is_listening ? TCP_LISTEN : TCP_CLOSE;
  if (stream->is_broken || (stream->has_input_ended && stream->has_output_ended)) return TCP_CLOSE;
  if (stream->has_input_ended) return TCP_CLOSE_WAIT;
  return stream->has_output_ended ? TCP_FIN_WAIT2 : TCP_ESTABLISHED;
}

static long get_socket_option(int fd, int name, void *value, socklen_t *room) {
  const struct stream *stream = descriptor_of(fd)->stream;
  switch (name) {
    case SO_DOMAIN:
      return show_number(stream->family, value, room);
    case SO_PROTOCOL:
      return show_number(IPPROTO_TCP, value, room);
    case SO_ACCEPTCONN:
      return show_number(stream->is_listening, value, room);
    case SO_ERROR:
      return show_number(-take_reset(fd), value, room);
    case SO_PEERCRED:
      return show(&(struct ucred){0, -1, -1}, sizeof(struct ucred), value, room);
    case SO_COOKIE:
      return refuse("SO_COOKIE", ENOPROTOOPT);
    default:
      return show_usual(stream, SOL_SOCKET, name, value, room);
  }
}

long get_stream_option(int fd, int level, int name, void *value, socklen_t *room) {
  const struct stream *stream = descriptor_of(fd)->stream;
  int index = index_of(level, name);
  if (!value || !room) return -EFAULT;
  if (level == IPPROTO_IPV6 && stream->family != AF_INET6) return -EOPNOTSUPP;
  if (is_kept_by_kernel(level, name)) return forward();
  if (index >= 0) return show_number(stream->options[index], value, room);
  if (level == SOL_SOCKET) return get_socket_option(fd, name, value, room);
  if (level == IPPROTO_IPV6 && name == IPV6_V6ONLY) return show_number(false, value, room);
  if (level != IPPROTO_TCP || name != TCP_INFO) return show_usual(stream, level, name, value, room);
  struct tcp_info shown = {
      .tcpi_state = state_of(stream), .tcpi_snd_mss = SEGMENT_BYTES, .tcpi_rcv_mss = SEGMENT_BYTES};
  return show(&shown, sizeof shown, value, room);
}
