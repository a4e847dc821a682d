// What can be selected in a run: an event, a slot with its votes, a request from client to answer.
import { lengthText, timeText } from 'report/axis.js';
import { element, facts, table } from 'report/dom.js';
import { operations } from 'report/history.js';
import { link } from 'report/side.js';
import { cached, subjects } from 'report/state.js';
import { count, eventText, eventsLike, eventsWhere, frameText, isDepartureRecorded, requestOf, sent, shapeOf, slot, spanOfEvents, time, timeline } from 'view/events.js';

const STEPS_MAX = 150;

/** Builds an index at its first use. @template T @param {() => T} build */
const lazy = (build) => cached(() => 0, build);

const bySlot = lazy(() => d3.group(eventsWhere((event) => slot[event] >= 0), (event) => slot[event]));
const requests = lazy(() => eventsLike(({ kind }) => kind === 'request'));

/** The lines of slots.txt. */
const values = lazy(() =>
  timeline.slots.map((line) => {
    const [, group, number, value = ''] = /^(\d+) (\d+) (.*)$/s.exec(line) ?? [];
    return { group, slot: Number(number), value };
  }),
);

/** The event in which a client sent the request that an event concerns. @param {number} event */
function requestEvent(event) {
  const name = requestOf(event);
  return name ? requests().findLast((each) => each <= event && requestOf(each) === name) : undefined;
}

/** The slots that hold a request, and all events about it or them. @param {number} request */
function journey(request) {
  const name = requestOf(request);
  const again = requests().find((each) => each > request && requestOf(each) === name) ?? count;
  const own = eventsWhere((event) => event >= request && event < again && requestOf(event) === name);
  const holding = values().filter(({ value }) => ` ${value} `.includes(` ${name} `));
  const slots = new Set([...own.map((event) => slot[event]).filter((each) => each >= 0), ...holding.map((each) => each.slot)]);
  const answered = own.findLast((event) => shapeOf(event).kind === 'reply') ?? count;
  const related = [...slots].flatMap((each) => bySlot().get(each) ?? []).filter((event) => event > request && event < answered && !requestOf(event));
  return { slots: [...slots], events: d3.sort(new Set([...own, ...related])) };
}

/** @param {number} event */
function eventLabel(event) {
  const { isFrame, kind, node, source, target } = shapeOf(event);
  if (isFrame) return `${source} → ${target}: ${frameText(event)}${kind === 'drop' ? ', lost' : ''}`;
  const verb = kind === 'request' ? 'sends ' : kind === 'retry' ? 'retries ' : kind === 'reply' ? 'receives ' : '';
  return `${node && `${node} `}${verb}${eventText(event)}`;
}

/** @param {number[]} events */
function stepsTable(events) {
  const [start] = spanOfEvents(events);
  const rows = events.slice(0, STEPS_MAX).map((event) => [`+${lengthText(time[event] - start)}`.replace(' ', '\u00a0'), link(`event:${event}`, eventLabel(event))]);
  const more = events.length > STEPS_MAX ? [element('p', 'faint', `and ${events.length - STEPS_MAX} more`)] : [];
  return [element('h3', '', `Steps from ${timeText(start)}`), table([], rows), ...more];
}

/** @param {number} event */
function eventDetails(event) {
  const { kind, isFrame, text, ballot, from, to, role, status } = shapeOf(event);
  const request = requestEvent(event);
  const departure = `${timeText(sent[event], 1)}${isDepartureRecorded(event) || kind === 'drop' ? '' : ' (estimated from the link’s latency)'}`;
  return [
    facts([
      ['Kind', kind],
      ['Text', text],
      ['Sent', isFrame ? departure : ''],
      [kind === 'receive' ? 'Arrived' : 'Time', timeText(time[event], 1)],
      ['Sender', from],
      ['Receiver', to],
      ['Ballot', ballot],
      ['Role', role],
      ['State', status],
      ['Slot', slot[event] >= 0 ? link(`slot:${slot[event]}`, `${slot[event]}, with its votes`) : ''],
      ['Request', request === undefined ? '' : link(`request:${request}`, `${shapeOf(request).text}, from client to answer`)],
    ]),
  ];
}

/** Who cast the vote that a LEARN carries. Without a recorded sender it is where the frame's first hop began. @param {number} event @param {number[]} earlier */
function voterOf(event, earlier) {
  const { from, source, target, ballot, text } = shapeOf(event);
  const destination = / for (\S+)/.exec(text)?.[1] ?? target;
  const relayed = earlier.some((each) => each < event && shapeOf(each).target === source && shapeOf(each).ballot === ballot && shapeOf(each).text === `LEARN for ${destination}`);
  return from || (relayed ? undefined : source);
}

