// The history: a bar for each operation, and the line of the order through them.
import { GUTTER, axis } from 'report/axis.js';
import { legendKey, publish } from 'report/dom.js';
import { counted } from 'report/format.js';
import { anomalies, notes, operations, orders, rows, windows } from 'report/history.js';
import { drawGutter, track } from 'report/panel.js';
import { cached, focused, highlighted, resolve, state } from 'report/state.js';
import { between } from 'report/surface.js';

/** @typedef {import('report/history.js').Operation} Operation */
/** @typedef {import('report/history.js').Order} Order */
/** @typedef {import('report/surface.js').Surface} Surface */
/** @typedef {{surface: Surface, x: (time: number) => number, y: (operation: Operation) => number, rowHeight: number}} Frame */

/** Narrower operations are drawn as a density, unless their row shows only a few. */
const BAR_WIDTH_MIN = 3;
const FEW = 30;
const POINTS_MAX = 120;
/** Rows of this height have room for the model's states. */
const ROOMY = 36;

/** @param {number} rowHeight */
function barHeight(rowHeight) {
  return rowHeight < ROOMY ? Math.min(20, rowHeight - 4) : Math.min(26, Math.max(17, rowHeight / 3));
}

const byStart = d3.bisector((/** @type {Operation} */ each) => each.from);
const byEnd = d3.bisector((/** @type {Operation} */ each) => each.end);

/** @type {Order} */
const NO_ORDER = { key: '', steps: [], states: [], points: [], blocked: [] };

const shownRows = cached(
  () => state.focus,
  () => {
    const only = focused()?.operations;
    const kept = only ? rows.map((row) => ({ ...row, operations: row.operations.filter(({ id }) => only.has(id)) })) : rows;
    return kept.map((row, index) => ({ ...row, index })).filter((row) => row.operations.length);
  },
);

/** @param {Operation} operation */
function isShown({ id }) {
  return focused()?.operations.has(id) ?? true;
}

/** The selected operation's order, or else the one that failed. */
function currentOrder() {
  const [first] = highlighted()?.operations ?? [];
  return operations[first]?.order ?? orders.find((order) => order.blocked.length) ?? orders[0] ?? NO_ORDER;
}

/** @param {Operation} operation */
function styleOf({ id, outcome, blocked }) {
  const weight = highlighted()?.operations.has(id) ? 2.2 : 1;
  const dashed = outcome === 'info';
  if (blocked) return { fill: blocked.refused ? 'bad-soft' : 'paper', edge: 'bad', weight, dashed };
  if (outcome === 'ok') return { fill: 'accent-soft', edge: 'accent', weight };
  return dashed ? { fill: 'fault-soft', edge: 'fault', weight, dashed } : { fill: 'band', edge: 'faint', weight };
}

/** @param {Frame} frame @param {Operation[]} row */
function drawRow({ surface, x, y, rowHeight }, row) {
  const height = barHeight(rowHeight);
  const top = y(row[0]) - height / 2;
  const density = new Uint32Array(surface.width + 1);
  const visible = row.slice(byEnd.left(row, state.from), byStart.right(row, state.to));
  const few = visible.length <= FEW;
  let freeFrom = GUTTER;
  for (const operation of visible) {
    const [left, right] = [Math.max(GUTTER - 4, x(operation.from)), Math.min(surface.width + 4, x(operation.end))];
    if (right - left < BAR_WIDTH_MIN && !operation.blocked && !few && !highlighted()?.operations.has(operation.id)) {
      density[Math.floor(left)]++;
      continue;
    }
    const width = Math.max(BAR_WIDTH_MIN, right - left);
    surface.box(left, top, width, height, styleOf(operation));
    surface.targetBox(left, top, width, height, `operation:${operation.id}`);
    const text = anomalies.length ? `T${operation.number}  ${operation.text}` : operation.text;
    const textX = Math.max(left, GUTTER) + 5;
    const room = right - textX - 4;
    const wantsAbove = rowHeight >= ROOMY + 16 && few && surface.measure(text) > room;
    const isAbove = wantsAbove && surface.label(text, [6, 18].filter((up) => up < (rowHeight - height) / 2).map((up) => ({ x: left + width / 2, y: top - up })), { width: 260 });
    const needed = Math.min(260, surface.measure(text));
    const middle = top + height / 2;
    const isFreeBefore = few && needed > room && left - needed - 8 > freeFrom;
    const isBefore = !isAbove && isFreeBefore && surface.label(text, [{ x: left - 5 - needed / 2, y: middle }], { width: 260 });
    const isInside = !isAbove && !isBefore && height >= 11 && room > 20;
    if (isInside && surface.reserve(textX, middle - 4, Math.min(room, surface.measure(text)), 8)) surface.text(text, textX, middle, { width: room });
    freeFrom = left + width;
  }
  return { drawn: visible.length, density, top, height };
}

