/*
 * The steady state of a fabric, as a tc program on the process's end of a switch's Paxos port.
 *
 * Every frame goes into a journal. A run that gets the gate then takes the journal's entries in
 * order. It carries out those that are routine, and leaves the others to the process, which later
 * repeats the routine ones too. A run sends frames by rewriting its own, the carrier.
 *
 * FastPath.java is the process's side, and docs/internals/fast-path.md says why this is safe.
 * After a change: ./test --rewrite
 */

// clang-format off
#include "memory.h"
#include "bytes.h"
#include "journal.h"
#include "hosts.h"
#include "paxos.h"
// clang-format on

enum { STEPS_MAX = 128 };

INLINE int step(skb carrier, struct entry *e) {
  u64 tag = e->tag, place = PLACE(e);
  if (tag == KICK) {
    decide(carrier, 0, 0, 0);
    return DROPPED;
  }
  u64 index = tag;
  OPAQUE(index);
  u8 program = shared()->programs[index % TAGS];
  switch (tag == OWN_NOTE ? CONSOLIDATE : tag < TAGS ? program : 0) {
    case AT_INGRESS:
      return stamp(carrier, place, 0, 0);
    case ON_CLIENT:
      return propose(carrier, place, 0, 0);
    case ON_ACCEPT:
      return vote(carrier, place, 0, 0);
    case ON_LEARN:
      return learn(carrier, place, 0, 0);
    case ON_REPLY:
      return reply(carrier, place, 0, 0);
    case CONSOLIDATE:
      return count(carrier, place, 0, 0);
    default:
      return LEFT;
  }
}

INLINE int is_written(u64 index) {
  return FRESH(ROW(entry, journal, index)->written) == index + 1;
}

/* Takes the next entry; false if there is none, or if whoever has the gate will find it. */
FUNCTION(take_next, a, b, c) {
  struct shared *s = shared();
  u64 index = FRESH(s->next), is_wanted = 0;
  if (!is_written(index)) {
    return 0;
  }
  if (FRESH(s->next) - FRESH(s->tail) > s->journal.mask / 4) {
    return call(carrier, 0, 0, 0); /* The process lags, so the clients must wait for it. */
  }
  u64 gate = __sync_val_compare_and_swap(&s->gate, OPEN, BUSY);
  if (gate != OPEN) {
    return gate == SHUT ? call(carrier, 0, 0, 0) : 0;
  }
  /* Only the exchange keeps arm64 from reading an entry before its `written`. */
  if (FRESH(s->next) == index) {
    struct entry *e = ROW(entry, journal, index);
    e->fate = step(carrier, e);
    is_wanted = e->fate == LEFT || (s->is_urgent && e->fate != DROPPED);
    __sync_lock_test_and_set(&s->next, index + 1);
  }
  __sync_lock_test_and_set(&s->gate, OPEN);
  if (is_wanted) {
    call(carrier, 0, 0, 0);
  }
  return 1;
}

/* The loader makes two programs of this: one for the Paxos port, and one for the hosts. */
int fast_path(skb carrier) {
  u64 watches;
  LINKED(watches, 3);
  if (watches) {
    watch(carrier, 0, 0, 0);
    return TCX_NEXT;
  }
  enqueue(carrier, carrier->vlan_present ? carrier->vlan_tci % TAGS : UNTAGGED, 0, 0);
  /* A frame that still has a tag cannot carry others. */
  if (!skb_vlan_pop(carrier) && !carrier->vlan_present) {
    LOOP(u64 steps = 0; steps < STEPS_MAX; steps++) {
      if (!take_next(carrier, 0, 0, 0)) {
        return TCX_DROP;
      }
      OPAQUE(steps);
    }
  }
  call(carrier, 0, 0, 0);
  return TCX_DROP;
}
