/*
 * A piped server has no switch. ServerProcess.java starts the server as any user, writes steps to
 * the standard input, and reads reports from the standard output.
 *
 * The server gets namespaces where Linux allows them. Elsewhere the server is "translated": the
 * library changes the arguments and results of calls, so that the server sees the same world.
 */
#pragma once

#include "calls.h"
#include "sockets.h"

/* Names a folder with "files", which is $SERVER_DIR, and with a link to the library. */
#define PIPED_VARIABLE "QUORATE_PIPED"

/* ------------------------------------------------------------------------------------ piped.c */

/* Only the stand-in, the warden and init have these values. `folder` is null behind a switch. */
extern struct piped {
  const char *folder;
  uint32_t host;
  bool is_translated;
} piped;

/* Moves the two pipes to STEPS_FD and REPORTS_FD. */
void take_pipes(void);

/* Makes the server's world, and returns in a new process that is to become init. */
void fork_piped_init(const char *library, bool may_use_namespaces);

/*
 * For qualify's commands on plain Linux. Returns in a child that the library leaves alone. The
 * parent ends all descendants when the child ends, or when the standard input is closed.
 */
void fork_tethered(void);

/* A frame has the bytes of one datagram, behind their number. */
size_t read_frame(void *bytes, size_t room);
void write_frame(const void *bytes, size_t count);

/* The files that a server reads during its start are part of its version. */
void note_source(int fd);
void write_sources(void);

/* --------------------------------------------------------------------------- translated_ids.c */

/* Both return their argument unless the server is translated. A negative id names a group. */
pid_t shown_id(pid_t real);
pid_t real_id(pid_t shown);

/* Gives a new thread or process the id that a PID namespace would give. */
void assign_id(pid_t real);

/* The C library keeps the id that the kernel has written to the calling thread's memory. */
void show_id_to_thread(void);

/* The kernel releases a robust mutex of an ending thread only if the mutex has the real id. */
void prepare_robust_mutexes(const struct process *ending);

/* Answers a call with real ids in its arguments, and shown ids in its results. */
long dispatch_with_ids(struct call *call);

/* ------------------------------------------------------------------------- translated_paths.c */

/* Where a path below WORLD really is. The next call overwrites the text. */
const char *real_path(const char *shown);

/*
 * Handles a system call of a server that runs without namespaces. The caller has already translated
 * the call's paths.
 */
long dispatch_translated(struct call *call);

/* ----------------------------------------------------------------------- translated_sockets.c */

/* Binds a socket of IPv4 or IPv6 without taking the machine's port. No packet reaches the socket.
 */
long bind_unreachable(int fd, const union address *address);

/* False unless bind_unreachable has bound the socket. */
bool find_unreachable(int fd, union address *address);

/* The error for a connection or a datagram that would enter the machine's network. */
long refuse_network(void);

/* The address on which this copy's UDP sockets really are. */
uint32_t loopback_of_copy(void);

/* Opens the relay as RAW_FD. */
void open_relay(void);

/* Sends the step's request from the relay to a real port of the server. */
struct datagram;
void relay_request(const struct datagram *datagram, uint16_t port);

long bind_relayed(int fd, const union address *address);
long connect_relayed(int fd, const union address *client);

/* Replaces an alias by its client's address and port. */
void show_client(void *address, socklen_t length);
