/*
 * The server's UDP sockets. Init has the service's port, so the server's socket for that port lies
 * aside, and gets its requests from init. What the server sends to a client goes into a report.
 */
#include <linux/filter.h>
#include <net/if_arp.h>

#include "calls.h"
#include "init.h"
#include "piped.h"
#include "scheduler.h"
#include "sockets.h"

/* These ports lie above those that Linux chooses. */
enum { ASIDE_PORT = 61000, CHOSEN_PORTS = 61002, CHOICES_MAX = 100, DNS_PORT = 53 };

static uint16_t aside_port(void) {
  return htons(ASIDE_PORT + (ntohs(server->service_port) == ASIDE_PORT));
}

uint16_t real_port(uint16_t shown) {
  return shown == server->service_port ? aside_port() : shown;
}

static void replace_address(void *place, uint32_t former, uint32_t address) {
  if (memcmp(place, &former, sizeof former) == 0) memcpy(place, &address, sizeof address);
}

void show_service(void *place) {
  if (server->is_translated) replace_address(place, loopback_of_copy(), server->service);
  replace_address(place, server->step.host, server->service);
  replace_address(place, server->first_host, server->service);
}

/* ------------------------------------------------------------------------------------ binding */

/* Lets only those datagrams in for which a field of the kernel has this value. */
static void admit_only(int fd, int field, uint32_t value) {
  struct sock_filter code[] = {
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, SKF_AD_OFF + field),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, value, 0, 1),
      BPF_STMT(BPF_RET | BPF_K, UINT_MAX),
      BPF_STMT(BPF_RET | BPF_K, 0),
  };
  struct sock_fprog filter = {COUNT(code), code};
  must(KERNEL(setsockopt, fd, SOL_SOCKET, SO_ATTACH_FILTER, &filter, sizeof filter),
       "filter the server's socket");
}

static long bind_really(int fd, const union address *address, socklen_t length) {
  return server->is_translated ? bind_relayed(fd, address) : KERNEL(bind, fd, address, length);
}

/* The kernel would choose another port on each host. */
static long bind_to_chosen_port(int fd, union address *address, socklen_t length) {
  long result = -EADDRINUSE;
  for (int choices = 0; choices < CHOICES_MAX && result == -EADDRINUSE; choices++) {
    uint32_t drawn;
    draw(&drawn, sizeof drawn);
    address->four.sin_port = htons(CHOSEN_PORTS + drawn % (65536 - CHOSEN_PORTS));
    result = bind_really(fd, address, length);
  }
  return result;
}

long bind_udp(int fd, union address *address, socklen_t length) {
  server->udp_changes++;
  replace_address(ipv4_place(address), server->service, server->first_host);
  replace_address(ipv4_place(address), server->step.host, server->first_host);
  uint16_t port = address->four.sin_port;
  bool is_service = port == server->service_port;
  /* The server's further ports stay open to its own host, as for a command that saves it. */
  if (is_service) {
    admit_only(fd, SKF_AD_MARK, REQUEST_MARK);
  } else if (server->was_bound) {
    admit_only(fd, SKF_AD_HATYPE, ARPHRD_LOOPBACK);
  }
  address->four.sin_port = real_port(port);
  long error = port ? bind_really(fd, address, length) : bind_to_chosen_port(fd, address, length);
  if (error) return error;
  if (!is_loopback(ipv4_of(address))) {
    uint16_t shown = port ? port : address->four.sin_port;
    setbit(server->udp_ports, shown);
    clrbit(server->first_host_ports, shown);
    if (ipv4_of(address) == server->first_host) setbit(server->first_host_ports, shown);
  }
  if (is_service) become_binder();
  return 0;
}

static bool is_connected(int fd) {
  union address peer;
  return KERNEL(getpeername, fd, &peer, &(socklen_t){sizeof peer}) == 0;
}

static union address real_name(int fd) {
  union address own = {0}, wanted;
  socklen_t length = sizeof own;
  KERNEL(getsockname, fd, &own, &length);
  if (!find_unreachable(fd, &wanted)) return own;
  own.four.sin_port = wanted.four.sin_port;
  return is_connected(fd) ? own : wanted;
}

long name_udp_peer(int fd, void *peer, socklen_t *room) {
  union address real = {0};
  long error = KERNEL(getpeername, fd, &real, &(socklen_t){sizeof real});
  show_client(&real, sizeof real);
  return error ? error : show_address(&real, peer, room);
}

/* A translated server's socket has one address, also if the server has asked for all. */
static bool stands_for_wildcard(int fd, const union address *own) {
  return server->is_translated && ipv4_of(own) == loopback_of_copy() &&
         !isset(server->first_host_ports, own->four.sin_port) && !is_connected(fd);
}

static union address shown_name(int fd) {
  union address own = real_name(fd);
  if (own.four.sin_port == aside_port()) own.four.sin_port = server->service_port;
  if (stands_for_wildcard(fd, &own)) return address_of(own.any.sa_family, 0, own.four.sin_port);
  show_service(ipv4_place(&own));
  return own;
}