/** Columns whose height is the number of operations that start in a pixel. @param {Surface} surface @param {ReturnType<typeof drawRow>[]} drawnRows */
function drawDensities(surface, drawnRows) {
  const most = d3.max(drawnRows, ({ density }) => d3.max(density)) ?? 0;
  for (const { density, top, height } of drawnRows) {
    density.forEach((count, x) => {
      const column = Math.max(2, (height * count) / most);
      if (count) surface.fill(x, top + height - column, 1, column, 'accent', 0.7);
    });
  }
  return most;
}

/** The order's visible steps and the operations that cannot come next, as points. @param {Frame} frame @param {Order} order */
function placeOrder({ x, y, rowHeight }, { steps, points, blocked }) {
  const [first, end] = [d3.bisectLeft(points, state.from), d3.bisectRight(points, state.to)];
  const indices = d3.range(Math.max(0, first - 1), Math.min(steps.length, end + 1)).filter((i) => isShown(steps[i]));
  const edge = barHeight(rowHeight) / 2;
  const legible = (end > first || blocked.length > 0) && indices.length <= POINTS_MAX;
  const placed = (legible ? indices : []).map((step) => ({ step, x: x(points[step]), y: y(steps[step]) + edge }));
  const lastX = points.length ? x(points[points.length - 1]) : GUTTER;
  const refusals = blocked.filter(isShown).map((operation) => {
    const left = Math.max(x(operation.from), lastX);
    return { operation, x: Math.min((left + x(operation.end)) / 2, left + 160), y: y(operation) + edge };
  });
  return { placed, refusals };
}

/** Dashes stand for steps that are hidden. @param {Surface} surface @param {Order} order @param {ReturnType<typeof placeOrder>} points */
function drawOrderLines(surface, { steps }, { placed, refusals }) {
  for (const [a, b] of d3.pairs(placed)) surface.line(a, b, 'faint', 1.3, b.step > a.step + 1);
  const last = placed.at(-1);
  if (last?.step === steps.length - 1) for (const refusal of refusals) surface.line(last, refusal, 'bad', 1.8, true);
}

/** @param {Frame} frame @param {Order} order @param {ReturnType<typeof placeOrder>} points */
function drawOrderPoints({ surface, rowHeight }, { steps, states }, { placed, refusals }) {
  for (const { operation, x, y } of refusals) {
    surface.cross({ x, y }, 5);
    const why = operation.blocked?.refused ? `rejected: ${operation.blocked.why || `the state is ${states.at(-1)}`}` : 'leads nowhere';
    if (rowHeight >= ROOMY) surface.label(why, [{ x, y: y + 13 }], { colour: 'bad', bold: true, width: 360 });
  }
  for (const point of placed.toReversed()) {
    const [{ id, text }, after] = [steps[point.step], states[point.step + 1]];
    surface.symbol(point, d3.symbolCircle, 'ink', 30);
    surface.target(point, point, `operation:${id}`, `Step ${point.step + 1}: ${text}\nState after it: ${after || 'not recorded'}`);
    if (after && rowHeight >= ROOMY) surface.label(after, [{ x: point.x, y: point.y + 11 }], { bold: true });
  }
}

