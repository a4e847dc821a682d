/*
 * Gives a step's datagrams to the server's UDP sockets. A step has one datagram, or the datagrams
 * of several clients; JoinedDatagrams.java describes that format.
 */
#include <netinet/ip.h>
#include <netinet/udp.h>
#include <sched.h>
#include <sys/socket.h>

#include "init.h"
#include "piped.h"
#include "sockets.h"

struct __attribute__((packed)) joined_header {
  uint8_t kind;
  uint64_t id;
  uint16_t port;
};

struct part_header {
  uint32_t client;
  uint16_t client_port, bytes;
};

/* False if the request is malformed. Without a taker, the request is only checked. */
static bool read_joined(datagram_taker *take) {
  uint8_t *bytes = request.iov_base;
  struct joined_header joined;
  if (request.iov_len <= sizeof joined || bytes[0] != JOINED_DATAGRAMS) return false;
  memcpy(&joined, bytes, sizeof joined);
  for (size_t at = sizeof joined; at < request.iov_len;) {
    struct part_header part;
    if (request.iov_len - at < sizeof part) return false;
    memcpy(&part, bytes + at, sizeof part);
    at += sizeof part;
    struct iovec payload = {bytes + at, ntohs(part.bytes)};
    if (request.iov_len - at < payload.iov_len) return false;
    at += payload.iov_len;
    if (take) take(&(struct datagram){part.client, part.client_port, joined.port, payload});
  }
  return true;
}

bool has_joined_datagrams(void) {
  return !server->step.port && read_joined(NULL);
}

void take_datagrams(datagram_taker *take) {
  const struct step *step = &server->step;
  if (has_joined_datagrams()) {
    read_joined(take);
  } else {
    take(&(struct datagram){step->client, step->client_port, step->port, request});
  }
}

static void send_raw(const struct datagram *datagram) {
  bool is_at_first_host = isset(server->first_host_ports, datagram->port);
  struct iphdr ip = {.version = 4, .ihl = 5, .ttl = 64, .protocol = IPPROTO_UDP};
  ip.saddr = datagram->client;
  ip.daddr = is_at_first_host ? server->first_host : server->step.host;
  struct udphdr udp = {.source = datagram->client_port, .dest = real_port(datagram->port)};
  udp.len = htons(sizeof udp + datagram->payload.iov_len);
  struct sockaddr_in to = {.sin_family = AF_INET, .sin_addr = {ip.daddr}};
  struct iovec parts[] = {{&ip, sizeof ip}, {&udp, sizeof udp}, datagram->payload};
  struct msghdr message = {&to, sizeof to, parts, COUNT(parts), NULL, 0, 0};
  must(KERNEL(sendmsg, RAW_FD, &message), "give the server its request (is the interface lo up?)");
}

bool hand_over_datagram(const struct datagram *datagram) {
  if (!isset(server->udp_ports, datagram->port)) {
    server->signs |= NO_SOCKET;
    return false;
  }
  if (server->is_translated) {
    relay_request(datagram, real_port(datagram->port));
  } else {
    send_raw(datagram);
  }
  return true;
}

/* The kernel may deliver a datagram late, but does so before one that has followed it. */
void await_delivery(void) {
  struct sockaddr_in own = {.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
  socklen_t length = sizeof own;
  int fd = must(KERNEL(socket, AF_INET, SOCK_DGRAM), "open a socket");
  must(KERNEL(bind, fd, &own, length), "use 127.0.0.1 (is the interface lo up?)");
  KERNEL(getsockname, fd, &own, &length);
  KERNEL(sendto, fd, "", 1, 0, &own, length);
  events_of(fd, POLLIN, SECOND);
  KERNEL(close, fd);
}

static void queue_datagram(const struct datagram *datagram) {
  hand_over_datagram(datagram);
}

/* Each processor has its own queue of late datagrams, so init stays on one processor meanwhile. */
void hand_over_joined_datagrams(void) {
  cpu_set_t allowed = {0}, present = {0};
  unsigned processor = 0;
  KERNEL(getcpu, &processor, NULL, NULL);
  CPU_SET(processor, &present);
  bool is_pinned = KERNEL(sched_getaffinity, 0, sizeof allowed, &allowed) > 0 &&
                   KERNEL(sched_setaffinity, 0, sizeof present, &present) == 0;
  read_joined(queue_datagram);
  await_delivery();
  if (is_pinned) KERNEL(sched_setaffinity, 0, sizeof allowed, &allowed);
}
