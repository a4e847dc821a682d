// A slot with its votes. Groups number their slots alike, so a slot has a part for each group.
import { element, facts, table } from 'report/dom.js';
import { subjects } from 'report/state.js';
import { groupOf, hasGroups, run, shapeOf, spanOfEvents } from 'view/events.js';
import { linksToRequests } from 'view/requests.js';
import { isAboutItsSlot, ofSlot, stepsTable, values } from 'view/steps.js';

/** Who cast the vote that a LEARN carries. Without a recorded sender it is where the frame's first hop began. @param {number} event @param {number[]} earlier */
function voterOf(event, earlier) {
  const { from, source, target, ballot, text } = shapeOf(event);
  const destination = / for (\S+)/.exec(text)?.[1] ?? target;
  const relayed = earlier.some((each) => each < event && shapeOf(each).target === source && shapeOf(each).ballot === ballot && shapeOf(each).text === `LEARN for ${destination}`);
  return from || (relayed ? undefined : source);
}

/** @param {number[]} events @param {string} kind */
function ofKind(events, kind) {
  return events.filter((event) => shapeOf(event).kind === kind);
}

/** @param {number[]} events */
function votesTable(events) {
  const ballots = d3.groups(events.filter((event) => /^(ACCEPT|LEARN)$/.test(shapeOf(event).type) || shapeOf(event).kind === 'chosen'), (event) => shapeOf(event).ballot);
  const votes = ballots.map(([ballot, own]) => {
    const voters = own.filter((event) => shapeOf(event).type === 'LEARN').flatMap((event) => voterOf(event, own) ?? []);
    // A leader votes for what it proposes; a volatile one sends no LEARN for that.
    const proposers = own.filter((event) => shapeOf(event).type === 'ACCEPT').flatMap((event) => shapeOf(event).from || []);
    const chosenAt = ofKind(own, 'chosen').map((event) => shapeOf(event).node);
    return [ballot || '–', d3.sort(new Set([...proposers, ...voters, ...chosenAt])).join(', ') || 'none seen', chosenAt.length ? `chosen by the vote of ${chosenAt[0]}` : ''];
  });
  return votes.length ? table(['Ballot', 'Voters', ''], votes) : element('p', 'faint', 'No ACCEPT or LEARN names this slot.');
}

/** @param {number} id @param {number} group @param {number[]} events */
function groupDetails(id, group, events) {
  const own = events.filter(isAboutItsSlot);
  const deliveries = ofKind(own, 'delivered');
  const held = values().filter((each) => each.slot === id && (!hasGroups || each.group === group));
  return [
    ...(hasGroups ? [element('h3', 'subject', group ? `Group ${group}` : 'Without a recorded group')] : []),
    facts([
      ['Holds', held.map(({ value }) => value).join('; ')],
      [deliveries.length ? 'Request' : 'Proposed', linksToRequests(deliveries.length ? deliveries : own)],
      ['Delivered by', [...new Set(deliveries.map((event) => shapeOf(event).node))].join(', ') || (group || !hasGroups ? 'nobody' : '')],
    ]),
    ...(run.plain ? [] : [element('h3', '', 'Votes'), votesTable(own)]),
    ...stepsTable('Steps', own),
  ];
}

/** @param {number} id */
function slotDetails(id) {
  const groups = d3.sort(d3.groups(ofSlot(id), groupOf), ([group]) => group || Infinity);
  const bounds = ofSlot(id).filter((event) => !isAboutItsSlot(event));
  return [
    ...groups.map(([group, events]) => element('section', '', ...groupDetails(id, group, events))),
    ...stepsTable('Heartbeats and others that name the slot only as a bound,', bounds),
  ];
}

/** The slot's own events, if it has any. @param {number} id */
function drawn(id) {
  const own = ofSlot(id).filter(isAboutItsSlot);
  return own.length ? own : ofSlot(id);
}

export function addSlots() {
  subjects.set('slot', {
    has: (id) => ofSlot(id).length > 0,
    label: (id) => `slot ${id}`,
    span: (id) => spanOfEvents(drawn(id)),
    members: (id) => ({ events: drawn(id) }),
    details: slotDetails,
    find: (query) => [Number(/^(?:slot[ =]?|#)?(\d+)$/.exec(query)?.[1])].filter((id) => ofSlot(id).length > 0),
    isolates: true,
  });
}
