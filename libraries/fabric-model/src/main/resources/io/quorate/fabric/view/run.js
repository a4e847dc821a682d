// The page of `quorate view`: a whole run.
import { axis, fit, fitLegibly } from 'report/axis.js';
import { element, facts } from 'report/dom.js';
import { capitalized, counted, duration, instant } from 'report/format.js';
import { addHistorySubjects, neighbourOperation, reports, verdictTab } from 'report/history-details.js';
import { addHistoryTrack } from 'report/history-track.js';
import { entries, lastTime, operations } from 'report/history.js';
import { emptyPanel } from 'report/panel.js';
import { addRuler } from 'report/ruler.js';
import { start } from 'report/shell.js';
import { addTab, showTab } from 'report/side.js';
import { resolve, state, update } from 'report/state.js';
import { addEvents, lossesNote } from 'view/details.js';
import { lastUntil, run, sent, shapeOf, shown, time, timeline } from 'view/events.js';
import { addLanes, showLegibly } from 'view/lanes.js';
import { addOverview, outages } from 'view/overview.js';
import { addRequests, requestLink } from 'view/requests.js';
import { addSlots } from 'view/slots.js';
import { addCauseSubjects, causeTab, failureTime, hasCause } from 'view/story.js';
import { addTopology } from 'view/topology.js';

const CURSOR_SEARCH_EVENTS = 2000;

function showFailure() {
  update({ focus: 'cause:0', selected: '', hidden: [], cursor: failureTime });
  showTab('Cause');
  fitLegibly();
}

/** Shows the messages around a frame in flight, some way into the run. */
function showSample() {
  fit();
  const first = shown().length >> 3;
  const middle = shown().slice(first, first + CURSOR_SEARCH_EVENTS);
  const chosen = Math.max(0, middle.findIndex((event) => shapeOf(event).kind === 'chosen'));
  const frame = middle.find((event, i) => i >= chosen && shapeOf(event).kind === 'receive');
  if (frame === undefined) return;
  update({ cursor: (sent[frame] + time[frame]) / 2 });
  showLegibly();
}

/** @param {number} direction */
function neighbour(direction) {
  const events = shown();
  if (!events.length || resolve(state.selected)?.kind === 'operation') return neighbourOperation(direction);
  const last = lastUntil(events, state.cursor);
  const place = last === undefined ? -1 : d3.bisectLeft(events, last);
  const isAtCursor = last !== undefined && time[last] === state.cursor;
  return `event:${events[direction > 0 ? place + 1 : isAtCursor ? place - 1 : place]}`;
}

function leftOut() {
  if (!timeline.leftOut) return '';
  const kept = timeline.fullFromNs < 0 ? 'no messages' : `all messages from ${instant(timeline.fullFromNs, 1e6)} to ${instant(timeline.fullToNs, 1e6)}`;
  return `This page leaves out ${counted(timeline.leftOut, 'event')} of ${timeline.total.toLocaleString('en')}. It has the whole history and overview, and ${kept}; quorate view --from TIME keeps another stretch.`;
}

/** From the line "fabric" on, summary.txt has a name in its first 15 columns. A table may come before. */
function summaryTab() {
  if (!run.summary) return [element('p', 'faint', 'The run has no summary.txt.')];
  const lines = run.summary.trimEnd().split('\n');
  const before = lines.splice(0, Math.max(0, lines.findIndex((line) => line.startsWith('fabric '))));
  const named = facts(lines.map((line) => (line.slice(13, 15) === '  ' ? [line.slice(0, 15).trim(), line.slice(15)] : ['', line])));
  return [named, element('p', 'faint', lossesNote()), ...(before.length ? [element('pre', 'wide', before.join('\n'))] : [])];
}

/** A violation ends a run at any moment, so a failed run says nothing of this. */
function neverBack() {
  const lasting = run.cause ? [] : outages().filter(({ open }) => open > 0);
  return lasting.map(({ name, from, to, open }) => `The service${name && ` of ${name}`} never came back: it answered nothing in the last ${duration(to - from)}, and ${counted(open, 'request')} stayed open.`).join(' ');
}

/** Why a run has no verdict, in the words of its summary. */
function unchecked() {
  const reasons = [...run.summary.matchAll(/^not checked +(.*)/gm)].map(([, reason]) => reason);
  const unknown = [...run.summary.matchAll(/^unknown +(.*)/gm)].map(([, reason]) => `${capitalized(reason)}.`);
  return verdict() === 'unknown' ? [...unknown, ...(reasons.length ? [`Not checked: ${reasons.join('; ')}.`] : [])].join(' ') : '';
}

function verdict() {
  if (run.cause || run.outcome === 'violation') return 'invalid';
  return run.outcome === 'fine' ? 'valid' : 'unknown';
}

axis.end = Math.max(1, run.endNs, timeline.lastNs, time.at(-1) ?? 0, lastTime);
addCauseSubjects();
addSlots();
addRequests();
addEvents();
addHistorySubjects(requestLink);
addOverview();
addRuler();
addLanes();
if (entries.length) addHistoryTrack(false);
else emptyPanel('tracks', 'History', run.plain ? 'A plain network has no clients’ history: it is checked by probes.' : 'This run has no history.edn.');
addTopology();
if (run.cause) addTab('Cause', causeTab);
addTab('Summary', summaryTab);
if (entries.length) addTab('Verdict', () => [...reports(), ...verdictTab()]);
if (hasCause) showFailure();
else showSample();
start({
  verdict: verdict(),
  headline: [run.cause && `Broken rule: ${run.cause.rule}`.replace(/(\b0x\w{16})\w{8,}/g, '$1…'), neverBack(), unchecked(), leftOut()].filter(Boolean).join(' '),
  facts: [
    `${run.live ? 'live' : 'simulated'} ${run.plain ? 'network' : 'run'} of ${duration(axis.end)}`,
    entries.length ? counted(operations.length, 'request') : '',
    run.hasTimeline ? counted(timeline.total, 'event') : '',
  ].filter(Boolean),
  showFailure: hasCause ? showFailure : undefined,
  neighbour,
});
