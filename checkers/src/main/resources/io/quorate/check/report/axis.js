// The time axis that all tracks share. In steps mode it is piecewise linear: the times of the shown
// events are evenly spaced, so that microseconds and seconds can be read in one picture.
import { duration, instant } from 'report/format.js';
import { cached, filterKey, resolve, state, update } from 'report/state.js';

/** The width of the labels to the left of every track. */
export const GUTTER = 124;

export const axis = {
  start: 0,
  end: 1,
  /** False if the history has no times; then a "time" is the number of an event. */
  timed: true,
  /** The width of the tracks, gutter included. */
  width: 1000,
  /** Each returns the times of what its part shows. @type {(() => number[])[]} */
  sources: [],
};

/** The space on both sides of the range, in pixels. */
export const MARGIN = 10;
const FOCUS_MARGIN = 0.05;
const LEGIBLE_PIXELS = 10;

/** Ascending and distinct. */
const shownTimes = cached(filterKey, () => {
  const sorted = Float64Array.from(/** @type {number[]} */ ([]).concat(...axis.sources.map((source) => source()))).sort();
  return sorted.filter((time, i) => i === 0 || time > sorted[i - 1]);
});

/** The time of each step. Steps of a nanosecond on both sides make a margin. */
export const knots = cached(filterKey, () => {
  const own = shownTimes();
  const margin = Math.min(1000, Math.ceil(own.length * FOCUS_MARGIN) + 1);
  const all = new Float64Array(own.length + 2 * margin);
  all.set(own, margin);
  for (let i = 1; i <= margin; i++) {
    all[margin - i] = (own[0] ?? 0) - i;
    all[all.length - 1 - margin + i] = (own.at(-1) ?? 0) + i;
  }
  return all;
});

function limits() {
  if (state.steps) return [knots()[0], knots()[knots().length - 1]];
  const padding = (axis.end - axis.start) / 50;
  return [axis.start - padding, axis.end + padding];
}

/** @param {number} time */
function positionOf(time) {
  if (!state.steps) return time;
  const all = knots();
  const i = Math.max(0, Math.min(all.length - 2, d3.bisectRight(all, time) - 1));
  return i + (time - all[i]) / (all[i + 1] - all[i]);
}

/** @param {number} position */
function timeOf(position) {
  if (!state.steps) return position;
  const all = knots();
  const i = Math.max(0, Math.min(all.length - 2, Math.floor(position)));
  return all[i] + (position - i) * (all[i + 1] - all[i]);
}

/** Converts between times and pixels, for the current range. */
export function scale() {
  const linear = d3.scaleLinear([positionOf(state.from), positionOf(state.to)], [GUTTER + MARGIN, axis.width - MARGIN]);
  return {
    /** Far positions are clamped, because canvases lose precision there. @param {number} time */
    x: (time) => Math.max(-1e6, Math.min(1e6, linear(positionOf(time)))),
    /** @param {number} x */
    time: (x) => timeOf(linear.invert(x)),
  };
}

/** @typedef {ReturnType<typeof scale>} Scale */

/** @param {number} from @param {number} to positions */
function showPositions(from, to) {
  const [first, last] = limits().map(positionOf);
  const size = Math.min(last - first, Math.max(state.steps || !axis.timed ? 2 : 0.02, to - from));
  const left = Math.max(first, Math.min(last - size, (from + to - size) / 2));
  update({ from: timeOf(left), to: timeOf(left + size) });
}

/** Shows a range of time, with a margin that is a share of it. @param {number} from @param {number} to */
export function show(from, to, margin = 0) {
  const [left, right] = [positionOf(from), positionOf(to)];
  const extra = margin && Math.max((right - left) * margin, state.steps ? 1 : 0);
  showPositions(left - extra, right + extra);
}

/** Shows all that the filter lets through. */
export function fit() {
  const found = resolve(state.focus);
  const [from, to] = found ? found.subject.span(found.id) : [axis.start, axis.end];
  show(from, to, found ? FOCUS_MARGIN : 0);
}

/** As {@link fit}: by time, or by steps if half of the shown events would be too close to read. */
export function fitLegibly() {
  update({ steps: false });
  fit();
  const { x } = scale();
  if (axis.timed && (d3.median(d3.pairs(shownTimes(), (a, b) => x(b) - x(a))) ?? Infinity) < LEGIBLE_PIXELS) {
    update({ steps: true });
    fit();
  }
}

/** Scales the range around a time. @param {number} factor */
export function zoom(factor, time = state.cursor) {
  const [left, right] = [positionOf(state.from), positionOf(state.to)];
  const fixed = time >= state.from && time <= state.to ? positionOf(time) : (left + right) / 2;
  showPositions(fixed - (fixed - left) * factor, fixed + (right - fixed) * factor);
}

/** Returns the time that is a share of the visible range later. @param {number} time @param {number} share */
export function advanced(time, share) {
  return timeOf(positionOf(time) + (positionOf(state.to) - positionOf(state.from)) * share);
}

/** Moves the range by a share of its width. @param {number} share */
export function pan(share) {
  const [left, right] = [positionOf(state.from), positionOf(state.to)];
  showPositions(left + (right - left) * share, right + (right - left) * share);
}

/** Moves the cursor, and the range too if the cursor would leave it. @param {number} time */
export function moveCursor(time) {
  update({ cursor: time });
  if (time < state.from || time > state.to) {
    const size = positionOf(state.to) - positionOf(state.from);
    showPositions(positionOf(time) - size * 0.2, positionOf(time) + size * 0.8);
  }
}

/** A time as text. @param {number} time */
export function timeText(time, resolutionNs = 1000) {
  return axis.timed ? instant(time, resolutionNs) : `event ${Math.max(0, Math.round(time))}`;
}

/** The distance between two times as text. @param {number} length */
export function lengthText(length) {
  return axis.timed ? duration(length) : `${Math.round(length)} events`;
}
