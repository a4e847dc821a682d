/* The calls on sockets. Each goes to udp.c, to tcp.c or to the kernel, by the socket's kind. */
#include "sockets.h"

#include <netinet/tcp.h>
#include <sys/un.h>

#include "calls.h"
#include "piped.h"
#include "scheduler.h"

/* ---------------------------------------------------------------------------------- addresses */

bool copy_address(union address *to, const void *from, socklen_t length) {
  memset(to, 0, sizeof *to);
  if (from) memcpy(to, from, MIN(length, sizeof *to));
  return length >= sizeof to->four &&
         (to->any.sa_family == AF_INET || to->any.sa_family == AF_INET6);
}

uint32_t ipv4_of(const union address *address) {
  const struct in6_addr *six = &address->six.sin6_addr;
  if (address->any.sa_family == AF_INET) return address->four.sin_addr.s_addr;
  if (IN6_IS_ADDR_V4MAPPED(six) || IN6_IS_ADDR_UNSPECIFIED(six)) return six->s6_addr32[3];
  return htonl(INADDR_LOOPBACK);
}

void *ipv4_place(union address *address) {
  if (address->any.sa_family == AF_INET) return &address->four.sin_addr;
  return &address->six.sin6_addr.s6_addr32[3];
}

bool is_loopback(uint32_t address) {
  return ntohl(address) >> 24 == IN_LOOPBACKNET;
}

union address address_of(int family, uint32_t ipv4, uint16_t port) {
  union address address = {.six = {.sin6_family = family, .sin6_port = port}};
  memcpy(ipv4_place(&address), &ipv4, sizeof ipv4);
  if (family == AF_INET6 && ipv4) address.six.sin6_addr.s6_addr32[2] = htonl(0xffff);
  return address;
}

long show_address(const union address *address, void *to, socklen_t *room) {
  if (!to || !room) return -EFAULT;
  socklen_t length = address->any.sa_family == AF_INET ? sizeof address->four : sizeof address->six;
  memcpy(to, address, MIN(*room, length));
  *room = length;
  return 0;
}

long on_getsockname(int fd, void *own, socklen_t *room) {
  const struct descriptor *socket = descriptor_of(fd);
  if (socket->kind == UDP_SOCKET) return name_udp(fd, own, room);
  union address shown;
  if (find_unreachable(fd, &shown)) return show_address(&shown, own, room);
  return socket->stream ? name_stream(socket->stream, false, own, room) : forward();
}

long on_getpeername(int fd, void *peer, socklen_t *room) {
  const struct stream *stream = descriptor_of(fd)->stream;
  if (kind_of(fd) == UDP_SOCKET) return name_udp_peer(fd, peer, room);
  return stream ? name_stream(stream, true, peer, room) : forward();
}

/* ------------------------------------------------------------------------------------ binding */

/*
 * A server that asks for a Multipath TCP socket gets plain TCP. A client's TCP connection ends at
 * the client's switch and not at the server, so the server could not use several paths anyway.
 */
long on_socket(int family, int type, int protocol) {
  bool is_multipath = (family == AF_INET || family == AF_INET6) && protocol == IPPROTO_MPTCP;
  return is_multipath && has(MPTCP_AS_TCP) ? KERNEL(socket, family, type, IPPROTO_TCP) : forward();
}

void become_binder(void) {
  ME->process->has_port = true;
  if (server->binder) return;
  if (server->was_bound) {
    server->is_bound_again = true;
    return;
  }
  server->binder = ME->process;
  server->was_bound = true;
}

/* A name that is not abstract makes a file. */
static long bind_unix(const struct sockaddr_un *address, socklen_t length) {
  char path[sizeof address->sun_path + 1] = "";
  size_t begin = offsetof(struct sockaddr_un, sun_path);
  if (length > begin) memcpy(path, address->sun_path, MIN(length - begin, sizeof path - 1));
  return path[0] ? on_make(path) : forward();
}

/* If the server never binds the service's port, the refusal says what was bound instead. */
static void note_bind(int fd, const union address *address) {
  char host[16] = "[IPv6]", text[40];
  const uint8_t *part = (const uint8_t *)&address->four.sin_addr;
  size_t used = strlen(server->other_binds);
  if (address->any.sa_family == AF_INET) {
    format_text(host, sizeof host, "%u.%u.%u.%u", part[0], part[1], part[2], part[3]);
  }
  size_t more =
      format_text(text, sizeof text, "%s%s %s:%u", used ? ", " : "",
                  kind_of(fd) == UDP_SOCKET ? "UDP" : "TCP", host, ntohs(address->four.sin_port));
  if (used + more < sizeof server->other_binds) memcpy(server->other_binds + used, text, more);
}

long on_bind(int fd, const void *wanted, socklen_t length) {
  union address address;
  bool is_ip = copy_address(&address, wanted, length);
  if (descriptor_of(fd)->stream) return -EINVAL;
  if (address.any.sa_family == AF_PACKET) not_covered("a packet socket");
  if (address.any.sa_family == AF_UNIX) return bind_unix(wanted, length);
  if (address.any.sa_family == AF_NETLINK) server->has_used_netlink = true;
  if (!is_ip) return forward();
  if (!server->was_bound) note_bind(fd, &address);
  if (kind_of(fd) == UDP_SOCKET) return bind_udp(fd, &address, MIN(length, sizeof address));
  if (is_for_service(fd, &address)) {
    if (server->has_streams) return bind_listener(fd, &address, true);
    server->has_tcp_in_vain = true;
  }
  return server->is_translated ? bind_unreachable(fd, &address) : forward();
}

