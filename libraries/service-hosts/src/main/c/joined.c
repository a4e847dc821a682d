/*
 * Datagrams with several data segments of one edge. Joined.java describes the format, and
 * SegmentReports.java joins the answers of a Java service in the same way.
 */
#include <netinet/in.h>

#include "init.h"

enum { START_BYTES = 3, JOINED_BYTES_MAX = 1324, SHORT_BYTES_MAX = 1024 };
enum { STAMP, CONNECTION, TOKEN, OFFSET, PARCEL, LENGTH, FIELDS };
enum { HEADER_BYTES_MAX = 1 + 10 * FIELDS };

/* A byte holds so many bits of a number, and its top bit says that more bytes follow. */
enum { BITS = 7, MORE = 1 << BITS };

/* The answers to a joined step that are not reported yet. In any other step, `end` is 0. */
static struct {
  uint8_t bytes[JOINED_BYTES_MAX + HEADER_BYTES_MAX];
  size_t end;
  uint16_t edge;
  uint64_t previous[FIELDS];
} answers;

/* ------------------------------------------------------------------------------------ reading */

/* Adds the request's next number to a field; false if the request ends before the number does. */
static bool add_difference(size_t *at, uint64_t *field) {
  uint64_t bits = 0;
  uint64_t next = MORE;
  for (int shift = 0; shift < 64 && next & MORE; shift += BITS) {
    if (*at == request.iov_len) return false;
    next = ((uint8_t *)request.iov_base)[(*at)++];
    bits |= (next & (MORE - 1)) << shift;
  }
  *field += (bits >> 1) ^ -(bits & 1);
  return true;
}

/* False if the request is malformed. Without a taker, the request is only checked. */
static bool read_segments(segment_taker *take) {
  uint8_t *bytes = request.iov_base;
  uint64_t fields[FIELDS] = {0};
  for (size_t at = START_BYTES; at < request.iov_len; at += fields[LENGTH]) {
    uint8_t flags = bytes[at++];
    for (int i = 0; i < FIELDS; i++) {
      if (!add_difference(&at, &fields[i])) return false;
    }
    if ((fields[CONNECTION] | fields[OFFSET] | fields[PARCEL]) > INT64_MAX) return false;
    if (fields[LENGTH] > request.iov_len - at) return false;
    struct segment data = {.kind = DATA,
                           .flags = flags,
                           .edge = answers.edge,
                           .stamp = htobe64(fields[STAMP]),
                           .connection = htobe64(fields[CONNECTION]),
                           .token = htobe64(fields[TOKEN]),
                           .offset = htobe64(fields[OFFSET]),
                           .parcel = htobe64(fields[PARCEL])};
    if (take) take(&data, (struct iovec){bytes + at, fields[LENGTH]});
  }
  return true;
}

bool take_joined(segment_taker *take) {
  const uint8_t *bytes = request.iov_base;
  if (request.iov_len <= START_BYTES || bytes[0] != JOINED) return false;
  memcpy(&answers.edge, bytes + 1, sizeof answers.edge);
  if (ntohs(answers.edge) >= EDGES_MAX || !read_segments(NULL)) return false;
  memcpy(answers.bytes, bytes, START_BYTES);
  answers.end = START_BYTES;
  return read_segments(take);
}

/* ------------------------------------------------------------------------------------ writing */

/* Returns where the number ends. The sign goes into the lowest bit. */
static size_t put_difference(size_t at, uint64_t difference) {
  uint64_t rest = (difference << 1) ^ -(difference >> 63);
  for (; rest >> BITS; rest >>= BITS) answers.bytes[at++] = rest | MORE;
  answers.bytes[at] = rest;
  return at + 1;
}

/* False if the datagram would become too long. */
static bool add_answer(const struct segment *data, const void *bytes, size_t count) {
  uint64_t fields[FIELDS] = {be64toh(data->stamp),  be64toh(data->connection), be64toh(data->token),
                             be64toh(data->offset), be64toh(data->parcel),     count};
  size_t at = answers.end;
  answers.bytes[at++] = data->flags;
  for (int i = 0; i < FIELDS; i++) at = put_difference(at, fields[i] - answers.previous[i]);
  if (at + count > JOINED_BYTES_MAX) return false;
  if (count) memcpy(answers.bytes + at, bytes, count);
  memcpy(answers.previous, fields, sizeof fields);
  answers.end = at + count;
  return true;
}

static void report_answers(void) {
  if (answers.end <= START_BYTES) return;
  struct report to = {.address = server->step.client, .port = server->step.client_port};
  report_datagram(to, &(struct iovec){answers.bytes, answers.end}, 1);
  memset(answers.previous, 0, sizeof answers.previous);
  answers.end = START_BYTES;
}

void report_segment(uint32_t client, uint16_t port, struct segment segment, const void *bytes,
                    size_t count) {
  if (!answers.end || segment.kind != DATA || segment.edge != answers.edge ||
      segment.flags & MAY_DIFFER || count > SHORT_BYTES_MAX) {
    report_answers();
    struct iovec parts[] = {{&segment, sizeof segment}, {(void *)bytes, count}};
    report_datagram((struct report){.address = client, .port = port}, parts, count ? 2 : 1);
  } else if (!add_answer(&segment, bytes, count)) {
    report_answers();
    add_answer(&segment, bytes, count);
  }
}

void finish_segments(void) {
  report_answers();
  answers.end = 0;
}
