// The whole run at a glance. Dragging over it chooses the range that the tracks below show.
import { GUTTER, MARGIN, axis, moveCursor, show } from 'report/axis.js';
import { legendKey, publish } from 'report/dom.js';
import { counted, duration, instant } from 'report/format.js';
import { operations } from 'report/history.js';
import { drawCursor, panel } from 'report/panel.js';
import { goTo } from 'report/side.js';
import { cached, onPaint, state, update } from 'report/state.js';
import { Surface } from 'report/surface.js';
import { eventsLike, run, time, timeline } from 'view/events.js';
import { answerTimes, findOutages, latencies, rates } from 'view/load.js';
import { faultText, faults, leads, members } from 'view/spans.js';

/** @typedef {{from: number, to: number, text: string, event: number}} Span */
/** @typedef {{surface: Surface, x: d3.ScaleLinear<number, number>}} Frame */

const RULER = 16;
const ROW = 15;
const ROWS_MAX = 6;
const CHART = 36;
const PIXELS_PER_BIN = 4;

/** @type {Span[]} */
const leaders = members
  .flatMap(({ name, terms }) => terms.filter(leads).map((term) => ({ ...term, text: `${name}${term.ballot && ` b${term.ballot}`}` })))
  .sort((a, b) => a.from - b.from);
const faultSpans = faults.map((fault) => ({ ...fault, text: faultText(fault) }));
/** The longest first, because labels are placed in this order. */
export const outages = cached(() => axis.end, () => d3.sort(findOutages(axis.end), ({ from, to }) => from - to));

/** Puts each span into the first row where it fits, with its label if there are rows enough. @param {Frame} frame @param {Span[]} spans @param {boolean} labelled @returns {Span[][]} */
function pack(frame, spans, labelled) {
  const { surface, x } = frame;
  /** @type {{right: number, spans: Span[]}[]} */
  const rows = [];
  for (const span of spans) {
    const right = Math.max(x(span.to), labelled ? x(span.from) + Math.min(150, surface.measure(span.text)) + 10 : 0);
    const row = rows.find((each) => each.right <= x(span.from) + 1) ?? rows[rows.push({ right, spans: [] }) - 1];
    row.right = right;
    row.spans.push(span);
  }
  return labelled && rows.length > ROWS_MAX ? pack(frame, spans, false) : rows.map((row) => row.spans);
}

/** @param {Span[][]} rows */
function heightOf(rows) {
  return Math.max(1, Math.min(ROWS_MAX, rows.length)) * ROW + 4;
}

/** @param {Frame} frame @param {Span[][]} rows @param {number} top @param {string} colour */
function drawSpans({ surface, x }, rows, top, colour) {
  const pitch = Math.min(ROW, (ROWS_MAX * ROW) / rows.length);
  rows.forEach((row, r) => {
    row.forEach(({ from, to, text, event }, i) => {
      const [left, y, width] = [x(from), top + 2 + r * pitch, Math.max(2, x(to) - x(from))];
      surface.fill(left, y, width, pitch - 2, `${colour}-soft`);
      surface.fill(left, y, 2, pitch - 2, colour);
      const room = (row[i + 1] ? x(row[i + 1].from) : surface.width) - left - 8;
      if (pitch >= 12 && room > 14) surface.text(text, left + 5, y + pitch / 2, { width: room });
      const length = to === Infinity ? ' until the end' : to > from ? ` for ${duration(to - from)}` : '';
      surface.targetBox(left, y, Math.max(8, width), pitch - 2, event < 0 ? '' : `event:${event}`, `${text}\nfrom ${instant(from)}${length}`);
    });
  });
}

