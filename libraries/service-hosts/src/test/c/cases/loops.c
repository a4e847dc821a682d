/* Event loops, whose short requests and answers bypass the kernel under the library. */

#include <sys/epoll.h>

#include "cases.h"

static int epoll, fd;

static void watch(int operation, uint32_t events, int data) {
  MUST(epoll_ctl(epoll, operation, fd, &(struct epoll_event){events, {.fd = data}}));
}

static void show_next(int span_ms) {
  struct epoll_event events[4] = {0};
  int count = epoll_wait(epoll, events, 4, span_ms);
  show("epoll", "%d: events %x, data %d", count, events[0].events, events[0].data.fd);
}

/* Leaves the connection in the state from which the next request takes the bypass. */
static void serve_first_request(void) {
  char text[9];
  fd = connected();
  epoll = MUST(epoll_create1(0));
  watch(EPOLL_CTL_ADD, EPOLLIN, 1);
  client("send first");
  show_next(-1);
  SHOW(read(fd, text, sizeof text));
}

/* Prints nothing, since a trapped call would end the bypass. */
static void await_request(const char *script) {
  tell(script);
  MUST(epoll_wait(epoll, &(struct epoll_event){0}, 1, -1));
}

CASE(connection_in_a_loop_that_echoes) {
  serve_first_request();
  tell("pause; send ab; pause; send cde; pause; end; read");
  char text[9];
  long got;
  do {
    MUST(epoll_wait(epoll, &(struct epoll_event){0}, 1, -1));
    got = MUST(read(fd, text, sizeof text));
  } while (MUST(write(fd, text, got)) > 0);
  close(fd);
  hear();
}

CASE(connection_in_a_loop_that_reads_a_part) {
  serve_first_request();
  char text[9] = "";
  await_request("pause; send abcd");
  MUST(read(fd, text, 1));
  int waiting = 0;
  MUST(ioctl(fd, FIONREAD, &waiting));
  SHOW(waiting);
  show_next(0);
  SHOW(recv(fd, text + 1, 7, 0));
  TEXT(text);
  hear();
}

CASE(connection_in_a_loop_that_closes_unread) {
  serve_first_request();
  await_request("pause; send ab; read");
  close(fd);
  hear();
}

CASE(connection_in_a_loop_that_forks) {
  serve_first_request();
  await_request("pause; send ab");
  IN_CHILD(child) show_read(fd);
  show_end(child);
  show_next(0);
  hear();
}

CASE(connection_in_a_loop_that_changes_its_data) {
  serve_first_request();
  watch(EPOLL_CTL_MOD, EPOLLIN, 2);
  tell("pause; send ab");
  show_next(-1);
  hear();
}

/* The end of the client's script must be the only event. */
static void show_no_request(void) {
  MUST(epoll_ctl(epoll, EPOLL_CTL_ADD, SERVICE_FD, &(struct epoll_event){EPOLLIN, {.fd = 9}}));
  tell("pause; send ab; pause");
  show_next(-1);
  hear();
}

CASE(connection_in_a_loop_that_stops_reading) {
  serve_first_request();
  watch(EPOLL_CTL_DEL, 0, 0);
  show_no_request();
}

CASE(connection_in_a_loop_with_a_new_epoll) {
  serve_first_request();
  close(epoll);
  HOLDS(epoll_create1(0) == epoll);
  show_no_request();
}

CASE(connection_in_a_loop_that_mixes_its_writes) {
  serve_first_request();
  MUST(write(fd, "a", 1));
  MUST(write(fd, "b", 1));
  MUST(send(fd, "c", 1, 0));
  MUST(write(fd, "d", 1));
  nap();
  MUST(write(fd, "e", 1));
  MUST(shutdown(fd, SHUT_WR));
  signal(SIGPIPE, SIG_IGN);
  SHOW(write(fd, "f", 1));
  client("read");
}
