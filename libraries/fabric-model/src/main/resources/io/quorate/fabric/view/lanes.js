// A lane for each node, with its events as marks and each hop of a message as an arrow.
import { GUTTER, axis, scale, show } from 'report/axis.js';
import { button, byId, publish } from 'report/dom.js';
import { counted, instant } from 'report/format.js';
import { drawGutter, emptyPanel, track } from 'report/panel.js';
import { cached, filterKey, highlighted, resolve, state } from 'report/state.js';
import { between } from 'report/surface.js';
import { colourOf, during, eventText, frameText, kinds, lastUntil, nodes, run, sent, shapeOf, shapesOf, shown, slot, time, timeline } from 'view/events.js';
import { addLegend } from 'view/legend.js';
import { sendingsOf } from 'view/requests.js';
import { leads, memberAt, members, stops } from 'view/spans.js';
import { sentenceOf } from 'view/story.js';

/** @typedef {import('report/surface.js').Surface} Surface */
/** @typedef {{surface: Surface, x: (time: number) => number, y: (node: string) => number, rowHeight: number}} Frame */

/** With more events in view, lanes show their density; a filter may show three times as many. */
const ARROWS_MAX = 800;
/** With more events in view, only landmarks have labels; with more than a third of it, labels are brief. */
const LABELS_MAX = 150;
/** The number of events that the button to zoom in shows. */
const CLOSE_UP_EVENTS = 45;

/** The shape, colour and hollowness of each kind's mark. @type {Record<string, [d3.SymbolType, string, boolean]>} */
const MARKS = {
  chosen: [d3.symbolDiamond, 'ink', false],
  delivered: [d3.symbolSquare, 'accent', false],
  election: [d3.symbolStar, 'accent', false],
  fault: [d3.symbolTriangle, 'fault', false],
  request: [d3.symbolCircle, 'ink', true],
  retry: [d3.symbolCircle, 'fault', true],
  reply: [d3.symbolCircle, 'ink', false],
  disk: [d3.symbolSquare, 'faint', true],
  timer: [d3.symbolDiamond, 'fault', true],
};

/** Kinds that are drawn even where the others are a density. */
const LANDMARKS = new Set(['election', 'fault', 'configuration']);

/** Kinds that are labelled only where there is room. */
const MINOR = new Set(['disk', 'timer', 'state', 'send']);

const lanes = cached(filterKey, () => {
  const used = new Set();
  for (const { source, target } of shapesOf(shown())) used.add(source).add(target);
  return nodes.map(({ name }) => name).filter((name) => used.has(name));
});

/** A note of whom a member trusts repeats its state, if the run records states. @param {import('view/events.js').Shape} shape */
function isMinor({ kind, ballot }) {
  return MINOR.has(kind) || (kind === 'note' && ballot !== '' && kinds.has('state'));
}

/** Changes with the range, but not with the cursor, so that playing computes nothing again. */
function viewKey() {
  return [filterKey(), state.from, state.to, state.steps, axis.width].join();
}

const shownLandmarks = cached(filterKey, () => shown().filter((event) => isLandmark(shapeOf(event))));

/** @param {import('view/events.js').Shape} shape */
function isLandmark({ isFrame, kind, node }) {
  return !isFrame && node !== '' && LANDMARKS.has(kind);
}

const inView = cached(viewKey, () => {
  const events = during(shown(), state.from, state.to);
  const landmarks = events.length > ARROWS_MAX ? during(shownLandmarks(), state.from, state.to) : [];
  return { events, landmarks: landmarks.slice(0, ARROWS_MAX) };
});

/** For each lane, the number of events in each pixel, and the pixels in which a frame was lost. */
const densities = cached(viewKey, () => {
  const columns = new Map(lanes().map((lane) => [lane, { all: new Uint32Array(axis.width), lost: new Set() }]));
  const current = scale();
  let [pixel, next] = [GUTTER - 1, -Infinity];
  for (const event of inView().events) {
    while (time[event] >= next && pixel < axis.width) next = current.time(++pixel + 1);
    const { node, kind } = shapeOf(event);
    const column = columns.get(node);
    if (column) column.all[pixel]++;
    if (kind === 'drop') column?.lost.add(pixel);
  }
  return columns;
});

