/*
 * The part of deterministic.c for --tcp: gives the server the connections of the log.
 * Segment.java has the protocol, and ServerStreams.java does the same for a Java service.
 *
 * The server's listener becomes a Unix socket, and the library is the other end of each connection.
 * TCP would hold bytes back by timers of the real clock. Here they are at the other end when the
 * write returns, so all that a step has caused is known when the server is at rest. The sockets'
 * names hold the addresses that the server is shown.
 */

enum { CONNECTIONS_MAX = 1024, EDGES_MAX = 1024 };
enum { WINDOW_PARCELS = 64, WINDOW_BYTES = 1 << 16, PARCEL_BYTES_MAX = 1280, UNCUT_BYTES_MAX = 1 << 14 };

/* Beyond so much output of one step, edges fetch it at their own pace. */
enum { STEP_BYTES_MAX = 1 << 20 };

/* The step that finds room for one parcel may make as many as a window's bytes need. */
enum { PARCELS_MAX = WINDOW_PARCELS + WINDOW_BYTES / PARCEL_BYTES_MAX + 1 };

/* The library's ends lie above the descriptors that select can take. */
enum { FIRST_END_FD = BELL_FD + 1, DESCRIPTORS_LEAST = 4 * CONNECTIONS_MAX };

/* Set on both ends, or a host's own default would decide when a writer has to wait. */
enum { SOCKET_BYTES = 1 << 16 };

#define SILENCE (30 * SECOND)

/* ----------------------------------------------------------------------------------- connections */

enum { OPEN = 0x10, DATA, CLOSE, BEAT, CUT };
enum { END = 1, CLOSED = 2, REFUSED = 4, AGAIN = 8, MAY_DIFFER = 16 };

/* Its numbers are big-endian. */
struct __attribute__((packed)) segment {
  uint8_t kind, flags;
  uint16_t edge;
  uint64_t stamp, connection, token, offset, parcel;
};

struct connection {
  uint8_t *output; /* the parcels that the client may lack, and then further bytes; null if the place is free */
  int fd;
  uint32_t client;
  uint16_t client_port, edge;
  uint64_t number, token, taken;
  uint64_t acknowledged, sent, parcels; /* numbers of parcels */
  unsigned parcel_bytes, output_bytes;
  uint8_t ending, told_ending; /* END and CLOSED: as they hold, and as parcels have said */
  uint32_t events;             /* those of epoll since the socket was last emptied */
  bool has_input_ended, owes_answer, may_differ;
  uint64_t stamp;
  struct parcel {
    uint16_t bytes;
    uint8_t flags;
  } window[PARCELS_MAX];
};

struct edge {
  uint64_t highest; /* no connection up to this number is opened any more */
  ns due;           /* its silence ends in two halves, so that one leap of the time does not */
  bool is_suspect;
};

/* Only the server's first process rests, so only that one has these. */
static struct connection connections[CONNECTIONS_MAX], *connections_end = connections;
static struct edge edges[EDGES_MAX];
static int edges_used, ends_fd = -1;

#define EACH_CONNECTION(each) \
  for (struct connection *each = connections; each < connections_end; each++) \
    if (each->output)

/* Moves a descriptor out of the server's way; -1 if there are too many. */
static int moved_aside(int fd) {
  int moved = fd < 0 ? -1 : fcntl(fd, F_DUPFD_CLOEXEC, FIRST_END_FD);
  REAL(close)(fd);
  return moved;
}

static void size_buffer(int fd) {
  must(REAL(setsockopt)(fd, SOL_SOCKET, SO_SNDBUF, &(int){SOCKET_BYTES}, sizeof(int)), "size a socket's buffer");
}

