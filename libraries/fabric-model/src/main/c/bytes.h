/* The kernel's functions, and the program's work on bytes. */

/* linux/bpf.h */
struct __sk_buff {
  u32 len, pkt_type, mark, queue_mapping, protocol, vlan_present, vlan_tci;
};
typedef struct __sk_buff *skb;
enum { TCX_NEXT = -1, TCX_DROP = 2, EGRESS = 0, INGRESS = 1, FORCE_WAKEUP = 2 };
static u64 (*const ktime_get_ns)(void) = (void *)5;
static u32 (*const get_smp_processor_id)(void) = (void *)8;
static long (*const skb_store_bytes)(skb, u32 at, void *from, u64 bytes, u64 flags) = (void *)9;
static long (*const clone_redirect)(skb, u32 interface, u64 flags) = (void *)13;
static long (*const skb_vlan_pop)(skb) = (void *)19;
static long (*const skb_load_bytes)(skb, u32 at, void *to, u64 bytes) = (void *)26;
static long (*const skb_change_tail)(skb, u32 bytes, u64 flags) = (void *)38;
static u64 (*const get_socket_cookie)(skb) = (void *)46;
static long (*const ringbuf_output)(void *ring, void *data, u64 bytes, u64 flags) = (void *)130;

#define be16 __builtin_bswap16
#define be32 __builtin_bswap32
#define be64 __builtin_bswap64
#define INLINE static inline __attribute__((always_inline))
#define LOOP _Pragma("nounroll") for

/* The kernel verifies such a function once, as FunctionTypes.java declares it. A weak function
   keeps its unused arguments. */
#define FUNCTION(name, a, b, c)                                           \
  __attribute__((weak, noinline)) int name(                               \
      __attribute__((unused)) skb carrier, __attribute__((unused)) u64 a, \
      __attribute__((unused)) u64 b, __attribute__((unused)) u64 c)

/* Keeps the compiler from dropping a bound that the kernel's verifier must see. */
#define OPAQUE(variable) asm volatile("" : "+r"(variable))

/* A frame's length, cut to what a helper may copy. The verifier must know both bounds of the very
   register that the helper gets, and a compiler may check a copy instead. */
INLINE u64 bounded(u64 bytes) {
  asm volatile("if %0 <= %2 goto +1; %0 = %2; if %0 >= %1 goto +1; %0 = %1"
               : "+r"(bytes)
               : "i"(ETHERNET), "i"(FRAME_MAX));
  return bytes;
}

/* Reads what another processor may write. */
#define FRESH(field) (*(volatile u64 *)&(field))

/* The loader replaces these constants; see Bytecode.java. */
#define LINKED(variable, number) asm("%0 = 0x5150000" #number "00000000 ll" : "=r"(variable))

INLINE struct shared *shared(void) {
  struct shared *s;
  LINKED(s, 1);
  return s;
}

/* Functions take places in the shared memory, since the verifier lets no pointer pass. */
#define PLACE(pointer) ((u64)(pointer) - (u64)shared())

INLINE void *at(u64 place) {
  OPAQUE(place);
  return (u8 *)shared() + (place & (MEMORY - 1));
}

#define ROW(type, table, index)                                                                    \
  ((struct type *)at((shared()->table.at + ((index)&shared()->table.mask) * sizeof(struct type)) & \
                     ~7ull))

/* The first bytes of a word; `bytes` is below 8. */
INLINE u64 start_of(u64 word, u64 bytes) {
  return word & ((1ull << 8 * bytes) - 1);
}

/* It may write up to seven bytes more. */
FUNCTION(copy_words, to_place, from_place, bytes) {
  u8 *to = at(to_place), *from = at(from_place);
  LOOP(u64 i = 0; i < FRAME_MAX + 8; i += 8) {
    OPAQUE(bytes);
    if (i >= bytes) {
      break;
    }
    *(u64 *)(to + i) = *(u64 *)(from + i);
    OPAQUE(i);
  }
  return 0;
}
#define COPY(to, from, bytes) copy_words(carrier, PLACE(to), PLACE(from), bytes)

/* Runs `body` for each whole word at `p + i`, and leaves `i` at the rest. */
#define WORDS(i, bytes, body)     \
  u64 i = 0;                      \
  LOOP(; i < FRAME_MAX; i += 8) { \
    u64 left = bytes - i;         \
    OPAQUE(left);                 \
    if (left < 8) {               \
      break;                      \
    }                             \
    body;                         \
    OPAQUE(i);                    \
  }