/** @param {Frame} frame @param {number[]} values @param {number} top */
function drawRate({ surface, x }, values, top) {
  const most = d3.max(values);
  if (!most) return 'none recorded';
  const y = d3.scaleLinear([0, most], [top + CHART - 1, top + 4]);
  const at = (/** @type {number} */ bin) => x((bin * axis.end) / values.length);
  values.forEach((value, bin) => {
    surface.fill(Math.round(at(bin)), y(value), Math.round(at(bin + 1)) - Math.round(at(bin)), y(0) - y(value), 'accent', 0.45);
    surface.targetBox(at(bin), top, at(bin + 1) - at(bin), CHART, '', `${Math.round(value).toLocaleString('en')} a second`);
  });
  return `up to ${Math.round(most).toLocaleString('en')}`;
}

/** @param {Frame} frame @param {ReturnType<typeof latencies>} values @param {number} bins @param {number} top */
function drawLatency({ surface, x }, values, bins, top) {
  const [least, most] = [d3.min(values, (each) => each.median) ?? 1, d3.max(values, (each) => each.longest) ?? 1];
  const y = d3.scaleLog([least, Math.max(most, least * 2)], [top + CHART - 5, top + 4]);
  const width = (x(axis.end) - x(0)) / bins;
  for (const { bin, median, longest } of values) {
    const left = x(0) + bin * width;
    surface.fill(left, y(longest), width, y(median) - y(longest), 'series-4', 0.3);
    surface.fill(left, y(median) - 1, width, 2, 'series-4');
    surface.targetBox(left, top, width, CHART, '', `median ${duration(median)}, longest ${duration(longest)}`);
  }
  return `${duration(least)} to ${duration(most)}`;
}

/** @param {Frame} frame @param {number} top */
function drawOutages({ surface, x }, top) {
  for (const { from, to, name } of outages()) {
    const width = Math.max(2, x(to) - x(from));
    surface.fill(x(from), top + 1, width, CHART - 1, 'bad', 0.12);
    surface.fill(x(from), top + CHART - 2, width, 2, 'bad');
    surface.targetBox(x(from), top, width, CHART, '', `Outage${name && ` of ${name}`}: no answer for ${duration(to - from)} from ${instant(from)}`);
  }
  for (const { from, to, name } of outages()) {
    surface.label(`${name && `${name}: `}${duration(to - from)}`, [{ x: (x(from) + x(to)) / 2, y: top + 10 }], { colour: 'bad', bold: true });
  }
}

/** The visible range, the failure, and the stretches whose messages were left out. @param {Frame} frame */
function drawMarks({ surface, x }) {
  const step = d3.tickStep(0, axis.end, (surface.width - GUTTER) / 110);
  if (run.cause) surface.keepClear({ x: x(run.cause.timeNs), y: RULER / 2 });
  for (const tick of d3.range(0, axis.end * 0.97, step)) {
    surface.fill(x(tick), 3, 1, RULER - 3, 'line');
    const text = instant(tick, step);
    if (surface.reserve(x(tick), 0, surface.measure(text) + 4, RULER)) surface.text(text, x(tick) + 4, RULER / 2, { colour: 'faint' });
  }
  if (timeline.leftOut && timeline.fullFromNs >= 0) surface.fill(x(timeline.fullFromNs), RULER - 2, x(timeline.fullToNs) - x(timeline.fullFromNs), 2, 'ink');
  const [left, width] = [x(state.from), Math.max(3, x(state.to) - x(state.from))];
  if (width < (surface.width - GUTTER) * 0.9) surface.fill(left, 0, width, surface.height, 'accent', 0.07);
  surface.fill(left, surface.height - 3, width, 3, 'accent');
  for (const edge of [left, left + width - 1]) surface.fill(edge, 0, 1, surface.height, 'accent');
  drawCursor(surface, x(state.cursor));
  if (run.cause) {
    const at = { x: x(run.cause.timeNs), y: RULER / 2 };
    surface.fill(at.x - 1, RULER, 2, surface.height, 'bad');
    surface.cross(at, 5);
    surface.target(at, { x: at.x, y: surface.height }, 'cause:0', run.cause.rule);
  }
}

