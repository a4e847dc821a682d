/* Init's side of the protocol with the switch: steps come in, and reports go out. */
#include <linux/filter.h>
#include <netinet/ip.h>
#include <netinet/udp.h>
#include <sys/socket.h>

#include "init.h"
#include "piped.h"
#include "sockets.h"

enum { MARK_BYTES = 4, LENGTH_BYTES = 2, QUEUE_BYTES = 4 << 20 };

struct iovec request;

/* The latest datagram of steps. */
static struct {
  uint8_t bytes[DATAGRAM_MAX];
  size_t next, end;
  bool is_bundle;
  struct sockaddr_in sender;
} incoming;

/* Reports that wait for those of the bundle's other steps. */
static uint8_t bundle[BUNDLE_MAX];
static size_t bundle_bytes;

/* The latest report. It is held back until it is known whether it is the step's last. */
static struct {
  struct report report;
  uint8_t datagram[REPORTED_BYTES_MAX];
  size_t datagram_bytes;
  unsigned index;
} latest;

/* ----------------------------------------------------------------------------------- the port */

static void keep_as(long fd, int place) {
  must(KERNEL(dup2, fd, place), "use the descriptors 1020 to 1022");
  KERNEL(close, fd);
}

void admit_only_sender(int fd, uint16_t port, uint32_t address) {
  struct sock_filter code[] = {
      BPF_STMT(BPF_LD | BPF_H | BPF_ABS, offsetof(struct udphdr, source)),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ntohs(port), 0, 3),
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, SKF_NET_OFF + (int)offsetof(struct iphdr, saddr)),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ntohl(address), 0, address ? 1 : 0),
      BPF_STMT(BPF_RET | BPF_K, UINT_MAX),
      BPF_STMT(BPF_RET | BPF_K, 0),
  };
  struct sock_fprog filter = {COUNT(code), code};
  must(KERNEL(setsockopt, fd, SOL_SOCKET, SO_ATTACH_FILTER, &filter, sizeof filter),
       "filter the steps");
}

void take_port(uint16_t port, uint32_t service) {
  struct sockaddr_in any = {.sin_family = AF_INET, .sin_port = port};
  int steps = must(KERNEL(socket, AF_INET, SOCK_DGRAM), "open a socket");
  /* Only the switch sends from the service's port, which no other user of the host can bind. */
  admit_only_sender(steps, port, service);
  must(KERNEL(bind, steps, &any, sizeof any), "bind $SERVICE_PORT for UDP");
  if (set_option(steps, SOL_SOCKET, SO_RCVBUFFORCE, QUEUE_BYTES) < 0) {
    must(set_option(steps, SOL_SOCKET, SO_RCVBUF, QUEUE_BYTES), "size the queue of steps");
  }
  keep_as(steps, STEPS_FD);
  long raw = KERNEL(socket, AF_INET, SOCK_RAW, IPPROTO_RAW);
  keep_as(must(raw, "open a raw socket (start the server as root)"), RAW_FD);
}

/* ------------------------------------------------------------------------------------ reports */

/* The switch repeats a step whose report is lost. */
static void send_back(const void *datagram, size_t bytes) {
  write_mark();
  KERNEL(sendto, STEPS_FD, datagram, bytes, 0, &incoming.sender, sizeof incoming.sender);
}

static void send_bundle(void) {
  if (bundle_bytes) send_back(bundle, bundle_bytes);
  bundle_bytes = 0;
}

static void add_to_bundle(const void *part, size_t bytes) {
  memcpy(bundle + bundle_bytes, part, bytes);
  bundle_bytes += bytes;
}

static bool is_start(const struct step *step) {
  return (ntohl(step->kind) & START_MASK) == START;
}

static bool is_joined(void) {
  return ntohl(server->step.kind) == REQUEST && !server->step.port;
}

static void tell(const void *report, size_t bytes) {
  if (piped.folder) {
    write_frame(report, bytes);
    return;
  }
  if (bundle_bytes + LENGTH_BYTES + bytes > BUNDLE_MAX) send_bundle();
  /* One step may have reports on a thousand connections, or on joined datagrams. */
  bool is_bundled = incoming.is_bundle || (server && (server->has_streams || is_joined()));
  if (!is_bundled || MARK_BYTES + LENGTH_BYTES + bytes > BUNDLE_MAX) {
    send_back(report, bytes);
    return;
  }
  if (!bundle_bytes) add_to_bundle(&(uint32_t){htonl(BUNDLE)}, MARK_BYTES);
  add_to_bundle(&(uint16_t){htons(bytes)}, LENGTH_BYTES);
  add_to_bundle(report, bytes);
}

static void tell_state(uint32_t state) {
  struct report report = {.state = htonl(state), .timer = htobe64(NEVER)};
  tell(&report, sizeof report);
}

static void tell_latest(void) {
  tell(&latest, sizeof latest.report + latest.datagram_bytes);
}

static void send_report(uint32_t state, ns timer) {
  latest.report.state = htonl(state);
  latest.report.index = htons(latest.index++);
  latest.report.number = server->step.number;
  latest.report.timer = htobe64(timer);
  tell_latest();
}

void begin_reports(void) {
  latest.report = (struct report){0};
  latest.datagram_bytes = 0;
  latest.index = 0;
}

