// A canvas that fills the width of its parent, and remembers what was drawn where.
import { byId, element } from 'report/dom.js';
import { labelOf, repaint } from 'report/state.js';

/** @typedef {{x: number, y: number}} Point */
/** @typedef {{a: Point, b: Point, ref: string, tip: string, isBox: boolean}} Target */
/** @typedef {{colour?: string, align?: CanvasTextAlign, width?: number, bold?: boolean, halo?: boolean}} TextStyle */

const REACH = 6;

/** @type {Map<string, string>} */
const colours = new Map();

/** The current value of a colour in page.css. @param {string} name */
export function ink(name) {
  let colour = colours.get(name);
  if (!colour) {
    const probe = document.body.appendChild(element('i'));
    probe.style.color = `var(--${name})`;
    colour = getComputedStyle(probe).color;
    probe.remove();
    colours.set(name, colour);
  }
  return colour;
}

export function themeChanged() {
  colours.clear();
  repaint();
}

/** The point that is a share of the way from a to b. @param {Point} a @param {Point} b @param {number} share */
export function between(a, b, share) {
  return { x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share };
}

/** @param {Target} target @param {Point} point */
function distance({ a, b, isBox }, { x, y }) {
  if (isBox) return x >= a.x - 1 && x <= b.x + 1 && y >= a.y && y <= b.y ? REACH - 1 : Infinity;
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  if (dx === 0 && dy === 0) return Math.hypot(x - a.x, y - a.y) - 3;
  const along = Math.max(0, Math.min(1, ((x - a.x) * dx + (y - a.y) * dy) / (dx * dx + dy * dy)));
  return Math.hypot(x - a.x - along * dx, y - a.y - along * dy);
}

export class Surface {
  canvas = element('canvas');
  pen = /** @type {CanvasRenderingContext2D} */ (this.canvas.getContext('2d'));
  width = 0;
  height = 0;
  /** Labels stay to the right of this. */
  labelsFrom = 0;
  /** @type {Target[]} */
  #targets = [];
  /** The boxes that labels occupy. @type {number[][]} */
  #taken = [];

