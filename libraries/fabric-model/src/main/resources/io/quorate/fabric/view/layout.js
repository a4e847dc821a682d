// Places the nodes of the topology in the unit square, the same way each time, and finds ways between them.

/** @typedef {d3.SimulationNodeDatum & import('view/events.js').NodeOfRun & {x: number, y: number}} Body */

const STEPS = 300;
/** A small graph is laid out from this many starts, until no links cross. */
const STARTS = 6;
const SMALL = 40;
/** Half the width of a map, in the units of the springs. */
const MAP = 450;

/** Turns the bodies so that their longest extent is horizontal, with the clients on the left. @param {Body[]} bodies */
function level(bodies) {
  const moment = (/** @type {(body: Body) => number} */ term) => d3.sum(bodies, term);
  const angle = Math.atan2(2 * moment(({ x, y }) => x * y), moment(({ x, y }) => x * x - y * y)) / 2;
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
  for (const body of bodies) [body.x, body.y] = [body.x * cos + body.y * sin, body.y * cos - body.x * sin];
  if (moment(({ kind, x }) => (kind === 'client' ? x : 0)) > 0) for (const body of bodies) body.x = -body.x;
}

/** @param {{source: Body, target: Body}[]} springs */
function crossings(springs) {
  const side = (/** @type {(typeof springs)[number]} */ { source: a, target: b }, /** @type {Body} */ c) => (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
  const straddles = (/** @type {(typeof springs)[number]} */ one, /** @type {typeof one} */ other) => side(one, other.source) * side(one, other.target) < 0;
  return d3.cross(springs, springs).filter(([one, other]) => straddles(one, other) && straddles(other, one)).length;
}

/** Pins the switches that have a position, on a map that is cut in its widest gap of longitude. @param {Body[]} bodies */
function pin(bodies) {
  const placed = bodies.flatMap((body) => (body.position ? [{ body, ...body.position }] : []));
  const west = d3.least(placed, (one) => d3.max(placed, ({ longitude }) => (longitude - one.longitude + 360) % 360))?.longitude ?? 0;
  const points = placed.map(({ body, latitude, longitude }) => ({ body, x: (longitude - west + 360) % 360, y: -latitude }));
  const [x, y] = /** @type {const} */ (['x', 'y']).map((key) => {
    const [least = 0, most = 0] = d3.extent(points, (point) => point[key]);
    return d3.scaleLinear([least, most], key === 'x' ? [-MAP, MAP] : [-MAP / 2, MAP / 2]);
  });
  for (const point of points) Object.assign(point.body, { fx: x(point.x), fy: y(point.y) });
  return points.length > 0;
}

/** The start depends on the order of the nodes. @param {import('view/events.js').NodeOfRun[]} nodes @param {import('view/events.js').Link[]} links */
function relax(nodes, links) {
  const bodies = /** @type {Body[]} */ (nodes.map((node) => ({ ...node })));
  const byName = new Map(bodies.map((body) => [body.name, body]));
  const springs = links.flatMap(({ a, b }) => {
    const [source, target] = [byName.get(a), byName.get(b)];
    return source && target ? [{ source, target, length: source.kind === 'switch' && target.kind === 'switch' ? 80 : 34 }] : [];
  });
  const isMap = pin(bodies);
  const forces = d3.forceSimulation(bodies)
    .force('links', d3.forceLink(springs).distance(({ length }) => length).strength(0.9))
    .force('apart', d3.forceManyBody().strength(-170).distanceMax(isMap ? 60 : Infinity));
  if (!isMap) forces.force('x', d3.forceX().strength(0.04)).force('y', d3.forceY().strength(0.04)).force('centre', d3.forceCenter());
  forces.stop().tick(STEPS);
  return { bodies, isMap, crossed: isMap || nodes.length > SMALL ? 0 : crossings(springs) };
}

/** @param {import('view/events.js').NodeOfRun[]} nodes @param {import('view/events.js').Link[]} links */
export function layOut(nodes, links) {
  const shuffle = d3.shuffler(d3.randomLcg(1));
  let best = relax(nodes, links);
  for (let start = 1; start < STARTS && best.crossed; start++) {
    const next = relax(shuffle([...nodes]), links);
    if (next.crossed < best.crossed) best = next;
  }
  const { bodies } = best;
  if (!best.isMap) level(bodies);
  const [x, y] = /** @type {const} */ (['x', 'y']).map((key) => {
    const [least = 0, most = 0] = d3.extent(bodies, (body) => body[key]);
    const padding = Math.max(0, 60 - (most - least)) / 2;
    return d3.scaleLinear([least - padding, most + padding], [0, 1]);
  });
  return new Map(bodies.map((body) => [body.name, { x: x(body.x), y: y(body.y) }]));
}

/**
 * The nodes on a shortest way, over backup links only if there is no other. A live run records only
 * the two ends of a message.
 * @param {import('view/events.js').Link[]} links @param {string} source @param {string} target
 */
export function route(links, source, target) {
  if (links.some(({ a, b }) => (a === source && b === target) || (a === target && b === source))) return [source, target];
  for (const usable of [links.filter(({ backup }) => !backup), links]) {
    const ways = new Map([[source, [source]]]);
    for (const [node, way] of ways) {
      if (node === target) return way;
      for (const next of usable.flatMap(({ a, b }) => (a === node ? b : b === node ? a : []))) {
        if (!ways.has(next)) ways.set(next, [...way, next]);
      }
    }
  }
  return [source, target];
}
