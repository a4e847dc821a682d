// The run and its timeline, as RunPage.java and TimelinePart.java pack them. An event is an index
// into the columns.
import { json, numbers, sums, times } from 'report/packed.js';
import { cached, filterKey, focused, state } from 'report/state.js';

/** @typedef {{name: string, kind: string, position?: {latitude: number, longitude: number} | null}} NodeOfRun */
/** @typedef {{name: string, a: string, b: string, backup: boolean, latencyNs: number}} Link */

/**
 * Cause.java
 * @typedef {object} Cause
 * @property {string[]} summary the rule, the faults that it needs, and the wrong step
 * @property {string} rule
 * @property {number} timeNs
 * @property {number} slot
 * @property {string} key
 * @property {number[]} operations
 * @property {number[]} events positions in the timeline's file
 * @property {{text: string, events: number[]}[]} outline
 */

const [described, packed, position, time, flight, shapeColumn, slotColumn, requestColumn] = await Promise.all([
  json('run'), json('timeline'), sums('position'), times('time'), numbers('flight'), numbers('shape'), numbers('slot'), numbers('request'),
]);

/**
 * @type {{outcome: string, live: boolean, plain: boolean, hasTimeline: boolean, endNs: number, framesLost: number, summary: string,
 *   nodes: NodeOfRun[], links: Link[], members: {node: string, group: number, number: number}[],
 *   cause: Cause | null, causeHistory: number}}
 */
export const run = described;

/** @type {{shapes: string[][], requests: string[], slots: string[], total: number, leftOut: number, fullFromNs: number, fullToNs: number, lastNs: number}} */
export const timeline = packed;

export { time };
export const count = time.length;

/** In a fabric with several groups, an event's text ends with its group. */
const GROUP = / ?\(group (\d+)\)$/;

export const hasGroups = new Set(run.members.map(({ group }) => group)).size > 1;

/**
 * Puts members' names in place of the node numbers in what a member says of the leader.
 * @param {string} words @param {string} text the event's text, which ends with its group if there are several
 */
function withNames(words, text) {
  const group = GROUP.exec(text)?.[1];
  return words.replace(/(?<=^|, )(trusts|hands over to) node (\d+)/g, (whole, verb, number) => {
    const member = run.members.find((each) => each.number === Number(number) && (!group || each.group === Number(group)));
    return member ? `${verb} ${member.node}` : whole;
  });
}

