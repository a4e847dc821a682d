// Keeps the page in step with the controller.

import { byId, element, publish, table } from 'report/dom.js';
import { get, inventory, Refusal, signIn } from './api.js';
import { details, pathSteps } from './details.js';
import { topology } from './topology.js';
import { addresses, count, isPluggable, isPlugged, label, reference, state } from './words.js';

/** @import {Inventory, Path, Port} from './api.js' */

const DRAWN_NETWORKS_MAX = 30;
const DRAWN_PORTS_MAX = 90;
const LISTED_PORTS_MAX = 300;
const PAUSE_MS = 500;

const tenant = /** @type {HTMLSelectElement} */ (byId('tenant'));
const search = /** @type {HTMLInputElement} */ (byId('search'));
const packet = element('input');
const selection = element('div');
const steps = element('div');
const form = element('form', '', packet, element('button', '', 'Follow'));
const tracer = element('div', '', element('h3', '', 'Follow a packet'), form, steps);

/** @type {?Inventory} */
let all = null;
/** @type {?Path} */
let path = null;

function selected() {
  const [kind, id] = location.hash.slice(1).split('/');
  return { kind, id: new URLSearchParams(`id=${id ?? ''}`).get('id') ?? '' };
}

/** The networks and ports that tenant and search leave. @param {Inventory} all */
function shown(all) {
  const text = search.value.trim().toLowerCase();
  const has = (/** @type {(?string)[]} */ ...words) => words.some((word) => word?.toLowerCase().includes(text));
  const isOurs = (/** @type {{project_id: string}} */ each) => !tenant.value || each.project_id === tenant.value;
  const named = new Set(all.networks.filter((each) => isOurs(each) && has(each.name)).map((each) => each.id));
  const matches = (/** @type {Port} */ port) =>
    named.has(port.network_id) || has(port.name, port.id, addresses(port), port.mac_address, port['quorate:switch']);
  const byName = (/** @type {{name: string}} */ a, /** @type {{name: string}} */ b) => ORDER.compare(a.name, b.name);
  const ports = all.ports.filter((port) => isPluggable(port) && isOurs(port) && matches(port)).sort(byName);
  const used = new Set(ports.map((port) => port.network_id));
  const networks = all.networks.filter((each) => named.has(each.id) || used.has(each.id) || each['router:external']);
  networks.sort((a, b) => ORDER.compare(a.project_id, b.project_id) || byName(a, b));
  return { networks, ports };
}

const ORDER = new Intl.Collator('en', { numeric: true });

/** @param {number} part @param {number} whole @param {string} what */
function partOf(part, whole, what) {
  return part < whole ? `${part} of ${count(whole, what)}; choose a tenant, or search` : '';
}

/** @param {Inventory} all */
function drawSummary(all) {
  const projects = [...all.networks, ...all.ports].map((each) => each.project_id);
  const tenants = [...new Set(projects)].filter((each) => each !== '').sort(ORDER.compare);
  const chosen = tenants.includes(tenant.value) ? tenant.value : '';
  tenant.replaceChildren(new Option('All tenants', ''), ...tenants.map((each) => new Option(each, each)));
  tenant.value = chosen;
  const ports = all.ports.filter(isPluggable);
  byId('facts').textContent = [
    count(tenants.length, 'tenant'),
    count(all.networks.length, 'network'),
    count(all.routers.length, 'router'),
    ...(all.isAdmin ? [count(all.controllers.length, 'controller')] : []),
  ].join(' · ');
  const up = all.switches.filter((each) => each.status === 'UP').length;
  const active = ports.filter((each) => each.status === 'ACTIVE').length;
  const switches = all.switches.length
    ? `Switches up: ${up} of ${all.switches.length}.`
    : 'No switch has joined; run "quorate control join" on a machine with Open vSwitch.';
  const headline = `${all.isAdmin ? `${switches} ` : ''}Ports active: ${active} of ${ports.length}.`;
  announce('Live', headline, up < all.switches.length);
  publish({ switchesUp: up, portsActive: active, ports: ports.length, tenants: tenants.length });
}

/** @param {'Live' | 'Offline'} outcome @param {string} headline @param {boolean} isBad */
function announce(outcome, headline, isBad) {
  Object.assign(byId('outcome'), { textContent: outcome, className: outcome === 'Live' ? 'valid' : 'invalid' });
  Object.assign(byId('headline'), { textContent: headline, className: isBad ? 'invalid' : '' });
}

