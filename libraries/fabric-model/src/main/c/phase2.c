/*
 * The routine steps of phase 2, as an XDP program on a member's Paxos port. A leader turns a CLIENT
 * into an ACCEPT, and a follower turns an ACCEPT into a LEARN. Each frame that is taken goes into
 * a journal, from which the replica repeats the step. All others pass to the process unchanged.
 *
 * FastPath.java is the process's side, and docs/internals/fast-path.md says why this is safe.
 * After a change: ./test --rewrite
 */

typedef unsigned char u8;
typedef unsigned short u16;
typedef unsigned int u32;
typedef unsigned long long u64;

#define INLINE static inline __attribute__((always_inline))
#define be16 __builtin_bswap16
#define be32 __builtin_bswap32
#define be64 __builtin_bswap64
#define offsetof __builtin_offsetof

/* Keeps the compiler from dropping a bound that the kernel's verifier must see. */
#define OPAQUE(variable) asm volatile("" : "+r"(variable))

/* The loader puts its maps in the place of these constants; see Bytecode.java. */
#define MAP(pointer, number) asm volatile("%0 = 0x5150000" #number "00000000 ll" : "=r"(pointer))

/* linux/bpf.h */
enum { XDP_ABORTED = 0, XDP_PASS = 2, XDP_TX = 3 };
enum { NO_WAKEUP = 1, FORCE_WAKEUP = 2 };
static long (*const xdp_adjust_tail)(void *frame, int change) = (void *)65;
static long (*const ringbuf_output)(void *ring, void *data, u64 bytes, u64 flags) = (void *)130;
static u64 (*const xdp_get_buff_len)(void *frame) = (void *)188;
static long (*const xdp_load_bytes)(void *frame, u32 at, void *to, u64 bytes) = (void *)189;
static long (*const xdp_store_bytes)(void *frame, u32 at, void *from, u64 bytes) = (void *)190;

enum { VLAN = 0x8100, ACCEPT = 0x7a01, LEARN = 0x7a02, CLIENT = 0x7a40 };
enum { ADDRESSES = 12, UNTAGGED = 14, TAGGED = 18, HEADER = 64, CRC = 4, VALUE_MAX = 1404 };
enum { SHUT, OPEN, BUSY };
enum { RECEIVERS_MAX = 8, WAKE_SLOTS = 16 };

/* docs/internals/wire-format.md, and the four bytes before it. Numbers are big-endian. */
struct message {
  u16 tag, type;
  u32 magic_version_flags;
  u16 group, sender;
  u32 incarnation, round;
  u16 node, length;
  u64 slot, session, sequence, aux, auth;
  u32 crc;
  u8 value[VALUE_MAX];
};

/* An untagged frame. The message's tag is the end of the source address. */
struct template {
  u8 padding[6];
  u8 start[4];
  u16 to;
  u8 source[4];
  struct message message;
};

/* What was sent, and the tagged frame that caused it. */
struct entry {
  u32 crc;
  u16 to;
  u8 padding[4];
  u8 start[UNTAGGED];
  struct message message;
};

/* SharedMemory.java has these offsets. */
struct shared {
  u64 gate, is_asleep;
  u64 slot, end_slot, leads, is_urgent, value_max, receiver_count, copies;
  u16 unused, client_tag, accept_tag, learn_tag;
  u16 receivers[RECEIVERS_MAX];
  struct template expected, answer;
  struct { u64 id, next_sequence; } sessions[256];
  u32 crc_table[8][256];
  struct entry entry;
};
_Static_assert(sizeof(struct shared) == 16856, "SharedMemory.BYTES");

INLINE u32 crc_byte(struct shared *s, u32 crc, u8 byte) {
  return s->crc_table[0][(u8)crc ^ byte] ^ crc >> 8;
}

INLINE u32 crc_word(struct shared *s, u32 crc, u64 word) {
  word ^= crc;
  crc = 0;
#pragma unroll
  for (int i = 0; i < 8; i++) {
    crc ^= s->crc_table[7 - i][(u8)(word >> 8 * i)];
  }
  return crc;
}

/* CRC32C, eight bytes at a time (Kounavis and Berry, ISCC 2005). */
INLINE u32 crc_bytes(struct shared *s, u32 crc, u8 *bytes, u64 count) {
  u64 at = 0;
#pragma nounroll
  for (; at + 8 <= count; at += 8) {
    crc = crc_word(s, crc, *(u64 *)(bytes + at));
    OPAQUE(at);
    if (at + 16 > VALUE_MAX) {
      return 0; /* Never, but the verifier of Linux 6.1 needs a constant bound. */
    }
  }
  u64 rest = *(u64 *)(bytes + at);
#pragma nounroll
  for (u64 i = 0; i < count % 8; i++) {
    crc = crc_byte(s, crc, rest >> 8 * i);
    OPAQUE(i);
  }
  return crc;
}

