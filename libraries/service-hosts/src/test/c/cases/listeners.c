/* Listeners of TCP, and the names and options of their connections. */

#include <linux/sockios.h>
#include <netinet/tcp.h>

#include "cases.h"

typedef int naming(int, struct sockaddr *, socklen_t *);

/* A client's port changes from run to run, so only the service's port is printed. */
static void show_name(const char *label, int fd, naming *call) {
  struct sockaddr_storage name = {0};
  socklen_t length = sizeof name;
  if (call(fd, (struct sockaddr *)&name, &length) < 0) {
    show_code(label, errno);
    return;
  }
  struct sockaddr_in *four = (struct sockaddr_in *)&name;
  struct sockaddr_in6 *six = (struct sockaddr_in6 *)&name;
  void *host = name.ss_family == AF_INET ? (void *)&four->sin_addr : &six->sin6_addr;
  char text[99] = "";
  inet_ntop(name.ss_family, host, text, sizeof text);
  show(label, "%s, %s port, %d bytes", text,
       ntohs(four->sin_port) == PORT ? "the service's" : "another", length);
  RAW(ntohs(four->sin_port));
}

static int own_name(int fd, struct sockaddr *name, socklen_t *length) {
  return getsockname(fd, name, length);
}

static int peer_name(int fd, struct sockaddr *name, socklen_t *length) {
  return getpeername(fd, name, length);
}

static int accepted_name(int fd, struct sockaddr *name, socklen_t *length) {
  return accept(fd, name, length);
}

static void show_socket(int fd) {
  show_name("own name", fd, own_name);
  show_name("peer", fd, peer_name);
  SHOW(option(fd, SOL_SOCKET, SO_DOMAIN));
  SHOW(option(fd, SOL_SOCKET, SO_TYPE));
  SHOW(option(fd, SOL_SOCKET, SO_PROTOCOL));
  SHOW(option(fd, SOL_SOCKET, SO_ACCEPTCONN));
}

static void show_sockets(int listener) {
  show_socket(listener);
  client("connect; connect");
  show_name("accepted", listener, accepted_name);
  int fd = MUST(accept(listener, NULL, NULL));
  show_socket(fd);
  char little[4] = "";
  socklen_t length = 2;
  SHOW(getpeername(fd, (struct sockaddr *)little, &length));
  show("a short name", "%d bytes, %d %d", length, little[0], little[2]);
}

static int reusable(int family) {
  int fd = MUST(socket(family, SOCK_STREAM, 0));
  set_option(fd, SOL_SOCKET, SO_REUSEADDR, 1);
  return fd;
}

static int listen_at(int fd, const char *host) {
  return bind(fd, address(host, PORT), ADDRESS_BYTES) < 0 ? -1 : listen(fd, 16);
}

static int listen_on_six(int fd) {
  struct sockaddr_in6 any = {.sin6_family = AF_INET6, .sin6_port = htons(PORT)};
  return bind(fd, (struct sockaddr *)&any, sizeof any) < 0 ? -1 : listen(fd, 16);
}

CASE(names_of_ipv4) {
  show_sockets(listening());
}

CASE(names_on_the_hosts_address) {
  int listener = reusable(AF_INET);
  SHOW(listen_at(listener, getenv("HOST_ADDRESS")));
  show_sockets(listener);
}

CASE(names_of_ipv6) {
  int listener = reusable(AF_INET6);
  SHOW(listen_on_six(listener));
  show_sockets(listener);
}

CASE(ways_to_accept) {
  int listener = listening();
  show_events(listener);
  start_interrupts(0);
  SHOW(accept(listener, NULL, NULL));
  count_signal(SIGTERM, 0);
  start_interrupts(SA_RESTART);
  tell("pause; connect");
  int fd = SHOW(accept4(listener, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC));
  stop_interrupts();
  hear();
  SHOW(fcntl(fd, F_GETFL));
  SHOW(fcntl(fd, F_GETFD));
  SHOW(accept(fd, NULL, NULL));
  show_read(listener);
  MUST(fcntl(listener, F_SETFL, O_NONBLOCK));
  SHOW(accept(listener, NULL, NULL));
  client("connect; send early; end");
  await_events(listener, POLLIN);
  fd = SHOW(accept(listener, NULL, NULL));
  SHOW(fcntl(fd, F_GETFL));
  show_read(fd);
}

CASE(accepted_socket_inherits_a_timeout) {
  int listener = reusable(AF_INET);
  struct timeval limit = {0, 2 * NAP_US};
  SHOW(setsockopt(listener, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit));
  MUST(listen_at(listener, "0.0.0.0"));
  WAITS(SHOW(accept(listener, NULL, NULL)));
  client("connect");
  await_events(listener, POLLIN);
  int fd = MUST(accept(listener, NULL, NULL));
  WAITS(show_read(fd));
}

