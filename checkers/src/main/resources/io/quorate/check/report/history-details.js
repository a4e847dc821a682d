// What the side pane says about operations, anomalies and the verdict.
import { lengthText, timeText } from 'report/axis.js';
import { element, facts, table } from 'report/dom.js';
import { anomalies, entries, operations, orders, spanOf } from 'report/history.js';
import { link } from 'report/side.js';
import { focused, resolve, state, subjects } from 'report/state.js';

/** @typedef {import('report/history.js').Operation} Operation */
/** @typedef {import('report/history.js').Order} Order */

const STEPS_AROUND = 6;

/** @type {Record<string, string>} */
const OUTCOMES = { ok: 'ok', fail: 'failed', info: 'unknown: it may or may not have taken effect' };

/** @param {Operation} operation */
function whyBlocked({ blocked }) {
  if (!blocked) return '';
  return blocked.refused ? `rejected${blocked.why && `: ${blocked.why}`}` : 'legal, but no order continues from it';
}

/** The steps of an order around one of them, with the model's state after each. @param {Order} order @param {number} around */
function orderTable({ key, steps, states, blocked }, around, tab = 'Details') {
  const [first, last] = [Math.max(0, around - STEPS_AROUND), Math.min(steps.length, around + STEPS_AROUND)];
  const stateAt = (/** @type {number} */ i) => (states[i] ? element('code', '', states[i]) : element('span', 'faint', 'not recorded'));
  /** @type {(Node | string)[][]} */
  const rows = [['', element('span', 'faint', first ? `after ${first} steps` : 'at the start'), stateAt(first)]];
  for (let i = first; i < last; i++) rows.push([String(i + 1), link(`operation:${steps[i].id}`, steps[i].text, tab), stateAt(i + 1)]);
  if (last < steps.length) rows.push(['', link(`operation:${steps[last].id}`, `${steps.length - last} more…`), '']);
  for (const each of last === steps.length ? blocked : []) {
    rows.push([element('span', 'bad', '✕'), link(`operation:${each.id}`, each.text, tab), element('span', 'bad', whyBlocked(each))]);
  }
  const title = `${blocked.length ? 'Longest legal order' : 'Order'}${key && ` of key ${key}`}`;
  return [element('h3', '', title), table(['Step', 'Operation', 'State after it'], rows)];
}

/** @param {(operation: Operation) => Node | string} requestOf links to the operation's messages, if there are any */
export function addHistorySubjects(requestOf = () => '') {
  subjects.set('operation', {
    has: (id) => id < operations.length,
    label: (id) => `operation ${operations[id].number}: ${operations[id].text} (${operations[id].process})${operations[id].blocked ? `, ${whyBlocked(operations[id])}` : ''}`,
    span: (id) => spanOf([operations[id]]),
    members: (id) => ({ operations: [id] }),
    details(id) {
      const operation = operations[id];
      const { from, to, outcome, error, order, step } = operation;
      const returned = Number.isFinite(to) ? `${timeText(to)}, after ${lengthText(to - from)}` : 'never';
      const own = facts([['Invoked', timeText(from)], ['Returned', returned], ['Outcome', OUTCOMES[outcome]], ['Error', error], ['Messages', requestOf(operation)]]);
      return [own, ...(order ? orderTable(order, step) : [])];
    },
    *find(query) {
      const number = Number(/^(?:operation |t)?(\d+)$/.exec(query)?.[1]);
      for (const each of operations) if (each.number === number) yield each.id;
      for (const each of operations) if (each.number !== number && each.text.toLowerCase().includes(query)) yield each.id;
    },
  });
  subjects.set('anomaly', {
    has: (id) => id < anomalies.length,
    label: (id) => `${anomalies[id].kind}: ${anomalies[id].account.split('\n')[0]}`,
    span: (id) => spanOf(anomalies[id].operations),
    members: (id) => ({ operations: anomalies[id].operations.map((each) => each.id) }),
    details: anomalyDetails,
    isolates: true,
  });
}

/** @param {number} id */
function anomalyDetails(id) {
  const { edges, account, operations: own } = anomalies[id];
  const named = own.slice(0, 100).map((each) => [`T${each.number}`, link(`operation:${each.id}`, each.text)]);
  const reasons = edges.map((edge) => [`T${edge.from.number}\u00a0→\u00a0T${edge.to.number}`, `${edge.account} (${edge.kind})`]);
  const why = edges.length ? [element('h3', '', 'Why each must come before the next'), table([], reasons)] : [element('h3', '', 'Account'), element('pre', '', account)];
  return [table([], named), ...why];
}

/** The end of each order that failed. @param {string} tab */
export function deadEnds(tab) {
  return orders.filter(({ blocked }) => blocked.length).flatMap((order) => orderTable(order, order.steps.length, tab));
}

/** The failed order or the anomalies; if there are none, the start of an order that works. */
export function verdictTab() {
  const failed = orders.find(({ blocked }) => blocked.length);
  const found = anomalies.map((_, id) => [link(`anomaly:${id}`)]);
  return [
    ...(orders.length ? orderTable(failed ?? orders[0], failed?.steps.length ?? STEPS_AROUND, 'Verdict') : []),
    ...(found.length ? [element('h3', '', 'Anomalies'), table([], found)] : []),
  ];
}

/** The checker's explanations, as the command prints them. */
export function reports() {
  return entries.map(({ name, findings, clients }) => {
    const named = findings.explanation
      .replace(/(?<=^ +operation \d+ +)process (\d+) *(?= events )/gm, (whole, id) => clients[id]?.padEnd(whole.length) ?? whole)
      .replace(/(?<=\(operation \d+, )process (\d+)(?=\))/g, (whole, id) => clients[id] ?? whole);
    return element('pre', '', `${name && `${name}: `}${named}`);
  });
}

/** The shown operation before or after the selected one, or else the cursor. @param {number} direction */
export function neighbourOperation(direction) {
  const only = focused()?.operations;
  const shown = operations.filter(({ id }) => only?.has(id) ?? true);
  const selected = resolve(state.selected);
  const time = selected?.kind === 'operation' ? operations[selected.id].from : state.cursor - direction / 4096;
  const next = d3.least(shown.filter(({ from }) => (from - time) * direction > 0), ({ from }) => from * direction);
  return next ? `operation:${next.id}` : '';
}