/** Each lane's line, and the spans in which its node leads or is stopped. @param {Frame} frame */
function drawLanes({ surface, x, y, rowHeight }) {
  const height = Math.min(16, rowHeight - 4);
  const band = (/** @type {string} */ node, /** @type {{from: number, to: number}} */ span, /** @type {string} */ colour) => {
    const [left, right] = [Math.max(0, x(span.from)), Math.min(surface.width, x(Math.min(span.to, axis.end)))];
    if (right > left) surface.fill(left, y(node) - height / 2, right - left, height, colour);
  };
  for (const lane of lanes()) {
    for (const { terms } of members.filter(({ node }) => node === lane)) for (const term of terms.filter(leads)) band(lane, term, 'accent-soft');
    for (const stop of stops.filter(({ node }) => node === lane)) band(lane, stop, 'fault-soft');
    surface.fill(0, Math.round(y(lane)), surface.width, 1, 'faint', 0.35);
  }
}

/** The two ends of a frame's arrow; that of a lost frame stops short, and that of one lost in a node stays there. @param {Frame} frame @param {number} event */
function arrowOf({ x, y }, event) {
  const { source, target, kind } = shapeOf(event);
  const start = { x: x(sent[event]), y: y(source) };
  if (!target) return [start, start];
  const end = { x: x(time[event]), y: y(target) };
  return kind === 'drop' ? [start, { x: Math.max(end.x, start.x + 8), y: between(start, end, 0.7).y }] : [start, end];
}

/** @param {Frame} frame @param {number} event @param {boolean} lit */
function drawEvent(frame, event, lit) {
  const { surface, x, y } = frame;
  const { isFrame, kind, type, node } = shapeOf(event);
  const ref = `event:${event}`;
  if (isFrame) {
    const [start, end] = arrowOf(frame, event);
    surface.line(start, end, colourOf(type), lit ? 2.4 : 1, kind === 'drop');
    if (kind === 'drop') surface.cross(end);
    else surface.head(start, end, colourOf(type), lit ? 9 : 6);
    surface.target(start, end, ref);
  } else if (node) {
    const at = { x: x(time[event]), y: y(node) };
    const [shape, colour, hollow] = MARKS[kind] ?? [d3.symbolCircle, 'faint', false];
    surface.symbol(at, shape, colour, lit ? 110 : kind === 'election' ? 70 : MARKS[kind] ? 36 : 16, hollow);
    surface.target(at, at, ref);
  } else {
    const [top, bottom] = [{ x: x(time[event]), y: 0 }, { x: x(time[event]), y: surface.height }];
    surface.line(top, bottom, kind === 'note' ? 'bad' : 'fault', lit ? 2.4 : 1, kind !== 'note');
    surface.target(top, bottom, ref);
  }
}