/* Null if the server has no listener, does not accept, or has too many connections. */
static struct connection *open_connection(uint16_t edge, uint64_t number) {
  const struct step *step = &server->given.step;
  struct connection *place = connections;
  while (place < connections_end && place->output) place++;
  if (ends_fd < 0) ends_fd = moved_aside(epoll_create1(0));
  if (place == connections + CONNECTIONS_MAX || ends_fd < 0 || !server->listener.unix_family) return NULL;
  struct socket_name name = server->listener;
  name.address = step->client, name.port = step->client_port, name.serial = step->number;
  int fd = moved_aside(socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0));
  if (fd < 0) return NULL;
  size_buffer(fd);
  must(REAL(bind)(fd, (struct sockaddr *)&name, sizeof name), "name a connection");
  if (REAL(connect)(fd, (struct sockaddr *)&server->listener, sizeof name) < 0) return REAL(close)(fd), NULL;
  struct epoll_event event = {EPOLLIN | EPOLLRDHUP | EPOLLET, {.ptr = place}};
  must(epoll_ctl(ends_fd, EPOLL_CTL_ADD, fd, &event), "watch a connection");
  uint8_t *output = mmap(NULL, WINDOW_BYTES, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  must(output == MAP_FAILED ? -1 : 0, "map memory");
  *place = (struct connection){output, fd, step->client, step->client_port, edge, number, .token = be64toh(step->number)};
  connections_end = MAX(connections_end, place + 1);
  return place;
}

static void drop(struct connection *connection) {
  REAL(close)(connection->fd);
  munmap(connection->output, WINDOW_BYTES);
  connection->output = NULL;
  while (connections_end > connections && !connections_end[-1].output) connections_end--;
}

/* A copy of the library's ends in a child would keep the connections open. */
static void leave_connections(void) {
  EACH_CONNECTION(each) drop(each);
  if (ends_fd >= 0) REAL(close)(ends_fd);
  ends_fd = -1;
}

static void report_segment(uint32_t client, uint16_t port, struct segment segment, const void *bytes, size_t count) {
  struct iovec parts[] = {{&segment, sizeof segment}, {(void *)bytes, count}};
  report_sent((struct report){.address = client, .port = port}, parts, sizeof segment + count);
}

/* Drops a connection, and tells its edge. */
static void reset(struct connection *of) {
  struct segment closed = {.kind = CLOSE, .edge = htons(of->edge), .connection = htobe64(of->number)};
  report_segment(of->client, of->client_port, closed, NULL, 0);
  drop(of);
}

/* -------------------------------------------------------------------------------- a step's segment */

static void acknowledge(struct connection *connection, uint64_t parcel) {
  unsigned bytes = 0;
  while (connection->acknowledged < MIN(parcel, connection->parcels)) {
    bytes += connection->window[++connection->acknowledged % PARCELS_MAX].bytes;
  }
  connection->parcel_bytes -= bytes;
  connection->output_bytes -= bytes;
  if (bytes) memmove(connection->output, connection->output + bytes, connection->output_bytes);
}

/* Takes what the socket has room for. What the server will never read counts as taken. */
static void take_input(struct connection *connection, const struct segment *segment, const uint8_t *bytes, size_t count) {
  if (be64toh(segment->offset) > connection->taken || connection->has_input_ended) return;
  uint64_t known = connection->taken - be64toh(segment->offset);
  if (known < count) {
    ssize_t sent = REAL(send)(connection->fd, bytes + known, count - known, MSG_NOSIGNAL);
    if (sent < 0 && (errno == EPIPE || errno == ECONNRESET)) sent = count - known;
    connection->taken += sent < 0 && errno == EAGAIN ? 0 : must(sent, "give the server its bytes");
  } else if (known == 0 && segment->flags & END) {
    shutdown(connection->fd, SHUT_WR);
    connection->taken++;
    connection->has_input_ended = true;
  }
}

static void answer_sender(const struct segment *to, uint8_t kind, uint8_t flags, uint64_t token) {
  uint64_t highest = edges[ntohs(to->edge)].highest;
  struct segment answer = {kind, flags, to->edge, to->stamp, to->connection, htobe64(token), htobe64(highest), 0};
  report_segment(server->given.step.client, server->given.step.client_port, answer, NULL, 0);
}

static void take_beat(const struct segment *beat) {
  uint64_t oldest = be64toh(server->given.step.number);
  EACH_CONNECTION(each) {
    if (each->edge != ntohs(beat->edge)) continue;
    /* The edge cannot know of a lost parcel that no other follows. */
    each->owes_answer = each->acknowledged < each->parcels;
    if (each->number < be64toh(beat->connection)) drop(each);
    else oldest = MIN(oldest, each->token);
  }
  answer_sender(beat, BEAT, 0, oldest);
}

