/* The steps around Paxos: a client's packet, the hosts' requests and replies, and the vote. */

enum { WINDOW_MAX = 64, LOG_ENTRY = 36, NO_PROCESSOR = -1 };
enum { DONT_FRAGMENT = 0x4000, NAME_MAX = 40, NO_ID = -1, UNKNOWN_ID = -2 };

/* The note of a vote on the first datagram of a reply; see Note.java. The voters follow. */
struct __attribute__((packed)) vote {
  u8 kind;
  u64 offset;
  u16 datagram;
  u8 tos;
  u16 length, from;
  u8 voters;
};
struct __attribute__((packed)) voter {
  u16 host;
  u32 epoch;
};
enum { VOTE = 1, VOTERS_MAX = 8, NOTE_ROOM = 42 };

INLINE struct packet *packet_of(struct frame *f) {
  return (struct packet *)&f->magic_version_flags;
}

INLINE int has_datagram(skb carrier, struct frame *f) {
  return f->type == be16(IPV4) && is_datagram(carrier, PLACE(packet_of(f)), f->bytes - ETHERNET, 0);
}

INLINE u64 payload_bytes(struct packet *p) {
  return be16(p->total) - sizeof *p;
}

INLINE u64 socket_of(u32 address, u16 port) {
  return (u64)be32(address) << 16 | be16(port);
}

INLINE struct client *client_at(u32 address) {
  struct client *client = ROW(client, clients, be32(address));
  return client->address == address && address != 0 ? client : 0;
}

/* Wraps a client's packet for the leader, as Ingress.java does. */
FUNCTION(stamp, place, b, c) {
  struct shared *s = shared();
  struct entry *e = at(place);
  struct packet *p = packet_of(&e->frame);
  if (e->frame.type == be16(IPV4) && p->destination != s->address) {
    return LEFT;
  }
  if (!(s->duties & STAMPS) || !has_datagram(carrier, &e->frame)) {
    return give_up(STAMPS);
  }
  u64 id = socket_of(p->source, p->source_port), bytes = be16(p->total);
  struct client *client = client_at(p->source);
  struct session *session = session_of(id);
  if (!client || !client->is_own || p->port != s->port || bytes > s->value_max || !session ||
      !session->stamped) {
    return give_up(STAMPS);
  }
  u16 identification = p->identification;
  if (!(p->fragment & be16(DONT_FRAGMENT)) && identification != 0) {
    u16 skipped = be16(identification) - client->next;
    if (skipped >= client->unseen) {
      return give_up(STAMPS); /* The network may have doubled it. */
    }
    client->next += skipped + 1;
    client->unseen -= skipped + 1;
  }
  p->identification = be16(s->seconds);
  p->fragment &= be16(DONT_FRAGMENT);
  fill_header_sum(carrier, p);
  begin(carrier, &s->client);
  COPY(s->out.value, p, bytes);
  s->out.session = be64(id);
  s->out.sequence = be64(session->stamped++);
  seal(carrier, bytes);
  COPY(&e->frame, &s->out, offsetof(struct frame, value) + bytes);
  *(u16 *)at(PLACE(e->frame.value) + bytes) = identification;
  e->frame.bytes += sizeof identification;
  e->fate = STAMPED;
  emit(carrier);
  return STAMPED;
}

/* The length of the words "CLIENT NUMBER " of the built-in protocol; 0 for any other protocol. */
FUNCTION(built_in_bytes, place, bytes, c) {
  u8 *payload = at(place);
  u64 spaces = 0, digits = 0;
  LOOP(u64 i = 0; i < NAME_MAX; i++) {
    OPAQUE(bytes);
    if (i >= bytes) {
      return 0;
    }
    u64 next = payload[i];
    if (next == ' ' && (spaces || i == 0)) {
      return digits ? i + 1 : 0;
    }
    if (spaces ? next - '0' > 9 : next < ' ') {
      return 0;
    }
    digits |= spaces ? next - '0' : 0;
    spaces |= next == ' ';
    OPAQUE(i);
  }
  return UNKNOWN_ID;
}

