/*
 * The sockets of a translated server; see piped.h. The server shares the machine's network with
 * other copies and other programs, but must get only the steps' requests.
 *
 * The service's connections need no port. UDP sockets lie on a loopback address of this copy, and
 * admit only the "relay", a socket of init. The relay cannot send from a client's address, and
 * sends from an alias on the loopback. Every other bind succeeds, but leads nowhere.
 */
#include <linux/filter.h>

#include "init.h"
#include "piped.h"

static long admit_nothing(int fd) {
  struct sock_filter drop = BPF_STMT(BPF_RET | BPF_K, 0);
  struct sock_fprog filter = {1, &drop};
  return KERNEL(setsockopt, fd, SOL_SOCKET, SO_ATTACH_FILTER, &filter, sizeof filter);
}

static long bind_filtered(int fd, const union address *address) {
  union address any = {.six = {.sin6_family = address->any.sa_family}};
  long error = admit_nothing(fd);
  /* With these options, Linux might choose a port that another program has. */
  set_option(fd, SOL_SOCKET, SO_REUSEADDR, false);
  set_option(fd, SOL_SOCKET, SO_REUSEPORT, false);
  return error ? error : KERNEL(bind, fd, &any, sizeof any);
}

/* A TCP socket becomes a listener of tcp.c, to which init passes no connection. */
long bind_unreachable(int fd, const union address *address) {
  enum { FIRST_CHOSEN_PORT = 32768 };
  bool is_tcp = option_of(fd, SOL_SOCKET, SO_TYPE) == SOCK_STREAM;
  long error = is_tcp ? bind_listener(fd, address, false) : bind_filtered(fd, address);
  if (error) return error;
  unsigned index = server->unreachable_count++ % COUNT(server->unreachable);
  struct unreachable *entry = &server->unreachable[index];
  *entry = (struct unreachable){descriptor_of(fd)->file.inode, address->six};
  if (!entry->address.sin6_port) entry->address.sin6_port = htons(FIRST_CHOSEN_PORT + index);
  return 0;
}

bool find_unreachable(int fd, union address *address) {
  for (size_t i = 0; i < MIN(server->unreachable_count, COUNT(server->unreachable)); i++) {
    if (server->unreachable[i].socket != descriptor_of(fd)->file.inode) continue;
    address->six = server->unreachable[i].address;
    return true;
  }
  return false;
}

long refuse_network(void) {
  say_once("the server uses the network, and has none where user namespaces are forbidden");
  return -ENETUNREACH;
}

/* ---------------------------------------------------------------------------------------- UDP */

/* 127.81.0.0/16 has an address for each copy, and 127.82.0.0/16 an alias for each client. */
enum { COPIES = 0x7f510000, ALIASES = 0x7f520000 };

uint32_t loopback_of_copy(void) {
  return htonl(COPIES + ntohs(server->relay_port));
}

void open_relay(void) {
  struct sockaddr_in own = {.sin_family = AF_INET};
  socklen_t length = sizeof own;
  long fd = must(KERNEL(socket, AF_INET, SOCK_DGRAM), "open a socket");
  must(admit_nothing(fd), "filter a socket");
  must(KERNEL(bind, fd, &own, length), "bind a port");
  must(KERNEL(getsockname, fd, &own, &length), "bind a port");
  server->relay_port = own.sin_port;
  must(KERNEL(dup2, fd, RAW_FD), "use the descriptors 1020 to 1022");
  KERNEL(close, fd);
}

/* The oldest alias is used again when all are taken. */
static uint32_t alias_of(uint32_t address, uint16_t port) {
  size_t count = COUNT(server->clients);
  for (size_t age = 1; age <= MIN(server->client_count, count); age++) {
    size_t index = (server->client_count - age) % count;
    struct client known = server->clients[index];
    if (known.address == address && known.port == port) return htonl(ALIASES + index);
  }
  size_t index = server->client_count++ % count;
  server->clients[index] = (struct client){address, port};
  return htonl(ALIASES + index);
}

void relay_request(const struct datagram *datagram, uint16_t port) {
  _Alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof(struct in_pktinfo))] = {0};
  struct in_pktinfo from = {.ipi_spec_dst = {alias_of(datagram->client, datagram->client_port)}};
  union address to = address_of(AF_INET, loopback_of_copy(), port);
  struct iovec payload = datagram->payload;
  struct msghdr message = {&to, sizeof to, &payload, 1, control, sizeof control, 0};
  struct cmsghdr header = {CMSG_LEN(sizeof from), IPPROTO_IP, IP_PKTINFO};
  memcpy(mempcpy(control, &header, sizeof header), &from, sizeof from);
  must(KERNEL(sendmsg, RAW_FD, &message), "give the server its request (is the interface lo up?)");
}

long bind_relayed(int fd, const union address *address) {
  if (is_loopback(ipv4_of(address)) || option_of(fd, IPPROTO_IPV6, IPV6_V6ONLY)) {
    return bind_unreachable(fd, address);
  }
  union address real =
      address_of(address->any.sa_family, loopback_of_copy(), address->four.sin_port);
  admit_only_sender(fd, server->relay_port, 0);
  return KERNEL(bind, fd, &real, sizeof real);
}

long connect_relayed(int fd, const union address *client) {
  uint32_t alias = alias_of(ipv4_of(client), client->four.sin_port);
  union address real = address_of(client->any.sa_family, alias, server->relay_port);
  return KERNEL(connect, fd, &real, sizeof real);
}

void show_client(void *address, socklen_t length) {
  union address real;
  if (!server->is_translated || !copy_address(&real, address, length)) return;
  uint32_t index = ntohl(ipv4_of(&real)) - ALIASES;
  if (index >= COUNT(server->clients)) return;
  struct client client = server->clients[index];
  union address shown = address_of(real.any.sa_family, client.address, client.port);
  show_address(&shown, address, &length);
}