static void take_for_connection(const struct segment *segment, bool is_new, const uint8_t *bytes, size_t count) {
  uint16_t edge = ntohs(segment->edge);
  uint64_t number = be64toh(segment->connection);
  struct connection *connection = is_new ? open_connection(edge, number) : NULL;
  EACH_CONNECTION(each) connection = each->number == number && each->edge == edge ? each : connection;
  if (connection && segment->kind == CLOSE) drop(connection), connection = NULL;
  if (!connection || (segment->kind == DATA && be64toh(segment->token) != connection->token)) {
    return answer_sender(segment, CLOSE, is_new ? REFUSED : 0, 0);
  }
  connection->owes_answer = true;
  connection->stamp = segment->stamp;
  connection->may_differ = segment->flags & MAY_DIFFER;
  if (segment->kind != DATA) return;
  acknowledge(connection, be64toh(segment->parcel));
  if (segment->flags & AGAIN) connection->sent = connection->acknowledged;
  take_input(connection, segment, bytes, count);
}

/* False if the step's request is no segment. */
static bool take_segment(void) {
  struct segment segment;
  if (server->given.step.port || !server->given.has_streams || server->request_bytes < sizeof segment) return false;
  memcpy(&segment, server->request, sizeof segment);
  uint64_t number = be64toh(segment.connection);
  if (segment.kind < OPEN || segment.kind > CUT || ntohs(segment.edge) >= EDGES_MAX || number > INT64_MAX) return false;
  if (segment.kind == CUT) {
    EACH_CONNECTION(each) reset(each);
    memset(edges, 0, sizeof edges);
    return true;
  }
  struct edge *edge = &edges[ntohs(segment.edge)];
  bool is_new = segment.kind == OPEN && number > edge->highest;
  *edge = (struct edge){MAX(edge->highest, number - (segment.kind == BEAT && number)), after(SILENCE / 2), false};
  edges_used = MAX(edges_used, ntohs(segment.edge) + 1);
  if (segment.kind == BEAT) {
    take_beat(&segment);
  } else {
    take_for_connection(&segment, is_new, server->request + sizeof segment, server->request_bytes - sizeof segment);
  }
  return true;
}

/* --------------------------------------------------------------------------------- a step's end */

/* Reads what the window has room for; true if there were bytes. */
static bool read_output(struct connection *from) {
  unsigned before = from->output_bytes;
  while (from->events && from->output_bytes < WINDOW_BYTES) {
    size_t room = WINDOW_BYTES - from->output_bytes;
    ssize_t got = REAL(recv)(from->fd, from->output + from->output_bytes, room, 0);
    bool has_ended = got == 0 || (got < 0 && errno == ECONNRESET);
    from->output_bytes += got < 0 && (has_ended || errno == EAGAIN) ? 0 : must(got, "read the server's bytes");
    if (has_ended) from->ending |= END | (from->events & EPOLLHUP ? CLOSED : 0);
    /* A short read has emptied the socket, but only the next one finds its end. */
    if (got <= 0 || ((size_t)got < room && from->events == EPOLLIN)) from->events = 0;
  }
  return from->output_bytes > before;
}

/* Call when the server is at rest; true if this may let it go on, because it can write or has lost connections. */
static bool tend_connections(void) {
  static struct epoll_event events[CONNECTIONS_MAX];
  bool has_changed = false;
  for (struct edge *edge = edges; edge < edges + edges_used; edge++) {
    if (edge->due > server->given.now) continue;
    EACH_CONNECTION(each) if (edge->is_suspect && edge == &edges[each->edge]) reset(each), has_changed = true;
    *edge = (struct edge){edge->highest, after(SILENCE / 2), true};
  }
  int ready = connections_end == connections ? 0 : must(REAL(epoll_wait)(ends_fd, events, CONNECTIONS_MAX, 0), "watch the connections");
  for (int i = 0; i < ready; i++) ((struct connection *)events[i].data.ptr)->events |= events[i].events;
  EACH_CONNECTION(each) if (each->parcels - each->acknowledged < WINDOW_PARCELS) has_changed |= read_output(each);
  return has_changed;
}

