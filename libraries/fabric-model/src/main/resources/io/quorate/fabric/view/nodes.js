// Draws the switches and hosts of a network.

/** @typedef {import('report/surface.js').Surface} Surface */
/** @typedef {import('report/surface.js').Point} Point */

/** A client is hollow. @param {Surface} surface @param {Point} at @param {import('view/events.js').NodeOfRun} host */
export function drawHost(surface, { x, y }, { name, kind }, width = 60) {
  surface.symbol({ x, y }, d3.symbolCircle, 'faint', 50, kind === 'client');
  surface.label(name, [{ x, y: y + 12 }, { x, y: y - 12 }, { x: x + 17, y }, { x: x - 17, y }], { colour: 'faint', width });
  surface.target({ x, y }, { x, y }, '', `${kind} ${name}`);
}

/** @param {Surface} surface @param {Point} at @param {string} name @param {boolean} leader @param {string} condition empty if it is well */
export function drawSwitch(surface, { x, y }, name, leader, condition = '') {
  const text = `${leader ? '★ ' : ''}${name}${condition && ` ${condition}`}`;
  const width = Math.min(100, surface.measure(text, true)) + 14;
  const style = condition ? { fill: 'fault-soft', edge: 'fault', dashed: true } : leader ? { fill: 'accent', edge: 'accent' } : { fill: 'band', edge: 'faint' };
  const left = Math.max(2, Math.min(x - width / 2, surface.width - width - 2));
  surface.box(left, y - 10, width, 20, style);
  surface.reserve(left, y - 10, width, 20);
  surface.text(text, left + 7, y + 0.5, { colour: leader ? 'paper' : 'ink', bold: true, width: 101 });
}