/* A client waits when TCP's backlog is full, so a listener takes all the service's connections. */
long on_listen(int fd) {
  struct stream *stream = descriptor_of(fd)->stream;
  if (!stream) return forward();
  if (!stream->is_listener) return -EINVAL;
  return stream->is_listening ? 0 : offer_listener(stream, -1);
}

/* -------------------------------------------------------------------------------- connections */

static long forward_in_haste(int fd) {
  int mode = begin_haste(fd);
  long result = forward();
  end_haste(fd, mode);
  return result;
}

long on_accept4(int fd, void *peer, socklen_t *room, int flags) {
  ns until = 0;
  while (true) {
    long result =
        kind_of(fd) == LISTENER ? accept_stream(fd, peer, room, flags) : forward_in_haste(fd);
    if (result != -EAGAIN) return result;
    result = await_descriptor(fd, POLLIN, 0, &until);
    if (result) return result;
  }
}

long on_accept(int fd, void *peer, socklen_t *room) {
  return on_accept4(fd, peer, room, 0);
}

/* Names the connections that stay on the host, once the kernel has answered the attempt. */
static void name_local_connection(const void *address, socklen_t length, long result) {
  union address peer;
  if (!copy_address(&peer, address, length)) return;
  uint32_t ipv4 = ipv4_of(&peer);
  bool is_host = ipv4 == server->step.host || ipv4 == server->first_host;
  if (ipv4 && !is_loopback(ipv4) && !is_host && ipv4 != server->service) return;
  if (server->has_streams && server->binder && peer.four.sin_port == server->service_port) {
    say_once("the server connects to its own port, which takes only the log's connections");
  } else if (result == 0 || result == -EINPROGRESS) {
    /* TCP's windows and acknowledgements follow the real clock. */
    not_covered("TCP on its own host, and not a Unix socket");
  }
}

/* Connecting once more tells how a connection that was under way has fared. */
long on_connect(int fd, const void *address, socklen_t length) {
  if (descriptor_of(fd)->stream) return -EISCONN;
  if (kind_of(fd) == UDP_SOCKET) return connect_udp(fd, address, length);
  union address peer;
  if (server->is_translated && copy_address(&peer, address, length)) return refuse_network();
  ns until = 0;
  long first = forward_in_haste(fd);
  long result = first;
  server->changes++;
  if (first == -EINPROGRESS && is_blocking(fd)) result = forward_in_haste(fd);
  name_local_connection(address, length, result);
  while (result == -EINPROGRESS || result == -EALREADY || result == -EAGAIN) {
    long error = await_descriptor(fd, POLLOUT, 0, &until);
    if (error) return error == -EAGAIN ? first : error;
    result = forward_in_haste(fd);
  }
  return result;
}

long on_shutdown(int fd, int how) {
  struct stream *stream = descriptor_of(fd)->stream;
  if (!stream) return forward();
  if (stream->is_broken || (stream->is_listener && !stream->is_listening)) return -ENOTCONN;
  if (stream->is_listener && how == SHUT_WR) return 0;
  long error = forward();
  if (error) return error;
  stream->is_listening = false;
  stream->is_shut_down = true;
  stream->has_output_ended |= how != SHUT_RD;
  return 0;
}

/* ------------------------------------------------------------------------------------ options */

long refuse_option(int level, int name) {
  char what[60];
  if (level == IPPROTO_TCP && name == TCP_ULP) return refuse("TCP_ULP", ENOPROTOOPT);
  format_text(what, sizeof what, "socket option %d of level %d", name, level);
  return refuse(what, ENOPROTOOPT);
}

/*
 * True for socket options that would reveal a value that differs between hosts: the socket's cookie
 * or the kernel's timestamps.
 */
static bool is_hosts_own(int level, int name) {
  return has(CHECKED_OPTIONS) && level == SOL_SOCKET &&
         (name == SO_COOKIE || name == SO_TIMESTAMPING || name == SO_TIMESTAMPING_NEW);
}

static bool may_become_listener(int fd) {
  union address own = {0};
  return server->has_streams && option_of(fd, SOL_SOCKET, SO_PROTOCOL) == IPPROTO_TCP &&
         KERNEL(getsockname, fd, &own, &(socklen_t){sizeof own}) == 0 &&
         own.any.sa_family != AF_NETLINK && !own.four.sin_port;
}

long on_setsockopt(int fd, int level, int name, const void *value, socklen_t length) {
  if (descriptor_of(fd)->stream) return set_stream_option(fd, level, name, value, length);
  if (kind_of(fd) == UDP_SOCKET) return set_udp_option(fd, level, name, value, length);
  /*
   * TCP MD5 signatures are refused, because a client's TCP connection ends at the client's switch
   * and not at the server.
   */
  if (server->has_streams && level == IPPROTO_TCP &&
      (name == TCP_MD5SIG || name == TCP_MD5SIG_EXT)) {
    return refuse("TCP_MD5SIG", ENOPROTOOPT);
  }
  if (has(CHECKED_OPTIONS) && may_become_listener(fd))
    return set_early_option(fd, level, name, value, length);
  return is_hosts_own(level, name) ? refuse_option(level, name) : forward();
}

long on_getsockopt(int fd, int level, int name, void *value, socklen_t *room) {
  if (descriptor_of(fd)->stream) return get_stream_option(fd, level, name, value, room);
  if (kind_of(fd) == UDP_SOCKET) return get_udp_option(fd, level, name, value, room);
  return is_hosts_own(level, name) ? refuse_option(level, name) : forward();
}
