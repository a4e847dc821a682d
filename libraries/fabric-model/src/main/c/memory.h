/* What the program shares with its process. SharedMemory.java has the same layout. */

typedef unsigned char u8;
typedef unsigned short u16;
typedef unsigned int u32;
typedef unsigned long long u64;

enum { ETHERNET = 14, HEADER = 64, FRAME_MAX = 1518, VALUE_MAX = 1444, MEMORY = 1 << 24 };
enum { PEERS_MAX = 8, HOSTS_MAX = 8, RIVALS = 256, TAGS = 4096 };

/* Who may take the journal's next entry: the process for long, a run, or the process in a turn. */
enum gate { SHUT, OPEN, BUSY, HELD };

/* The steps that the program may take. It gives one up at the first frame that is not routine. */
enum duty { STAMPS = 1, PROPOSES = 2, VOTES = 4, LEARNS = 8, DELIVERS = 16, COUNTS = 32 };

/* What has become of an entry. */
enum fate { LEFT, DROPPED, STAMPED, PROPOSED, VOTED, LEARNED, REPLIED, COUNTED, ANSWERED };

/* The start of a frame, as docs/internals/wire-format.md has it. Numbers are big-endian. */
#define HEAD                              \
  u32 bytes;                              \
  u16 unused, to[3], from[3], type;       \
  u32 magic_version_flags;                \
  u16 group, sender;                      \
  u32 incarnation, round;                 \
  u16 node, length;                       \
  u64 slot, session, sequence, aux, auth; \
  u32 crc

struct frame {
  HEAD;
  u8 value[VALUE_MAX];
};

/* A frame to copy from. Only a LEARN has a value here: the incarnations that its sender knows. */
struct template {
  HEAD;
  u8 value[60];
};

/* UDP in IPv4 without options. */
struct packet {
  u8 version, tos;
  u16 total, identification, fragment;
  u8 ttl, protocol;
  u16 header_sum;
  u32 source, destination;
  u16 source_port, port, length, sum;
  u8 payload[];
};

/* The journal has an entry for each frame. `written` is its index plus 1, once it is whole. */
struct entry {
  u64 written;
  u16 tag, fate, host, to;
  u64 crc, number, requests;
  struct frame frame;
};

/* A slot of Paxos in the present ballot. */
struct slot {
  u64 slot, voters, votes, has_value, session, sequence, bytes;
  u8 value[VALUE_MAX + 4];
};

/* A request of the packet log. `slot` is -1 if the process has put it here. */
struct request {
  u64 offset, slot, bytes;
  u8 packet[VALUE_MAX + 4];
};

/* The hosts that have given the same reply to the request at an offset. */
struct poll {
  u64 offset, socket, voters, votes, tos, bytes;
  u8 reply[VALUE_MAX + 4];
};

/* The next sequence of a session at each step; 0 if it is not known. */
struct session {
  u64 id, generation, stamped, proposed, delivered;
};

/* No recent packet of the client has had one of the `unseen` identifications from `next` on. */
struct client {
  u32 address;
  u16 mac[3], is_own, next, unseen;
};

struct peer {
  u16 mac[3], node;
  u32 incarnation, unused;
};

/* A local host. The program has sent it the requests up to `sent`, and has their replies up to
   `answered`. `changes` counts the sockets that have answered, and `verified` is the count at which
   the process last saw the server that it feeds. The socket holds `window` requests. The process
   must send those up to `left`. */
struct host {
  u64 is_fed, is_lent, interface, until_ns, has_ids, sent, answered, processor, last_reply;
  u64 cookie, changes, verified, window, has_long_replies, left;
  u32 address, epoch;
  u16 mac[3], index;
  u64 rivals[RIVALS];
};

/* An array behind `struct shared`. Its length is a power of two. */
struct table {
  u64 at, mask;
};

struct shared {
  /* The journal has the entries from `tail` to `head`. The program has yet to see `next`. */
  u64 gate, head, next, tail, lost, is_asleep, calls, format;
  u64 duties, is_urgent, calls_at_decision, switch_interface;
  u64 group, address, port, value_max, generation, seconds;
  u64 next_slot, from_slot, end_slot, in_flight_max, leap, quorum, leader, tells_all, peer_count;
  u64 requests, requests_end, log_end, log_end_max;
  u64 host_count, majority, counts_from, answered_below;
  struct table journal, slots, log, polls, sessions, clients;
  struct template client, accept, learn, vote, reply;
  struct peer peers[PEERS_MAX];
  struct host hosts[HOSTS_MAX];
  u8 programs[TAGS];
  u32 crc_table[8][256];
  struct frame out;
};
_Static_assert(sizeof(struct shared) == 32512, "SharedMemory.TABLES");
