// The cause of a failure: the filter that shows only it, and its story.
import { timeText } from 'report/axis.js';
import { element, facts } from 'report/dom.js';
import { deadEnds } from 'report/history-details.js';
import { firstIds, operations, spanOf } from 'report/history.js';
import { link } from 'report/side.js';
import { subjects } from 'report/state.js';
import { eventsAt, eventsLike, run, spanOfEvents, time } from 'view/events.js';
import { slotLink } from 'view/steps.js';

const { cause } = run;
const story = (cause?.outline ?? []).map(({ text, events }) => ({ text, events: eventsAt(events) }));
const violations = eventsLike(({ kind, node, text }) => kind === 'note' && !node && text.startsWith('VIOLATION')).slice(0, 1);

const causeEvents = [...new Set([...eventsAt(cause?.events ?? []), ...story.flatMap(({ events }) => events), ...violations])];
const causeOperations = (cause?.operations ?? []).flatMap((id) => operations[firstIds[run.causeHistory] + id] ?? []);

/** Whether the cause names anything that can be drawn. */
export const hasCause = causeEvents.length + causeOperations.length > 0;

/** The moment of the failure. Faults end in the same nanosecond, but after the violation. */
export const failureTime = violations.length ? time[violations[0]] : (cause?.timeNs ?? 0) + 0.9;

/** The sentence that ends with each event. */
export const sentenceOf = new Map(story.flatMap(({ events }, sentence) => (events.length ? [[Math.max(...events), sentence]] : [])));

/** @returns {[number, number]} */
function causeSpan() {
  const ends = [...(causeEvents.length ? spanOfEvents(causeEvents) : []), ...(causeOperations.length ? spanOf(causeOperations) : [])];
  return [Math.min(...ends), Math.max(...ends)];
}

export function addCauseSubjects() {
  subjects.set('cause', {
    has: () => hasCause,
    label: () => 'the cause',
    span: causeSpan,
    members: () => ({ events: causeEvents, operations: causeOperations.map(({ id }) => id) }),
    isolates: true,
  });
  subjects.set('sentence', {
    has: (id) => story[id]?.events.length > 0,
    label: (id) => story[id].text,
    span: (id) => spanOfEvents(story[id].events),
    members: (id) => ({ events: story[id].events }),
  });
}

export function causeTab() {
  if (!cause) return [];
  const sentences = story.map(({ text, events }, id) => {
    const item = element('li', '', events.length ? link(`sentence:${id}`, text) : text);
    if (events.length) item.title = timeText(time[Math.max(...events)]);
    return item;
  });
  const slot = cause.slot >= 0 ? slotLink(cause.slot) : '';
  const why = run.hasTimeline ? 'No event of the timeline is tied to this failure.' : 'The run has no timeline, so there is no story.';
  return [
    ...cause.summary.slice(1).map((text) => element('p', '', text)),
    sentences.length ? element('ol', '', ...sentences) : element('p', 'faint', why),
    facts([['Slot', slot], ['Key', cause.key]]),
    ...deadEnds('Cause'),
  ];
}
