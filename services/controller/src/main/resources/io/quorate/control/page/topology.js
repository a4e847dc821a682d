// Draws five rows: external networks, routers, networks, ports and switches.

import { addresses, anchor, isPluggable, label, look } from './words.js';

/** @import {Inventory, Network, Path, Port} from './api.js' */
/** @import {Kind} from './words.js' */

/** @typedef {{kind: Kind, id: string, row: number, x: number, lines: string[], className: string}} Box */

const [EXTERNAL, ROUTERS, NETWORKS, PORTS, SWITCHES] = [0, 1, 2, 3, 4];
const WIDTH = 96;
const HEIGHT = 32;
const COLUMN = 106;
const ROW = 66;
const CHARACTERS_MAX = 15;

/** @param {string} tag @param {Record<string, string | number>} attributes @param {(Node | string)[]} children */
function shape(tag, attributes, ...children) {
  const made = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, String(value));
  made.append(...children);
  return made;
}

class Layout {
  /** @type {Map<string, Box>} */
  boxes = new Map();
  /** @type {[Box, Box][]} */
  links = [];
  /** For each row, the first place that is free. */
  free = [0, 0, 0, 0, 0];

  /** Puts a box as near as possible to a place. @param {Omit<Box, 'x'>} box @param {number} x */
  add(box, x) {
    const placed = { ...box, x: Math.max(x, this.free[box.row]) };
    this.free[box.row] = placed.x + COLUMN;
    this.boxes.set(anchor(box.kind, box.id), placed);
    return placed;
  }

  /** Puts boxes into one row, each in the middle of those it is linked to. @param {[Omit<Box, 'x'>, Box[]][]} row */
  addLinked(row) {
    const wishes = row.map(([box, linked]) => {
      const sum = linked.reduce((total, each) => total + each.x, 0);
      return { box, linked, x: linked.length ? sum / linked.length : Number.MAX_VALUE };
    });
    for (const { box, linked, x } of wishes.sort((a, b) => a.x - b.x)) {
      const placed = this.add(box, linked.length ? x : 0);
      for (const other of linked) this.links.push(other.row < placed.row ? [other, placed] : [placed, other]);
    }
  }

  /** @param {Kind} kind @param {string[]} ids */
  find(kind, ids) {
    return [...new Set(ids)].flatMap((id) => this.boxes.get(anchor(kind, id)) ?? []);
  }
}

/** @param {Inventory} all @param {Network} network @param {number} row @returns {Omit<Box, 'x'>} */
function networkBox(all, network, row) {
  const unseen = network.subnets.length ? 'subnet hidden' : 'no subnet';
  const cidr = all.subnets.find((each) => each.network_id === network.id)?.cidr ?? unseen;
  return { kind: 'networks', id: network.id, row, lines: [label(network), cidr], className: '' };
}

/** @param {Inventory} all @param {Network[]} networks @param {Port[]} ports */
function layOut(all, networks, ports) {
  const layout = new Layout();
  const portsOf = Map.groupBy(ports, (port) => port.network_id);
  const isAbove = (/** @type {Network} */ each) => each['router:external'] && !portsOf.has(each.id);
  for (const network of networks.filter((each) => !isAbove(each))) {
    const start = Math.max(layout.free[PORTS], layout.free[NETWORKS]);
    const boxes = (portsOf.get(network.id) ?? []).map((port) => {
      const [mark, className] = look(port.status);
      const lines = [`${mark} ${label(port)}`, addresses(port)];
      return layout.add({ kind: 'ports', id: port.id, row: PORTS, lines, className }, start);
    });
    if (boxes.length) layout.addLinked([[networkBox(all, network, NETWORKS), boxes]]);
    else layout.add(networkBox(all, network, NETWORKS), start);
  }
  addRouters(layout, all, networks.filter(isAbove));
  layout.addLinked(
    all.switches.map((each) => {
      const [mark, className] = look(each.status);
      const plugged = each.interfaces.flatMap((face) => face.port_id ?? []);
      const lines = [`${mark} ${each.name}`, each.tunnel_ip];
      return [{ kind: 'switches', id: each.name, row: SWITCHES, lines, className }, layout.find('ports', plugged)];
    }),
  );
  return layout;
}

