/* poll, select and epoll: each asks the kernel without a timeout, and waits in the scheduler. */
#include <sys/epoll.h>

#include "bypass.h"
#include "calls.h"
#include "scheduler.h"
#include "sockets.h"

/* Makes a system call that does not block until it finds something or the wait ends. */
#define UNTIL_FOUND(attempt, wait)                                   \
  ({                                                                 \
    long found;                                                      \
    while ((found = (attempt)) == 0 && (found = await(wait)) == 0) { \
    }                                                                \
    found == -ETIMEDOUT ? 0 : without_restart(found);                \
  })

static ns after_ms(int span) {
  return span < 0 ? NEVER : after(span * MS);
}

static ns time_left(ns until) {
  return MAX(0, until - server->now);
}

static long poll_until(struct pollfd *fds, nfds_t count, ns until) {
  if (fds && count == 1 && is_resolver(fds->fd)) {
    return real_poll(fds, count, until == NEVER ? NEVER : time_left(until));
  }
  struct wait wait = {.until = until, .fds = fds, .count = count};
  return UNTIL_FOUND(real_poll(fds, count, 0), wait);
}

long on_poll(struct pollfd *fds, unsigned count, int span_ms) {
  return poll_until(fds, count, after_ms(span_ms));
}

long on_ppoll(struct pollfd *fds, unsigned count, struct timespec *span, const signal_set *mask,
              size_t mask_bytes) {
  if (!is_valid(span) || wait_with_mask(mask, mask_bytes)) return -EINVAL;
  ns until = after(ns_of(span));
  long result = poll_until(fds, count, until);
  if (span && until != NEVER) *span = timespec_of(time_left(until));
  return result;
}

/* ------------------------------------------------------------------------------------- select */

enum { SETS = 3, WORD_BITS = 64 };

/* For each of select's sets, the events that poll is asked for and those that count as ready. */
static const short ASKED[SETS] = {POLLIN, POLLOUT, POLLPRI};
static const short READY[SETS] = {POLLIN | POLLHUP | POLLERR, POLLOUT | POLLERR, POLLPRI};

static short asked_events(uint64_t *const sets[], int fd) {
  short events = 0;
  for (int i = 0; i < SETS; i++) {
    if (sets[i] && sets[i][fd / WORD_BITS] >> fd % WORD_BITS & 1) events |= ASKED[i];
  }
  return events;
}

static bool is_ready(const struct pollfd *fd, int set) {
  return fd->events & ASKED[set] && fd->revents & READY[set];
}

static long count_ready(struct pollfd *fds, nfds_t count) {
  long ready = MIN(real_poll(fds, count, 0), 0);
  for (nfds_t i = 0; i < count && ready >= 0; i++) {
    if (fds[i].revents & POLLNVAL) return -EBADF;
    for (int set = 0; set < SETS; set++) ready += is_ready(&fds[i], set);
  }
  return ready;
}

/* Linux reads no further than its table of descriptors goes, so callers may name any end. */
static long select_until(int end, uint64_t *const sets[], ns until) {
  if (end < 0) return -EINVAL;
  if (end > FD_SETSIZE) {
    int table = status_field(ME->process->id, "FDSize", 10);
    end = MIN(end, MAX(table, FD_SETSIZE));
  }
  nfds_t count = 0;
  for (int fd = 0; fd < end; fd++) count += asked_events(sets, fd) != 0;
  struct pollfd fds[count + 1];
  nfds_t filled = 0;
  for (int fd = 0; fd < end && filled < count; fd++) {
    fds[filled] = (struct pollfd){fd, asked_events(sets, fd), 0};
    filled += fds[filled].events != 0;
  }
  struct wait wait = {.until = until, .fds = fds, .count = filled};
  long ready = UNTIL_FOUND(count_ready(fds, filled), wait);
  for (int set = 0; set < SETS && ready >= 0; set++) {
    if (!sets[set]) continue;
    memset(sets[set], 0, howmany(end, WORD_BITS) * sizeof(uint64_t));
    for (const struct pollfd *each = fds; each < fds + filled; each++) {
      sets[set][each->fd / WORD_BITS] |= (uint64_t)is_ready(each, set) << each->fd % WORD_BITS;
    }
  }
  return ready;
}

long on_select(int end, uint64_t *in, uint64_t *out, uint64_t *urgent, struct timeval *span) {
  if (span && (span->tv_sec < 0 || span->tv_usec < 0)) return -EINVAL;
  ns until = after(ns_of_timeval(span));
  long result = select_until(end, (uint64_t *const[]){in, out, urgent}, until);
  if (span && until != NEVER) *span = timeval_of(time_left(until));
  return result;
}

long on_pselect6(int end, uint64_t *in, uint64_t *out, uint64_t *urgent, struct timespec *span,
                 const struct iovec *mask) {
  if (!is_valid(span) || (mask && wait_with_mask(mask->iov_base, mask->iov_len))) return -EINVAL;
  ns until = after(ns_of(span));
  long result = select_until(end, (uint64_t *const[]){in, out, urgent}, until);
  if (span && until != NEVER) *span = timespec_of(time_left(until));
  return result;
}

/* -------------------------------------------------------------------------------------- epoll */

static long ready_events(int fd, struct epoll_event *events, int most) {
  long found = bypassed_events(fd, events, most);
  return found ? found : KERNEL(epoll_wait, fd, events, most);
}

static long epoll_until(int fd, struct epoll_event *events, int most, ns until) {
  struct pollfd own = {fd, POLLIN, 0};
  struct wait wait = {.until = until, .fds = &own, .count = 1, .is_epoll = true, .epoll = fd};
  return UNTIL_FOUND(ready_events(fd, events, most), wait);
}

long on_epoll_wait(int fd, struct epoll_event *events, int most, int span_ms) {
  return epoll_until(fd, events, most, after_ms(span_ms));
}

long on_epoll_pwait(int fd, struct epoll_event *events, int most, int span_ms,
                    const signal_set *mask, size_t mask_bytes) {
  if (wait_with_mask(mask, mask_bytes)) return -EINVAL;
  return epoll_until(fd, events, most, after_ms(span_ms));
}

long on_epoll_pwait2(int fd, struct epoll_event *events, int most, const struct timespec *span,
                     const signal_set *mask, size_t mask_bytes) {
  if (!is_valid(span) || wait_with_mask(mask, mask_bytes)) return -EINVAL;
  return epoll_until(fd, events, most, after(ns_of(span)));
}

long on_epoll_ctl(int epoll, int operation, int fd, const struct epoll_event *event) {
  long error = forward();
  if (error) return error;
  if (operation == EPOLL_CTL_DEL) event = NULL;
  if (kind_of(fd) == STREAM) note_reader(descriptor_of(fd)->stream, epoll, fd, event);
  if (!event) return 0;
  if (event->events & EPOLLET && event->events & EPOLLOUT) server->watches_for_room = true;
  if (server->has_streams && kind_of(fd) == SOCKET) remember_registration(epoll, fd, event);
  return 0;
}