void report_datagram(struct report addresses, const struct iovec *parts, int count) {
  if (!server->is_in_step || latest.index == REPORTS_MAX - 1) {
    server->signs |= DROPPED;
    return;
  }
  if (latest.report.signs & HAS_DATAGRAM) send_report(RUNNING, NEVER);
  latest.report = addresses;
  latest.report.signs = HAS_DATAGRAM;
  latest.datagram_bytes = 0;
  for (const struct iovec *part = parts; part < parts + count; part++) {
    ASSERT(part->iov_len <= sizeof latest.datagram - latest.datagram_bytes);
    memcpy(latest.datagram + latest.datagram_bytes, part->iov_base, part->iov_len);
    latest.datagram_bytes += part->iov_len;
  }
}

void report_outbox(void) {
  for (size_t at = 0; at < server->outbox_bytes;) {
    struct sent sent;
    memcpy(&sent, server->outbox + at, sizeof sent);
    report_datagram(sent.report, &(struct iovec){server->outbox + at + sizeof sent, sent.bytes}, 1);
    at += sizeof sent + sent.bytes;
  }
  server->outbox_bytes = 0;
}

/* The last report has the signs, since only the last report is repeated after a loss. */
void report_rest(ns timer) {
  latest.report.signs |= server->signs;
  server->signs = 0;
  if (!is_start(&server->step)) note_finished_step();
  send_report(AT_REST, timer);
}

/* -------------------------------------------------------------------------------------- steps */

/*
 * Verifies the checksum of an input from the switch. A damaged input is dropped, and the switch
 * resends it.
 */
static void check_step(void) {
  uint32_t header[2];
  memcpy(header, incoming.bytes, sizeof header);
  if (incoming.end < sizeof header || ntohl(header[0]) != CHECKED) return;
  uint32_t sum = checksum_of(incoming.bytes + sizeof header, incoming.end - sizeof header);
  incoming.next = sum == ntohl(header[1]) ? sizeof header : incoming.end;
}

/* False if the socket is empty. A piped server waits for the next frame. */
static bool receive_datagram(int flags) {
  socklen_t length = sizeof incoming.sender;
  long got = piped.folder ? (long)read_frame(incoming.bytes, DATAGRAM_MAX)
                          : KERNEL(recvfrom, STEPS_FD, incoming.bytes, DATAGRAM_MAX,
                                   flags | MSG_DONTWAIT, &incoming.sender, &length);
  incoming.is_bundle =
      got >= MARK_BYTES && memcmp(incoming.bytes, &(uint32_t){htonl(BUNDLE)}, MARK_BYTES) == 0;
  incoming.next = incoming.is_bundle ? MARK_BYTES : 0;
  incoming.end = MAX(got, 0);
  check_step();
  return got >= 0;
}

/* False if the datagram has no further step. */
static bool parse_step(struct step *step) {
  uint8_t *at = incoming.bytes + incoming.next;
  size_t bytes = incoming.end - incoming.next;
  incoming.next = incoming.end;
  if (incoming.is_bundle && bytes >= LENGTH_BYTES) {
    bytes = MIN(bytes - LENGTH_BYTES, (size_t)(at[0] << 8 | at[1]));
    at += LENGTH_BYTES;
  }
  if (bytes < sizeof *step) return false;
  memcpy(step, at, sizeof *step);
  if (!is_start(step) && ntohl(step->kind) != TICK && ntohl(step->kind) != REQUEST) return false;
  request = (struct iovec){at + sizeof *step, bytes - sizeof *step};
  incoming.next = at + bytes - incoming.bytes;
  return true;
}

/* False if none has come. */
static bool receive_step(struct step *step) {
  while (!parse_step(step)) {
    send_bundle();
    if (!receive_datagram(0)) return false;
  }
  return true;
}

int revision_of(const struct step *start) {
  return ntohl(start->kind) >> 8 & 0xff;
}

int await_start(struct step *start, uint32_t *service) {
  while (true) {
    events_of(STEPS_FD, POLLIN, NEVER);
    bool is_step = receive_datagram(MSG_PEEK) && parse_step(start);
    incoming.next = incoming.end;
    if (is_step && is_start(start)) break;
    KERNEL(recvfrom, STEPS_FD, NULL, 0, MSG_DONTWAIT);
    incoming.is_bundle = false;
    if (is_step) tell_state(NOT_STARTED);
  }
  *service = incoming.sender.sin_addr.s_addr;
  return revision_of(start);
}

int await_piped_start(struct step *start) {
  while (!receive_step(start) || !is_start(start)) tell_state(NOT_STARTED);
  return revision_of(start);
}

/* Takes the same time for every seed, since the seed is a secret. */
static bool has_own_seed(const struct step *step) {
  uint32_t difference = 0;
  for (size_t i = 0; i < COUNT(step->seed); i++) difference |= step->seed[i] ^ server->step.seed[i];
  return difference == 0;
}

bool take_step(void) {
  for (struct step step; receive_step(&step);) {
    if (!has_own_seed(&step)) {
      tell_state(FOREIGN);
    } else if (is_start(&step) || be64toh(step.number) != be64toh(server->step.number) + 1) {
      tell_latest();
    } else {
      server->step = step;
      return true;
    }
  }
  return false;
}

void refuse_steps(void) {
  for (struct step step; receive_step(&step);) tell_state(NOT_STARTED);
}