long name_udp(int fd, void *own, socklen_t *room) {
  union address shown = shown_name(fd);
  return show_address(&shown, own, room);
}

static bool is_client(const union address *peer) {
  return ipv4_of(peer) && !is_loopback(ipv4_of(peer));
}

/* The port that clients see. A socket that has none gets one. */
static uint16_t port_of(int fd) {
  union address own = shown_name(fd);
  if (!own.four.sin_port) bind_udp(fd, &own, sizeof own);
  return own.four.sin_port;
}

/*
 * The C library's resolver connects a new socket with IP_RECVERR to port 53. Each copy asks the
 * name server by itself, and its step waits for the answer.
 */
long connect_udp(int fd, const void *address, socklen_t length) {
  server->udp_changes++;
  union address peer;
  bool is_ip = copy_address(&peer, address, length);
  bool wants_errors =
      option_of(fd, IPPROTO_IP, IP_RECVERR) || option_of(fd, SOL_IPV6, IPV6_RECVERR);
  if (is_ip && peer.four.sin_port == htons(DNS_PORT) && wants_errors &&
      !real_name(fd).four.sin_port) {
    if (server->is_piped) return -ENETUNREACH;
    descriptor_of(fd)->kind = OUTSIDE;
  } else if (is_ip && server->is_translated && !is_client(&peer)) {
    /* getaddrinfo connects to local addresses only to sort them. send_udp sends nothing there. */
    union address own = address_of(real_name(fd).any.sa_family, htonl(INADDR_LOOPBACK), 0);
    if (!real_name(fd).four.sin_port) bind_udp(fd, &own, sizeof own);
  } else if (is_ip) {
    port_of(fd);
    if (server->is_translated) return connect_relayed(fd, &peer);
  }
  return forward();
}

bool is_resolver(int fd) {
  return kind_of(fd) == OUTSIDE && option_of(fd, SOL_SOCKET, SO_PROTOCOL) == IPPROTO_UDP;
}

/* ---------------------------------------------------------------------------------- datagrams */

/* False unless the datagram leaves the host. */
static bool find_client(int fd, const struct msghdr *message, union address *to) {
  socklen_t length = sizeof *to;
  bool is_known = message->msg_name && message->msg_namelen
                      ? copy_address(to, message->msg_name, message->msg_namelen)
                      : name_udp_peer(fd, to, &length) == 0;
  return is_known && is_client(to);
}

/* Spares each datagram two system calls. */
static struct sender sender_of(int fd) {
  struct sender *known = &descriptor_of(fd)->sender;
  if (!known->port || known->changes != server->udp_changes) {
    uint16_t port = port_of(fd);
    *known = (struct sender){server->udp_changes, port, option_of(fd, IPPROTO_IP, IP_TOS)};
  }
  return *known;
}

static void append_to_outbox(const void *bytes, size_t count) {
  if (count) memcpy(server->outbox + server->outbox_bytes, bytes, count);
  server->outbox_bytes += count;
}

static bool outbox_has_room(size_t bytes) {
  return sizeof(struct sent) + bytes <= sizeof server->outbox - server->outbox_bytes;
}

bool fits_outbox(int fd, const struct msghdr *message) {
  union address to = {0};
  return server->was_bound && find_client(fd, message, &to) && outbox_has_room(bytes_in(message));
}

long send_udp(int fd, struct msghdr *message, int flags) {
  union address to = {0};
  if (!server->was_bound || !find_client(fd, message, &to)) {
    port_of(fd);
    bool has_receiver = message->msg_namelen >= sizeof to.four || is_connected(fd);
    return server->is_translated && has_receiver ? refuse_network()
                                                 : KERNEL(sendmsg, fd, message, flags);
  }
  if (flags & MSG_MORE) return refuse("MSG_MORE on a UDP socket", EOPNOTSUPP);
  struct sent sent = {.bytes = bytes_in(message)};
  if (sent.bytes > REPORTED_BYTES_MAX) {
    server->signs |= DROPPED;
    return -EMSGSIZE;
  }
  struct sender sender = sender_of(fd);
  sent.report = (struct report){.tos = sender.tos,
                                .address = ipv4_of(&to),
                                .port = to.four.sin_port,
                                .source_port = sender.port};
  long error = take_controls(message, &sent.report);
  if (error) return error;
  if (!outbox_has_room(sent.bytes)) call_init();
  append_to_outbox(&sent, sizeof sent);
  for (size_t i = 0; i < message->msg_iovlen; i++) {
    append_to_outbox(message->msg_iov[i].iov_base, message->msg_iov[i].iov_len);
  }
  return sent.bytes;
}

long receive_udp(int fd, struct msghdr *message, int flags) {
  socklen_t room = message->msg_namelen;
  long got = KERNEL(recvmsg, fd, message, flags);
  if (got < 0) return got;
  show_client(message->msg_name, MIN(room, message->msg_namelen));
  show_controls(message);
  return got;
}
