// How resources and states are called, wherever they appear.

import { button, element } from 'report/dom.js';

/** @import {Inventory, Port} from './api.js' */

/** @typedef {'networks' | 'routers' | 'ports' | 'switches'} Kind */

/** @type {Record<string, [string, string]>} */
const STATES = {
  ACTIVE: ['●', 'good'],
  UP: ['●', 'good'],
  BUILD: ['◐', 'waiting'],
  DOWN: ['○', 'faint'],
  BEHIND: ['◐', 'waiting'],
  ISOLATED: ['✕', 'bad'],
  LOST: ['✕', 'bad'],
};

/** A state's mark and class. @param {string} status */
export function look(status) {
  return STATES[status] ?? ['✕', 'bad'];
}

/** @param {string} status */
export function state(status) {
  const [mark, className] = look(status);
  return element('span', className, `${mark}\u00a0${status}`);
}

/** @param {{id?: string, name: string} | undefined} resource */
export function label(resource) {
  return resource?.name || resource?.id?.slice(0, 8) || '';
}

/** @param {number} number @param {string} one @param {string} many */
export function count(number, one, many = `${one}s`) {
  return `${number.toLocaleString('en')} ${number === 1 ? one : many}`;
}

/** @param {Port} port */
export function addresses(port) {
  return port.fixed_ips.map((each) => each.ip_address).join(', ');
}

/** False for the ports of routers and floating addresses. @param {Port} port */
export function isPluggable(port) {
  return !port.device_owner.startsWith('network:');
}

/** A member is not told a port's switch, but only its status. @param {Port} port */
export function isPlugged(port) {
  return Boolean(port['quorate:switch']) || (isPluggable(port) && port.status !== 'DOWN');
}

/** What the address selects. @param {Kind} kind @param {string} id */
export function anchor(kind, id) {
  return `#${kind}/${encodeURIComponent(id)}`;
}

/** A button that selects a resource. @param {Inventory} all @param {Kind} kind @param {?string} id */
export function reference(all, kind, id) {
  if (!id) return '';
  const text = kind === 'switches' ? id : label(all[kind].find((each) => each.id === id));
  return button(text || id, () => location.assign(anchor(kind, id)), 'ref');
}