static void make_parcels(struct connection *of) {
  bool is_uncut = of->may_differ && of->output_bytes - of->parcel_bytes <= UNCUT_BYTES_MAX && of->output_bytes < WINDOW_BYTES;
  while (of->parcel_bytes < of->output_bytes || of->ending != of->told_ending) {
    unsigned bytes = MIN(of->output_bytes - of->parcel_bytes, (unsigned)(is_uncut ? UNCUT_BYTES_MAX : PARCEL_BYTES_MAX));
    of->parcel_bytes += bytes;
    of->told_ending = of->parcel_bytes == of->output_bytes ? of->ending : 0;
    of->window[++of->parcels % PARCELS_MAX] = (struct parcel){bytes, of->told_ending | (is_uncut ? MAY_DIFFER : 0)};
  }
}

/* Only a connection's last segment of a step answers, so that its edge waits for all. */
static void report_data(const struct connection *of, uint64_t number, struct parcel parcel, const uint8_t *bytes) {
  struct segment data = {DATA, parcel.flags, htons(of->edge), number == of->parcels ? of->stamp : 0,
                         htobe64(of->number), htobe64(of->token), htobe64(of->taken), htobe64(number)};
  report_segment(of->client, of->client_port, data, bytes, parcel.bytes);
}

/* Reports what the step has caused on each connection; returns when a step is next needed. */
static ns report_connections(void) {
  ns timer = NEVER;
  size_t step_bytes = 0;
  EACH_CONNECTION(each) {
    make_parcels(each);
    bool has_news = each->sent < each->parcels, sends = has_news && (step_bytes < STEP_BYTES_MAX || each->stamp);
    if (!sends && (has_news || each->owes_answer)) report_data(each, each->parcels, (struct parcel){0}, NULL);
    const uint8_t *bytes = each->output;
    for (uint64_t number = each->acknowledged + 1; sends && number <= each->parcels; number++) {
      struct parcel parcel = each->window[number % PARCELS_MAX];
      if (number > each->sent) report_data(each, number, parcel, bytes), step_bytes += parcel.bytes;
      bytes += parcel.bytes;
    }
    each->sent = each->parcels;
    each->owes_answer = each->may_differ = false;
    each->stamp = 0;
    timer = MIN(timer, edges[each->edge].due);
  }
  return timer;
}

/* ------------------------------------------------------------------------- what the server is shown */

static bool has_streams(void) { return is_on() && server->given.has_streams; }

static bool is_stream_name(const void *address, socklen_t length) {
  return address && length >= offsetof(struct socket_name, family) &&
         memcmp(address, &SOCKET_NAME, offsetof(struct socket_name, family)) == 0;
}

/* The family that a socket has for the server; 0 unless it stands in for one of TCP. */
static int stream_family(int fd) {
  struct socket_name name = {0};
  socklen_t length = sizeof name;
  int error = errno;
  if (has_streams()) REAL(getsockname)(fd, (struct sockaddr *)&name, &length);
  errno = error;
  return is_stream_name(&name, length) ? name.family : 0;
}

/* The library's ends count against the server's limit, which therefore stays high enough for both. */
OVERRIDE(int, setrlimit, int resource, const struct rlimit *wanted) {
  struct rlimit limit;
  if (resource != RLIMIT_NOFILE || !wanted || !has_streams() || getrlimit(RLIMIT_NOFILE, &limit) < 0) {
    return REAL(setrlimit)(resource, wanted);
  }
  rlim_t least = MIN(limit.rlim_max, (rlim_t)DESCRIPTORS_LEAST);
  return REAL(setrlimit)(resource, &(struct rlimit){MAX(wanted->rlim_cur, least), MAX(wanted->rlim_max, least)});
}

OVERRIDE(int, setrlimit64, int resource, const struct rlimit *wanted) { return own_setrlimit(resource, wanted); }

/* True for a socket of TCP that would take the service's connections at this address. */
static bool is_listener(int fd, const union address *address) {
  uint32_t ipv4 = ipv4_of(address);
  return has_turn() && has_streams() && address->four.sin_port == service_port &&
         option(fd, SOL_SOCKET, SO_PROTOCOL) == IPPROTO_TCP && !option(fd, IPPROTO_IPV6, IPV6_V6ONLY) &&
         (!ipv4 || ipv4 == server->given.step.host || ipv4 == server->given.service);
}

