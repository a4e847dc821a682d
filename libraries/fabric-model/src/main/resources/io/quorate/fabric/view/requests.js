// A request from its client to its answer: each sending, with what became of it.
import { lengthText } from 'report/axis.js';
import { element, facts, table } from 'report/dom.js';
import { operations } from 'report/history.js';
import { link } from 'report/side.js';
import { cached, subjects } from 'report/state.js';
import { count, eventsLike, eventsWhere, groupOf, links, requestsOf, sent, shapeOf, slot, spanOfEvents, time } from 'view/events.js';
import { eventLabel, heldIn, isAboutItsSlot, lazy, ofSlot, slotLink, stepsTable } from 'view/steps.js';

const requests = lazy(() => eventsLike(({ kind }) => kind === 'request'));

/** The event in which a client sent the request with a name, before another event. @param {string} name @param {number} event */
export function requestEvent(name, event) {
  return requests().findLast((each) => each <= event && requestsOf(each)[0] === name);
}

/** @param {number} request */
export function linkToRequest(request) {
  return link(`request:${request}`, `${shapeOf(request).text}, from client to answer`);
}

/** Links to the requests that some events concern. @param {number[]} events */
export function linksToRequests(events) {
  const named = new Map(events.flatMap((event) => requestsOf(event).map((name) => [name, event])));
  const found = [...named].flatMap(([name, event]) => requestEvent(name, event) ?? []);
  return found.length ? element('div', '', ...found.map((each) => element('div', '', linkToRequest(each)))) : '';
}

/** The slots that hold a request, and all events about it or them. @param {number} request */
function findJourney(request) {
  const [name] = requestsOf(request);
  const again = requests().find((each) => each > request && requestsOf(each)[0] === name) ?? count;
  const own = eventsWhere((event) => event >= request && event < again && requestsOf(event).includes(name));
  const group = own.map(groupOf).find(Boolean);
  const slots = new Set([...own.map((event) => slot[event]).filter((each) => each >= 0), ...heldIn(name)]);
  const answered = own.findLast((event) => shapeOf(event).kind === 'reply') ?? count;
  const isRelated = (/** @type {number} */ event) =>
    event > request && event < answered && !requestsOf(event).length && isAboutItsSlot(event) && (!group || (groupOf(event) || group) === group);
  return { slots: [...slots], own, events: d3.sort(new Set([...own, ...[...slots].flatMap(ofSlot).filter(isRelated)])) };
}

let asked = -1;
const latestJourney = cached(() => asked, () => findJourney(asked));

/** @param {number} request */
function journey(request) {
  asked = request;
  return latestJourney();
}

/**
 * The client's link and each sending of its request. A timeline may lack the frames on that link, so
 * a sending gets the frames that left the client's switch after it could have arrived there.
 * @param {number} request
 */
export function sendingsOf(request) {
  const { own } = journey(request);
  const client = shapeOf(request).node;
  const access = links.find(({ a, b }) => a === client || b === client);
  const frames = own.filter((event) => shapeOf(event).isFrame);
  const isRecorded = frames.some((event) => shapeOf(event).source === client && shapeOf(event).type !== 'DATAGRAM');
  const start = isRecorded || !access ? client : access.a === client ? access.b : access.a;
  const latencyNs = start === client ? 0 : (access?.latencyNs ?? 0);
  const carrying = frames.filter((event) => /^(CLIENT|READ)$/.test(shapeOf(event).type));
  const departures = frames.filter((event) => {
    const { source, type, from, target } = shapeOf(event);
    return type === 'DATAGRAM' ? from === client && (source === client || (source === start && !target)) : source === start && type !== 'REPLY';
  });
  const leftClient = (/** @type {number} */ event) => sent[event] - (shapeOf(event).source === client ? 0 : latencyNs);
  const events = own.filter((event) => /^(request|retry)$/.test(shapeOf(event).kind));
  const sendings = events.map((event, i) => {
    const [from, to] = [time[event], time[events[i + 1]] ?? Infinity].map(Math.floor);
    const first = d3.least(departures.filter((each) => leftClient(each) >= from && leftClient(each) < to), leftClient);
    return { event, first, last: first === undefined ? undefined : lastHop(first, carrying) };
  });
  return { client, start, latencyNs, sendings, reply: own.find((event) => shapeOf(event).kind === 'reply') };
}

/** Follows a frame that switches forward at once. @param {number} hop @param {number[]} frames @returns {number} */
function lastHop(hop, frames) {
  const { kind, target } = shapeOf(hop);
  const next = frames.find((each) => each > hop && shapeOf(each).source === target && Math.floor(sent[each]) === Math.floor(time[hop]));
  return kind === 'drop' || next === undefined ? hop : lastHop(next, frames);
}

/** @param {number | undefined} last the last frame of a sending */
function fate(last) {
  if (last === undefined) return element('span', 'faint', 'no frame is recorded');
  const { kind, target } = shapeOf(last);
  return link(`event:${last}`, kind === 'drop' ? eventLabel(last) : `reaches ${target}`);
}

/** @param {number} request */
function requestDetails(request) {
  const { slots, events } = journey(request);
  const { sendings, reply } = sendingsOf(request);
  const answer = reply === undefined ? 'none' : `${shapeOf(reply).text.split(' ').slice(2).join(' ')}, after ${lengthText(time[reply] - time[request])}`;
  const slotRows = slots.map((each) => /** @type {[string, Node]} */ (['Slot', slotLink(each)]));
  const fates = sendings.map(({ event, last }) => [`+${lengthText(time[event] - time[request])}`.replace(' ', '\u00a0'), fate(last)]);
  const repeated = sendings.length > 1 ? [element('h3', '', `${sendings.length} sendings`), Object.assign(table([], fates), { id: 'sendings' })] : [];
  return [facts([['Answer', answer], ...slotRows]), ...repeated, ...stepsTable('Steps', events)];
}

/** Links an operation to the request that its client sent at its time. @param {import('report/history.js').Operation} operation */
export function requestLink(operation) {
  return linksToRequests(requests().filter((event) => isRequestOf(operation, event)));
}

/** A process has its client's name if the timeline tells it. @param {import('report/history.js').Operation} operation @param {number} event */
function isRequestOf({ from, process }, event) {
  return Math.floor(time[event]) === Math.floor(from) && (process.startsWith('process ') || shapeOf(event).text.startsWith(`${process} `));
}

export function addRequests() {
  subjects.set('request', {
    has: (id) => id < count && shapeOf(id).kind === 'request',
    label: (id) => `request ${shapeOf(id).text}`,
    span: (id) => spanOfEvents(journey(id).events),
    members: (id) => ({ events: journey(id).events, operations: operations.filter((each) => isRequestOf(each, id)).map((each) => each.id) }),
    details: requestDetails,
    find: (query) => requests().filter((event) => `request ${shapeOf(event).text}`.toLowerCase().includes(query)),
    isolates: true,
  });
}
