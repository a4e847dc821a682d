/* Phase 2 of Paxos with lean votes, for a volatile member in one ballot; see Routine.java. */

enum { SELF = PEERS_MAX, DECISIONS_MAX = 256 };

INLINE int has_ballot(struct frame *in, struct template *like) {
  return in->round == like->round && in->node == like->node && in->aux == like->aux;
}

INLINE int has_room_for(u64 slot) {
  struct shared *s = shared();
  return slot - s->from_slot <= s->slots.mask && slot < s->end_slot;
}

/* Counts the vote of the peer with this index, or of SELF. */
INLINE struct slot *tally(u64 number, u64 voter) {
  struct slot *slot = ROW(slot, slots, number);
  if (slot->slot != number) {
    slot->slot = number;
    slot->voters = slot->votes = slot->has_value = 0;
  }
  slot->votes += ~slot->voters >> voter & 1;
  slot->voters |= 1ull << voter;
  return slot;
}

INLINE void keep_value(skb carrier, struct slot *slot, struct frame *in) {
  slot->has_value = 1;
  slot->session = be64(in->session);
  slot->sequence = be64(in->sequence);
  slot->bytes = be16(in->length);
  if (shared()->duties & DELIVERS) {
    COPY(slot->value, in->value, slot->bytes);
  } else {
    slot->bytes = 0;
  }
}

/* Passes the next slot if it is chosen; false otherwise. */
FUNCTION(decide_one, a, b, c) {
  struct shared *s = shared();
  struct slot *slot = ROW(slot, slots, s->from_slot);
  if (slot->slot != s->from_slot || !slot->has_value || slot->votes < s->quorum) {
    return 0;
  }
  s->from_slot++;
  if (s->duties & DELIVERS && !append(carrier, PLACE(slot), 0, 0)) {
    give_up(DELIVERS);
    s->calls_at_decision = 1;
  }
  if (s->calls_at_decision) {
    call(carrier, 0, 0, 0);
  }
  return 1;
}

FUNCTION(decide, a, b, c) {
  LOOP(u64 slots = 0; slots < DECISIONS_MAX && decide_one(carrier, 0, 0, 0); slots++) {
    OPAQUE(slots);
  }
  return feed_all(carrier, 0, 0, 0);
}

/* Sends `out` to the peer with this index, or to all for SELF. */
FUNCTION(tell, whom, b, c) {
  struct shared *s = shared();
  LOOP(u64 index = 0; index < PEERS_MAX && index < s->peer_count; index++) {
    if (whom == SELF || whom == index) {
      set_mac(s->out.to, s->peers[index].mac);
      emit(carrier);
    }
    OPAQUE(index);
    OPAQUE(whom);
  }
  return 0;
}

/* The leader gives a session's next request the next slot. */
FUNCTION(propose, place, b, c) {
  struct shared *s = shared();
  struct entry *e = at(place);
  struct frame *in = &e->frame;
  if (in->group != s->group) {
    return LEFT;
  }
  struct session *session = session_of(be64(in->session));
  if (!(s->duties & PROPOSES) || !is_like(carrier, in, &s->client) || !has_ballot(in, &s->client) ||
      in->sender || in->incarnation || in->slot || in->auth || !has_room_for(s->next_slot) ||
      s->next_slot - s->from_slot >= s->in_flight_max || !session ||
      !is_next(&session->proposed, be64(in->sequence))) {
    return give_up(PROPOSES);
  }
  session->proposed = be64(in->sequence) + 1;
  begin(carrier, &s->accept);
  COPY(s->out.value, in->value, be16(in->length));
  s->out.slot = be64(s->next_slot);
  s->out.session = in->session;
  s->out.sequence = in->sequence;
  seal(carrier, be16(in->length));
  keep_value(carrier, tally(s->next_slot++, SELF), in);
  e->crc = s->out.crc;
  e->fate = PROPOSED;
  tell(carrier, SELF, 0, 0);
  return PROPOSED;
}

/* A follower votes for its leader's proposal, which is also the leader's vote. */
FUNCTION(vote, place, b, c) {
  struct shared *s = shared();
  struct entry *e = at(place);
  struct frame *in = &e->frame;
  u64 number = be64(in->slot);
  if (!(s->duties & VOTES) || !has_ballot(in, &s->accept) || in->sender != s->accept.sender ||
      in->incarnation != s->accept.incarnation || in->auth || !has_room_for(number) ||
      !is_like(carrier, in, &s->accept)) {
    return LEFT;
  }
  tally(number, s->leader);
  keep_value(carrier, tally(number, SELF), in);
  begin(carrier, &s->learn);
  s->out.slot = in->slot;
  seal(carrier, be16(s->learn.length));
  e->crc = s->out.crc;
  e->to = s->tells_all ? 0 : be16(in->sender);
  e->fate = VOTED;
  tell(carrier, s->tells_all ? SELF : s->leader, 0, 0);
  decide(carrier, 0, 0, 0);
  return VOTED;
}

/* The index of the acceptor with this node id and incarnation; SELF if there is none. */
FUNCTION(find_peer, node, incarnation, c) {
  struct shared *s = shared();
  LOOP(u64 index = 0; index < PEERS_MAX && index < s->peer_count; index++) {
    if (s->peers[index].node == node && s->peers[index].incarnation == incarnation) {
      return incarnation ? index : SELF;
    }
    OPAQUE(index);
  }
  return SELF;
}

/* Counts a vote that tells of no new restart. One for a chosen slot is as good as lost. */
FUNCTION(learn, place, b, c) {
  struct shared *s = shared();
  struct frame *in = &((struct entry *)at(place))->frame;
  u64 number = be64(in->slot);
  u64 voter = (u32)find_peer(carrier, in->sender, in->incarnation, 0);
  if (!(s->duties & LEARNS) || voter >= SELF || !has_ballot(in, &s->learn) ||
      in->length != s->learn.length || !is_like(carrier, in, &s->learn) ||
      !EQUAL(in->value, s->learn.value, be16(in->length))) {
    return LEFT;
  }
  if (number < s->from_slot) {
    return DROPPED;
  }
  if (!has_room_for(number)) {
    return LEFT;
  }
  tally(number, voter);
  decide(carrier, 0, 0, 0);
  return LEARNED;
}