/** @param {number} id */
function slotDetails(id) {
  const events = bySlot().get(id) ?? [];
  const nodesOf = (/** @type {number[]} */ some, /** @type {string} */ kind) => some.filter((event) => shapeOf(event).kind === kind).map((event) => shapeOf(event).node);
  const ballots = d3.groups(events.filter((event) => /^(ACCEPT|LEARN)$/.test(shapeOf(event).type) || shapeOf(event).kind === 'chosen'), (event) => shapeOf(event).ballot);
  const votes = ballots.map(([ballot, own]) => {
    const voters = own.filter((event) => shapeOf(event).type === 'LEARN').flatMap((event) => voterOf(event, own) ?? []);
    // A leader votes for what it proposes; a volatile one sends no LEARN for that.
    const proposers = own.filter((event) => shapeOf(event).type === 'ACCEPT').flatMap((event) => shapeOf(event).from || []);
    const chosenAt = nodesOf(own, 'chosen');
    return [ballot || '–', d3.sort(new Set([...proposers, ...voters, ...chosenAt])).join(', ') || 'none seen', chosenAt.length ? `chosen by the vote of ${chosenAt[0]}` : ''];
  });
  const held = values().filter((each) => each.slot === id);
  const groups = new Set(held.map(({ group }) => group));
  return [
    facts([
      ...held.map(({ group, value }) => /** @type {[string, string]} */ ([groups.size > 1 ? `Group ${group}` : 'Holds', value])),
      ['Delivered by', nodesOf(events, 'delivered').join(', ') || 'nobody'],
    ]),
    element('h3', '', 'Votes'),
    votes.length ? table(['Ballot', 'Voters', ''], votes) : element('p', 'faint', 'No ACCEPT or LEARN names this slot. Its other messages follow.'),
    ...stepsTable(events),
  ];
}

/** @param {number} request */
function requestDetails(request) {
  const { slots, events } = journey(request);
  const reply = events.find((event) => shapeOf(event).kind === 'reply');
  const answer = reply === undefined ? 'none' : `${shapeOf(reply).text.split(' ').slice(2).join(' ')}, after ${lengthText(time[reply] - time[request])}`;
  const slotRows = slots.map((each) => /** @type {[string, Node]} */ (['Slot', link(`slot:${each}`, `${each}, with its votes`)]));
  return [facts([['Answer', answer], ...slotRows]), ...stepsTable(events)];
}

/** The history's operations that some events are the requests of. @param {number[]} events */
function operationsOf(events) {
  const starts = new Set(events.flatMap((event) => (shapeOf(event).kind === 'request' ? [Math.floor(time[event])] : [])));
  return operations.filter(({ from }) => starts.has(Math.floor(from))).map(({ id }) => id);
}

/** Links an operation to the request that was sent at its time. @param {import('report/history.js').Operation} operation */
export function requestLink({ from }) {
  const sentThen = requests().filter((event) => Math.floor(time[event]) === Math.floor(from));
  return sentThen.length ? element('span', '', ...sentThen.map((event) => element('div', '', link(`request:${event}`, `${shapeOf(event).text}, from client to answer`)))) : '';
}

export function addRunSubjects() {
  subjects.set('slot', {
    has: (id) => bySlot().has(id),
    label: (id) => `slot ${id}`,
    span: (id) => spanOfEvents(bySlot().get(id) ?? []),
    members: (id) => ({ events: bySlot().get(id) }),
    details: slotDetails,
    find: (query) => [Number(/^(?:slot[ =]?|#)?(\d+)$/.exec(query)?.[1])].filter((id) => bySlot().has(id)),
    isolates: true,
  });
  subjects.set('request', {
    has: (id) => id < count && shapeOf(id).kind === 'request',
    label: (id) => `request ${shapeOf(id).text}`,
    span: (id) => spanOfEvents(journey(id).events),
    members: (id) => ({ events: journey(id).events, operations: operationsOf([id]) }),
    details: requestDetails,
    find: (query) => requests().filter((event) => `request ${shapeOf(event).text}`.toLowerCase().includes(query)),
    isolates: true,
  });
  subjects.set('event', {
    has: (id) => id < count,
    label: (id) => `${timeText(time[id])}  ${eventLabel(id)}`,
    span: (id) => [sent[id], time[id]],
    members: (id) => ({ events: [id] }),
    details: eventDetails,
    find(query) {
      const words = query.split(/\s+/);
      return eventsLike(({ kind, source, target, text, ballot, role, status }) => {
        const all = [kind === 'drop' ? 'drop lost' : kind, source, target, text, `b${ballot}`, role, status].join(' ').toLowerCase();
        return kind !== 'request' && words.every((word) => all.includes(word));
      });
    },
  });
}
