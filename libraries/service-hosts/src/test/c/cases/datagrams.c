/* UDP. The client posts from CLIENT_PORT, and fetches what comes to that port. */

#include "cases.h"

static void show_name(const char *label, const struct sockaddr_in *name) {
  show(label, "%s:%d", inet_ntoa(name->sin_addr), ntohs(name->sin_port));
}

static struct sockaddr_in name_of(int fd) {
  struct sockaddr_in name = {0};
  MUST(getsockname(fd, (struct sockaddr *)&name, &(socklen_t){sizeof name}));
  return name;
}

CASE(datagrams_in) {
  char text[9] = "";
  struct sockaddr_in from;
  socklen_t length = sizeof from;
  SHOW(recv(SERVICE_FD, text, 8, MSG_DONTWAIT));
  tell("pause; post 7000 first; post 7000 second; post 7000");
  SHOW(recvfrom(SERVICE_FD, text, 2, MSG_PEEK | MSG_TRUNC, (struct sockaddr *)&from, &length));
  show_name("from", &from);
  int waiting = 0;
  SHOW(ioctl(SERVICE_FD, FIONREAD, &waiting));
  SHOW(waiting);
  SHOW(recv(SERVICE_FD, text, 8, MSG_WAITALL));
  struct msghdr message = {.msg_iov = &(struct iovec){text, 3}, .msg_iovlen = 1};
  SHOW(recvmsg(SERVICE_FD, &message, 0));
  HOLDS(message.msg_flags == MSG_TRUNC);
  TEXT(text);
  show_read(SERVICE_FD);
  hear();
}

CASE(datagrams_out) {
  struct sockaddr *to = address(CLIENT, CLIENT_PORT);
  struct iovec parts[] = {{"in ", 3}, {"parts", 5}};
  struct msghdr message = {
      .msg_name = to, .msg_namelen = ADDRESS_BYTES, .msg_iov = parts, .msg_iovlen = 2};
  SHOW(sendto(SERVICE_FD, "plain", 5, 0, to, ADDRESS_BYTES));
  SHOW(sendto(SERVICE_FD, "", 0, 0, to, ADDRESS_BYTES));
  SHOW(sendto(SERVICE_FD, alphabet(), 60000, 0, to, ADDRESS_BYTES));
  SHOW(sendmsg(SERVICE_FD, &message, 0));
  struct mmsghdr messages[] = {{message, 0}, {message, 0}};
  SHOW(sendmmsg(SERVICE_FD, messages, 2, 0));
  SHOW(messages[1].msg_len);
  SHOW(sendto(SERVICE_FD, alphabet(), 66000, 0, to, ADDRESS_BYTES));
  SHOW(sendto(SERVICE_FD, "x", 1, 0, to, 3));
  SHOW(write(SERVICE_FD, "x", 1));
  client("fetch; fetch; fetch; fetch; fetch; fetch");
}

CASE(several_datagrams_at_once) {
  char texts[3][9] = {""};
  struct iovec parts[3];
  struct mmsghdr messages[3];
  for (int i = 0; i < 3; i++) {
    parts[i] = (struct iovec){texts[i], 8};
    messages[i] = (struct mmsghdr){.msg_hdr = {.msg_iov = &parts[i], .msg_iovlen = 1}};
  }
  tell("post 7000 one; pause; post 7000 two");
  SHOW(recvmmsg(SERVICE_FD, messages, 2, 0, NULL));
  TEXT(texts[1]);
  hear();
  tell("pause");
  SHOW(recvmmsg(SERVICE_FD, messages, 3, MSG_WAITFORONE, HOUR));
  SHOW(recvmmsg(SERVICE_FD, messages, 3, MSG_DONTWAIT, NULL));
}

static void show_control(struct cmsghdr *part) {
  if (part->cmsg_level == SOL_SOCKET) {
    struct timeval *stamp = (struct timeval *)CMSG_DATA(part);
    HOLDS(labs(stamp->tv_sec - time(NULL)) < HOUR_S);
    RAW(stamp->tv_usec);
  } else {
    struct in_pktinfo *route = (struct in_pktinfo *)CMSG_DATA(part);
    TEXT(inet_ntoa(route->ipi_addr));
    TEXT(inet_ntoa(route->ipi_spec_dst));
  }
}

CASE(datagram_with_its_address_and_time) {
  set_option(SERVICE_FD, IPPROTO_IP, IP_PKTINFO, 1);
  set_option(SERVICE_FD, SOL_SOCKET, SO_TIMESTAMP, 1);
  tell("post 7000 word");
  long control[32];
  struct msghdr message = {.msg_control = control, .msg_controllen = sizeof control};
  SHOW(recvmsg(SERVICE_FD, &message, MSG_TRUNC));
  for (struct cmsghdr *part = CMSG_FIRSTHDR(&message); part; part = CMSG_NXTHDR(&message, part)) {
    show_control(part);
  }
  hear();
}