/** @param {Inventory} all @param {Port[]} ports */
function drawTables(all, ports) {
  const switches = all.switches.map((each) => [
    reference(all, 'switches', each.name),
    state(each.status),
    each.controller ?? '',
    each.tunnel_ip,
    String(each.interfaces.filter((face) => face.port_id).length),
  ]);
  byId('switches').replaceChildren(table(['name', 'state', 'controller', 'tunnel address', 'ports'], switches));
  byId('machines').hidden = !all.isAdmin;
  const rows = ports.slice(0, LISTED_PORTS_MAX).map((each) => [
    reference(all, 'ports', each.id),
    state(each.status),
    each.project_id,
    label(all.networks.find((network) => network.id === each.network_id)),
    addresses(each),
    each['quorate:switch'] ?? '',
  ]);
  byId('ports').replaceChildren(table(['name', 'state', 'tenant', 'network', 'addresses', 'switch'], rows));
  byId('listed').textContent = partOf(rows.length, ports.length, 'port');
}

function draw() {
  if (!all) return;
  const { networks, ports } = shown(all);
  const drawn = networks.slice(0, DRAWN_NETWORKS_MAX);
  const drawnPorts = drawn.flatMap((each) => ports.filter((port) => port.network_id === each.id));
  byId('topology').replaceChildren(topology(all, drawn, drawnPorts.slice(0, DRAWN_PORTS_MAX), path));
  byId('drawn').textContent =
    partOf(drawn.length, networks.length, 'network') || partOf(DRAWN_PORTS_MAX, ports.length, 'port');
  drawTables(all, ports);
  const { kind, id } = selected();
  selection.replaceChildren(...details(all, kind, id));
  tracer.hidden = kind !== 'ports' || !all.ports.some((port) => port.id === id && isPlugged(port));
}

async function follow() {
  const from = location.hash;
  const typed = packet.value.trim();
  const text = /^[\d.]+$/.test(typed) ? `icmp,icmp_type=8,nw_dst=${typed}` : typed;
  const answer = await get(`ports/${encodeURIComponent(selected().id)}/path?packet=${encodeURIComponent(text)}`).catch(
    (/** @type {Error} */ failure) => ({ path: null, failure }),
  );
  if (!all || from !== location.hash) return;
  path = answer.path;
  steps.replaceChildren(...(path ? pathSteps(all, path) : [element('p', 'bad', answer.failure.message)]));
  draw();
}

/** @param {number} ms */
const pause = (ms) => new Promise((done) => setTimeout(done, ms));

/** Loads everything after each change, but spends at most a fifth of the time on that. */
async function keepCurrent() {
  let after = '';
  let known = '';
  while (true) {
    try {
      const { revision } = await get(`changes${after}`);
      const start = performance.now();
      const loaded = await inventory();
      after = `?after=${revision}`;
      byId('login').hidden = true;
      if (JSON.stringify(loaded) !== known) {
        known = JSON.stringify(loaded);
        all = loaded;
        drawSummary(all);
        draw();
      }
      await pause(Math.max(PAUSE_MS, 4 * (performance.now() - start)));
    } catch (failure) {
      [after, known] = ['', ''];
      await recover(failure);
    }
  }
}

/** @param {unknown} failure */
function recover(failure) {
  if (failure instanceof Refusal && failure.status === 401) {
    announce('Offline', 'Enter one of the tokens of this controller.', false);
    byId('login').hidden = false;
    return new Promise((done) => byId('login').addEventListener('submit', done, { once: true }));
  }
  const reason = failure instanceof Refusal ? failure.message : 'the controller does not answer';
  announce('Offline', `This is the last known state: ${reason}.`, true);
  return pause(2 * PAUSE_MS);
}

/** @param {HTMLElement} target @param {() => void} action */
function onSubmit(target, action) {
  target.addEventListener('submit', (event) => {
    event.preventDefault();
    action();
  });
}

Object.assign(packet, { id: 'packet', required: true, spellcheck: false, ariaLabel: 'Address or packet' });
packet.placeholder = '10.1.0.7, or tcp,nw_dst=10.1.0.7,tp_dst=22';
form.id = 'follow';
steps.id = 'steps';
tracer.hidden = true;
byId('pane').append(selection, tracer);
byId('legend').append(...['ACTIVE', 'BUILD', 'DOWN'].map(state));
onSubmit(form, follow);
onSubmit(byId('login'), () => signIn(/** @type {HTMLInputElement} */ (byId('token')).value.trim()));
tenant.addEventListener('change', draw);
search.addEventListener('input', draw);
addEventListener('hashchange', () => {
  path = null;
  steps.replaceChildren();
  draw();
});
addEventListener('keydown', (event) => {
  if (event.key !== '/' || event.target instanceof HTMLInputElement) return;
  event.preventDefault();
  search.focus();
});
byId('theme').addEventListener('click', () => {
  const root = document.documentElement.style;
  const isDark = root.colorScheme ? root.colorScheme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
  root.colorScheme = isDark ? 'light' : 'dark';
});
publish({ readyMs: Math.round(performance.now()) });
keepCurrent();