/** @param {Layout} layout @param {Inventory} all @param {Network[]} external */
function addRouters(layout, all, external) {
  const own = all.ports.filter((port) => !isPluggable(port));
  const byRouter = Map.groupBy(own, (port) => port.device_id);
  /** @type {[Omit<Box, 'x'>, Box[]][]} */
  const routers = all.routers.map((each) => [
    { kind: 'routers', id: each.id, row: ROUTERS, lines: [label(each), 'router'], className: '' },
    layout.find('networks', byRouter.get(each.id)?.map((port) => port.network_id) ?? []),
  ]);
  layout.addLinked(routers.filter(([box, linked]) => linked.length || !byRouter.has(box.id)));
  layout.addLinked(
    external.map((network) => {
      // A member sees its router's gateway, but not the gateway's port.
      const attached = [
        ...own.filter((port) => port.network_id === network.id).map((port) => port.device_id),
        ...all.routers.filter((each) => each.external_gateway_info?.network_id === network.id).map((each) => each.id),
      ];
      return [networkBox(all, network, EXTERNAL), layout.find('routers', attached)];
    }),
  );
}

/** The anchors of what a packet passes. @param {?Path} path */
function passed(path) {
  const hops = path?.hops ?? [];
  const ports = hops.flatMap((hop) => hop.outputs).filter((exit) => exit.kind === 'port');
  const sender = hops.length ? [location.hash] : [];
  const switches = hops.map((hop) => anchor('switches', hop.switch));
  return new Set([...sender, ...switches, ...ports.map((exit) => anchor('ports', exit.to))]);
}

/** @param {Box} box @param {number} y @param {boolean} isTaken */
function drawBox(box, y, isTaken) {
  const href = anchor(box.kind, box.id);
  const texts = box.lines.map((line, i) => {
    const letters = [...line];
    const short = letters.length > CHARACTERS_MAX + 3 * i ? `${letters.slice(0, CHARACTERS_MAX - 1).join('')}…` : line;
    return shape('text', { x: box.x + WIDTH / 2, y: y + 10 + 13 * i, class: i ? 'second' : '' }, short);
  });
  const corner = { networks: HEIGHT / 2, routers: 10, ports: 5, switches: 0 }[box.kind];
  const className = `node ${box.kind} ${box.className} ${isTaken ? 'taken' : ''}`;
  return shape(
    'a',
    { href, class: className, 'aria-current': String(href === location.hash) },
    shape('title', {}, box.lines.join('\n')),
    shape('rect', { x: box.x, y, width: WIDTH, height: HEIGHT, rx: corner }),
    ...texts,
  );
}

/** @param {Inventory} all @param {Network[]} networks @param {Port[]} ports @param {?Path} path */
export function topology(all, networks, ports, path) {
  const layout = layOut(all, networks, ports);
  const rows = [EXTERNAL, ROUTERS, NETWORKS, PORTS, SWITCHES].filter((row) => layout.free[row] > 0);
  const top = (/** @type {Box} */ box) => rows.indexOf(box.row) * ROW;
  const taken = passed(path);
  const isTaken = (/** @type {Box} */ box) => taken.has(anchor(box.kind, box.id));
  const lines = layout.links.map(([upper, lower]) => {
    const [x1, y1, x2, y2] = [upper.x + WIDTH / 2, top(upper) + HEIGHT, lower.x + WIDTH / 2, top(lower)];
    const middle = (y1 + y2) / 2;
    const d = `M${x1},${y1} C${x1},${middle} ${x2},${middle} ${x2},${y2}`;
    return shape('path', { d, class: isTaken(upper) && isTaken(lower) ? 'taken' : '' });
  });
  const tunnels = (path?.hops ?? []).flatMap((hop) =>
    hop.outputs.flatMap((exit) => {
      const [from, to] = exit.kind === 'tunnel' ? layout.find('switches', [hop.switch, exit.to]) : [];
      if (!from || !to) return [];
      const [x1, x2, y] = [from.x + WIDTH / 2, to.x + WIDTH / 2, top(from) + HEIGHT];
      return shape('path', { d: `M${x1},${y} C${x1},${y + 30} ${x2},${y + 30} ${x2},${y}`, class: 'taken' });
    }),
  );
  const [width, height] = [Math.max(...layout.free) + 14, rows.length * ROW];
  const boxes = [...layout.boxes.values()].map((box) => drawBox(box, top(box), isTaken(box)));
  return shape('svg', { width, height, viewBox: `-12 -4 ${width} ${height}` }, ...lines, ...tunnels, ...boxes);
}
