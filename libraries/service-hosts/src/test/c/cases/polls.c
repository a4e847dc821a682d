/* poll, select and epoll. */

#include <sys/epoll.h>
#include <sys/select.h>
#include <sys/sendfile.h>

#include "cases.h"

static int ends[2];
static int watcher;

static void put_word(void) {
  put(ends[1], "word");
}

static void watch(int operation, int fd, uint32_t events) {
  MUST(epoll_ctl(watcher, operation, fd, &(struct epoll_event){events, {.fd = fd}}));
}

static void show_epoll(int timeout_ms) {
  struct epoll_event event = {0};
  int count = MUST(epoll_wait(watcher, &event, 1, timeout_ms));
  show("epoll", "%d ready, descriptor %d, events %#x", count, event.data.fd, event.events);
}

CASE(polls_time_out) {
  struct epoll_event event;
  watcher = MUST(epoll_create(1));
  WAITS(SHOW(poll(NULL, 0, NAP_MS)));
  WAITS(SHOW(ppoll(NULL, 0, NAP, NULL)));
  struct timeval left = {0, NAP_US};
  WAITS(SHOW(syscall(SYS_select, 0, NULL, NULL, NULL, &left)));
  SHOW(left.tv_usec);
  WAITS(SHOW(pselect(0, NULL, NULL, NULL, NAP, NULL)));
  WAITS(SHOW(epoll_wait(watcher, &event, 1, NAP_MS)));
  WAITS(SHOW(epoll_pwait(watcher, &event, 1, NAP_MS, NULL)));
  WAITS(SHOW(syscall(SYS_epoll_pwait2, watcher, &event, 1, NAP, NULL, 8)));
}

CASE(polls_are_never_restarted) {
  watcher = MUST(epoll_create1(0));
  start_interrupts(SA_RESTART);
  SHOW(poll(NULL, 0, -1));
  struct timeval left = {HOUR_S, 0};
  SHOW(select(0, NULL, NULL, NULL, &left));
  HOLDS(left.tv_sec > HOUR_S / 2 && left.tv_sec < HOUR_S);
  SHOW(epoll_wait(watcher, &(struct epoll_event){0}, 1, -1));
  stop_interrupts();
}

CASE(poll_results) {
  MUST(pipe(ends));
  struct pollfd polled[] = {{ends[0], POLLIN, 7}, {-1, POLLIN, 7}, {99, POLLIN, 7}};
  SHOW(poll(polled, 3, -1));
  show("revents", "%d %d %d", polled[0].revents, polled[1].revents, polled[2].revents);
  pthread_t thread = later(put_word);
  struct timespec left = *HOUR;
  SHOW(syscall(SYS_ppoll, polled, 2, &left, NULL, 8));
  HOLDS(left.tv_sec > HOUR_S / 2 && left.tv_sec <= HOUR_S);
  join(thread);
  close(ends[1]);
  show_events(ends[0]);
  SHOW(syscall(SYS_poll, NULL, 1, 0));
  SHOW(ppoll(NULL, 0, &(struct timespec){0, -1}, NULL));
}

CASE(select_results) {
  MUST(pipe(ends));
  fd_set readable;
  FD_ZERO(&readable);
  FD_SET(ends[0], &readable);
  FD_SET(SERVICE_FD, &readable);
  fd_set unchanged = readable;
  SHOW(select(ends[0] + 1, &unchanged, NULL, NULL, &(struct timeval){0, 1000}));
  SHOW(FD_ISSET(ends[0], &unchanged));
  pthread_t thread = later(put_word);
  SHOW(select(FD_SETSIZE, &readable, NULL, NULL, NULL));
  SHOW(FD_ISSET(ends[0], &readable));
  SHOW(FD_ISSET(SERVICE_FD, &readable));
  join(thread);
  FD_SET(20, &readable);
  SHOW(select(21, &readable, NULL, NULL, NULL));
  SHOW(select(-1, NULL, NULL, NULL, NULL));
}

CASE(epoll_triggers) {
  MUST(pipe(ends));
  watcher = MUST(epoll_create1(0));
  watch(EPOLL_CTL_ADD, ends[0], EPOLLIN | EPOLLET);
  pthread_t thread = later(put_word);
  show_epoll(-1);
  join(thread);
  show_epoll(NAP_MS);
  put_word();
  show_epoll(-1);
  watch(EPOLL_CTL_MOD, ends[0], EPOLLIN | EPOLLONESHOT);
  show_epoll(-1);
  show_epoll(0);
  watch(EPOLL_CTL_MOD, ends[0], EPOLLIN);
  show_epoll(0);
  show_epoll(0);
  show_events(watcher);
  SHOW(epoll_wait(watcher, &(struct epoll_event){0}, 0, -1));
  SHOW(epoll_wait(ends[0], &(struct epoll_event){0}, 1, -1));
}