#define OPTION(level, name, value) \
  { #name, level, name, value }

static const struct setting {
  const char *label;
  int level;
  int name;
  int value;
} SETTINGS[] = {
    OPTION(SOL_SOCKET, SO_KEEPALIVE, 1),
    OPTION(SOL_SOCKET, SO_REUSEADDR, 1),
    OPTION(SOL_SOCKET, SO_REUSEPORT, 1),
    OPTION(SOL_SOCKET, SO_RCVBUF, 50000),
    OPTION(SOL_SOCKET, SO_SNDBUF, 50000),
    OPTION(IPPROTO_TCP, TCP_NODELAY, 1),
    OPTION(IPPROTO_TCP, TCP_CORK, 1),
    OPTION(IPPROTO_TCP, TCP_KEEPIDLE, 77),
    OPTION(IPPROTO_TCP, TCP_KEEPINTVL, 11),
    OPTION(IPPROTO_TCP, TCP_KEEPCNT, 3),
    OPTION(IPPROTO_TCP, TCP_USER_TIMEOUT, 90000),
    OPTION(IPPROTO_IP, IP_TOS, 16),
    OPTION(IPPROTO_IP, IP_TTL, 33),
};

#define EACH_SETTING(each)                                                                      \
  for (const struct setting *each = SETTINGS; each < SETTINGS + sizeof SETTINGS / sizeof *each; \
       each++)

static void set_options(int fd) {
  EACH_SETTING(each) {
    set_option(fd, each->level, each->name, each->value);
  }
}

static void show_options(int fd) {
  EACH_SETTING(each) {
    show_result(each->label, option(fd, each->level, each->name));
  }
}

CASE(options_are_inherited) {
  int listener = reusable(AF_INET);
  set_options(listener);
  MUST(listen_at(listener, "0.0.0.0"));
  show_options(listener);
  client("connect");
  show_options(accept(listener, NULL, NULL));
}

CASE(options_of_a_connection) {
  int fd = connected();
  int other = connected();
  set_options(fd);
  show_options(fd);
  SHOW(option(other, IPPROTO_TCP, TCP_NODELAY));
  SHOW(option(other, IPPROTO_TCP, TCP_KEEPIDLE));
  HOLDS(option(other, IPPROTO_TCP, TCP_MAXSEG) >= 536);
  RAW(option(other, SOL_SOCKET, SO_SNDBUF));
  SHOW(setsockopt(fd, IPPROTO_TCP, TCP_QUICKACK, &(int){1}, sizeof(int)));
  SHOW(setsockopt(fd, IPPROTO_TCP, TCP_KEEPCNT, &(int){0}, sizeof(int)));
  SHOW(setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, "", 1));
  socklen_t length = 40;
  SHOW(getsockopt(fd, IPPROTO_IP, IP_OPTIONS, alphabet(), &length));
  SHOW(length);
}

CASE(options_that_were_never_set) {
  int fd = connected();
  SHOW(option(fd, SOL_SOCKET, SO_RCVLOWAT));
  SHOW(option(fd, SOL_SOCKET, SO_TIMESTAMP));
  SHOW(option(fd, IPPROTO_TCP, TCP_INQ));
  SHOW(option(fd, IPPROTO_TCP, 999));
  SHOW(option(fd, IPPROTO_IPV6, IPV6_V6ONLY));
  SHOW(setsockopt(fd, SOL_SOCKET, SO_RCVLOWAT, &(int){1}, sizeof(int)));
  char name[16] = "";
  SHOW(getsockopt(fd, IPPROTO_TCP, TCP_CONGESTION, name, &(socklen_t){sizeof name}));
  TEXT(name);
}

CASE(options_of_a_listener) {
  int listener = listening();
  SHOW(setsockopt(listener, IPPROTO_TCP, TCP_DEFER_ACCEPT, &(int){1}, sizeof(int)));
  SHOW(setsockopt(listener, IPPROTO_TCP, TCP_FASTOPEN, &(int){5}, sizeof(int)));
  SHOW(listen(listener, 99));
  client("connect; send word");
  show_read(accept(listener, NULL, NULL));
}

static int state_of(int fd) {
  struct tcp_info state = {0};
  MUST(getsockopt(fd, IPPROTO_TCP, TCP_INFO, &state, &(socklen_t){sizeof state}));
  RAW_BYTES(state);
  return state.tcpi_state;
}

CASE(state_and_peer_of_a_connection) {
  int listener = listening();
  SHOW(state_of(listener));
  client("connect");
  int fd = MUST(accept(listener, NULL, NULL));
  SHOW(state_of(fd));
  struct ucred peer;
  SHOW(getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &(socklen_t){sizeof peer}));
  show("peer", "process %d, user %d, group %d", peer.pid, peer.uid, peer.gid);
  int unsent = -1;
  SHOW(ioctl(fd, SIOCOUTQ, &unsent));
  SHOW(unsent);
  client("end");
  show_read(fd);
  SHOW(state_of(fd));
}