/* How many bytes of the payload are its id, as MessageIds.java finds it; negative if none are. */
INLINE int id_bytes(skb carrier, struct packet *p) {
  int bytes = built_in_bytes(carrier, PLACE(p->payload), payload_bytes(p), 0);
  return bytes ? bytes : payload_bytes(p) < 2 ? NO_ID : 2;
}

/* The number of the latest request whose reply could be confused with this one's, or of a later. */
INLINE u64 *rival_of(skb carrier, struct host *h, struct request *r) {
  struct packet *p = (struct packet *)r->packet;
  int bytes = h->has_ids ? id_bytes(carrier, p) : 0;
  u32 id = bytes > 0 ? crc_words(carrier, PLACE(p->payload), bytes, 0) : 0;
  u64 index = id + be16(p->source_port) + be32(p->source) * 97;
  OPAQUE(index);
  return &h->rivals[index % RIVALS];
}

/* A reply has ended once the next has begun. True if the last reply, which may go on, could be
   taken for that of `next`. The process may have sent its request, and not have shared it. */
INLINE int follows_rival(skb carrier, struct host *h, struct request *next, u64 *rival) {
  struct request *last = ROW(request, log, h->answered);
  *rival_of(carrier, h, last) = h->answered;
  return *rival == h->answered || last->offset + LOG_ENTRY + last->bytes != next->offset;
}

/*
 * Sends a host its next request; false if that must wait. A veth queues a frame on the sender's
 * processor, so another processor may send only when the host has answered all requests.
 */
FUNCTION(feed_one, index, b, c) {
  struct shared *s = shared();
  struct host *h = host_at(index);
  u64 number = h->sent + 1, processor = get_smp_processor_id();
  if (!h->is_fed || number > s->requests) {
    return 0;
  }
  struct request *r = ROW(request, log, number);
  u64 *rival = rival_of(carrier, h, r);
  if (h->sent != h->answered && (processor != h->processor || h->sent - h->answered >= h->window ||
                                 *rival + h->has_long_replies > h->answered)) {
    return 0;
  }
  if (h->sent == h->answered && h->has_long_replies && follows_rival(carrier, h, r, rival)) {
    h->left = number;
    h->is_fed = 0;
    return call(carrier, 0, 0, 0);
  }
  struct packet *p = packet_of(&s->out);
  COPY(p, r->packet, r->bytes);
  struct client *client = client_at(p->source);
  if (!client || ktime_get_ns() >= h->until_ns || FRESH(h->changes) != h->verified) {
    h->is_fed = 0;
    return call(carrier, 0, 0, 0);
  }
  set_mac(s->out.to, h->mac);
  set_mac(s->out.from, client->mac);
  s->out.type = be16(IPV4);
  s->out.bytes = ETHERNET + r->bytes;
  if (p->sum != 0) {
    p->sum = udp_field(fold((u64)(u16)~p->sum + (u32)~p->destination + h->address));
  }
  p->destination = h->address;
  fill_header_sum(carrier, p);
  *rival = h->sent = number;
  /* A request that may be lost is not sent again, and none follows it. */
  int has_left = load_carrier(carrier, 0, 0, 0) && !clone_redirect(carrier, h->interface, EGRESS);
  h->processor = has_left ? processor : (u64)NO_PROCESSOR;
  return has_left;
}

FUNCTION(feed, index, b, c) {
  LOOP(u64 sent = 0; sent < WINDOW_MAX && feed_one(carrier, index, 0, 0); sent++) {
    OPAQUE(sent);
  }
  return 0;
}

FUNCTION(feed_all, a, b, c) {
  LOOP(u64 index = 0; index < HOSTS_MAX && host_at(index)->address; index++) {
    feed(carrier, index, 0, 0);
    OPAQUE(index);
  }
  return 0;
}

/* Appends a chosen value to the packet log; false unless it is a new request that hosts can get,
   and the log's file has room set aside for it. */