static void watch_writable_end(void) {
  watch(EPOLL_CTL_ADD, ends[1], EPOLLOUT);
}

CASE(epoll_gets_a_descriptor_while_it_waits) {
  MUST(pipe(ends));
  watcher = MUST(epoll_create1(0));
  pthread_t thread = later(watch_writable_end);
  show_epoll(-1);
  join(thread);
}

static int other_ends[2];

static void read_pipe(void) {
  show_read(ends[0]);
}

static void read_other_pipe(void) {
  show_read(other_ends[0]);
}

CASE(second_of_two_waiting_threads_is_woken_first) {
  MUST(pipe(ends));
  MUST(pipe(other_ends));
  pthread_t first = in_thread(read_pipe);
  pthread_t second = in_thread(read_other_pipe);
  nap();
  put(other_ends[1], "other");
  join(second);
  put_word();
  join(first);
}

CASE(epoll_has_the_listener_before_its_bind) {
  watcher = MUST(epoll_create1(0));
  int listener = MUST(socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0));
  watch(EPOLL_CTL_ADD, listener, EPOLLIN | EPOLLET);
  int copy = MUST(dup(listener));
  set_option(listener, SOL_SOCKET, SO_REUSEADDR, 1);
  SHOW(bind(listener, address("0.0.0.0", PORT), ADDRESS_BYTES));
  SHOW(listen(listener, 1));
  show_epoll(0);
  tell("pause; connect");
  show_epoll(-1);
  hear();
  SHOW(accept(copy, NULL, NULL));
  SHOW(accept(listener, NULL, NULL));
  watch(EPOLL_CTL_MOD, listener, EPOLLIN);
}

EARLY_CASE(epoll_has_the_udp_socket_before_its_bind) {
  watcher = MUST(epoll_create1(0));
  int fd = MUST(socket(AF_INET, SOCK_DGRAM, 0));
  watch(EPOLL_CTL_ADD, fd, EPOLLIN | EPOLLET);
  MUST(dup2(fd, SERVICE_FD));
  SHOW(bind(fd, address("0.0.0.0", PORT), ADDRESS_BYTES));
  show_epoll(-1);
  hear();
}

CASE(epoll_on_a_connection) {
  int fd = connected();
  watcher = MUST(epoll_create1(0));
  watch(EPOLL_CTL_ADD, fd, EPOLLIN | EPOLLRDHUP | EPOLLET);
  client("send one");
  show_epoll(-1);
  show_epoll(NAP_MS);
  client("send two");
  show_epoll(-1);
  show_read(fd);
  client("end");
  show_epoll(-1);
  int other = connected();
  watch(EPOLL_CTL_ADD, other, EPOLLIN | EPOLLRDHUP | EPOLLET);
  client("reset");
  show_epoll(-1);
}

CASE(epoll_tells_of_room_on_a_connection) {
  int fd = connected();
  int file = file_with("large", "");
  MUST(write(file, alphabet(), LARGE));
  MUST(fcntl(fd, F_SETFL, O_NONBLOCK));
  set_option(fd, SOL_SOCKET, SO_SNDBUF, 100000);
  watcher = MUST(epoll_create1(0));
  watch(EPOLL_CTL_ADD, fd, EPOLLOUT | EPOLLET);
  tell("stall; pause; read");
  off_t at = 0;
  while (at < LARGE) {
    if (sendfile(fd, file, &at, LARGE - at) < 0) {
      MUST(epoll_wait(watcher, &(struct epoll_event){0}, 1, -1));
    }
    RAW(at);
  }
  close(fd);
  hear();
}

/* Linux looks only at as many bits as the process has room for descriptors. */
CASE(select_with_the_limit_of_descriptors) {
  static struct {
    fd_set set;
    char beyond[1 << 18];
  } writable;
  memset(writable.beyond, 0xff, sizeof writable.beyond);
  FD_SET(SERVICE_FD, &writable.set);
  SHOW(select(getdtablesize(), NULL, &writable.set, NULL, NULL));
}
