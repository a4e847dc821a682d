/* The journal, and what all steps share. */

enum { IPV4 = 0x0800, KICK_TYPE = 0x7aff };

/* Programs.java, and tags that no frame has. */
enum { ON_CLIENT = 1, ON_ACCEPT, ON_LEARN, AT_INGRESS = 5, ON_REPLY, CONSOLIDATE };
enum { UNTAGGED = TAGS, KICK, OWN_NOTE };

#define offsetof __builtin_offsetof

/* Asks for a turn of the process. */
FUNCTION(call, a, b, c) {
  struct shared *s = shared();
  void *bell;
  LINKED(bell, 2);
  __sync_lock_test_and_set(&s->calls, 1);
  if (FRESH(s->is_asleep) && __sync_lock_test_and_set(&s->is_asleep, 0)) {
    ringbuf_output(bell, &s->calls, sizeof s->calls, FORCE_WAKEUP);
  }
  return 0;
}

/* Appends the carrier's frame; several processors may do so at once. A full journal loses it. */
FUNCTION(enqueue, tag, b, c) {
  struct shared *s = shared();
  u64 bytes = carrier->len;
  LOOP(u64 tries = 0; tries < 64 && bytes >= ETHERNET && bytes <= FRAME_MAX; tries++) {
    u64 index = FRESH(s->head), used = index - FRESH(s->tail);
    if (used > s->journal.mask && index == FRESH(s->head)) {
      break;
    }
    if (__sync_val_compare_and_swap(&s->head, index, index + 1) == index) {
      struct entry *e = ROW(entry, journal, index);
      skb_load_bytes(carrier, 0, e->frame.to, bounded(bytes));
      e->frame.bytes = bytes;
      e->tag = tag == UNTAGGED && e->frame.type == be16(KICK_TYPE) ? KICK : tag;
      e->fate = LEFT;
      e->to = 0;
      __sync_lock_test_and_set(&e->written, index + 1);
      return used > s->journal.mask / 8 ? call(carrier, 0, 0, 0) : 0;
    }
    OPAQUE(tries);
  }
  __sync_fetch_and_add(&s->lost, 1);
  return call(carrier, 0, 0, 0);
}

/* No later frame of this kind may overtake the one that is left to the process. */
INLINE int give_up(enum duty duty) {
  shared()->duties &= ~duty;
  return LEFT;
}

INLINE struct host *host_at(u64 index) {
  OPAQUE(index);
  return &shared()->hosts[index % HOSTS_MAX];
}

/* Null unless the process has put the session there. */
INLINE struct session *session_of(u64 id) {
  struct session *session = ROW(session, sessions, id + ((id >> 16) * 0x9e3779b185ebca87 >> 48));
  return session->id == id && session->generation == shared()->generation ? session : 0;
}

/* True if the sequence is certainly new. */
INLINE int is_next(u64 *next, u64 sequence) {
  return *next != 0 && sequence - *next < shared()->leap;
}

/* True for one whole message with the template's type, flags and group, and the right checksum. */
INLINE int is_like(skb carrier, struct frame *in, struct template *like) {
  return in->type == like->type && in->magic_version_flags == like->magic_version_flags &&
         in->group == like->group && be16(in->length) <= shared()->value_max &&
         in->bytes == ETHERNET + HEADER + (u32)be16(in->length) && in->crc == checksum(carrier, in);
}

INLINE void begin(skb carrier, struct template *from) {
  COPY(&shared()->out, from, offsetof(struct template, to) + from->bytes);
}

/* Finishes the message in `out`, whose value has so many bytes. */
INLINE void seal(skb carrier, u64 bytes) {
  struct frame *out = &shared()->out;
  out->length = be16(bytes);
  out->bytes = ETHERNET + HEADER + bytes;
  out->crc = checksum(carrier, out);
}