FUNCTION(append, place, b, c) {
  struct shared *s = shared();
  struct slot *chosen = at(place);
  struct packet *p = (struct packet *)chosen->value;
  struct session *session = session_of(chosen->session);
  if (!session || !is_next(&session->delivered, chosen->sequence) ||
      s->requests >= s->requests_end || s->log_end + LOG_ENTRY + chosen->bytes > s->log_end_max ||
      !is_datagram(carrier, PLACE(p), chosen->bytes, 0) || be16(p->total) != chosen->bytes ||
      p->port != s->port || !client_at(p->source)) {
    return 0;
  }
  session->delivered = chosen->sequence + 1;
  struct request *r = ROW(request, log, s->requests + 1);
  r->offset = s->log_end;
  r->slot = chosen->slot;
  r->bytes = chosen->bytes;
  COPY(r->packet, p, chosen->bytes);
  s->log_end += LOG_ENTRY + chosen->bytes;
  s->requests++;
  return 1;
}

/* The index of the local host with this address; HOSTS_MAX if there is none. */
FUNCTION(find_host, address, b, c) {
  u64 index = 0;
  LOOP(; index < HOSTS_MAX && host_at(index)->address != address; index++) {
    OPAQUE(index);
  }
  return address ? index : HOSTS_MAX;
}

/* True if the packet answers the host's oldest open request, and comes from the known server. */
FUNCTION(is_in_turn, index, place, c) {
  struct shared *s = shared();
  struct host *h = host_at(index);
  struct packet *p = at(place);
  struct packet *asked = (struct packet *)ROW(request, log, h->answered + 1)->packet;
  if (h->answered == h->sent || FRESH(h->changes) != h->verified || p->source_port != s->port ||
      p->destination != asked->source || p->port != asked->source_port ||
      payload_bytes(p) + NOTE_ROOM > s->value_max) {
    return 0;
  }
  int bytes = h->has_ids ? id_bytes(carrier, asked) : 0;
  return !h->has_ids ||
         (bytes > 0 && bytes == id_bytes(carrier, p) && EQUAL(p->payload, asked->payload, bytes));
}

/* Sends a host's reply to the client's edge, as that host's vote. */
FUNCTION(reply, place, b, c) {
  struct shared *s = shared();
  struct entry *e = at(place);
  struct packet *p = packet_of(&e->frame);
  u64 index = (u32)find_host(carrier, p->source, 0, 0);
  if (index >= HOSTS_MAX) {
    return LEFT;
  }
  struct host *h = host_at(index);
  struct client *client = client_at(p->destination);
  u64 mark = (u64)p->sum << 16 | p->identification;
  int is_copy = p->identification != 0 && mark == h->last_reply;
  if (!h->is_fed || !client || is_copy || !has_datagram(carrier, &e->frame) ||
      !is_in_turn(carrier, index, PLACE(p), 0)) {
    h->is_fed = 0;
    return LEFT;
  }
  h->last_reply = mark;
  e->host = index;
  e->number = ++h->answered;
  e->requests = s->requests;
  e->fate = REPLIED;

  begin(carrier, &s->vote);
  set_mac(s->out.to, client->mac);
  s->out.session = be64(socket_of(p->destination, p->port));
  s->out.sequence = be64(e->number);
  struct vote *vote = (struct vote *)s->out.value;
  struct voter *voter = (struct voter *)(vote + 1);
  u64 offset = ROW(request, log, e->number)->offset;
  *vote = (struct vote){VOTE, be64(offset), 0, p->tos, be16(payload_bytes(p)), 0, 1};
  *voter = (struct voter){h->index, h->epoch};
  COPY(voter + 1, p->payload, payload_bytes(p));
  seal(carrier, sizeof *vote + sizeof *voter + payload_bytes(p));
  if (!client->is_own) {
    emit(carrier);
  } else if (load_carrier(carrier, 0, 0, 0)) {
    enqueue(carrier, OWN_NOTE, 0, 0);
  }
  feed(carrier, index, 0, 0);
  return REPLIED;
}