/** The texts of an event. A frame goes from `source` to `target` over one link; `from` and `to` are its ends. A frame that is lost inside a node has no target. */
const shapes = timeline.shapes.map(([kind, node, peer, ballot, text, from, to, role, status]) => {
  const isFrame = kind === 'receive' || kind === 'drop';
  const [source, target] = kind === 'receive' ? [peer, node] : [node, isFrame ? peer : ''];
  const type = isFrame ? (/^[^\s,:([{]+/.exec(text)?.[0] ?? '') : '';
  const words = /^(state|note|election)$/.test(kind) ? withNames(text, text) : text;
  const group = Number((hasGroups && GROUP.exec(text)?.[1]) || 0);
  const reason = kind === 'drop' ? (/: ([^:]*)$/.exec(text.replace(GROUP, ''))?.[1] ?? '') : '';
  return { kind, node, group, reason, ballot, text: words, recorded: text, from, to, role, status: withNames(status, text), isFrame, source, target, type };
});

/** @typedef {(typeof shapes)[number]} Shape */

for (let i = 0, next = 0; i < count; i++) if (shapeColumn[i] < 0) shapeColumn[i] = next++;

/** @param {number} event */
export function shapeOf(event) {
  return shapes[shapeColumn[event]];
}

/** The distinct shapes of some events. @param {number[]} events */
export function shapesOf(events) {
  const used = new Uint8Array(shapes.length);
  for (const event of events) used[shapeColumn[event]] = 1;
  return shapes.filter((_, i) => used[i]);
}

/** Decodes a column in place; cells without a value become -1. @param {Float64Array} column */
function sparse(column) {
  let value = 0;
  for (let i = 0; i < column.length; i++) {
    const step = column[i];
    value += step > 0 ? step - 1 : step;
    column[i] = step === 0 ? -1 : value;
  }
  return column;
}

export const slot = sparse(slotColumn);
const request = sparse(requestColumn);

const batches = timeline.requests.map((names) => names.split(', ').map((name) => name.split(' ', 2).join(' ')));

/** The client and number that name each request of an event, such as "c1.0 17". @param {number} event */
export function requestsOf(event) {
  const { kind, text } = shapeOf(event);
  return kind === 'request' || kind === 'retry' || kind === 'reply' ? [text.split(' ', 2).join(' ')] : (batches[request[event]] ?? []);
}

/** The event's group, or 0 if the fabric has only one, or the event does not say. @param {number} event */
export function groupOf(event) {
  return shapeOf(event).group;
}

/** @param {string} a @param {string} b */
function pair(a, b) {
  return a < b ? `${a}\n${b}` : `${b}\n${a}`;
}

const linksByEnds = new Map(run.links.map((link) => [pair(link.a, link.b), link]));
const nodesByName = new Map(run.nodes.map((node) => [node.name, node]));
const clients = new Set(shapes.filter(({ kind }) => kind === 'request').map(({ node }) => node));

// Without a fabric file, the nodes and links are those that the events name.
/** @type {Set<string>} */
const named = new Set();
for (const { source, target } of shapes) named.add(source).add(target);
for (const name of [...named].sort((a, b) => +clients.has(b) - +clients.has(a) || a.localeCompare(b, 'en', { numeric: true }))) {
  if (name && !nodesByName.has(name)) nodesByName.set(name, { name, kind: clients.has(name) ? 'client' : 'switch' });
}
const latencies = shapes.map(({ isFrame, source: a, target: b }) => {
  if (!isFrame || !a || !b || a === b) return 0;
  if (!run.links.length && !linksByEnds.has(pair(a, b))) linksByEnds.set(pair(a, b), { name: `${a}-${b}`, a, b, backup: false, latencyNs: 0 });
  return linksByEnds.get(pair(a, b))?.latencyNs ?? 0;
});

export const nodes = [...nodesByName.values()];
export const links = [...linksByEnds.values()];

/** When each frame left. If the run does not say, it is taken to have had its link's least latency. */
export const sent = time.map((arrival, i) => {
  if (flight[i] >= 0) return Math.min(arrival, Math.floor(arrival) - flight[i] + 0.5);
  return shapeOf(i).kind === 'receive' ? Math.max(0, arrival - latencies[shapeColumn[i]]) : arrival;
});

/** @param {number} event */
export function isDepartureRecorded(event) {
  return flight[event] >= 0;
}

const longestFlight = time.reduce((longest, arrival, i) => Math.max(longest, arrival - sent[i]), 0);

/** The events whose shape passes a test, which is made once for each shape. @param {(shape: Shape) => boolean} test */
export function eventsLike(test) {
  const passes = shapes.map(test);
  return eventsWhere((event) => passes[shapeColumn[event]]);
}

/** @param {(event: number) => boolean} test */
export function eventsWhere(test) {
  const found = [];
  for (let event = 0; event < count; event++) if (test(event)) found.push(event);
  return found;
}

/** The types of message, the most frequent first. */
export const types = (() => {
  const uses = new Uint32Array(shapes.length);
  for (const shape of shapeColumn) uses[shape]++;
  const totals = d3.rollups(shapes.keys(), (own) => d3.sum(own, (i) => uses[i]), (i) => shapes[i].type);
  return totals.filter(([type]) => type).sort((a, b) => b[1] - a[1]).map(([type]) => type);
})();

const PAXOS_TYPES = ['ACCEPT', 'LEARN', 'PREPARE', 'CLIENT', 'PROMISE'];
export const isPaxos = types.includes('TRUST') || (types.includes('ACCEPT') && types.includes('LEARN'));
const coloured = isPaxos ? PAXOS_TYPES : types.filter((type) => type !== 'REPLY').slice(0, PAXOS_TYPES.length);
const typeColours = new Map(coloured.map((type, i) => [type, `series-${i}`]));

/** The types of message, those with a colour of their own first. */
export const typesByColour = d3.sort(types, (type) => !typeColours.has(type));

/** The kinds of event that the run has. */
export const kinds = new Set(shapes.map(({ kind }) => kind));

/** Five types have a colour of their own; the others are grey. @param {string} type */
export function colourOf(type) {
  return typeColours.get(type) ?? 'series-5';
}

/** The events that pass the filters, ascending. */
export const shown = cached(filterKey, () => {
  const only = focused()?.events;
  const passes = (/** @type {Shape} */ { type, kind }) => !state.hidden.length || !(state.hidden.includes(type) || state.hidden.includes(kind));
  return only ? [...only].filter((event) => passes(shapeOf(event))).sort((a, b) => a - b) : eventsLike(passes);
});

const byTime = d3.bisector((/** @type {number} */ event) => time[event]);

/** The last of some ascending events up to a time. @param {number[]} events @param {number} until @returns {number | undefined} */
export function lastUntil(events, until) {
  return events[byTime.right(events, until) - 1];
}

/** Those of some ascending events that happen, or are in flight, between two times. @param {number[]} events @param {number} from @param {number} to */
export function during(events, from, to) {
  return events.slice(byTime.left(events, from), byTime.right(events, to + longestFlight)).filter((event) => sent[event] <= to);
}

/** The events at some positions of the timeline's file. @param {number[]} positions */
export function eventsAt(positions) {
  return positions.map((each) => d3.bisectLeft(position, each)).filter((event, i) => position[event] === positions[i]);
}

/** @param {number[]} events @returns {[number, number]} */
export function spanOfEvents(events) {
  return [d3.min(events, (event) => sent[event]) ?? 0, d3.max(events, (event) => time[event]) ?? 0];
}

/** The slot and ballot, unless a text names them already. @param {number} event @param {string} text */
function numbersText(event, text) {
  const { ballot } = shapeOf(event);
  const number = slot[event] < 0 || text.includes(`slot ${slot[event]}`) ? '' : ` #${slot[event]}`;
  return number + (ballot && !text.includes(ballot) ? ` b${ballot}` : '');
}

/** The text of a frame with its slot and ballot, without the reason for a loss. @param {number} event */
export function frameText(event) {
  const { text, kind, group } = shapeOf(event);
  const bare = group ? text.replace(GROUP, '') : text;
  const what = kind === 'drop' ? bare.replace(/: [^:]*$/, '') : bare;
  return what + numbersText(event, what) + (group ? ` (group ${group})` : '');
}

/** What happened, without the node's name. @param {number} event */
export function eventText(event) {
  const { kind, text, role, status } = shapeOf(event);
  const plain = kind === 'chosen' ? `chosen ${text}`.trim() : text || [role, status].filter(Boolean).join(', ') || kind;
  return plain + numbersText(event, plain);
}
