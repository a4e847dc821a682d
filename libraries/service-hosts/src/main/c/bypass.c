/*
 * Short requests and answers go through shared memory instead of a connection's Unix socket. That
 * spares an event loop four system calls for each request.
 *
 * Bytes take the bypass only while their socket is empty, so they keep their order. Input takes the
 * bypass only if a thread waits for it in a level-triggered epoll. The kernel knows nothing of such
 * input. So init spills the unread input into the sockets before any trapped call runs, and before
 * the step ends. No other call of the library needs to know of the bypass.
 *
 * The choice of the way changes the order of events, so all copies must choose alike. The choice
 * must not depend on the cache of descriptors, which a restore empties.
 */
#include "bypass.h"

#include "scheduler.h"

/* A spill costs more than the bypass saves, so a connection then uses its socket so many times. */
enum { INPUTS_AFTER_SPILL = 16 };

#define EACH_READER(each) EACH (each, readers, process)

#define EACH_UNREAD(each)                                           \
  for (struct bypassed *each = server->bypass.inputs;               \
       each < server->bypass.inputs + server->bypass.given; each++) \
    if (each->stream->input.bytes)

/* False if the memory is full, or if the span has bytes that others follow. */
static bool append(struct span *span, const void *bytes, size_t count) {
  size_t used = server->bypass.used;
  if (span->bytes && span->at + span->bytes != used) return false;
  if (span->bytes + count > SHORT_TRANSFER_MAX) return false;
  if (used + count > sizeof server->bypass.bytes) return false;
  memcpy(server->bypass.bytes + used, bytes, count);
  *span = (struct span){used - span->bytes, span->bytes + count};
  server->bypass.used += count;
  return true;
}

static size_t consume(struct span *span, void *to, size_t room) {
  size_t count = MIN(span->bytes, room);
  memcpy(to, server->bypass.bytes + span->at, count);
  *span = (struct span){span->at + count, span->bytes - count};
  return count;
}

/* ------------------------------------------------------------------------------------ readers */

static struct reader *reader_of(const struct stream *stream) {
  struct reader *reader = stream->reader;
  return reader && reader->process && reader->stream == stream ? reader : NULL;
}

void note_reader(struct stream *stream, int epoll, int fd, const struct epoll_event *event) {
  const uint32_t harmless = EPOLLRDHUP | EPOLLPRI | EPOLLERR | EPOLLHUP;
  struct reader *former = reader_of(stream);
  if (former) former->process = NULL;
  bool only_reads = event && (event->events & ~harmless) == EPOLLIN;
  stream->reader = only_reads ? FREE_PLACE(readers, process) : NULL;
  if (!stream->reader) return;
  *stream->reader = (struct reader){ME->process, stream, epoll, fd, event->data.u64};
}

static bool is_within(unsigned fd, unsigned first, unsigned last) {
  return fd >= first && fd <= last;
}

void forget_readers(const struct process *process, unsigned first_fd, unsigned last_fd) {
  EACH_READER(each) {
    if (each->process != process) continue;
    if (is_within(each->fd, first_fd, last_fd) || is_within(each->epoll, first_fd, last_fd)) {
      each->process = NULL;
    }
  }
}

/* Null unless a thread waits in the reader's epoll, and needs no signal for the input. */
static struct thread *waiter_of(const struct reader *reader) {
  if (!reader || reader->process->gets_io_signals) return NULL;
  EACH_THREAD (each) {
    if (each->process != reader->process) continue;
    if (each->wait.is_epoll && each->wait.epoll == reader->epoll) return each;
  }
  return NULL;
}

/* -------------------------------------------------------------------------------------- input */

static bool may_bypass_input(const struct stream *stream) {
  return stream->is_drained && !stream->is_shut_down && stream->socket_inputs == 0 &&
         server->bypass.given < COUNT(server->bypass.inputs);
}

static long send_input(struct stream *stream, int fd, const void *bytes, size_t count) {
  stream->is_drained = false;
  return KERNEL(sendto, fd, bytes, count, MSG_DONTWAIT | MSG_NOSIGNAL);
}

long give_input(struct stream *stream, int fd, const void *bytes, size_t count) {
  if (stream->input.bytes) spill_input();
  struct thread *waiter = may_bypass_input(stream) ? waiter_of(reader_of(stream)) : NULL;
  if (!waiter || !append(&stream->input, bytes, count)) {
    if (stream->socket_inputs) stream->socket_inputs--;
    return send_input(stream, fd, bytes, count);
  }
  server->bypass.inputs[server->bypass.given++] = (struct bypassed){stream, fd};
  server->bypass.unread++;
  wake(waiter);
  return count;
}

long bypassed_events(int epoll, struct epoll_event *events, int most) {
  long found = 0;
  EACH_UNREAD(each) {
    const struct reader *reader = reader_of(each->stream);
    if (found < most && reader && reader->process == ME->process && reader->epoll == epoll) {
      events[found++] = (struct epoll_event){EPOLLIN, {.u64 = reader->data}};
    }
  }
  return found;
}

long read_bypassed(struct stream *stream, void *bytes, size_t count) {
  size_t got = consume(&stream->input, bytes, count);
  if (got && !stream->input.bytes) server->bypass.unread--;
  return got;
}

bool spill_input(void) {
  bool has_unread = server->bypass.unread > 0;
  EACH_UNREAD(each) {
    struct span *input = &each->stream->input;
    long sent = send_input(each->stream, each->fd, server->bypass.bytes + input->at, input->bytes);
    if (sent != -EPIPE && sent != -ECONNRESET) must(sent, "give the server its bytes");
    input->bytes = 0;
    each->stream->socket_inputs = INPUTS_AFTER_SPILL;
    server->changes++;
  }
  server->bypass.given = 0;
  server->bypass.unread = 0;
  return has_unread;
}

/* ------------------------------------------------------------------------------------- output */

long write_bypassing(struct stream *stream, const void *bytes, size_t count) {
  bool may_bypass =
      stream->has_room && !stream->written && !stream->is_shut_down && !stream->has_input_ended;
  return may_bypass && append(&stream->output, bytes, count) ? count : 0;
}

size_t take_output(struct stream *stream, uint8_t *to) {
  return stream->output.bytes ? consume(&stream->output, to, SHORT_TRANSFER_MAX) : 0;
}

void clear_bypass(void) {
  ASSERT(server->bypass.given == 0);
  server->bypass.used = 0;
}