  /** @param {HTMLElement} parent @param {string} description for screen readers */
  constructor(parent, description) {
    this.parent = parent;
    this.canvas.role = 'img';
    this.canvas.ariaLabel = description;
    parent.append(this.canvas);
    new ResizeObserver(repaint).observe(parent);
    this.canvas.addEventListener('pointermove', (event) => this.#hover(event));
    this.canvas.addEventListener('pointerleave', () => {
      byId('tip').hidden = true;
    });
  }

  /** Clears the canvas for a new picture. @param {number} height */
  begin(height) {
    const ratio = devicePixelRatio;
    this.width = this.parent.clientWidth;
    this.height = height;
    this.canvas.width = this.width * ratio;
    this.canvas.height = height * ratio;
    this.canvas.style.cssText += `width: ${this.width}px; height: ${height}px`;
    this.pen.scale(ratio, ratio);
    this.pen.textBaseline = 'middle';
    this.#targets = [];
    this.#taken = [];
  }

  /** Makes a point or a line selectable. @param {Point} a @param {Point} b @param {string} ref */
  target(a, b, ref, tip = '') {
    this.#targets.push({ a, b, ref, tip, isBox: false });
  }

  /** @param {number} x @param {number} y @param {number} w @param {number} h @param {string} ref */
  targetBox(x, y, w, h, ref, tip = '') {
    this.#targets.push({ a: { x, y }, b: { x: x + w, y: y + h }, ref, tip, isBox: true });
  }

  /** The target under the pointer. @param {MouseEvent} event */
  at(event) {
    const point = { x: event.offsetX, y: event.offsetY };
    const nearest = d3.least(this.#targets, (target) => distance(target, point));
    return nearest && distance(nearest, point) < REACH ? nearest : undefined;
  }

  /** @param {PointerEvent} event */
  #hover(event) {
    const target = event.buttons ? undefined : this.at(event);
    const tip = byId('tip');
    tip.hidden = !target;
    this.canvas.style.cursor = target?.ref ? 'pointer' : '';
    if (!target) return;
    tip.textContent = target.tip || labelOf(target.ref);
    tip.style.left = '0';
    tip.style.left = `${Math.max(0, Math.min(event.clientX + 12, innerWidth - tip.offsetWidth - 8))}px`;
    const below = event.clientY + 18 + tip.offsetHeight < innerHeight;
    tip.style.top = `${below ? event.clientY + 18 : event.clientY - 10 - tip.offsetHeight}px`;
  }

  /** @param {number} x @param {number} y @param {number} w @param {number} h @param {string} colour */
  fill(x, y, w, h, colour, alpha = 1) {
    this.pen.globalAlpha = alpha;
    this.pen.fillStyle = ink(colour);
    this.pen.fillRect(x, y, w, h);
    this.pen.globalAlpha = 1;
  }

  /**
   * A rounded box with an outline.
   * @param {number} x @param {number} y @param {number} w @param {number} h
   * @param {{fill: string, edge: string, weight?: number, dashed?: boolean}} style
   */
  box(x, y, w, h, { fill, edge, weight = 1, dashed = false }) {
    this.pen.beginPath();
    this.pen.roundRect(x, y, w, h, 3);
    this.pen.fillStyle = ink(fill);
    this.pen.fill();
    this.stroke(edge, weight, dashed);
  }

  /** Strokes the current path. @param {string} colour */
  stroke(colour, weight = 1, dashed = false) {
    this.pen.strokeStyle = ink(colour);
    this.pen.lineWidth = weight;
    this.pen.setLineDash(dashed ? [4, 3] : []);
    this.pen.stroke();
  }

  /** @param {Point} a @param {Point} b @param {string} colour */
  line(a, b, colour, weight = 1, dashed = false) {
    this.pen.beginPath();
    this.pen.moveTo(a.x, a.y);
    this.pen.lineTo(b.x, b.y);
    this.stroke(colour, weight, dashed);
  }

  /** The head of an arrow that points from a to b. @param {Point} a @param {Point} b @param {string} colour */
  head(a, b, colour, size = 7) {
    const angle = Math.atan2(b.y - a.y, b.x - a.x);
    this.pen.beginPath();
    this.pen.moveTo(b.x, b.y);
    for (const side of [-0.38, 0.38]) {
      this.pen.lineTo(b.x - size * Math.cos(angle + side), b.y - size * Math.sin(angle + side));
    }
    this.pen.fillStyle = ink(colour);
    this.pen.fill();
  }

  /** @param {Point} at @param {d3.SymbolType} shape @param {string} colour */
  symbol({ x, y }, shape, colour, area = 36, hollow = false) {
    this.pen.save();
    this.pen.translate(x, y);
    this.pen.beginPath();
    shape.draw(this.pen, area);
    this.pen.fillStyle = ink(hollow ? 'paper' : colour);
    this.pen.fill();
    if (hollow) this.stroke(colour, 1.6);
    this.pen.restore();
  }

  /** The mark of something lost or refused. @param {Point} at */
  cross({ x, y }, size = 4) {
    this.line({ x: x - size, y: y - size }, { x: x + size, y: y + size }, 'bad', 2);
    this.line({ x: x - size, y: y + size }, { x: x + size, y: y - size }, 'bad', 2);
  }

  /** @param {string} text */
  measure(text, bold = false) {
    this.pen.font = `${bold ? 600 : 400} 11px system-ui, sans-serif`;
    return this.pen.measureText(text).width;
  }

  /** Draws text, shortened to the style's width. @param {string} text @param {number} x @param {number} y @param {TextStyle} style */
  text(text, x, y, { colour = 'ink', align = 'left', width = Infinity, bold = false, halo = false } = {}) {
    let fitted = text;
    for (let keep = text.length; keep > 0 && this.measure(fitted, bold) > width; ) {
      keep = Math.min(keep - 1, Math.floor((keep * width) / this.measure(fitted, bold)));
      fitted = keep > 0 ? `${text.slice(0, keep).toWellFormed()}…` : '';
    }
    this.pen.textAlign = align;
    if (halo) {
      this.pen.strokeStyle = ink('paper');
      this.pen.lineWidth = 3;
      this.pen.lineJoin = 'round';
      this.pen.setLineDash([]);
      this.pen.strokeText(fitted, x, y);
    }
    this.pen.fillStyle = ink(colour);
    this.pen.fillText(fitted, x, y);
  }

  /** Keeps labels off a mark. @param {Point} point */
  keepClear({ x, y }) {
    this.#taken.push([x - 4, y - 4, x + 4, y + 4]);
  }

  /** Keeps labels out of a box; returns false if one is there already. @param {number} x @param {number} y @param {number} w @param {number} h */
  reserve(x, y, w, h) {
    const free = this.#taken.every(([a, b, c, d]) => x > c || x + w < a || y > d || y + h < b);
    if (free) this.#taken.push([x, y, x + w, y + h]);
    return free;
  }

  /**
   * Draws text centred on the first of the places where it covers no other label; returns whether there was one.
   * @param {string} text @param {Point[]} places @param {TextStyle} style
   */
  label(text, places, style = {}) {
    const width = Math.min(this.measure(text, style.bold), style.width ?? 200);
    for (const { x, y } of places) {
      const left = Math.max(this.labelsFrom + 3, Math.min(x - width / 2, this.width - width - 4));
      if (x >= this.labelsFrom && x < this.width && this.reserve(left - 4, y - 7, width + 8, 14)) {
        this.text(text, left, y, { ...style, width: width + 1, halo: true });
        return true;
      }
    }
    return false;
  }
}