/** @param {Surface} surface @param {number} top @param {string} name @param {string} scale */
function drawName(surface, top, name, scale = '') {
  surface.fill(0, top, surface.width, 1, 'line', 0.6);
  surface.text(name, 12, top + 10);
  surface.text(scale, 12, top + 25, { colour: 'faint', width: GUTTER - 14 });
}

/** @param {Surface} surface @param {() => d3.ScaleLinear<number, number>} x */
function listen(surface, x) {
  const drag = /** @type {d3.DragBehavior<HTMLCanvasElement, unknown, {x: number}>} */ (d3.drag());
  drag.container(surface.canvas).clickDistance(3).on('drag', (event) => {
    if (Math.abs(event.x - event.subject.x) <= 3) return;
    const [from, to] = [event.subject.x, event.x].map(x().invert).sort((a, b) => a - b);
    update({ focus: '', cursor: from, steps: false });
    show(from, to);
  });
  d3.select(surface.canvas).call(drag);
  surface.canvas.addEventListener('click', (event) => {
    const ref = surface.at(event)?.ref;
    if (ref) goTo(ref);
    else if (event.offsetX >= GUTTER) moveCursor(x().invert(event.offsetX));
  });
}

export function addOverview() {
  const { body, note } = panel('above', 'Overview');
  const surface = new Surface(body, 'Leaders, faults, rate of answers and latency over the whole run');
  const x = () => d3.scaleLinear([0, axis.end], [GUTTER + MARGIN, body.clientWidth - MARGIN]).clamp(true);
  const layout = cached(() => body.clientWidth, () => {
    const frame = { surface, x: x() };
    const moments = operations.length ? answerTimes() : eventsLike(({ isFrame }) => isFrame).map((event) => time[event]);
    const bins = Math.max(10, Math.floor(Math.min((body.clientWidth - GUTTER) / PIXELS_PER_BIN, Math.max(60, moments.length / 8))));
    return { frame, bins, leaderRows: pack(frame, leaders, false), faultRows: pack(frame, faultSpans, true), rate: rates(moments, axis.end, bins), latency: latencies(axis.end, bins) };
  });
  if (outages().length) note.before(legendKey('▁', 'bad', `${counted(outages().length, 'outage')}: requests wait and none is answered`));
  note.textContent = 'Drag to choose the range below';
  listen(surface, x);
  onPaint(() => {
    if (!body.clientWidth) return;
    const { frame, bins, leaderRows, faultRows, rate, latency } = layout();
    const tops = d3.cumsum([RULER, heightOf(leaderRows), heightOf(faultRows), CHART, latency.length ? CHART : ROW + 4]);
    const why = (/** @type {number} */ part, /** @type {string} */ text) => surface.text(text, GUTTER + MARGIN + 4, tops[part] + 10, { colour: 'faint' });
    surface.begin(tops[4]);
    drawName(surface, tops[0], 'Leader');
    drawSpans(frame, leaderRows, tops[0], 'accent');
    if (!leaders.length) why(0, run.plain ? 'A plain network has no leader.' : run.hasTimeline ? 'No member reported that it leads.' : 'Unknown: the run has no timeline.');
    drawName(surface, tops[1], 'Faults');
    drawSpans(frame, faultRows, tops[1], 'fault');
    if (!faults.length) why(1, run.hasTimeline ? 'None.' : 'Unknown: the run has no timeline.');
    drawName(surface, tops[2], operations.length ? 'Answers a second' : 'Frames a second', drawRate(frame, rate, tops[2]));
    drawOutages(frame, tops[2]);
    drawName(surface, tops[3], latency.length ? 'Latency (log)' : 'Latency', latency.length ? drawLatency(frame, latency, bins, tops[3]) : '');
    if (!latency.length) why(3, run.plain ? 'A plain network has no requests.' : 'No request was answered.');
    drawMarks(frame);
    publish({ leaders: leaders.length, faults: faults.length, outages: outages().length, longestOutage: Math.round(d3.max(outages(), ({ from, to }) => to - from) ?? 0) });
  });
}