/** The edges of the selected cycle, between the bars. @param {Frame} frame */
function drawCycle({ surface, x, y, rowHeight }) {
  const edge = barHeight(rowHeight) / 2;
  const found = [state.selected, state.focus].map(resolve).find((each) => each?.kind === 'anomaly');
  const edges = found ? anomalies[found.id].edges : [];
  for (const { from, to, kind, key } of edges) {
    const down = Math.sign(y(to) - y(from)) || 1;
    const along = (/** @type {Operation} */ each) => x(each.from) + (x(each.end) - x(each.from)) * (0.5 + down * 0.15);
    const [a, b] = [{ x: along(from), y: y(from) + down * edge }, { x: along(to), y: y(to) + (y(to) === y(from) ? edge : -down * edge) }];
    surface.line(a, b, 'bad', 1.5, kind === 'rw');
    surface.head(a, b, 'bad', 9);
    surface.label(`${kind} ${key}`, [0.5, 0.3, 0.7].map((share) => between(a, b, share)), { colour: 'bad', bold: true });
  }
  return edges.length;
}

/** Faults and other annotations of the history. @param {Frame} frame */
function drawNotes({ surface, x }) {
  const visible = notes.filter(({ time }) => time >= state.from && time <= state.to);
  for (const { time, text } of visible) {
    const [top, bottom] = [{ x: x(time), y: 0 }, { x: x(time), y: surface.height }];
    surface.line(top, bottom, 'fault', 1, true);
    surface.target(top, bottom, '', text);
    surface.label(text, [{ x: top.x + 4 + Math.min(200, surface.measure(text)) / 2, y: 7 }], { colour: 'fault' });
  }
  return visible.length;
}

/** @param {boolean} withNotes false if another part shows the faults */
export function addHistoryTrack(withNotes) {
  axis.sources.push(() => shownRows().flatMap((row) => row.operations.flatMap((each) => [each.from, each.end])));
  const { note } = track('History', { least: 17, most: 130 }, () => shownRows().length, (surface, { x }, rowHeight) => {
    const shown = shownRows();
    const places = new Map(shown.map((row, place) => [row.index, place]));
    const lift = rowHeight >= ROOMY && rowHeight < ROOMY + 16 ? 7 : 0;
    /** @type {Frame} */
    const frame = { surface, x, rowHeight, y: ({ row }) => ((places.get(row) ?? 0) + 0.5) * rowHeight - lift };
    for (const [from, to] of windows) surface.fill(x(from), 0, Math.max(2, x(to) - x(from)), surface.height, 'bad-soft', 0.45);
    for (const place of shown.keys()) surface.fill(0, (place + 1) * rowHeight - 1, surface.width, 1, 'line', 0.6);
    const order = currentOrder();
    const placed = placeOrder(frame, order);
    drawOrderLines(surface, order, placed);
    const drawnRows = shown.map((row) => drawRow(frame, row.operations));
    const densest = drawDensities(surface, drawnRows);
    drawOrderPoints(frame, order, placed);
    const points = placed.placed.length;
    const drawn = d3.sum(drawnRows, (row) => row.drawn);
    publish({ drawn, densest, points, arrows: drawCycle(frame), notes: withNotes ? drawNotes(frame) : 0, operations: operations.length, processes: rows.length });
    drawGutter(surface, shown.map((row) => row.name), rowHeight);
    if (!shown.length) surface.text(operations.length ? 'No operation belongs to what is shown.' : 'The history has no operations.', GUTTER + 12, 12, { colour: 'faint' });
    const dense = densest > 1 ? `; the tallest column is ${densest} in one pixel` : '';
    note.textContent = `${drawn.toLocaleString('en')} of ${counted(operations.length, 'operation')}${dense}${points && order.key ? `; order of key ${order.key}` : ''}`;
  });
  note.before(...legend());
}

function legend() {
  const keys = [legendKey('▭', 'accent', 'ok')];
  if (operations.some(({ outcome }) => outcome === 'fail')) keys.push(legendKey('▭', 'faint', 'failed'));
  if (operations.some(({ outcome }) => outcome === 'info')) keys.push(legendKey('┅', 'fault', 'outcome unknown'));
  if (orders.length) keys.push(legendKey('●', 'ink', 'takes effect, and the state after it'));
  if (orders.some(({ blocked }) => blocked.length)) keys.push(legendKey('✕', 'bad', 'cannot come next'));
  if (windows.length) keys.push(legendKey('░', 'bad', 'fails by itself'));
  return keys;
}