/* Sends the client the reply on which most hosts agree. */
FUNCTION(answer, place, b, c) {
  struct shared *s = shared();
  struct poll *poll = at(place);
  struct packet *p = packet_of(&s->out);
  u32 address = be32(poll->socket >> 16);
  begin(carrier, &s->reply);
  set_mac(s->out.to, ROW(client, clients, be32(address))->mac);
  COPY(p->payload, poll->reply, poll->bytes);
  p->tos = poll->tos;
  p->total = be16(sizeof *p + poll->bytes);
  p->destination = address;
  p->port = be16(poll->socket);
  p->length = be16(8 + poll->bytes);
  p->sum = 0;
  p->sum = udp_field(udp_sum(carrier, p));
  fill_header_sum(carrier, p);
  s->out.bytes = ETHERNET + sizeof *p + poll->bytes;
  s->answered_below = poll->offset < s->answered_below ? s->answered_below : poll->offset + 1;
  emit(carrier);
  return 0;
}

/* Counts the voters of a note; false if one of them is no host of the service. */
FUNCTION(add_voters, poll_place, vote_place, c) {
  struct poll *poll = at(poll_place);
  struct vote *vote = at(vote_place);
  LOOP(u64 i = 0; i < VOTERS_MAX && i < vote->voters; i++) {
    u64 host = be16(((struct voter *)(vote + 1))[i].host);
    if (host >= shared()->host_count) {
      return 0;
    }
    poll->votes += ~poll->voters >> host & 1;
    poll->voters |= 1ull << host;
    OPAQUE(i);
  }
  return 1;
}

/* Takes a vote at the client's edge. The polls below `counts_from` are the process's. */
FUNCTION(count, place, b, c) {
  struct shared *s = shared();
  struct entry *e = at(place);
  struct frame *in = &e->frame;
  struct vote *vote = (struct vote *)in->value;
  if (!(s->duties & COUNTS) || in->group != s->group) {
    return LEFT;
  }
  if (!is_like(carrier, in, &s->vote)) {
    return give_up(COUNTS);
  }
  if (vote->kind != VOTE || be64(vote->offset) < s->counts_from) {
    return LEFT;
  }
  u64 offset = be64(vote->offset), socket = be64(in->session), bytes = be16(vote->length);
  u64 before = sizeof *vote + sizeof(struct voter) * vote->voters;
  struct client *client = client_at(be32(socket >> 16));
  struct poll *poll = ROW(poll, polls, be64(in->sequence));
  if (vote->datagram || vote->from || vote->voters - 1u >= VOTERS_MAX || offset >> 62 ||
      before + bytes != be16(in->length) || !client || !client->is_own) {
    return give_up(COUNTS);
  }
  if (poll->votes == 0 || poll->offset < offset) {
    poll->offset = offset;
    poll->socket = socket;
    poll->voters = poll->votes = 0;
    poll->tos = vote->tos;
    poll->bytes = bytes;
    copy_words(carrier, PLACE(poll->reply), PLACE(vote) + before, bytes);
  } else if (poll->offset != offset || poll->bytes != bytes ||
             !are_equal(carrier, PLACE(poll->reply), PLACE(vote) + before, bytes)) {
    return give_up(COUNTS);
  }
  int was_open = poll->votes < s->majority;
  if (!add_voters(carrier, PLACE(poll), PLACE(vote), 0)) {
    return give_up(COUNTS);
  }
  if (!was_open || poll->votes < s->majority) {
    return COUNTED;
  }
  answer(carrier, PLACE(poll), 0, 0);
  return ANSWERED;
}

/* Runs on a host's own interface, so it sees a reply before the switch can. */
FUNCTION(watch, a, b, c) {
  struct {
    u16 unused, addresses[6], type;
    struct packet packet;
  } seen;
  if (skb_load_bytes(carrier, 0, seen.addresses, ETHERNET + sizeof seen.packet) ||
      seen.type != be16(IPV4) || seen.packet.protocol != 17 ||
      seen.packet.source_port != shared()->port) {
    return 0;
  }
  u64 index = (u32)find_host(carrier, seen.packet.source, 0, 0);
  u64 cookie = get_socket_cookie(carrier);
  struct host *h = host_at(index);
  if (index < HOSTS_MAX && (cookie == 0 || cookie != FRESH(h->cookie))) {
    __sync_fetch_and_add(&h->changes, 1);
    __sync_lock_test_and_set(&h->cookie, cookie);
  }
  return 0;
}
