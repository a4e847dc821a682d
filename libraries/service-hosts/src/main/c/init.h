/* The parts of init, the process that stands between the switch and the server. */
#pragma once

#include <sys/uio.h>

#include "server.h"

/* The first ids in the server's namespace. The third process runs the user's command. */
enum { WARDEN_PROCESS = 1, INIT_PROCESS, FIRST_PROCESS };

/* The descriptors of the warden and of init. Revision 1 expects them at these numbers. */
enum { STEPS_FD = 1020, RAW_FD, LOCKS_FD };

/* A piped server is never started again, so the pipe of its reports can have this number. */
enum { REPORTS_FD = LOCKS_FD };

#define USUAL_START_TIMEOUT (120 * SECOND)

/* HostCommand.java makes this file while the server is asked to end. */
#define ENDING WORLD "/ending"

/* Init's datagrams have this mark, which only a privileged process can set. */
enum { REQUEST_MARK = 0x51530000 };

/* ----------------------------------------------------------------------------------- launch.c */

/* Makes the shared state of a server that has no IPC namespace. */
void create_private_state(void);

/* ------------------------------------------------------------------------------------- init.c */

/*
 * Runs the server, whose first process waits for its turn. If init has written to LOCKS_FD when it
 * ends, the stand-in runs the command again.
 */
_Noreturn void run_init(void);

/* ------------------------------------------------------------------------------------ steps.c */

/* The bytes of a request. They are valid until the next step is received. */
extern struct iovec request;

/* Filters a UDP socket by the port of the sender and, unless that is 0, by its address. */
void admit_only_sender(int fd, uint16_t port, uint32_t address);

void take_port(uint16_t port, uint32_t service);

int revision_of(const struct step *start);

/* Waits for a start, and leaves that in the socket. Returns its revision. */
int await_start(struct step *start, uint32_t *service);

/* The same for a piped server, but takes the start from the pipe. */
int await_piped_start(struct step *start);

/* Takes the next step from the socket; false if it has not come. */
bool take_step(void);

/* Tells the switch that there is no server for the steps that have come. */
void refuse_steps(void);

void begin_reports(void);
void report_datagram(struct report addresses, const struct iovec *parts, int count);
void report_outbox(void);
void report_rest(ns timer);

/* --------------------------------------------------------------------------------- progress.c */

/* For the warden. A folder without a mark gets none. */
void hold_mark(const char *folder);

void open_mark(void);
void close_mark(void);
void note_finished_step(void);

/* Call before a report leaves. */
void write_mark(void);

/* --------------------------------------------------------------------------------- checksum.c */

uint32_t checksum_of(const uint8_t *bytes, size_t count);

/* -------------------------------------------------------------------------------- datagrams.c */

struct datagram {
  uint32_t client;
  uint16_t client_port, port;
  struct iovec payload;
};

typedef void datagram_taker(const struct datagram *datagram);

/* True if the step's request holds the datagrams of several clients, and is well-formed. */
bool has_joined_datagrams(void);

/* Passes on each joined datagram of the step's request, or else the request itself. */
void take_datagrams(datagram_taker *take);

/* Sends a datagram to the server's UDP socket; false if the server has none on that port. */
bool hand_over_datagram(const struct datagram *datagram);

/* Returns when the kernel has delivered that datagram. */
void await_delivery(void);

/* Returns when all the joined datagrams wait in the server's socket, in their order. */
void hand_over_joined_datagrams(void);

/* ---------------------------------------------------------------------------------- streams.c */

/* False if the step's request has no segment. */
bool take_segments(void);

/* Reads the server's output; true if that, or a lost connection, may let the server go on. */
bool tend_connections(void);

/* Reports what the step has caused on each connection. Returns when a step is next needed. */
ns report_connections(void);

/* ----------------------------------------------------------------------------------- joined.c */

typedef void segment_taker(const struct segment *segment, struct iovec input);

/* Passes on each segment of the step's request; false unless that is a well-formed joined one. */
bool take_joined(segment_taker *take);

/* In a joined step, short segments wait for each other until finish_segments. */
void report_segment(uint32_t client, uint16_t port, struct segment segment, const void *bytes,
                    size_t count);
void finish_segments(void);

/* -------------------------------------------------------------------------------- listeners.c */

void adopt_listener(void);

/* Gives a listener a new connection. Returns init's end, or -1 if the server takes none. */
int connect_to_server(struct stream **stream);

/* ------------------------------------------------------------------------------------ watch.c */

/* Waits for the processes that are ending, and lets the others know. */
void bury_processes(void);

/* Waits for the programs that run outside the order; false if none has ended. */
bool await_outsiders(void);

/* Passes the signals that init has got from outside on to the server. */
void forward_signals(void);

/* Ends init if the server has no process left. */
void end_if_empty(void);

/* The exit status of the first process; 0 while that process runs. */
int status_of_command(void);

/* What a shell would show for a status of wait. */
int exit_status_of(int status);

/* ------------------------------------------------------------------------------------ world.c */

/* `folder` is the real $SERVER_DIR, or null. */
void build_world(const char *library, const char *folder);

/* Call when the mounts are complete. */
void reopen_streams(void);

/* Makes OLDER_LOG or OPEN_LOG. */
void mark_log(const char *mark);

/* Makes the target if it is missing. */
long bind_mount(const char *source, const char *target, bool is_folder);

/* Shows the entries of a folder that a mount has covered, and closes the folder's descriptor. */
void uncover(long former, const char *folder);

/* Makes a folder in which every user may write, as in /tmp. */
void make_open_folder(const char *path);

/* ----------------------------------------------------------------------------------- images.c */

/* True while the script server-image wants the server to stand still. */
bool is_held(void);

/* Call between steps. Returns when the script has let go, also in a copy that it has restored. */
void stand_still(void);
