// What the details of slots and requests share: the events of each slot, and tables of events.
import { lengthText, timeText } from 'report/axis.js';
import { element, growingTable } from 'report/dom.js';
import { link } from 'report/side.js';
import { cached } from 'report/state.js';
import { eventText, eventsWhere, frameText, isPaxos, shapeOf, slot, spanOfEvents, time, timeline } from 'view/events.js';

const STEPS_AT_ONCE = 150;

/** Builds an index at its first use. @template T @param {() => T} build */
export const lazy = (build) => cached(() => 0, build);

const bySlot = lazy(() => d3.group(eventsWhere((event) => slot[event] >= 0), (event) => slot[event]));

/** The events that name a slot, in any group. @param {number} id */
export function ofSlot(id) {
  return bySlot().get(id) ?? [];
}

/** The lines of slots.txt. */
export const values = lazy(() =>
  timeline.slots.map((line) => {
    const [, group, number, value = ''] = /^(\d+) (\d+) (.*)$/s.exec(line) ?? [];
    return { group: Number(group), slot: Number(number), value };
  }),
);

/** The slots that hold the request with this name. @param {string} name */
export function heldIn(name) {
  return values().filter(({ value }) => ` ${value} `.includes(` ${name} `)).map((each) => each.slot);
}

/** False if the slot is only a bound, as in a heartbeat's "chosen below slot 7". @param {number} event */
export function isAboutItsSlot(event) {
  const { isFrame, type, text } = shapeOf(event);
  return isFrame && isPaxos ? /^(ACCEPT|LEARN|CHOSEN)$/.test(type) : !new RegExp(`(below|before|from) slot ${slot[event]}\\b`).test(text);
}

/** @param {number} id */
export function slotLink(id) {
  return link(`slot:${id}`, `${id}, with its votes`);
}

/** @param {number} event */
export function eventLabel(event) {
  const { isFrame, kind, node, source, target, reason } = shapeOf(event);
  if (isFrame) return `${source}${target && ` → ${target}`}: ${frameText(event)}${kind === 'drop' ? `, lost${reason && ` (${reason})`}` : ''}`;
  const verb = kind === 'request' ? 'sends ' : kind === 'retry' ? 'retries ' : kind === 'reply' ? 'receives ' : '';
  return `${node && `${node} `}${verb}${eventText(event)}`;
}

/** Nothing if there are no events. @param {string} title @param {number[]} events */
export function stepsTable(title, events) {
  const [start] = spanOfEvents(events);
  const row = (/** @type {number} */ event) => [`+${lengthText(time[event] - start)}`.replace(' ', '\u00a0'), link(`event:${event}`, eventLabel(event))];
  return events.length ? [element('h3', '', `${title} from ${timeText(start)}`), growingTable(events, row, STEPS_AT_ONCE)] : [];
}
