/*
 * This file checks the socket options and control messages of the server's UDP sockets. Only a
 * datagram's bytes, addresses, ports and TOS are passed to the switch, so an option that would
 * change anything else is refused. setsockopt, getsockopt and sendmsg refuse the same options,
 * because servers test for support with one call and then use another.
 */
#include <netinet/udp.h>

#include "calls.h"
#include "sockets.h"

/* With this SO_RCVBUF, a socket holds the joined datagrams of any step. */
enum { ROOMY_BUFFER_BYTES = 1 << 16 };

/* The switches set this IP time-to-live (TTL) on each datagram from a server to a client. */
enum { TTL = 64 };

/*
 * The socket options that a server may use on a UDP socket. Each either works on the real socket,
 * or affects only local queues, routes or multicast. Options that later kernels add are refused
 * until they are listed here.
 */
static const uint8_t OF_SOCKET[] = {SO_DEBUG,           SO_REUSEADDR,        SO_TYPE,
                                    SO_ERROR,           SO_DONTROUTE,        SO_BROADCAST,
                                    SO_SNDBUF,          SO_RCVBUF,           SO_SNDBUFFORCE,
                                    SO_RCVBUFFORCE,     SO_KEEPALIVE,        SO_OOBINLINE,
                                    SO_NO_CHECK,        SO_PRIORITY,         SO_LINGER,
                                    SO_BSDCOMPAT,       SO_REUSEPORT,        SO_PASSCRED,
                                    SO_PEERCRED,        SO_RCVLOWAT,         SO_SNDLOWAT,
                                    SO_RCVTIMEO,        SO_SNDTIMEO,         SO_RCVTIMEO_NEW,
                                    SO_SNDTIMEO_NEW,    SO_BINDTODEVICE,     SO_BINDTOIFINDEX,
                                    SO_TIMESTAMP,       SO_TIMESTAMPNS,      SO_TIMESTAMP_NEW,
                                    SO_TIMESTAMPNS_NEW, SO_ACCEPTCONN,       SO_MARK,
                                    SO_PROTOCOL,        SO_DOMAIN,           SO_RXQ_OVFL,
                                    SO_PEEK_OFF,        SO_SELECT_ERR_QUEUE, SO_BUSY_POLL};
static const uint8_t OF_IP[] = {IP_TOS,
                                IP_TTL,
                                IP_RECVOPTS,
                                IP_RETOPTS,
                                IP_PKTINFO,
                                IP_MTU_DISCOVER,
                                IP_RECVERR,
                                IP_RECVTTL,
                                IP_RECVTOS,
                                IP_MTU,
                                IP_FREEBIND,
                                IP_TRANSPARENT,
                                IP_RECVORIGDSTADDR,
                                IP_BIND_ADDRESS_NO_PORT,
                                IP_RECVFRAGSIZE,
                                IP_RECVERR_RFC4884,
                                IP_UNICAST_IF};

static bool is_supported(int level, int name) {
  bool is_small = name >= 0 && name <= UINT8_MAX;
  if (level == SOL_SOCKET) return is_small && memchr(OF_SOCKET, name, sizeof OF_SOCKET);
  /* IPv6 socket options are allowed: clients use IPv4, so those options cannot affect them. */
  if (level != IPPROTO_IP) return level != SOL_UDP;
  bool is_multicast = name >= IP_MULTICAST_IF && name <= IP_MULTICAST_ALL;
  return is_multicast || (is_small && memchr(OF_IP, name, sizeof OF_IP));
}

/*
 * Returns 0 if deterministic mode supports the option on a UDP socket. Otherwise warns the user and
 * returns an error.
 */
static long check_option(int level, int name) {
  if (level == SOL_UDP) return refuse("an option of UDP, such as UDP_GRO", ENOPROTOOPT);
  if (level == SOL_SOCKET && name == SO_TIMESTAMPING) return refuse("SO_TIMESTAMPING", ENOPROTOOPT);
  if (level == SOL_SOCKET &&
      (name == SO_ATTACH_FILTER || name == SO_ATTACH_BPF || name == SO_DETACH_FILTER)) {
    return refuse("a filter on a UDP socket", ENOPROTOOPT);
  }
  return !has(CHECKED_OPTIONS) || is_supported(level, name) ? 0 : refuse_option(level, name);
}

/*
 * Reads the value of an IP socket option, which may be an int or a byte; INT_MIN if it is missing.
 */
static int number_in(const void *value, size_t bytes) {
  if (!value || !bytes) return INT_MIN;
  return bytes >= sizeof(int) ? *(const int *)value : *(const uint8_t *)value;
}

/*
 * Refuses any IP time-to-live (TTL) for the server's datagrams except the fixed value that the
 * switches use, and -1, which selects the default.
 */
static long check_ttl(int ttl) {
  return ttl == TTL || ttl == -1 ? 0 : refuse("a TTL other than 64", EINVAL);
}

/* Of sockets that share a port, each kernel would choose another. This way the last gets all. */
static int real_option(int level, int name) {
  return level == SOL_SOCKET && name == SO_REUSEPORT ? SO_REUSEADDR : name;
}

long set_udp_option(int fd, int level, int name, const void *value, socklen_t length) {
  server->udp_changes++;
  bool is_ttl = has(CHECKED_OPTIONS) && level == IPPROTO_IP && name == IP_TTL;
  long error = is_ttl ? check_ttl(number_in(value, length)) : check_option(level, name);
  if (!error) error = KERNEL(setsockopt, fd, level, real_option(level, name), value, length);
  if (!error && level == SOL_SOCKET && (name == SO_RCVBUF || name == SO_RCVBUFFORCE)) {
    server->has_small_udp_buffer |= number_in(value, length) < ROOMY_BUFFER_BYTES;
  }
  return error;
}

long get_udp_option(int fd, int level, int name, void *value, socklen_t *room) {
  long error = has(CHECKED_OPTIONS) ? check_option(level, name) : 0;
  return error ? error : KERNEL(getsockopt, fd, level, real_option(level, name), value, room);
}

/* --------------------------------------------------------------------------- control messages */

/*
 * Returns an error if the server asks to send a datagram from an address other than the service's
 * IP address, because clients get all datagrams from that address.
 */
static long check_source(uint32_t address) {
  show_service(&address);
  return !address || address == server->service ? 0 : refuse("a foreign source address", EINVAL);
}

long take_udp_control(const struct cmsghdr *control, struct report *report) {
  const void *value = CMSG_DATA(control);
  size_t bytes = control->cmsg_len - CMSG_LEN(0);
  int level = control->cmsg_level, type = control->cmsg_type;
  if (level == IPPROTO_IP && type == IP_TOS) {
    int tos = number_in(value, bytes);
    report->tos = tos;
    return tos == report->tos ? 0 : -EINVAL;
  }
  if (level == IPPROTO_IP && type == IP_TTL) return check_ttl(number_in(value, bytes));
  if (level == IPPROTO_IP && type == IP_PKTINFO) {
    const struct in_pktinfo *route = value;
    return bytes == sizeof *route ? check_source(route->ipi_spec_dst.s_addr) : -EINVAL;
  }
  if (level == IPPROTO_IPV6 && type == IPV6_PKTINFO) {
    const struct in6_pktinfo *route = value;
    return bytes >= sizeof *route ? check_source(route->ipi6_addr.s6_addr32[3]) : -EINVAL;
  }
  /*
   * Any other control message (cmsg) of the IP or UDP level is refused. Control messages of the
   * remaining levels are ignored, as Linux ignores them on a UDP socket.
   */
  return level == IPPROTO_IP || level == SOL_UDP ? refuse_control(control) : 0;
}
