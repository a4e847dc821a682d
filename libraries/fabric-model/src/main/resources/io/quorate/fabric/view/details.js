// A single event: its details, and how a search finds it.
import { timeText } from 'report/axis.js';
import { facts } from 'report/dom.js';
import { counted } from 'report/format.js';
import { subjects } from 'report/state.js';
import { count, eventsLike, isDepartureRecorded, run, sent, shapeOf, slot, time, timeline } from 'view/events.js';
import { linksToRequests } from 'view/requests.js';
import { eventLabel, isAboutItsSlot, slotLink } from 'view/steps.js';

/** @param {number} event */
function eventDetails(event) {
  const { kind, isFrame, text, ballot, from, to, role, status } = shapeOf(event);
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
      ['Slot', slot[event] >= 0 ? slotLink(slot[event]) : ''],
      ['Request', linksToRequests([event])],
    ]),
  ];
}

/** Finds an event by the words of its label. A slot and a ballot must match as a whole. @param {string} query */
function findEvents(query) {
  const all = query.replace(/\bslot[ =]?(\d+)\b/g, '#$1').split(/[\s,:()→]+/).filter(Boolean);
  const slots = all.filter((word) => /^#\d+$/.test(word)).map((word) => Number(word.slice(1)));
  const ballots = all.filter((word) => /^b\d+\.\d+$/.test(word));
  const words = all.filter((word) => !/^(#\d+|b\d+\.\d+)$/.test(word));
  const alike = eventsLike(({ kind, source, target, text, ballot, role, status }) => {
    const said = [kind === 'drop' ? 'drop lost' : kind, source, target, text, role, status].join(' ').toLowerCase();
    return all.length > 0 && kind !== 'request' && ballots.every((word) => word === `b${ballot}`) && words.every((word) => said.includes(word));
  });
  return slots.length ? d3.sort(alike.filter((event) => slots.every((each) => each === slot[event])), (event) => !isAboutItsSlot(event)) : alike;
}

/** Why the page marks more or fewer losses than the summary counts; empty if it does not. */
export function lossesNote() {
  const marked = eventsLike(({ kind }) => kind === 'drop').length;
  if (run.framesLost < 0 || marked === run.framesLost) return '';
  const why = [
    run.live ? 'A live run only counts its losses.' : '',
    run.live || run.plain ? '' : 'The timeline has only requests and the protocol’s messages, one by one even if they share a frame.',
    run.live ? '' : `It lacks what is lost inside a host${run.plain ? ' or a switch' : ', in a switch’s queue, or at a switch that is down'}.`,
    timeline.leftOut ? 'The page also leaves out events.' : '',
  ];
  return `The summary counts ${counted(run.framesLost, 'lost frame')}, and the page marks ${marked.toLocaleString('en')}. ${why.filter(Boolean).join(' ')}`;
}

export function addEvents() {
  subjects.set('event', {
    has: (id) => id < count,
    label: (id) => `${timeText(time[id])}  ${eventLabel(id)}`,
    span: (id) => [sent[id], time[id]],
    members: (id) => ({ events: [id] }),
    details: eventDetails,
    find: findEvents,
    remark: (query) => (/\b(lost|drop)\b/.test(query) ? lossesNote() : ''),
  });
}
