/*
 * The messages between the library and its switch. Numbers are big-endian.
 * docs/internals/wire-format.md has the layouts; Step.java, StepReport.java and Segment.java are
 * the other side.
 */
#pragma once

#include <stdint.h>

enum { DATAGRAM_MAX = 65507, BUNDLE = 0x51420100, BUNDLE_MAX = 1400 };

/*
 * When a switch sends a server a message that is long enough to be split into IP fragments, the
 * message begins with this magic number and a CRC-32C checksum.
 */
enum { CHECKED = 0x51430100 };

/* A start has the log's revision in its third byte. */
enum { START = 0x51530000, START_MASK = ~0xff00, TICK = 0x51530101, REQUEST };

struct step {
  uint32_t kind, host;
  uint64_t number, time;
  uint32_t seed[4], client;
  uint16_t client_port, port;
};

enum { RUNNING = 0x51520100, AT_REST, NOT_STARTED, FOREIGN };

/* The signs of a report. */
enum {
  HAS_DATAGRAM = 1,
  NO_SOCKET = 2,
  OUTSIDE_INPUT = 4,
  DROPPED = 8,
  COUNTERS = 16,
  UNCOVERED = 32,
  BUSY = 64,
  CRASHED = 128,
};

struct report {
  uint32_t state;
  uint16_t index;
  uint8_t signs, tos;
  uint64_t number, timer;
  uint32_t address;
  uint16_t port, source_port;
};

enum { REPORTS_MAX = 8192, REPORTED_BYTES_MAX = DATAGRAM_MAX - sizeof(struct report) };

/* The kinds of a request to port 0, and the flags of a segment. */
enum { OPEN = 0x10, DATA, CLOSE, BEAT, CUT, JOINED, JOINED_DATAGRAMS };
enum { END = 1, CLOSED = 2, REFUSED = 4, AGAIN = 8, MAY_DIFFER = 16, RESET = 32, JOINS = 64 };
enum { TAKES_LONG = 128 };

enum { EDGES_MAX = 1024 };

struct __attribute__((packed)) segment {
  uint8_t kind, flags;
  uint16_t edge;
  uint64_t stamp, connection, token, offset, parcel;
};
