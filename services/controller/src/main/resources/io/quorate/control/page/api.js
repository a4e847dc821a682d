// Calls the controller's API, and names what it answers.

/**
 * @typedef {{id: string, name: string, project_id: string}} Resource
 * @typedef {Resource & {mtu: number, subnets: string[], 'router:external': boolean, 'provider:network_type': string,
 *   'provider:physical_network': ?string, 'provider:segmentation_id': ?number}} Network
 * @typedef {Resource & {network_id: string, cidr: string, gateway_ip: ?string}} Subnet
 * @typedef {Resource & {network_id: string, mac_address: string, fixed_ips: {ip_address: string}[], status: string,
 *   device_owner: string, device_id: string, security_groups: string[], 'quorate:switch': ?string}} Port
 * @typedef {Resource & {routes: {destination: string, nexthop: string}[], 'quorate:switch': ?string,
 *   external_gateway_info: ?{network_id: string}}} Router
 * @typedef {Resource & {floating_ip_address: string, port_id: ?string}} FloatingIp
 * @typedef {{name: string, ofport: number, iface_id: string, port_id: ?string, up: boolean, error: string}} Interface
 * @typedef {{name: string, datapath_id: string, tunnel_ip: string, status: string, controller: ?string,
 *   interfaces: Interface[]}} Switch
 * @typedef {{networks: Network[], subnets: Subnet[], ports: Port[], routers: Router[], floatingips: FloatingIp[],
 *   security_groups: Resource[], switches: Switch[], controllers: {name: string}[], isAdmin: boolean}} Inventory
 * @typedef {{kind: string, interface: ?string, to: string, packet: string}} Exit
 * @typedef {{switch: string, interface: string, steps: {table: number, stage: string, flow: ?string}[],
 *   outputs: Exit[]}} Hop
 * @typedef {{packet: string, hops: Hop[], summary: string}} Path
 */

const COLLECTIONS = 'networks subnets ports routers floatingips security_groups'.split(' ');
/** Only administrators see these. */
const MACHINES = ['switches', 'controllers'];

export class Refusal extends Error {
  /** @param {number} status @param {string} message */
  constructor(status, message) {
    super(message);
    this.status = status;
  }
}

/** The token lasts as long as the tab. @param {string} token */
export function signIn(token) {
  sessionStorage.setItem('token', token);
}

/** @param {string} path below /v2.0/ */
export async function get(path) {
  const headers = { Accept: 'application/json', 'X-Auth-Token': sessionStorage.getItem('token') ?? '' };
  const answer = await fetch(`/v2.0/${path}`, { headers, cache: 'no-store' });
  const body = await answer.json();
  if (!answer.ok) throw new Refusal(answer.status, body.NeutronError.message);
  return body;
}

/** @param {string} collection */
async function list(collection) {
  const all = [];
  for (let path = collection.replace('_', '-'); path; ) {
    const page = await get(path);
    all.push(...page[collection]);
    /** @type {{rel: string, href: string}[]} */
    const links = page[`${collection}_links`] ?? [];
    path = links.find((link) => link.rel === 'next')?.href.replace(/^.*?\/v2\.0\//, '') ?? '';
  }
  return [collection, all];
}

/** @returns {Promise<Inventory>} */
export async function inventory() {
  const isAdmin = await get('controllers').then(
    () => true,
    (failure) => (failure instanceof Refusal && failure.status === 403 ? false : Promise.reject(failure)),
  );
  const lists = await Promise.all([...COLLECTIONS, ...(isAdmin ? MACHINES : [])].map(list));
  return { isAdmin, switches: [], controllers: [], ...Object.fromEntries(lists) };
}
