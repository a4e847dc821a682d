/* Short requests and answers that bypass a connection's Unix socket; see bypass.c. */
#pragma once

#include "sockets.h"

/* An empty Unix socket takes so few bytes all together. */
enum { SHORT_TRANSFER_MAX = 2048 };

/* ------------------------------------------------------------------------ the server's side */

/* Call after epoll_ctl has succeeded for a connection. The event is null after a removal. */
void note_reader(struct stream *stream, int epoll, int fd, const struct epoll_event *event);

/* Call when the process has closed these descriptors. */
void forget_readers(const struct process *process, unsigned first_fd, unsigned last_fd);

/* Each returns a count, which is 0 if the caller must ask the kernel. */
long bypassed_events(int epoll, struct epoll_event *events, int most);
long read_bypassed(struct stream *stream, void *bytes, size_t count);
long write_bypassing(struct stream *stream, const void *bytes, size_t count);

/* ------------------------------------------------------------------------------ init's side */

/* Gives a connection input, and returns what sendto would. `fd` is init's end. */
long give_input(struct stream *stream, int fd, const void *bytes, size_t count);

/* Moves all unread input into the sockets; false if there is none. */
bool spill_input(void);

/* Moves a connection's bypassed output to `to`, and returns its length. */
size_t take_output(struct stream *stream, uint8_t *to);

/* Call when the input is spilled, and all output is taken. */
void clear_bypass(void);
