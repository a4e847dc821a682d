// The network at the cursor: links, leaders, stopped nodes and frames in flight, and the members' states.
import { advanced, axis, moveCursor, timeText } from 'report/axis.js';
import { button, element, publish, table } from 'report/dom.js';
import { emptyPanel, panel } from 'report/panel.js';
import { bind } from 'report/shell.js';
import { select } from 'report/side.js';
import { cached, onPaint, state } from 'report/state.js';
import { Surface, between } from 'report/surface.js';
import { colourOf, during, eventsLike, lastUntil, links, nodes, run, sent, shapeOf, shown, time } from 'view/events.js';
import { layOut, route } from 'view/layout.js';
import { drawHost, drawSwitch } from 'view/nodes.js';
import { conditionOf, conditionOfLink, leads, memberAt, members, partitionsAt } from 'view/spans.js';

/** @typedef {{surface: Surface, at: (node: string) => import('report/surface.js').Point}} Frame */

/** At normal speed the cursor crosses the visible range in this time. */
const CROSSING_MS = 12_000;
const FRAMES_MAX = 300;
const LOST_SHOWN_NS = 1e6;

/** @param {Frame} frame */
function drawLinks({ surface, at }) {
  for (const link of links) {
    const condition = conditionOfLink(link, state.cursor);
    const [a, b] = [at(link.a), at(link.b)];
    surface.pen.globalAlpha = condition ? 1 : 0.45;
    surface.line(a, b, condition === 'cut' ? 'bad' : condition ? 'fault' : 'faint', condition === 'impaired' ? 3 : 1.3, link.backup || condition === 'cut');
    surface.pen.globalAlpha = 1;
    if (condition === 'cut') surface.cross(between(a, b, 0.5));
    surface.target(a, b, '', [link.name, link.backup && 'backup link', condition].filter(Boolean).join(', '));
  }
}

/** @param {Frame} frame @param {import('view/events.js').NodeOfRun} node */
function drawNode({ surface, at }, node) {
  const { name, kind } = node;
  const leader = members.some((member) => member.node === name && leads(memberAt(member, state.cursor)));
  if (kind === 'switch') drawSwitch(surface, at(name), name, leader, conditionOf(name, state.cursor));
  else drawHost(surface, at(name), node);
}

/** Frames keep to the right of their link. A lost one shows for a moment, near its sender. @param {Frame} frame */
function drawFrames({ surface, at }) {
  const recently = Math.max(state.cursor - LOST_SHOWN_NS, advanced(state.cursor, -0.02));
  const flying = during(shown(), recently, state.cursor).filter((event) => {
    const { kind } = shapeOf(event);
    return kind === 'drop' || (kind === 'receive' && time[event] >= state.cursor);
  });
  for (const event of flying.slice(0, FRAMES_MAX)) {
    const { source, target, type, kind } = shapeOf(event);
    if (!target) {
      surface.cross({ x: at(source).x, y: at(source).y + 16 }, 3);
      continue;
    }
    const way = route(links, source, target);
    const hops = (way.length - 1) * (kind === 'drop' ? 0.3 : (state.cursor - sent[event]) / (time[event] - sent[event] || 1));
    const hop = Math.max(0, Math.min(way.length - 2, Math.floor(hops)));
    const [a, b] = [at(way[hop]), at(way[hop + 1])];
    const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
    const inset = Math.min(0.4, 28 / length);
    const aside = { x: ((a.y - b.y) / length) * 5, y: ((b.x - a.x) / length) * 5 };
    const [tail, tip] = [a, between(a, b, inset + (hops - hop) * (1 - 2 * inset))].map(({ x, y }) => ({ x: x + aside.x, y: y + aside.y }));
    if (kind === 'drop') surface.cross(tip, 3);
    else surface.head(tail, tip, colourOf(type), 12);
    surface.target(tip, tip, `event:${event}`);
  }
  return flying.filter((event) => shapeOf(event).kind === 'receive').length;
}

