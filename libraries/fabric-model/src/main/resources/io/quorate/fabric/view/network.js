// The page of `quorate view` for a fabric file: its network, with the roles and the delays.
import { byId, publish } from 'report/dom.js';
import { counted, duration } from 'report/format.js';
import { json } from 'report/packed.js';
import { panel } from 'report/panel.js';
import { onPaint, update } from 'report/state.js';
import { Surface, between } from 'report/surface.js';
import { layOut } from 'view/layout.js';
import { drawHost, drawSwitch } from 'view/nodes.js';

/** @type {{nodes: import('view/events.js').NodeOfRun[], links: import('view/events.js').Link[], members: {node: string}[], leaders: string[]}} */
const { nodes, links, members, leaders } = await json('network');
const switches = nodes.filter(({ kind }) => kind === 'switch');
const replicas = new Set(members.map(({ node }) => node));
const places = layOut(nodes, links);

const { body, note } = panel('above', 'Network');
const surface = new Surface(body, 'The network');
note.textContent = 'A box is a member, ★ leads, a hollow circle is a client, and a full one a host. Delays are one-way.';
byId('facts').textContent = `${switches.length} ${switches.length === 1 ? 'switch' : 'switches'}  ·  ${counted(links.length, 'link')}`;
for (const unused of document.querySelectorAll('aside, #tools, #tracks, #headline, #outcome, header input, header button')) unused.remove();
document.body.style.display = 'block';

/** @param {string} name */
function at(name) {
  const { x = 0, y = 0 } = places.get(name) ?? {};
  return { x: 70 + x * (surface.width - 140), y: 24 + y * (surface.height - 52) };
}

onPaint(() => {
  surface.begin(Math.max(300, innerHeight - 110));
  for (const { name, a, b, backup, latencyNs } of links) {
    surface.line(at(a), at(b), 'faint', 1, backup);
    surface.target(at(a), at(b), '', `${name}, ${duration(latencyNs)}`);
  }
  const others = switches.filter(({ name }) => !replicas.has(name));
  for (const { name } of others) surface.symbol(at(name), d3.symbolSquare, 'ink', 40);
  for (const name of replicas) drawSwitch(surface, at(name), name, leaders.includes(name));
  for (const node of nodes) if (node.kind !== 'switch') drawHost(surface, at(node.name), node, 120);
  for (const { name } of others) {
    const { x, y } = at(name);
    surface.label(name, [{ x, y: y - 12 }, { x, y: y + 12 }], { width: 140 });
    surface.target({ x, y }, { x, y }, '', `switch ${name}`);
  }
  for (const { a, b, latencyNs } of links) {
    surface.label(duration(latencyNs), [0.5, 0.35, 0.65].map((share) => between(at(a), at(b), share)), { colour: 'accent', halo: true });
  }
  publish({ nodes: nodes.length, places: JSON.stringify(Object.fromEntries(places)), readyMs: Math.round(performance.now()) });
});
update({});
