// The side pane: what is selected, and the path of a packet from it.

import { element, facts, table } from 'report/dom.js';
import { addresses, count, isPluggable, isPlugged, label, reference, state } from './words.js';

/** @import {Exit, Inventory, Network, Path, Port, Router, Switch} from './api.js' */

/** @param {string} text */
const heading = (text) => element('h3', '', text);

/** @param {Inventory} all @param {Port} port */
function ofPort(all, port) {
  const floating = all.floatingips.filter((each) => each.port_id === port.id);
  const groups = all.security_groups.filter((each) => port.security_groups.includes(each.id));
  const hint = `To plug it in, set external_ids:iface-id=${port.id} on an interface of a switch.`;
  return [
    heading(`Port ${label(port)}`),
    facts([
      ['state', state(port.status)],
      ['tenant', port.project_id],
      ['network', reference(all, 'networks', port.network_id)],
      ['addresses', addresses(port)],
      ['floating', floating.map((each) => each.floating_ip_address).join(', ')],
      ['Ethernet', port.mac_address],
      ['groups', groups.map(label).join(', ')],
      ['switch', reference(all, 'switches', port['quorate:switch'])],
      ['id', port.id],
    ]),
    isPlugged(port) || !isPluggable(port) ? '' : element('p', 'faint', hint),
  ];
}

/** @param {Inventory} all @param {Network} network */
function ofNetwork(all, network) {
  return [
    heading(`${network['router:external'] ? 'External network' : 'Network'} ${label(network)}`),
    facts([
      ['tenant', network.project_id],
      ['kind', [network['provider:network_type'], network['provider:segmentation_id']].join(' ').trim()],
      ['physical', network['provider:physical_network'] ?? ''],
      ['MTU', String(network.mtu)],
      ['id', network.id],
    ]),
    heading('Subnets'),
    table(
      ['name', 'range', 'gateway'],
      network.subnets.map((id) => {
        const seen = all.subnets.find((each) => each.id === id);
        return seen ? [label(seen), seen.cidr, seen.gateway_ip ?? ''] : [id, 'hidden', ''];
      }),
    ),
  ];
}

/** @param {Inventory} all @param {Router} router */
function ofRouter(all, router) {
  const ports = all.ports.filter((each) => each.device_id === router.id);
  return [
    heading(`Router ${label(router)}`),
    facts([
      ['tenant', router.project_id],
      ['source NAT on', reference(all, 'switches', router['quorate:switch'])],
      ['routes', router.routes.map((each) => `${each.destination} via ${each.nexthop}`).join(', ')],
      ['id', router.id],
    ]),
    heading('Interfaces'),
    table(
      ['network', 'address'],
      ports.map((each) => [reference(all, 'networks', each.network_id), addresses(each)]),
    ),
  ];
}

/** @param {Inventory} all @param {Switch} known */
function ofSwitch(all, known) {
  const rows = known.interfaces.map((each) => [
    each.name,
    String(each.ofport || ''),
    reference(all, 'ports', each.port_id) || (each.iface_id && `asks for ${each.iface_id}`),
    each.error ? element('span', 'bad', each.error) : state(each.up ? 'UP' : 'DOWN'),
  ]);
  return [
    heading(`Switch ${known.name}`),
    facts([
      ['state', state(known.status)],
      ['controller', known.controller ?? ''],
      ['tunnel address', known.tunnel_ip],
      ['datapath', known.datapath_id],
    ]),
    heading('Interfaces'),
    table(['name', 'number', 'port', 'state'], rows),
  ];
}

/** @param {Inventory} all @param {string} kind @param {string} id @returns {(Node | string)[]} */
export function details(all, kind, id) {
  /** @template T @param {string} wanted @param {T[]} list @param {(all: Inventory, one: T) => (Node | string)[]} show */
  const of = (wanted, list, show) => (kind === wanted && list.length ? show(all, list[0]) : null);
  const isIt = (/** @type {{id?: string, name: string}} */ each) => (each.id ?? each.name) === id;
  const nothing = id ? 'It no longer exists.' : 'Select something. From a port, you can follow a packet.';
  return (
    of('ports', all.ports.filter(isIt), ofPort) ??
    of('networks', all.networks.filter(isIt), ofNetwork) ??
    of('routers', all.routers.filter(isIt), ofRouter) ??
    of('switches', all.switches.filter(isIt), ofSwitch) ?? [element('p', 'faint', nothing)]
  );
}

/** @param {Inventory} all @param {Exit} exit */
function ofExit(all, exit) {
  const words = { port: 'to port ', tunnel: 'by tunnel to ', physical: 'to the physical network ' }[exit.kind];
  const target = exit.kind === 'port' ? reference(all, 'ports', exit.to) : exit.to;
  return element('div', '', words ?? 'to the controller: ', target, element('pre', 'faint', exit.packet));
}

/** @param {Inventory} all @param {Path} path */
export function pathSteps(all, path) {
  const hops = path.hops.map((hop) => {
    const steps = hop.steps.map((step) => [step.stage, element('code', '', step.flow ?? 'no flow matches')]);
    return element(
      'li',
      '',
      hop.switch && element('span', 'subject', `${hop.switch}, from ${hop.interface}`),
      hop.switch && element('details', '', element('summary', '', count(steps.length, 'table')), table([], steps)),
      ...(hop.outputs.length ? hop.outputs.map((exit) => ofExit(all, exit)) : [element('div', 'bad', 'dropped')]),
    );
  });
  return [element('p', 'subject', path.summary), element('pre', 'faint', path.packet), element('ol', '', ...hops)];
}