/** The play button and its speed. */
function playControls() {
  const speed = element('select', '', ...[0.25, 1, 4].map((factor) => new Option(`${factor}×`, String(factor), factor === 1, factor === 1)));
  speed.ariaLabel = 'Speed';
  let request = 0;
  const setPlaying = (/** @type {boolean} */ playing) => {
    cancelAnimationFrame(request);
    request = playing ? requestAnimationFrame((now) => step(now, now)) : 0;
    play.textContent = playing ? '❚❚ Pause' : '▶ Play';
  };
  const step = (/** @type {number} */ before, /** @type {number} */ now) => {
    const share = (Math.min(100, now - before) / CROSSING_MS) * Number(speed.value);
    moveCursor(Math.min(axis.end, advanced(state.cursor, share)));
    if (state.cursor < axis.end) request = requestAnimationFrame((next) => step(now, next));
    else setPlaying(false);
  };
  const toggle = () => {
    if (!request && advanced(state.cursor, 0.1) >= state.to) moveCursor(Math.max(0, state.from));
    setPlaying(!request);
  };
  const play = button('▶ Play', toggle);
  play.id = 'play';
  bind(['p'], 'p', 'Play or pause; zoom in to play more slowly', toggle);
  return [play, speed];
}

function addMembers() {
  if (!members.length || !run.hasTimeline) return;
  const { body, note } = panel('beside', 'Members');
  onPaint(
    cached(() => state.cursor, () => {
      const rows = members.map((member) => {
        const { role, ballot, delivered, status } = memberAt(member, state.cursor);
        const parts = [delivered >= 0 && `delivered #${delivered}`, status || (ballot && `ballot ${ballot}`)];
        return [member.name, role || '–', parts.filter(Boolean).join(', ') || '–'];
      });
      body.replaceChildren(table([], rows));
      // The panel never shrinks, so that what is below it stays under the pointer.
      body.style.minHeight = `${body.offsetHeight}px`;
      note.textContent = `at ${timeText(state.cursor)}`;
    }),
  );
}

const viewChanges = eventsLike(({ kind, node, text }) => kind === 'note' && !node && text.startsWith('view after request '));

/** Which service hosts vote at the cursor. */
function presentView() {
  const change = lastUntil(viewChanges, state.cursor);
  return change === undefined ? 'view: all hosts vote' : shapeOf(change).text;
}

export function addTopology() {
  if (!nodes.length) {
    emptyPanel('beside', 'Topology', 'This run has neither a fabric.yaml nor a timeline that names its nodes.');
    return;
  }
  const { body, note } = panel('beside', 'Topology');
  const surface = new Surface(body, 'The network at the cursor');
  const caption = body.appendChild(element('div', 'bad caption'));
  const view = viewChanges.length ? body.appendChild(element('div', 'faint caption')) : undefined;
  const places = layOut(nodes, links);
  const switchesFirst = d3.sort(nodes, ({ kind }) => kind !== 'switch');
  note.after(...playControls());
  surface.canvas.addEventListener('click', (event) => select(surface.at(event)?.ref ?? ''));
  onPaint(() => {
    surface.begin(Math.round(Math.min(innerHeight * 0.26, 110 + nodes.length * 12)));
    /** @type {Frame} */
    const frame = {
      surface,
      at(node) {
        const { x = 0, y = 0 } = places.get(node) ?? {};
        return { x: 32 + x * (surface.width - 64), y: 18 + y * (surface.height - 40) };
      },
    };
    drawLinks(frame);
    const flying = drawFrames(frame);
    for (const node of switchesFirst) drawNode(frame, node);
    note.textContent = run.hasTimeline ? `${flying.toLocaleString('en')} in flight` : 'no frames recorded';
    caption.textContent = partitionsAt(state.cursor).map(({ text }) => text).join('; ');
    if (view) view.textContent = presentView();
    publish({ nodes: nodes.length, flying, cut: links.filter((link) => conditionOfLink(link, state.cursor) === 'cut').length });
  });
  addMembers();
}