CASE(datagrams_on_a_second_socket) {
  struct sockaddr_in name = name_of(SERVICE_FD);
  show_name("the service's socket", &name);
  int fd = MUST(socket(AF_INET, SOCK_DGRAM, 0));
  SHOW(bind(fd, address("0.0.0.0", PORT), ADDRESS_BYTES));
  SHOW(connect(fd, address(CLIENT, CLIENT_PORT), ADDRESS_BYTES));
  name = name_of(fd);
  TEXT(inet_ntoa(name.sin_addr));
  RAW(ntohs(name.sin_port));
  SHOW(write(fd, "written", 7));
  SHOW(writev(fd, &(struct iovec){"in a vector", 11}, 1));
  char script[99];
  sprintf(script, "fetch; fetch; post %d answer", ntohs(name.sin_port));
  client(script);
  show_read(fd);
  MUST(getpeername(fd, (struct sockaddr *)&name, &(socklen_t){sizeof name}));
  show_name("peer", &name);
  MUST(setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){0, 2 * NAP_US},
                  sizeof(struct timeval)));
  WAITS(show_read(fd));
}

CASE(datagrams_on_a_second_port_of_ipv6) {
  int fd = MUST(socket(AF_INET6, SOCK_DGRAM, 0));
  struct sockaddr_in6 name = {.sin6_family = AF_INET6, .sin6_port = htons(7001)};
  SHOW(bind(fd, (struct sockaddr *)&name, sizeof name));
  client("post 7001 word");
  char text[99];
  SHOW(recvfrom(fd, text, 9, 0, (struct sockaddr *)&name, &(socklen_t){sizeof name}));
  TEXT(inet_ntop(AF_INET6, &name.sin6_addr, text, sizeof text));
  SHOW(sendto(fd, "answer", 6, 0, (struct sockaddr *)&name, sizeof name));
  client("fetch");
}

CASE(datagram_to_itself_on_loopback) {
  int fd = MUST(socket(AF_INET, SOCK_DGRAM, 0));
  SHOW(bind(fd, address("127.0.0.1", 0), ADDRESS_BYTES));
  struct sockaddr_in name = name_of(fd);
  TEXT(inet_ntoa(name.sin_addr));
  IN_CHILD(child) {
    nap();
    MUST(sendto(socket(AF_INET, SOCK_DGRAM, 0), "word", 4, 0, (struct sockaddr *)&name,
                sizeof name));
  }
  show_read(fd);
  show_end(child);
}

EARLY_CASE(datagram_socket_on_the_services_address) {
  int fd = MUST(socket(AF_INET, SOCK_DGRAM, 0));
  set_option(fd, SOL_SOCKET, SO_RCVBUF, 50000);
  SHOW(bind(fd, address(getenv("HOST_ADDRESS"), PORT), ADDRESS_BYTES));
  MUST(dup2(fd, SERVICE_FD));
  hear();
  struct sockaddr_in name = name_of(fd);
  show_name("name", &name);
  SHOW(option(fd, SOL_SOCKET, SO_RCVBUF));
  SHOW(option(fd, SOL_SOCKET, SO_PROTOCOL));
}

/* Linux chooses the socket by a hash, so the case reads from either. */
CASE(datagram_sockets_that_share_a_port) {
  struct pollfd sockets[2];
  for (int i = 0; i < 2; i++) {
    sockets[i] = (struct pollfd){MUST(socket(AF_INET, SOCK_DGRAM, 0)), POLLIN, 0};
    set_option(sockets[i].fd, SOL_SOCKET, SO_REUSEPORT, 1);
    SHOW(option(sockets[i].fd, SOL_SOCKET, SO_REUSEPORT));
    SHOW(bind(sockets[i].fd, address("0.0.0.0", 7001), ADDRESS_BYTES));
  }
  client("post 7001 word");
  SHOW(poll(sockets, 2, -1));
  int ready = sockets[0].revents ? 0 : 1;
  RAW(ready);
  show_read(sockets[ready].fd);
}

/* The C library's resolver makes these calls. No name server listens in the case's network. */
CASE(question_to_a_name_server) {
  int fd = MUST(socket(AF_INET, SOCK_DGRAM | SOCK_NONBLOCK, 0));
  set_option(fd, IPPROTO_IP, IP_RECVERR, 1);
  SHOW(connect(fd, address("127.0.0.1", 53), ADDRESS_BYTES));
  SHOW(send(fd, "question", 8, 0));
  SHOW(poll(&(struct pollfd){fd, POLLIN, 0}, 1, HOUR_S * 1000));
  show_read(fd);
}
