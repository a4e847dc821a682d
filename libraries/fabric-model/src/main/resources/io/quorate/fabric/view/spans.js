// Turns events into spans of time: faults, and the roles of members.
import { notes } from 'report/history.js';
import { eventsLike, groupOf, hasGroups, isPaxos, lastUntil, run, shapeOf, slot, time, timeline } from 'view/events.js';

/** @typedef {{from: number, to: number, text: string, node: string, event: number}} Fault */
/** @typedef {{from: number, to: number, role: string, ballot: string, event: number}} Term */
/** @typedef {{node: string, name: string, terms: Term[], statuses: number[], deliveries: number[]}} Member */

/** What the timeline says when a node's condition ends, and when it began. */
const RECOVERIES = new Map([['restarted', 'crashed'], ['resumed', 'paused'], ['disk has room', 'disk full']]);

/** These last until the timeline ends them, or else until the run ends. */
const LASTING = /^(crash|pause|disk.full|link-down|partition|messages .* (?:drop|hold)$|loss|duplication|reordering|delay|corruption|clock-rate|controller-|slow-disk|data-plane-down)/;

function findFaults() {
  /** @type {Fault[]} */
  const found = [];
  for (const event of eventsLike(({ kind }) => kind === 'fault')) {
    const { node, text: line } = shapeOf(event);
    const text = line.replace(/^begins: /, '');
    const ended = RECOVERIES.get(text) ?? /^(?:over|ends): (.*)/s.exec(text)?.[1];
    const begun = ended && found.filter((fault) => fault.node === node && fault.text === ended);
    if (begun) {
      const fault = begun.find(({ to }) => to === Infinity) ?? begun.findLast(({ from, to }) => from === to);
      if (fault) fault.to = time[event];
    } else {
      found.push({ from: time[event], to: LASTING.test(text) ? Infinity : time[event], text, node, event });
    }
  }
  return found;
}

/** @type {Fault[]} */
export const faults = run.hasTimeline ? findFaults() : notes.map((note) => ({ from: note.time, to: note.time, text: note.text, node: '', event: -1 }));

/** @param {Fault} fault */
export function faultText({ node, text }) {
  return node && !text.split(' ').includes(node) ? `${node} ${text}` : text;
}

/** The faults that stop a node, with the node's name. */
export const stops = faults.flatMap((fault) => {
  const [, how, named] = /^(crash|pause)d?(?:ed)?(?: (\S+))?$/.exec(fault.text) ?? [];
  return how ? [{ ...fault, node: fault.node || named, condition: how === 'crash' ? 'down' : 'paused' }] : [];
});

/** "down", "paused" or nothing. @param {string} node @param {number} at */
export function conditionOf(node, at) {
  return stops.find((stop) => stop.node === node && stop.from <= at && at < stop.to)?.condition ?? '';
}

/** The faults that separate nodes at a time; `all` if no message gets through. @param {number} at */
export function partitionsAt(at) {
  return faults.flatMap(({ from, to, text }) => {
    const [, kind, left, right] = (from <= at && at < to && /^(partition|messages) (.+) (?:\||->) (.+)$/.exec(text)) || [];
    const all = kind === 'partition' || / (drop|hold)$/.test(text);
    return kind ? [{ text, all, sides: [left.split(' '), right.split(' ')] }] : [];
  });
}

/** Whether a link is "cut", "impaired" or "" at a time. @param {import('view/events.js').Link} link @param {number} at */
export function conditionOfLink({ name, a, b }, at) {
  const parting = partitionsAt(at).filter(({ sides }) => [0, 1].some((i) => sides[i].includes(a) && sides[1 - i].includes(b)));
  const kinds = faults.flatMap(({ from, to, text }) => {
    const [kind, target] = from <= at && at < to ? text.split(' ') : [];
    return [name, `${a}-${b}`, `${b}-${a}`].includes(target) ? [kind] : [];
  });
  if (parting.some(({ all }) => all) || kinds.includes('link-down')) return 'cut';
  return parting.length + kinds.length ? 'impaired' : '';
}

/** The role that an election or a change of leader implies, in a run that records no roles. @param {number} event @param {number} [number] the member's */
function impliedRole(event, number) {
  const { kind, recorded: text } = shapeOf(event);
  if (kind === 'election') return /^lead/.test(text) ? 'leader' : /^hands/.test(text) ? '' : 'candidate';
  const trusted = kind === 'note' ? /^(?:(?:trusts node|leader) (\d+)|trusts nobody|knows no leader)/.exec(text) : null;
  return trusted ? (Number(trusted[1]) === number ? 'leader' : 'follower') : '';
}

/** A term ends at the member's next change of role, or when it crashes. @param {string} node @param {number[]} events @param {number} [number] */
function termsOf(node, events, number) {
  const recorded = events.some((event) => shapeOf(event).role);
  const crashes = stops.filter((stop) => stop.node === node && stop.condition === 'down');
  /** @type {Term[]} */
  const terms = [];
  let ballot = '';
  for (const event of events) {
    const role = recorded ? shapeOf(event).role : impliedRole(event, number);
    if (!recorded || isPaxos) ballot = shapeOf(event).ballot || ballot;
    const [last, from] = [terms.at(-1), time[event]];
    if (!role || (last && last.to > from && last.role === role && (recorded || last.ballot === ballot))) continue;
    if (last) last.to = Math.min(last.to, from);
    terms.push({ from, to: crashes.find((crash) => crash.from > from)?.from ?? Infinity, role, ballot, event });
  }
  return terms;
}

function findMembers() {
  const telling = eventsLike(({ kind, node, role, status }) => !!node && (!!role || !!status || /^(election|delivered|note)$/.test(kind)));
  const byNode = d3.group(telling, (event) => shapeOf(event).node);
  const unlisted = run.plain ? [] : [...byNode.keys()].sort().map((node) => ({ node, group: 0, number: undefined }));
  return (run.members.length ? run.members : unlisted).map(({ node, group, number }) => {
    const events = (byNode.get(node) ?? []).filter((event) => !hasGroups || groupOf(event) === group);
    return {
      node,
      name: hasGroups ? `${node} (group ${group})` : node,
      terms: termsOf(node, events, number),
      statuses: events.filter((event) => shapeOf(event).status),
      deliveries: events.filter((event) => shapeOf(event).kind === 'delivered' && slot[event] >= 0),
    };
  });
}

/** @type {Member[]} */
export const members = findMembers();

/** @param {{role: string}} term */
export function leads({ role }) {
  return /^lead/i.test(role);
}

/** What a member is at a time; where events were left out, only its role is known. @param {Member} member @param {number} at */
export function memberAt({ node, terms, statuses, deliveries }, at) {
  const term = terms.findLast(({ from, to }) => from <= at && at < to);
  const [status, delivery] = [lastUntil(statuses, at), lastUntil(deliveries, at)];
  const known = !timeline.leftOut || (at >= timeline.fullFromNs && at <= timeline.fullToNs + 1);
  return {
    role: conditionOf(node, at) || (term?.role ?? ''),
    ballot: term?.ballot ?? '',
    status: status === undefined || !known || conditionOf(node, at) === 'down' ? '' : shapeOf(status).status,
    delivered: delivery === undefined || !known ? -1 : slot[delivery],
  };
}