/* Puts a Unix socket in its place. Of several listeners, the last gets all connections. */
static int bind_listener(int fd, const union address *address) {
  struct socket_name name = SOCKET_NAME;
  name.family = address->any.sa_family, name.port = service_port, name.serial = server->listener.serial + 1;
  name.address = ipv4_of(address) ? server->given.service : 0;
  if (!server->is_bound && become_server() < 0) return -1;
  int own = socket(AF_UNIX, SOCK_STREAM | (fcntl(fd, F_GETFL) & O_NONBLOCK ? SOCK_NONBLOCK : 0), 0);
  if (own < 0) return -1;
  must(REAL(bind)(own, (struct sockaddr *)&name, sizeof name), "name the listener");
  must(dup3(own, fd, fcntl(fd, F_GETFD) & FD_CLOEXEC ? O_CLOEXEC : 0), "replace the listener");
  REAL(close)(own);
  server->listener = name;
  struct rlimit limit;
  return getrlimit(RLIMIT_NOFILE, &limit) < 0 ? -1 : own_setrlimit(RLIMIT_NOFILE, &limit);
}

/* TCP lets a client wait when the backlog is full, but a Unix socket would refuse it. */
OVERRIDE(int, listen, int fd, int backlog) { return REAL(listen)(fd, stream_family(fd) ? CONNECTIONS_MAX : backlog); }

/* Gives the caller an address as the kernel would, but in the place of a stream's name what that holds. */
static void show_address(const union address *found, socklen_t length, struct sockaddr *to, socklen_t *room) {
  union address shown = *found;
  if (is_stream_name(found, length)) {
    shown = (union address){.four = {.sin_family = found->name.family, .sin_port = found->name.port}};
    length = shown.any.sa_family == AF_INET ? sizeof shown.four : sizeof shown.six;
    memcpy(ipv4_place(&shown), &found->name.address, sizeof found->name.address);
    if (shown.any.sa_family == AF_INET6 && found->name.address) shown.six.sin6_addr.s6_addr32[2] = htonl(0xffff);
  }
  if (to && room) memcpy(to, &shown, MIN(*room, length)), *room = length;
}

static int accept_stream(int fd, struct sockaddr *peer, socklen_t *room, int flags) {
  union address found;
  socklen_t length = sizeof found;
  int accepted = REAL(accept4)(fd, &found.any, &length, flags);
  if (accepted >= 0 && is_stream_name(&found, length)) size_buffer(accepted);
  if (accepted >= 0) show_address(&found, length, peer, room);
  return accepted;
}

OVERRIDE(int, getpeername, int fd, struct sockaddr *peer, socklen_t *room) {
  union address found;
  socklen_t length = sizeof found;
  if (!has_streams() || REAL(getpeername)(fd, &found.any, &length) < 0) return REAL(getpeername)(fd, peer, room);
  return show_address(&found, length, peer, room), 0;
}

/* An accepted socket has the name of its listener, whose address may be the wildcard. */
static int name_stream(int fd, struct sockaddr *own, socklen_t *room) {
  union address found, peer;
  socklen_t length = sizeof found;
  if (REAL(getsockname)(fd, &found.any, &length) < 0) return -1;
  if (REAL(getpeername)(fd, &peer.any, &(socklen_t){sizeof peer}) == 0) found.name.address = server->given.service;
  return show_address(&found, length, own, room), 0;
}

/* The options of TCP and IP can be set on a stream, and are read as 0. */
static bool is_ignored_option(int fd, int level, int name) { return (level != SOL_SOCKET || name == SO_REUSEPORT) && stream_family(fd); }

OVERRIDE(int, getsockopt, int fd, int level, int name, void *value, socklen_t *length) {
  bool is_shown = level != SOL_SOCKET || name == SO_DOMAIN || name == SO_PROTOCOL;
  int family = is_shown && value && length ? stream_family(fd) : 0;
  if (!family) return REAL(getsockopt)(fd, level, name, value, length);
  int shown = level == IPPROTO_TCP && name == TCP_MAXSEG ? TCP_MSS_DEFAULT : 0;
  if (level == SOL_SOCKET) shown = name == SO_DOMAIN ? family : IPPROTO_TCP;
  if (level != IPPROTO_TCP || name != TCP_INFO) *length = level == IPPROTO_IP && name == IP_OPTIONS ? 0 : MIN(*length, sizeof shown);
  memset(value, 0, *length);
  memcpy(value, &shown, MIN(*length, sizeof shown));
  return 0;
}