FUNCTION(are_equal, one_place, other_place, bytes) {
  u8 *one = at(one_place), *other = at(other_place);
  u64 difference = 0;
  WORDS(i, bytes, difference |= *(u64 *)(one + i) ^ *(u64 *)(other + i))
  return (difference | start_of(*(u64 *)(one + i) ^ *(u64 *)(other + i), bytes % 8)) == 0;
}
#define EQUAL(one, other, bytes) are_equal(carrier, PLACE(one), PLACE(other), bytes)

INLINE u16 fold(u64 sum) {
  sum = (u32)sum + (sum >> 32);
  sum = (u16)sum + (sum >> 16);
  sum = (u16)sum + (sum >> 16);
  return (u16)sum + (sum >> 16);
}

/* The sum of RFC 1071, added to `sum`. */
FUNCTION(sum_words, place, bytes, sum) {
  u8 *p = at(place);
  WORDS(i, bytes, sum += (u64) * (u32 *)(p + i) + *(u32 *)(p + i + 4))
  u64 rest = start_of(*(u64 *)(p + i), bytes % 8);
  return fold(sum + (u32)rest + (rest >> 32));
}

INLINE u16 header_sum(skb carrier, struct packet *p) {
  return sum_words(carrier, PLACE(p), 20, 0);
}

/* The addresses stand just before the UDP header. */
INLINE u16 udp_sum(skb carrier, struct packet *p) {
  return sum_words(carrier, PLACE(&p->source), 8 + be16(p->length), be16(17) + (u64)p->length);
}

INLINE void fill_header_sum(skb carrier, struct packet *p) {
  p->header_sum = 0;
  p->header_sum = ~header_sum(carrier, p);
}

/* In UDP, 0 means that there is no sum. */
INLINE u16 udp_field(u16 sum) {
  return sum == 0xffff ? sum : (u16)~sum;
}

/* CRC32C, eight bytes at a time (Kounavis and Berry, ISCC 2005). */
FUNCTION(crc_words, place, bytes, start) {
  struct shared *s = shared();
  u8 *p = at(place);
  u32 crc = start;
  WORDS(i, bytes, {
    u64 word = *(u64 *)(p + i) ^ crc;
    crc = 0;
    _Pragma("unroll") for (int k = 0; k < 8; k++) {
      crc ^= s->crc_table[7 - k][(u8)(word >> 8 * k)];
    }
  })
  u64 rest = *(u64 *)at(place + (bytes & ~7ull));
  LOOP(u64 k = 0; k < bytes % 8; k++) {
    crc = s->crc_table[0][(u8)(crc ^ rest >> 8 * k)] ^ crc >> 8;
    OPAQUE(k);
  }
  return crc;
}

INLINE u32 checksum(skb carrier, struct frame *f) {
  u32 crc = crc_words(carrier, PLACE(&f->type), sizeof f->type + HEADER - sizeof f->crc, ~0u);
  return be32(~crc_words(carrier, PLACE(f->value), be16(f->length), crc));
}

/* True for a whole UDP packet that is not damaged, and has at most so many bytes. */
FUNCTION(is_datagram, place, bytes, unused) {
  struct packet *p = at(place);
  u64 total = be16(p->total);
  return p->version == 0x45 && p->protocol == 17 && !(p->fragment & be16(0x3fff)) &&
         total >= sizeof *p && total <= bytes && be16(p->length) == total - 20 &&
         header_sum(carrier, p) == 0xffff && (p->sum == 0 || udp_sum(carrier, p) == 0xffff);
}

/* Gives the carrier the frame in `out`; false if the kernel has no memory for that. */
FUNCTION(load_carrier, a, b, c) {
  struct frame *out = &shared()->out;
  u64 bytes = out->bytes;
  return bytes > ETHERNET && bytes <= FRAME_MAX && !skb_change_tail(carrier, bytes, 0) &&
         !skb_store_bytes(carrier, 0, out->to, bounded(bytes), 0);
}

/* Sends `out` into the switch's tables. Had it left by an interface, it would skip generic XDP. */
INLINE void emit(skb carrier) {
  if (load_carrier(carrier, 0, 0, 0)) {
    clone_redirect(carrier, shared()->switch_interface, INGRESS);
  }
}

INLINE void set_mac(u16 *to, u16 *from) {
  to[0] = from[0];
  to[1] = from[1];
  to[2] = from[2];
}
