/* What the files on sockets share. Addresses and ports are big-endian. */
#pragma once

#include <netinet/in.h>
#include <sys/epoll.h>
#include <sys/socket.h>

#include "server.h"

/* Set on both ends of a connection, or a host's own default would decide when a writer waits. */
enum { SOCKET_BYTES = 1 << 16 };

/*
 * A Unix socket that stands in for TCP has a mark, which names its struct stream. The mark is the
 * value of an option that has no effect on the library's calls, and that an image keeps.
 */
enum { MARK_OPTION = SO_RCVLOWAT, MARK_MIN = 1 << 30 };

union address {
  struct sockaddr any;
  struct sockaddr_in four; /* Its port lies where that of IPv6 does. */
  struct sockaddr_in6 six;
};

/* ---------------------------------------------------------------------------------- sockets.c */

/* False unless it is an address of IPv4 or IPv6. */
bool copy_address(union address *to, const void *from, socklen_t length);

/* 0 for the wildcard, and the loopback for an address of IPv6 that no client can have. */
uint32_t ipv4_of(const union address *address);
void *ipv4_place(union address *address);
bool is_loopback(uint32_t address);

/* An address of IPv4, as a socket of this family has it. */
union address address_of(int family, uint32_t ipv4, uint16_t port);

/* Gives the caller an address as the kernel does. */
long show_address(const union address *address, void *to, socklen_t *room);

/* The calling process has bound the service's port. */
void become_binder(void);

long refuse_option(int level, int name);

/* ----------------------------------------------------------------------------------- controls.c */

/*
 * Applies or refuses each control message (cmsg) of a sendmsg to a client. `datagram` is the
 * outgoing UDP datagram, or null for TCP.
 */
long take_controls(const struct msghdr *message, struct report *datagram);

long refuse_control(const struct cmsghdr *control);

/*
 * Rewrites the timestamps, addresses and PIDs in the control messages from recvmsg, so that all
 * replicas see the same values.
 */
void show_controls(struct msghdr *message);

/* -------------------------------------------------------------------------------------- udp.c */

/* The port on which the server's socket really is. */
uint16_t real_port(uint16_t shown);

/*
 * If the IPv4 address at `place` is the host's own, replaces it by the address that clients use for
 * the service, so that all replicas see the same address.
 */
void show_service(void *place);

long bind_udp(int fd, union address *address, socklen_t length);
long connect_udp(int fd, const void *address, socklen_t length);
long name_udp(int fd, void *own, socklen_t *room);
long name_udp_peer(int fd, void *peer, socklen_t *room);
long send_udp(int fd, struct msghdr *message, int flags);

/* True if send_udp would only put the datagram into the outbox, and so keep the turn. */
bool fits_outbox(int fd, const struct msghdr *message);

long receive_udp(int fd, struct msghdr *message, int flags);
bool is_resolver(int fd);

/* -------------------------------------------------------------------------------- udp_options.c */

long set_udp_option(int fd, int level, int name, const void *value, socklen_t length);
long get_udp_option(int fd, int level, int name, void *value, socklen_t *room);

/*
 * Applies a control message (cmsg), such as IP_TOS, to a UDP datagram that the server sends, or
 * returns an error if the message is unsupported. The caller handles the level SOL_SOCKET itself.
 */
long take_udp_control(const struct cmsghdr *control, struct report *report);

/* -------------------------------------------------------------------------------------- tcp.c */

/* Gives the server's end of a new listener or connection its mark, and a copy of this stream. */
struct stream *attach_stream(int fd, struct stream stream);

/* Null unless the Unix socket has a mark. */
struct stream *find_stream(int fd);

void remember_registration(int epoll, int fd, const struct epoll_event *event);

/* True for a TCP socket that would take the service's connections at this address. */
bool is_for_service(int fd, const union address *address);

/* Gives init a new listener's other end or, without a descriptor, lets the listener listen. */
long offer_listener(struct stream *stream, int fd);

long bind_listener(int fd, const union address *address, bool is_service);
long accept_stream(int listener, void *peer, socklen_t *room, int flags);
long name_stream(const struct stream *stream, bool is_peer, void *to, socklen_t *room);
long send_stream(int fd, struct msghdr *message, int flags);
long receive_stream(int fd, struct msghdr *message, int flags);

/* -ECONNRESET if the descriptor is a connection with a reset that no call has returned; else 0. */
long take_reset(int fd);

/* Turns the result of the kernel's read into TCP's, if the descriptor is a connection. */
long as_read_of_stream(int fd, long result);

/* Call after the server has written to a connection. */
void note_output(struct stream *stream, size_t bytes);

/* ------------------------------------------------------------------------------ tcp_options.c */

/* Keeps the options that were set on a TCP socket before a listener took its place. */
void keep_options(struct stream *stream, int fd);

/*
 * Handles setsockopt for a TCP socket that is not bound yet. The socket may later accept the
 * clients' connections, so options that those connections do not support are refused.
 */
long set_early_option(int fd, int level, int name, const void *value, socklen_t length);

/* Copies the options that the kernel itself must know. */
void copy_timeouts(int from, int to);

int kept_option(const struct stream *stream, int level, int name);
long set_stream_option(int fd, int level, int name, const void *value, socklen_t length);
long get_stream_option(int fd, int level, int name, void *value, socklen_t *room);
