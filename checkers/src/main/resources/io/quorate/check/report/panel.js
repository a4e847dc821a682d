// Titled panels, and tracks: panels that draw along the shared axis.
import { GUTTER, MARGIN, axis, pan, scale, zoom } from 'report/axis.js';
import { button, byId, element } from 'report/dom.js';
import { select } from 'report/side.js';
import { onPaint, state, update } from 'report/state.js';
import { Surface } from 'report/surface.js';

/** @typedef {import('report/axis.js').Scale} Scale */

/** Adds a panel that folds when its title is clicked. @param {string} parentId @param {string} title */
export function panel(parentId, title) {
  const note = element('span', 'note');
  const body = element('div', 'body');
  const head = element('div', 'head', button(element('h2', '', title), () => root.classList.toggle('folded')), note);
  const root = element('section', 'panel', head, body);
  root.id = title.toLowerCase().replaceAll(' ', '-');
  byId(parentId).append(root);
  return { root, head, note, body };
}

/** Adds a panel that says why it has nothing to show. @param {string} parentId @param {string} title @param {string} why */
export function emptyPanel(parentId, title, why) {
  const { root, body } = panel(parentId, title);
  root.style.flex = 'none';
  body.append(element('p', 'why', why));
}

/**
 * Adds a track with rows of equal height. Tracks share the window by their number of rows.
 * @param {string} title
 * @param {{least: number, most: number}} rowHeights
 * @param {() => number} rowCount
 * @param {(surface: Surface, scale: Scale, rowHeight: number) => void} draw
 */
export function track(title, rowHeights, rowCount, draw) {
  const made = panel('tracks', title);
  const surface = new Surface(made.body, title);
  surface.labelsFrom = GUTTER;
  made.body.style.flexBasis = '0';
  navigable(surface);
  onPaint(() => {
    const rows = Math.max(1, rowCount());
    made.root.style.flex = `${Math.min(rowCount(), 14) * rowHeights.least} 1 52px`;
    if (!made.body.clientHeight) return;
    const rowHeight = Math.max(rowHeights.least, Math.min(rowHeights.most, Math.floor(made.body.clientHeight / rows)));
    const squeezed = Math.min(rowHeight, 8000 / rows);
    surface.begin(Math.max(made.body.clientHeight, rows * squeezed));
    const current = scale();
    draw(surface, current, squeezed);
    drawCursor(surface, current.x(state.cursor));
  });
  return made;
}

/** @param {Surface} surface @param {number} x */
export function drawCursor(surface, x) {
  if (x >= GUTTER) surface.fill(x - 0.5, 0, 1, surface.height, 'ink', 0.55);
}

/** Covers the gutter and names the rows. @param {Surface} surface @param {string[]} names @param {number} rowHeight */
export function drawGutter(surface, names, rowHeight) {
  surface.fill(0, 0, GUTTER, surface.height, 'paper');
  surface.fill(GUTTER - 1, 0, 1, surface.height, 'line');
  names.forEach((name, row) => {
    if (rowHeight >= 11) surface.text(name, 12, (row + 0.5) * rowHeight, { width: GUTTER - 18 });
    surface.targetBox(0, row * rowHeight, GUTTER - 2, rowHeight, '', name);
  });
}

/** Lets the wheel and pinching zoom, dragging pan, and a click select. @param {Surface} surface */
export function navigable(surface) {
  const { canvas, parent } = surface;
  let last = d3.zoomIdentity;
  let lastY = 0;
  /** @type {d3.ZoomBehavior<HTMLCanvasElement, unknown>} */
  const gestures = d3.zoom();
  gestures
    .clickDistance(3)
    .filter((event) => !event.button && !(event.type === 'wheel' && isScroll(event)))
    .on('start', ({ transform, sourceEvent }) => {
      last = transform;
      lastY = sourceEvent?.clientY ?? 0;
    })
    .on('zoom', ({ transform, sourceEvent }) => {
      if (transform.k === last.k) {
        pan((last.x - transform.x) / (axis.width - GUTTER - 2 * MARGIN));
        if (sourceEvent?.type === 'mousemove') parent.scrollTop += lastY - sourceEvent.clientY;
      } else {
        const fixedX = (transform.x * last.k - last.x * transform.k) / (last.k - transform.k);
        zoom(last.k / transform.k, scale().time(fixedX));
      }
      last = transform;
      lastY = sourceEvent?.clientY ?? 0;
    })
    .on('end', () => d3.select(canvas).property('__zoom', d3.zoomIdentity));
  d3.select(canvas).call(gestures).on('dblclick.zoom', null);
  canvas.addEventListener('dblclick', (event) => zoom(0.25, scale().time(event.offsetX)));
  canvas.addEventListener('wheel', (event) => pan(event.deltaX / axis.width), { passive: true });
  canvas.addEventListener('click', (event) => {
    const ref = surface.at(event)?.ref;
    if (ref) select(ref);
    else if (event.offsetX >= GUTTER) update({ cursor: scale().time(event.offsetX), selected: '' });
  });
}

/** The wheel scrolls the rows over their names, and pans if it turns sideways. @param {WheelEvent} event */
function isScroll(event) {
  return event.offsetX < GUTTER || Math.abs(event.deltaX) > Math.abs(event.deltaY);
}
