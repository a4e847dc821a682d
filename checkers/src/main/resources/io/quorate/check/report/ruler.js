// The labels of the shared axis.
import { GUTTER, axis, knots, scale, timeText } from 'report/axis.js';
import { byId, element } from 'report/dom.js';
import { navigable } from 'report/panel.js';
import { onPaint, state } from 'report/state.js';
import { Surface } from 'report/surface.js';

const HEIGHT = 22;
const TICK_SPACING = 120;

/** Round times, or in steps mode the times of some steps. @param {import('report/axis.js').Scale} current */
function ticks(current) {
  const count = Math.max(2, (axis.width - GUTTER) / TICK_SPACING);
  if (!state.steps) {
    const step = Math.max(1, d3.tickStep(state.from, state.to, count));
    const times = d3.range(Math.ceil(Math.max(0, state.from) / step) * step, state.to, step);
    return { times, resolution: step };
  }
  const all = knots();
  const near = d3.range(GUTTER, axis.width, TICK_SPACING).map((x) => all[d3.bisectLeft(all, current.time(x))]);
  const times = [...new Set(near)].filter((time) => time >= axis.start && time <= axis.end);
  return { times, resolution: Math.min(1e6, d3.min(d3.pairs(times, (a, b) => Math.floor(b) - Math.floor(a) || 1e6)) ?? 1000) };
}

export function addRuler() {
  const holder = byId('tracks').appendChild(element('div'));
  const surface = new Surface(holder, 'Time axis');
  navigable(surface);
  onPaint(() => {
    surface.begin(HEIGHT);
    axis.width = surface.width;
    surface.fill(0, 0, surface.width, HEIGHT, 'band');
    surface.fill(0, HEIGHT - 1, surface.width, 1, 'line');
    const current = scale();
    const cursorX = current.x(state.cursor);
    if (cursorX >= GUTTER && cursorX <= surface.width) {
      const text = timeText(state.cursor, Math.min(1000, (state.to - state.from) / 100));
      const width = surface.measure(text, true) + 12;
      const left = Math.min(cursorX - width / 2, surface.width - width);
      surface.reserve(left, 0, width, HEIGHT);
      surface.box(left, 3, width, HEIGHT - 5, { fill: 'ink', edge: 'ink' });
      surface.text(text, left + 6, HEIGHT / 2 + 1, { colour: 'paper', bold: true });
    }
    const { times, resolution } = ticks(current);
    for (const time of times) {
      const [x, text] = [current.x(time), timeText(time, resolution)];
      const width = surface.measure(text) + 8;
      if (x + width > surface.width || !surface.reserve(x, 0, width, HEIGHT)) continue;
      surface.fill(x, 6, 1, HEIGHT - 6, 'faint', 0.5);
      surface.text(text, x + 4, HEIGHT / 2, { colour: 'faint' });
    }
  });
}