/* -------------------------------------------------------------------------------- calls that block */

static bool may_block(int fd, int flags) { return !(flags & MSG_DONTWAIT) && !(fcntl(fd, F_GETFL) & O_NONBLOCK); }

/* As with TCP, the first write to a client that has gone raises no SIGPIPE. An option without effect remembers it. */
static ssize_t send_now(int fd, const struct msghdr *message, int flags) {
  ssize_t sent = REAL(sendmsg)(fd, message, flags | MSG_DONTWAIT | MSG_NOSIGNAL);
  if (sent >= 0 || errno != EPIPE) return sent;
  if (option(fd, SOL_SOCKET, SO_DONTROUTE)) return REAL(sendmsg)(fd, message, flags | MSG_DONTWAIT);
  REAL(setsockopt)(fd, SOL_SOCKET, SO_DONTROUTE, &(int){1}, sizeof(int));
  return fail(ECONNRESET);
}

/* Writes as the socket's mode says, but lets the others run while it would block. */
static ssize_t send_on_stream(int fd, const struct msghdr *message, int flags) {
  struct msghdr bare = {.msg_iov = message->msg_iov, .msg_iovlen = message->msg_iovlen};
  ssize_t sent = send_now(fd, &bare, flags);
  if (sent < 0 && errno != EAGAIN) return -1;
  size_t done = MAX(sent, 0), end = 0;
  for (const struct iovec *part = bare.msg_iov; part < bare.msg_iov + bare.msg_iovlen; part++) {
    for (end += part->iov_len; done < end; done += MAX(sent, 0)) {
      errno = EAGAIN;
      if (!may_block(fd, flags) || !await_ready(fd, POLLOUT, SO_SNDTIMEO)) return done ? (ssize_t)done : -1;
      struct iovec rest = {(char *)part->iov_base + part->iov_len - (end - done), end - done};
      sent = send_now(fd, &(struct msghdr){.msg_iov = &rest, .msg_iovlen = 1}, flags);
      if (sent < 0 && errno != EAGAIN) return done ? (ssize_t)done : -1;
    }
  }
  return done;
}

OVERRIDE(ssize_t, sendfile, int fd, int file, off_t *at, size_t count) {
  if (!has_turn() || !stream_family(fd) || !may_block(fd, 0)) return REAL(sendfile)(fd, file, at, count);
  size_t done = 0;
  ssize_t sent = -1;
  for (int mode = fcntl(fd, F_GETFL); (sent = -1, await_ready(fd, POLLOUT, SO_SNDTIMEO));) {
    fcntl(fd, F_SETFL, mode | O_NONBLOCK);
    sent = REAL(sendfile)(fd, file, at, count - done);
    fcntl(fd, F_SETFL, mode);
    if (sent <= 0 || (done += sent) == count) break;
  }
  return done ? (ssize_t)done : sent;
}

OVERRIDE(ssize_t, sendfile64, int fd, int file, off_t *at, size_t count) { return own_sendfile(fd, file, at, count); }

static ssize_t read_stream(void *fd, char *bytes, size_t count) { return own_read((intptr_t)fd, bytes, count); }

static ssize_t write_stream(void *fd, const char *bytes, size_t count) {
  ssize_t sent = write((intptr_t)fd, bytes, count);
  return MAX(sent, 0);
}

static int close_stream(void *fd) { return close((intptr_t)fd); }

/* A FILE of libc would read and write past the library, and block with the turn. */
OVERRIDE(FILE *, fdopen, int fd, const char *mode) {
  if (!stream_family(fd)) return REAL(fdopen)(fd, mode);
  FILE *file = fopencookie((void *)(intptr_t)fd, mode, (cookie_io_functions_t){read_stream, write_stream, NULL, close_stream});
  if (file) file->_fileno = fd;
  return file;
}
