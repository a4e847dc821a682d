/* Control messages, and the socket options that belong to them. */

#include <netinet/udp.h>

#include "cases.h"

static long send_control(int fd, int level, int type, const void *value, size_t bytes) {
  long control[8] = {0};
  struct cmsghdr *part = (struct cmsghdr *)control;
  *part = (struct cmsghdr){CMSG_LEN(bytes), level, type};
  memcpy(CMSG_DATA(part), value, bytes);
  struct iovec word = {"word", 4};
  struct msghdr message = {
      address(CLIENT, CLIENT_PORT), ADDRESS_BYTES, &word, 1, control, CMSG_SPACE(bytes), 0};
  return sendmsg(fd, &message, 0);
}

static long send_number(int fd, int level, int type, int value) {
  return send_control(fd, level, type, &value, sizeof value);
}

static long send_from(const char *source) {
  struct in_pktinfo route = {.ipi_spec_dst = {inet_addr(source)}};
  return send_control(SERVICE_FD, IPPROTO_IP, IP_PKTINFO, &route, sizeof route);
}

/* The value of the next message's only control message. */
static const void *received_control(int fd) {
  static long control[16];
  struct msghdr message = {.msg_control = control, .msg_controllen = sizeof control};
  MUST(recvmsg(fd, &message, 0));
  return CMSG_DATA((struct cmsghdr *)control);
}

CASE(control_messages_to_a_client) {
  SHOW(send_number(SERVICE_FD, IPPROTO_IP, IP_TOS, 32));
  SHOW(send_number(SERVICE_FD, IPPROTO_IP, IP_TTL, 64));
  SHOW(send_number(SERVICE_FD, IPPROTO_IPV6, IPV6_TCLASS, 32));
  SHOW(send_from(SERVICE));
  client("fetch; fetch; fetch; fetch");
  SHOW(send_number(SERVICE_FD, IPPROTO_IP, IP_TOS, 256));
  SHOW(send_number(SERVICE_FD, IPPROTO_IP, IP_PKTINFO, 0));
  SHOW(send_number(connected(), IPPROTO_IP, IP_TOS, 32));
  client("read 4");
}

CASE(special_control_messages) {
  SHOW(option(SERVICE_FD, SOL_UDP, UDP_SEGMENT));
  SHOW(send_control(SERVICE_FD, SOL_UDP, UDP_SEGMENT, &(short){2}, 2));
  SHOW(setsockopt(SERVICE_FD, IPPROTO_IP, IP_TTL, &(char){9}, 1));
  SHOW(send_number(SERVICE_FD, IPPROTO_IP, IP_TTL, 9));
  SHOW(setsockopt(SERVICE_FD, SOL_SOCKET, SO_ZEROCOPY, &(int){1}, 4));
  SHOW(send_from("10.9.9.9"));
  SHOW(send_number(connected(), SOL_SOCKET, SO_TIMESTAMPING, 0));
}

CASE(control_message_with_the_destination) {
  set_option(SERVICE_FD, IPPROTO_IP, IP_RECVORIGDSTADDR, 1);
  tell("post 7000 word");
  const struct sockaddr_in *own = received_control(SERVICE_FD);
  TEXT(inet_ntoa(own->sin_addr));
  SHOW(ntohs(own->sin_port));
  hear();
}

CASE(control_message_on_a_unix_socket) {
  int ends[2];
  MUST(socketpair(AF_UNIX, SOCK_DGRAM, 0, ends));
  set_option(ends[0], SOL_SOCKET, SO_TIMESTAMPNS_NEW, 1);
  put(ends[1], "word");
  const struct timespec *stamp = received_control(ends[0]);
  SHOW(labs(stamp->tv_sec - time(NULL)) < HOUR_S);
}
