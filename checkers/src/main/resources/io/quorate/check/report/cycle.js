// A cycle of transactions as a graph, with the kind and key of each dependency on its edge.
import { legendKey, publish } from 'report/dom.js';
import { anomalies } from 'report/history.js';
import { panel } from 'report/panel.js';
import { select } from 'report/side.js';
import { highlighted, onPaint, resolve, state } from 'report/state.js';
import { Surface, between } from 'report/surface.js';

/** @typedef {import('report/surface.js').Point} Point */
/** @typedef {Point & {w: number, h: number, lines: string[]}} Box */

const LINE = 15;
const LINES_MAX = 5;

/** @type {Record<string, string>} */
const COLOURS = { ww: 'series-0', wr: 'series-1', rw: 'bad' };

/** Splits a transaction into its reads and writes. @param {string} text */
function linesOf(text) {
  const lines = text.replace(/^\S+ \[\[/, '').replace(/\]\]$/, '').split(/\] \[(?=:)/);
  return lines.length > LINES_MAX ? [...lines.slice(0, LINES_MAX - 1), `and ${lines.length - LINES_MAX + 1} more`] : lines;
}

/** Where the line from a box's centre to a point leaves the box. @param {Box} box @param {Point} towards */
function exit(box, towards) {
  const share = Math.min((box.w / 2 + 3) / Math.abs(towards.x - box.x), (box.h / 2 + 3) / Math.abs(towards.y - box.y));
  return between(box, towards, Math.min(1, share));
}

/** Places the transactions clockwise, in two rows. @param {Surface} surface @param {import('report/history.js').Edge[]} edges @returns {Box[]} */
function layOut(surface, edges) {
  const columns = edges.length === 2 ? 2 : Math.ceil(edges.length / 2);
  const pitch = Math.min(420, surface.width / columns);
  return edges.map(({ from }, i) => {
    const below = i >= columns;
    const column = below ? edges.length - 1 - i + (edges.length % 2) / 2 : i;
    const lines = linesOf(from.text);
    const w = Math.min(pitch * 0.6, Math.max(130, (d3.max(lines, (line) => surface.measure(line)) ?? 0) + 20));
    const y = surface.height * (edges.length === 2 ? 0.5 : below ? 0.78 : 0.22);
    return { x: surface.width / 2 + (column - (columns - 1) / 2) * pitch, y, w, h: (lines.length + 1) * LINE + 14, lines };
  });
}

/** @param {Surface} surface @param {Box} a @param {Box} b @param {import('report/history.js').Edge} edge @param {number} bend */
function drawEdge(surface, a, b, { kind, key, account }, bend) {
  const control = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 - Math.sign(b.x - a.x) * bend };
  const [start, end] = [exit(a, control), exit(b, control)];
  const colour = COLOURS[kind] ?? 'faint';
  surface.pen.beginPath();
  surface.pen.moveTo(start.x, start.y);
  surface.pen.quadraticCurveTo(control.x, control.y, end.x, end.y);
  surface.stroke(colour, 1.8, kind === 'rw');
  surface.head(control, end, colour, 11);
  const { x, y } = between(between(start, end, 0.5), control, 0.5);
  const text = key ? `${kind} · key ${key}` : kind;
  const width = Math.min(160, surface.measure(text, true)) + 14;
  surface.box(x - width / 2, y - 10, width, 20, { fill: 'paper', edge: colour });
  surface.text(text, x, y, { colour, bold: true, align: 'center', width: 161 });
  surface.targetBox(x - width / 2, y - 10, width, 20, '', account);
}

/** @param {Surface} surface @param {Box} box @param {import('report/history.js').Operation} operation */
function drawTransaction(surface, { x, y, w, h, lines }, { id, number, process }) {
  const [left, top] = [x - w / 2, y - h / 2];
  const chosen = state.selected.startsWith('operation') && highlighted()?.operations.has(id);
  surface.box(left, top, w, h, { fill: 'accent-soft', edge: 'accent', weight: chosen ? 2.2 : 1 });
  surface.text(`T${number} · ${process}`, left + 10, top + 14, { bold: true, width: w - 16 });
  for (const [i, line] of lines.entries()) surface.text(line, left + 10, top + 14 + (i + 1) * LINE, { width: w - 16 });
  surface.targetBox(left, top, w, h, `operation:${id}`);
}

/** Shows the cycle in focus, or else the last one that was. */
export function addCycle() {
  let shown = anomalies.find(({ edges }) => edges.length);
  if (!shown) return;
  const { body, note } = panel('above', 'Cycle');
  note.before(legendKey('→', 'series-0', 'ww: overwrote its write'), legendKey('→', 'series-1', 'wr: read its write'), legendKey('⇢', 'bad', 'rw: overwrote what it read'));
  const surface = new Surface(body, 'The cycle of transactions');
  surface.canvas.addEventListener('click', (event) => select(surface.at(event)?.ref ?? ''));
  onPaint(() => {
    const found = resolve(state.focus);
    if (found?.kind === 'anomaly' && anomalies[found.id].edges.length) shown = anomalies[found.id];
    const { edges = [], kind = '' } = shown ?? {};
    surface.begin(edges.length === 2 ? 220 : 320);
    const boxes = layOut(surface, edges);
    for (const [i, edge] of edges.entries()) drawEdge(surface, boxes[i], boxes[(i + 1) % boxes.length], edge, edges.length === 2 ? 70 : 0);
    for (const [i, edge] of edges.entries()) drawTransaction(surface, boxes[i], edge.from);
    note.textContent = `${kind}: each transaction must come before the next`;
    publish({ cycle: edges.map((edge) => `${edge.kind} ${edge.key}`).join(', ') });
  });
}