CASE(port_that_is_taken) {
  int first = listening();
  SHOW(listen_at(reusable(AF_INET), "0.0.0.0"));
  SHOW(bind(first, address("0.0.0.0", PORT), ADDRESS_BYTES));
  close(first);
  client("connect; read");
  int second = listening();
  client("connect; send word");
  show_read(accept(second, NULL, NULL));
  client("connect");
  await_events(second, POLLIN);
  close(second);
  client("read");
}

CASE(listeners_for_each_family) {
  int four = listening();
  int six = reusable(AF_INET6);
  set_option(six, IPPROTO_IPV6, IPV6_V6ONLY, 1);
  SHOW(listen_on_six(six));
  client("connect; send word");
  show_read(accept(four, NULL, NULL));
  show_events(six);
}

/* Linux chooses by a hash, and 30 connections all go to one listener once in 500 million runs. */
CASE(listeners_that_share_the_port) {
  struct pollfd listeners[2];
  for (int i = 0; i < 2; i++) {
    listeners[i] = (struct pollfd){reusable(AF_INET), POLLIN, 0};
    set_option(listeners[i].fd, SOL_SOCKET, SO_REUSEPORT, 1);
    SHOW(listen_at(listeners[i].fd, "0.0.0.0"));
  }
  int accepted[2] = {0};
  for (int i = 0; i < 30; i++) {
    client("connect");
    MUST(poll(listeners, 2, -1));
    int ready = listeners[0].revents ? 0 : 1;
    accepted[ready] += accept(listeners[ready].fd, NULL, NULL) >= 0;
  }
  HOLDS(accepted[0] > 0 && accepted[1] > 0);
  close(listeners[1].fd);
  client("connect; send word");
  show_read(accept(listeners[0].fd, NULL, NULL));
}

CASE(workers_share_a_listener) {
  int listener = listening();
  for (int i = 0; i < 3; i++) {
    IN_CHILD(worker) {
      put(accept(listener, NULL, NULL), "word");
      RAW(getpid());
    }
  }
  client("connect; read; connect; read; connect; read");
  for (int i = 0; i < 3; i++) {
    show_end(-1);
  }
}

static int waiting_listener;

static void shut_listener(void) {
  shutdown(waiting_listener, SHUT_RDWR);
}

CASE(shutdown_of_a_listener_ends_accept) {
  waiting_listener = listening();
  pthread_t thread = later(shut_listener);
  SHOW(accept(waiting_listener, NULL, NULL));
  join(thread);
}

CASE(sockets_that_bind_but_do_not_listen) {
  int idle = reusable(AF_INET);
  SHOW(bind(idle, address("0.0.0.0", PORT), ADDRESS_BYTES));
  SHOW(accept(idle, NULL, NULL));
  SHOW(shutdown(idle, SHUT_RDWR));
  client("connect; read");
  SHOW(listen_at(reusable(AF_INET), "0.0.0.0"));
}

EARLY_CASE(first_of_two_workers_with_their_own_listeners_ends) {
  int ready[2];
  MUST(pipe(ready));
  IN_CHILD(first) {
    int listener = reusable(AF_INET);
    set_option(listener, SOL_SOCKET, SO_REUSEPORT, 1);
    MUST(listen_at(listener, "0.0.0.0"));
    put(ready[1], "listening");
    pause();
  }
  show_read(ready[0]);
  IN_CHILD(second) {
    int listener = reusable(AF_INET);
    set_option(listener, SOL_SOCKET, SO_REUSEPORT, 1);
    MUST(listen_at(listener, "0.0.0.0"));
    put(ready[1], "listening");
    put(accept(listener, NULL, NULL), "word");
    pause();
  }
  show_read(ready[0]);
  serve();
  MUST(kill(first, SIGTERM));
  show_end(first);
  client("connect; read 4");
  MUST(kill(second, SIGKILL));
}

/* Go's listeners fall back to TCP in the same way. */
CASE(listener_of_multipath_tcp) {
  int listener = socket(AF_INET, SOCK_STREAM, IPPROTO_MPTCP);
  if (listener < 0) {
    listener = MUST(socket(AF_INET, SOCK_STREAM, 0));
  }
  set_option(listener, SOL_SOCKET, SO_REUSEADDR, 1);
  SHOW(bind(listener, address("0.0.0.0", PORT), ADDRESS_BYTES));
  SHOW(listen(listener, 1));
  client("connect; send word");
  show_read(MUST(accept(listener, NULL, NULL)));
}