/*
 * Read anew for each use, so that the verifier does not try every pair of lengths. The bound leaves
 * room for crc_bytes, which reads a whole word at the end.
 */
INLINE u64 value_bytes(volatile struct message *m) {
  u64 bytes = be16(m->length);
  OPAQUE(bytes);
  return bytes < VALUE_MAX - 8 ? bytes : VALUE_MAX - 8;
}

INLINE u32 checksum(struct shared *s, struct message *m) {
  u32 crc = crc_bytes(s, ~0u, (u8 *)&m->type, sizeof m->type + HEADER - CRC);
  return be32(~crc_bytes(s, crc, m->value, value_bytes(m)));
}

/* True if the replica has said what it does with this message. */
INLINE int is_expected(struct shared *s, struct message *in) {
  struct message *like = &s->expected.message;
  return s->slot < s->end_slot
      && in->tag == (s->leads ? s->client_tag : s->accept_tag)
      && in->type == like->type
      && in->magic_version_flags == like->magic_version_flags
      && in->sender == like->sender && in->incarnation == like->incarnation
      && in->round == like->round && in->node == like->node
      && in->aux == like->aux
      && be64(in->slot) == (s->leads ? 0 : s->slot)
      && be16(in->length) <= s->value_max;
}

/* Only a session's very next request is known to be new, and overtakes none of its own. */
INLINE int is_next_of_session(struct shared *s, struct message *in) {
  u64 id = be64(in->session);
  u8 place = id * 0x9e3779b185ebca87 >> 56;
  u64 next = s->sessions[place].next_sequence;
  return s->sessions[place].id == id && next != 0 && next == be64(in->sequence);
}

/* Writes the journal, and turns the frame into the answer for the receiver with this index. */
INLINE int send(void *frame, struct shared *s, u64 receiver) {
  void *journal;
  MAP(journal, 2);
  struct message *in = &s->entry.message, *out = &s->answer.message;
  if (xdp_adjust_tail(frame, UNTAGGED + be16(out->length) - TAGGED - be16(in->length))) {
    return XDP_PASS;
  }
  s->entry.to = s->answer.to = s->receivers[receiver % RECEIVERS_MAX];
  s->entry.crc = out->crc;
  u64 wake = s->is_asleep && (s->is_urgent || s->slot % WAKE_SLOTS == 0) ? FORCE_WAKEUP : NO_WAKEUP;
  if (xdp_store_bytes(frame, 0, s->answer.start, UNTAGGED + HEADER + value_bytes(out))
      || ringbuf_output(journal, &s->entry, offsetof(struct entry, message.value) + value_bytes(in),
                        wake)) {
    return XDP_ABORTED; /* Neither can fail: the journal has room for all slots below the end. */
  }
  s->copies = receiver + 1;
  s->slot += receiver == 0;
  return XDP_TX;
}

INLINE int step(void *frame, struct shared *s) {
  struct message *in = &s->entry.message, *out = &s->answer.message;
  u64 bytes = xdp_get_buff_len(frame);
  if (bytes < TAGGED + HEADER) {
    return XDP_PASS;
  }
  OPAQUE(bytes);
  if (bytes > TAGGED + HEADER + VALUE_MAX || xdp_load_bytes(frame, 0, s->entry.start, bytes)
      || be16(in->length) != value_bytes(in) || bytes != TAGGED + HEADER + value_bytes(in)
      || in->group != out->group) {
    return XDP_PASS;
  }
  if (in->type == be16(LEARN)) {
    /* XDP sends one frame for one. So a vote's frame takes the proposal to the next follower. */
    int is_owed = s->copies > 0 && s->copies < s->receiver_count;
    return is_owed && in->tag == s->learn_tag ? send(frame, s, s->copies) : XDP_PASS;
  }
  if (!is_expected(s, in) || (s->leads && !is_next_of_session(s, in))
      || in->crc != checksum(s, in)) {
    return XDP_PASS;
  }
  if (s->leads) {
    out->session = in->session;
    out->sequence = in->sequence;
    out->length = in->length;
    xdp_load_bytes(frame, TAGGED + HEADER - CRC, &out->crc, CRC + value_bytes(in));
  }
  out->slot = be64(s->slot);
  out->crc = checksum(s, out);
  return send(frame, s, 0);
}

int phase2(void *frame) {
  struct shared *s;
  MAP(s, 1);
  struct { u16 vlan, tag, type; } seen;
  if (xdp_load_bytes(frame, ADDRESSES, &seen, sizeof seen) || seen.vlan != be16(VLAN)
      || (seen.type != be16(CLIENT) && seen.type != be16(ACCEPT) && seen.type != be16(LEARN))
      || __sync_val_compare_and_swap(&s->gate, OPEN, BUSY) != OPEN) {
    return XDP_PASS;
  }
  int verdict = step(frame, s);
  __sync_lock_test_and_set(&s->gate, OPEN);
  return verdict;
}