/** @param {Frame} frame @param {number} event @param {boolean} brief */
function drawLabel(frame, event, brief) {
  const number = slot[event] >= 0 ? ` #${slot[event]}` : '';
  const { surface, x, y, rowHeight } = frame;
  const { isFrame, type, node, kind } = shapeOf(event);
  if (isFrame) {
    const [start, end] = arrowOf(frame, event);
    const gap = Math.min(1, rowHeight / Math.abs(end.y - start.y));
    const along = [gap / 2, 1 - gap / 2, gap * 0.3, gap * 0.7].map((share) => between(start, end, share));
    const places = start === end ? [15, -15].map((offset) => ({ x: start.x, y: start.y + offset })) : along;
    const text = brief ? type + number : frameText(event).replace(/,[a-z_]+=/g, ' ');
    surface.label(text, places, { colour: colourOf(type), width: 190 });
  } else if (rowHeight >= 22 || !node) {
    const places = (node ? [y(node) - 15, y(node) + 15] : [8, surface.height - 8]).map((each) => ({ x: x(time[event]), y: each }));
    const colour = kind === 'fault' ? 'fault' : node ? 'ink' : 'bad';
    const text = brief && !LANDMARKS.has(kind) ? number.trim() || eventText(event).replace(/^\S+\.\d+ \d+ /, '').split(',')[0] : eventText(event).replace(/ \[slot .*/, number);
    surface.label(text, places.filter((place) => place.y > 5), { colour, width: 170 });
  }
}

/** The number of the story's sentence, on its last event. @param {Frame} frame @param {number} event */
function drawSentenceNumber({ surface, x, y }, event) {
  const sentence = sentenceOf.get(event);
  if (sentence === undefined) return;
  const { node } = shapeOf(event);
  const left = x(time[event]) - 9;
  const top = [-7, 9, -23].map((offset) => (node ? y(node) : 24) + offset).find((each) => surface.reserve(left - 1, each, 20, 14));
  if (top === undefined) return;
  const colour = state.selected === `sentence:${sentence}` ? 'bad' : 'ink';
  surface.box(left, top, 18, 14, { fill: colour, edge: 'paper' });
  surface.text(String(sentence + 1), left + 9, top + 8, { colour: 'paper', bold: true, align: 'center' });
}

/** Each lane's events in a pixel as a column, and its lost frames as ticks below. @param {Frame} frame */
function drawDensity({ surface, y, rowHeight }) {
  const columns = densities();
  const most = d3.max(columns.values(), ({ all }) => d3.max(all)) ?? 1;
  for (const [lane, { all, lost }] of columns) {
    all.forEach((number, pixel) => {
      const height = Math.sqrt(number / most) * rowHeight * 0.7;
      if (number) surface.fill(pixel, y(lane) - height / 2, 1, height, 'series-5', 0.7);
    });
    for (const pixel of lost) surface.fill(pixel, y(lane) + rowHeight * 0.35, 1, 4, 'bad');
  }
}

/** Says so where the page lacks the run's messages. @param {Frame} frame */
function drawLeftOut({ surface, x }) {
  if (!timeline.leftOut || state.focus) return;
  for (const [from, to] of [[0, timeline.fullFromNs], [timeline.fullToNs, timeline.lastNs]]) {
    const [left, right] = [Math.max(GUTTER, x(from)), Math.min(surface.width, x(to))];
    if (right - left < 2) continue;
    surface.fill(left, 0, right - left, surface.height, 'band', 0.7);
    const text = `Messages left out; see them with quorate view --from ${instant(Math.max(from, state.from), 1e6).replace(' ', '')}`;
    surface.text(text, (left + right) / 2, 10, { colour: 'faint', align: 'center', width: right - left });
  }
}

/** @param {Frame} frame @param {number[]} events */
function drawEvents(frame, events) {
  const { pen } = frame.surface;
  const lit = (state.selected !== state.focus && highlighted()?.events) || new Set();
  const [chosen, others] = [events.filter((event) => lit.has(event)), events.filter((event) => !lit.has(event))];
  const [frames, marks] = [true, false].map((wanted) => others.filter((event) => shapeOf(event).isFrame === wanted));
  pen.globalAlpha = chosen.length > 1 ? 0.3 : frames.length > LABELS_MAX ? 0.75 : 1;
  const [minor, major] = [true, false].map((wanted) => marks.filter((event) => isMinor(shapeOf(event)) === wanted));
  for (const event of [...frames, ...minor, ...major]) drawEvent(frame, event, false);
  pen.globalAlpha = 1;
  for (const event of chosen) drawEvent(frame, event, chosen.length < 12);
  if (state.focus === 'cause:0') for (const event of [...chosen, ...others.toReversed()]) drawSentenceNumber(frame, event);
  const landmarks = marks.filter((event) => LANDMARKS.has(shapeOf(event).kind));
  const brief = events.length > LABELS_MAX / 3;
  const labelled = frames.length + major.length <= LABELS_MAX;
  const rest = labelled ? [...major.filter((event) => !landmarks.includes(event)), ...frames, ...(brief ? [] : minor)] : [];
  for (const event of labelled ? marks : []) frame.surface.keepClear({ x: frame.x(time[event]), y: frame.y(shapeOf(event).node) });
  for (const event of labelled ? frames : []) if (shapeOf(event).kind === 'drop') frame.surface.keepClear(arrowOf(frame, event)[1]);
  for (const event of [...chosen, ...landmarks, ...rest].slice(0, LABELS_MAX)) drawLabel(frame, event, brief);
}

/** Where the timeline lacks a client's own packets, dashes lead to each sending's first frame, and to the answer. @param {Frame} frame */
function drawClientHops(frame) {
  const { surface, x, y } = frame;
  const { client, start, latencyNs, sendings, reply } = shownSendings();
  const hops = start === client || !lanes().includes(start) ? [] : sendings.filter(({ first }) => first !== undefined && shapeOf(first).source === start);
  for (const { event, first = 0 } of hops) surface.line({ x: x(time[event]), y: y(client) }, arrowOf(frame, first)[0], 'faint', 1, true);
  if (hops.length && reply !== undefined) surface.line({ x: x(time[reply] - latencyNs), y: y(start) }, { x: x(time[reply]), y: y(client) }, 'faint', 1, true);
  publish({ hops: hops.length });
}

const shownSendings = cached(() => state.focus, () => sendingsOf(resolve(state.focus)?.id ?? 0));

/** Beside each member's name, its role at the cursor. @param {Frame} frame */
function drawRoles({ surface, y }) {
  for (const lane of lanes()) {
    const roles = members.filter(({ node }) => node === lane).map((member) => memberAt(member, state.cursor));
    const shownRole = roles.find(leads) ?? roles[0];
    const width = GUTTER - 26 - surface.measure(lane);
    if (shownRole) surface.text(shownRole.role, GUTTER - 8, y(lane), { colour: leads(shownRole) ? 'accent' : 'faint', align: 'right', width });
  }
}

/** Shows the events around the cursor. */
function showCloseUp() {
  const events = shown();
  const first = Math.max(0, d3.bisectLeft(events, lastUntil(events, state.cursor) ?? 0) - CLOSE_UP_EVENTS / 3);
  show(time[events[first]], time[events[Math.min(events.length - 1, first + CLOSE_UP_EVENTS)]], 0.03);
}

/** Zooms in on the cursor if the range has too many events for labels. */
export function showLegibly() {
  if (inView().events.length > LABELS_MAX) showCloseUp();
}

export function addLanes() {
  if (!lanes().length && !timeline.leftOut) {
    const why = run.live && run.plain ? 'A live network does not record its frames.' : 'The timeline of this run has no events at its nodes.';
    emptyPanel('tracks', 'Lanes', run.hasTimeline ? why : 'This run has no timeline, so its messages cannot be shown.');
    return;
  }
  axis.sources.push(() => shown().map((event) => time[event]), () => shown().map((event) => sent[event]));
  const closeUp = button('Zoom in to the messages', showCloseUp);
  closeUp.id = 'close-up';
  const { note } = track('Lanes', { least: 26, most: 110 }, () => lanes().length, (surface, { x }, rowHeight) => {
    const places = new Map(lanes().map((lane, place) => [lane, (place + 0.5) * rowHeight]));
    /** @type {Frame} */
    const frame = { surface, x, rowHeight, y: (node) => places.get(node) ?? 0 };
    const { events, landmarks } = inView();
    const dense = events.length > ARROWS_MAX * (state.focus ? 3 : 1);
    drawLanes(frame);
    drawLeftOut(frame);
    if (dense) drawDensity(frame);
    const single = dense ? landmarks : events;
    if (state.focus.startsWith('request:')) drawClientHops(frame);
    drawEvents(frame, single);
    drawGutter(surface, lanes(), rowHeight);
    drawRoles(frame);
    note.textContent = counted(events.length, 'event');
    closeUp.hidden = events.length <= LABELS_MAX * 2;
    publish({ events: events.length, lanes: lanes().length, lost: single.filter((event) => shapeOf(event).kind === 'drop').length, dense });
  });
  addLegend(note);
  byId('range').before(closeUp);
}
