/*
 * Init's side of the connections: it gives the server the bytes of the log's segments, and reports
 * what the server has written. Segment.java has the protocol, and ServerStreams.java does the same
 * for a Java service.
 */
#include <sys/mman.h>

#include "bypass.h"
#include "init.h"
#include "sockets.h"

enum { CONNECTIONS_MAX = 1024 };
enum { WINDOW_PARCELS = 64, WINDOW_BYTES = 1 << 16 };
enum { PARCEL_BYTES_MAX = 1280, UNCUT_BYTES_MAX = 1 << 14 };

/* Beyond so much output of one step, edges fetch it at their own pace. */
enum { STEP_BYTES_MAX = 1 << 20 };

/* The step that finds room for one parcel may make as many as a window's bytes need. */
enum { PARCELS_MAX = WINDOW_PARCELS + WINDOW_BYTES / PARCEL_BYTES_MAX + 1 };

/* A Unix socket is writable while its unread bytes take at most this much memory. */
enum { WRITABLE_BYTES = SOCKET_BYTES / 2 };

/* An edge that is silent for so long loses its connections. */
#define SILENCE (30 * SECOND)

struct connection {
  /* The parcels that the client may lack, and then further bytes; null if the place is free. */
  uint8_t *output;
  int fd;
  struct stream *stream;
  uint32_t client;
  uint16_t client_port, edge;
  uint64_t number, token, taken, stamp;
  uint64_t acknowledged, sent, parcels; /* numbers of parcels */
  unsigned parcel_bytes, output_bytes;
  uint8_t ending, told_ending; /* END, CLOSED and RESET: as they hold, and as parcels have said */
  uint32_t events;             /* those of epoll since the socket was last emptied */
  bool owes_answer, may_differ;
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

static struct connection connections[CONNECTIONS_MAX], *connections_end = connections;
static struct edge edges[EDGES_MAX];
static int edges_used, epoll = -1;

/* How many segments the present step has brought. */
static unsigned step_segments;

#define EACH_CONNECTION(each)                                                 \
  for (struct connection *each = connections; each < connections_end; each++) \
    if (each->output)

/* -------------------------------------------------------------------------------- connections */

/* Null if the server has no listener, or has too many connections. */
static struct connection *open_connection(uint16_t edge, uint64_t number) {
  struct connection *place = connections;
  while (place < connections_end && place->output) place++;
  struct stream *stream = NULL;
  int fd = place < connections + CONNECTIONS_MAX ? connect_to_server(&stream) : -1;
  if (fd < 0) return NULL;
  if (epoll < 0) epoll = must(KERNEL(epoll_create1), "watch the connections");
  struct epoll_event event = {EPOLLIN | EPOLLRDHUP | EPOLLET, {.ptr = place}};
  must(KERNEL(epoll_ctl, epoll, EPOLL_CTL_ADD, fd, &event), "watch a connection");
  long output =
      KERNEL(mmap, NULL, WINDOW_BYTES, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1);
  *place = (struct connection){.output = (uint8_t *)must(output, "map memory"),
                               .fd = fd,
                               .stream = stream,
                               .client = server->step.client,
                               .client_port = server->step.client_port,
                               .edge = edge,
                               .number = number,
                               .token = be64toh(server->step.number)};
  connections_end = MAX(connections_end, place + 1);
  return place;
}

/*
 * A Unix socket shows POLLERR if its other end is closed with unread bytes. So init borrows the
 * server's end, and writes a byte to itself.
 */
static void prepare_error(const struct stream *stream) {
  long process = KERNEL(pidfd_open, stream->user);
  long fd = KERNEL(pidfd_getfd, process, stream->user_fd);
  if (option_of(fd, SOL_SOCKET, MARK_OPTION) == stream->mark) {
    KERNEL(sendto, fd, "", 1, MSG_DONTWAIT | MSG_NOSIGNAL);
  }
  KERNEL(close, fd);
  KERNEL(close, process);
}

/*
 * For the server, the client has reset the connection. As with TCP, a server that has written
 * after the client's end gets EPIPE and its signal in the place of ECONNRESET.
 */
static void drop(struct connection *connection) {
  struct stream *stream = connection->stream;
  if (stream->input.bytes) spill_input();
  stream->is_broken = true;
  stream->has_error =
      !stream->has_input_ended || !(stream->has_output_ended || stream->has_written_after_end);
  if (!(connection->ending & CLOSED)) prepare_error(stream);
  stream->is_live = false;
  KERNEL(close, connection->fd);
  KERNEL(munmap, connection->output, WINDOW_BYTES);
  connection->output = NULL;
  while (connections_end > connections && !connections_end[-1].output) connections_end--;
}

/* Drops a connection, and tells its edge. */
static void reset(struct connection *connection) {
  struct segment closed = {
      .kind = CLOSE, .edge = htons(connection->edge), .connection = htobe64(connection->number)};
  report_segment(connection->client, connection->client_port, closed, NULL, 0);
  drop(connection);
}

/* --------------------------------------------------------------------------- a step's segment */

static void acknowledge(struct connection *connection, uint64_t parcel) {
  unsigned bytes = 0;
  while (connection->acknowledged < MIN(parcel, connection->parcels)) {
    connection->acknowledged++;
    bytes += connection->window[connection->acknowledged % PARCELS_MAX].bytes;
  }
  connection->parcel_bytes -= bytes;
  connection->output_bytes -= bytes;
  if (bytes) memmove(connection->output, connection->output + bytes, connection->output_bytes);
}

/* Takes what the socket has room for. What the server will never read counts as taken. */
static void take_input(struct connection *connection, const struct segment *segment,
                       struct iovec input) {
  const uint8_t *bytes = input.iov_base;
  size_t count = input.iov_len;
  if (be64toh(segment->offset) > connection->taken || connection->stream->has_input_ended) return;
  uint64_t known = connection->taken - be64toh(segment->offset);
  if (known < count) {
    long sent = give_input(connection->stream, connection->fd, bytes + known, count - known);
    if (sent == -EPIPE || sent == -ECONNRESET) sent = count - known;
    if (sent != -EAGAIN) connection->taken += must(sent, "give the server its bytes");
  } else if (known == 0 && segment->flags & END) {
    if (connection->stream->input.bytes) spill_input();
    KERNEL(shutdown, connection->fd, SHUT_WR);
    connection->taken++;
    connection->stream->has_input_ended = true;
  }
}

static void answer_sender(const struct segment *to, uint8_t kind, uint8_t flags, uint64_t token) {
  struct segment answer = {.kind = kind,
                           .flags = flags,
                           .edge = to->edge,
                           .stamp = to->stamp,
                           .connection = to->connection,
                           .token = htobe64(token),
                           .offset = htobe64(edges[ntohs(to->edge)].highest)};
  report_segment(server->step.client, server->step.client_port, answer, NULL, 0);
}

static void take_beat(const struct segment *beat) {
  uint64_t oldest = be64toh(server->step.number);
  EACH_CONNECTION (each) {
    if (each->edge != ntohs(beat->edge)) continue;
    /* The edge cannot know of a lost parcel that no other follows. */
    each->owes_answer = each->acknowledged < each->parcels;
    if (each->number < be64toh(beat->connection)) {
      drop(each);
    } else {
      oldest = MIN(oldest, each->token);
    }
  }
  answer_sender(beat, BEAT, 0, oldest);
}

static struct connection *find_connection(uint16_t edge, uint64_t number) {
  EACH_CONNECTION (each) {
    if (each->number == number && each->edge == edge) return each;
  }
  return NULL;
}

static void take_for_connection(const struct segment *segment, struct iovec input, bool is_new) {
  uint16_t edge = ntohs(segment->edge);
  uint64_t number = be64toh(segment->connection);
  struct connection *connection =
      is_new ? open_connection(edge, number) : find_connection(edge, number);
  if (connection && segment->kind == CLOSE) {
    drop(connection);
    connection = NULL;
  }
  if (!connection || (segment->kind == DATA && be64toh(segment->token) != connection->token)) {
    answer_sender(segment, CLOSE, is_new ? REFUSED : 0, 0);
    return;
  }
  connection->owes_answer = true;
  connection->stamp = segment->stamp;
  connection->may_differ = segment->flags & MAY_DIFFER;
  if (segment->kind != DATA) return;
  acknowledge(connection, be64toh(segment->parcel));
  if (segment->flags & AGAIN) connection->sent = connection->acknowledged;
  take_input(connection, segment, input);
}

static void take_segment(const struct segment *segment, struct iovec input) {
  step_segments++;
  if (segment->kind == CUT) {
    EACH_CONNECTION (each) reset(each);
    memset(edges, 0, sizeof edges);
    return;
  }
  uint64_t number = be64toh(segment->connection);
  struct edge *edge = &edges[ntohs(segment->edge)];
  bool is_new = segment->kind == OPEN && number > edge->highest;
  uint64_t used = segment->kind == BEAT && number > 0 ? number - 1 : number;
  *edge = (struct edge){MAX(edge->highest, used), after(SILENCE / 2), false};
  edges_used = MAX(edges_used, ntohs(segment->edge) + 1);
  if (segment->kind == BEAT) {
    take_beat(segment);
  } else {
    take_for_connection(segment, input, is_new);
  }
}

bool take_segments(void) {
  struct segment segment;
  if (server->step.port || !server->has_streams) return false;
  if (take_joined(take_segment)) return true;
  if (request.iov_len < sizeof segment) return false;
  memcpy(&segment, request.iov_base, sizeof segment);
  if (segment.kind < OPEN || segment.kind > CUT) return false;
  if (ntohs(segment.edge) >= EDGES_MAX) return false;
  if (be64toh(segment.connection | segment.offset | segment.parcel) > INT64_MAX) return false;
  uint8_t *input = (uint8_t *)request.iov_base + sizeof segment;
  take_segment(&segment, (struct iovec){input, request.iov_len - sizeof segment});
  return true;
}

/* ------------------------------------------------------------------------------- a step's end */

/* As with TCP, a close resets the client if input was unread, or if SO_LINGER says so. */
static uint8_t ending_of(const struct connection *connection, bool had_unread_input) {
  const struct stream *stream = connection->stream;
  if (!(connection->events & EPOLLHUP)) return END;
  bool resets = had_unread_input || stream->resets_on_close || !stream->is_accepted;
  return END | CLOSED | (resets && !stream->has_output_ended ? RESET : 0);
}

/* Reads what the window has room for; true if a thread of the server may have waited for that. */
static bool read_output(struct connection *from) {
  unsigned before = from->output_bytes;
  bool is_awaited = from->stream->written > WRITABLE_BYTES || server->watches_for_room;
  while (from->events && from->output_bytes < WINDOW_BYTES) {
    size_t room = WINDOW_BYTES - from->output_bytes;
    long got = KERNEL(recvfrom, from->fd, from->output + from->output_bytes, room, MSG_DONTWAIT);
    if (got == 0 || got == -ECONNRESET) {
      from->ending |= ending_of(from, got == -ECONNRESET);
    } else if (got != -EAGAIN) {
      from->output_bytes += must(got, "read the server's bytes");
    }
    /* A short read has emptied the socket, but only the next one finds its end. */
    if (got <= 0 || ((size_t)got < room && from->events == EPOLLIN)) {
      from->events = 0;
      from->stream->written = 0;
    }
  }
  return is_awaited && from->output_bytes > before;
}

/* True if a connection was lost. */
static bool give_up_silent_edges(void) {
  bool has_lost = false;
  for (struct edge *edge = edges; edge < edges + edges_used; edge++) {
    if (edge->due > server->now) continue;
    EACH_CONNECTION (each) {
      if (!edge->is_suspect || edge != &edges[each->edge]) continue;
      reset(each);
      has_lost = true;
    }
    *edge = (struct edge){edge->highest, after(SILENCE / 2), true};
  }
  return has_lost;
}

static bool may_make_parcels(const struct connection *of) {
  return of->parcels - of->acknowledged < WINDOW_PARCELS;
}

static void show_room(const struct connection *of) {
  of->stream->has_room =
      may_make_parcels(of) && of->output_bytes + SHORT_TRANSFER_MAX <= WINDOW_BYTES;
}

bool tend_connections(void) {
  static struct epoll_event events[CONNECTIONS_MAX];
  bool has_changed = spill_input();
  has_changed |= give_up_silent_edges();
  if (connections_end == connections) return has_changed;
  long ready = must(KERNEL(epoll_wait, epoll, events, CONNECTIONS_MAX), "watch the connections");
  for (long i = 0; i < ready; i++) {
    struct connection *connection = events[i].data.ptr;
    connection->events |= events[i].events;
  }
  EACH_CONNECTION (each) {
    each->output_bytes += take_output(each->stream, each->output + each->output_bytes);
    if (each->events && may_make_parcels(each)) has_changed |= read_output(each);
    show_room(each);
  }
  clear_bypass();
  return has_changed;
}

static void make_parcels(struct connection *of) {
  bool is_uncut = of->may_differ && of->output_bytes - of->parcel_bytes <= UNCUT_BYTES_MAX &&
                  of->output_bytes < WINDOW_BYTES;
  unsigned most = is_uncut ? UNCUT_BYTES_MAX : PARCEL_BYTES_MAX;
  while (of->parcel_bytes < of->output_bytes || of->ending != of->told_ending) {
    unsigned bytes = MIN(of->output_bytes - of->parcel_bytes, most);
    of->parcel_bytes += bytes;
    of->told_ending = of->parcel_bytes == of->output_bytes ? of->ending : 0;
    of->parcels++;
    of->window[of->parcels % PARCELS_MAX] =
        (struct parcel){bytes, of->told_ending | (is_uncut ? MAY_DIFFER : 0)};
  }
}

/* Only a connection's last segment of a step answers, so that its edge waits for all. */
static void report_data(const struct connection *of, uint64_t number, struct parcel parcel,
                        const uint8_t *bytes) {
  struct segment data = {.kind = DATA,
                         .flags = parcel.flags | JOINS | (has(LONG_ENTRIES) ? TAKES_LONG : 0),
                         .edge = htons(of->edge),
                         .stamp = number == of->parcels ? of->stamp : 0,
                         .connection = htobe64(of->number),
                         .token = htobe64(of->token),
                         .offset = htobe64(of->taken),
                         .parcel = htobe64(number)};
  report_segment(of->client, of->client_port, data, bytes, parcel.bytes);
}

/* Returns the number of bytes that it has reported. */
static size_t report_new_parcels(const struct connection *of) {
  const uint8_t *bytes = of->output;
  size_t reported = 0;
  for (uint64_t number = of->acknowledged + 1; number <= of->parcels; number++) {
    struct parcel parcel = of->window[number % PARCELS_MAX];
    if (number > of->sent) {
      report_data(of, number, parcel, bytes);
      reported += parcel.bytes;
    }
    bytes += parcel.bytes;
  }
  return reported;
}

ns report_connections(void) {
  ns timer = NEVER;
  size_t step_bytes = 0;
  EACH_CONNECTION (each) {
    make_parcels(each);
    show_room(each);
    bool has_news = each->sent < each->parcels;
    if (has_news && (step_bytes < STEP_BYTES_MAX || (each->stamp && step_segments == 1))) {
      step_bytes += report_new_parcels(each);
    } else if (has_news || each->owes_answer) {
      report_data(each, each->parcels, (struct parcel){0}, NULL);
    }
    each->sent = each->parcels;
    each->owes_answer = false;
    each->may_differ = false;
    each->stamp = 0;
    timer = MIN(timer, edges[each->edge].due);
  }
  finish_segments();
  step_segments = 0;
  return timer;
}
