// The page's histories as one list of operations, with the orders and anomalies that the check found.
import { json, numbers, sums, times } from 'report/packed.js';

/**
 * @typedef {object} Operation
 * @property {number} id its number on the page
 * @property {number} number its number in its history
 * @property {string} process
 * @property {number} row
 * @property {number} history the index of its entry
 * @property {string} text
 * @property {string} outcome ok, fail or info
 * @property {string} error
 * @property {number} from
 * @property {number} to Infinity if it never returned
 * @property {number} end where its bar ends: at its return, or when its client gave up
 * @property {number} gaveUp when its client gave up, or Infinity
 * @property {Order} [order]
 * @property {number} step its place in that order
 * @property {{refused: boolean, why: string}} [blocked]
 */
/** @typedef {{key: string, steps: Operation[], states: string[], points: number[], blocked: Operation[]}} Order */
/** @typedef {{from: Operation, to: Operation, kind: string, key: string, account: string}} Edge */
/** @typedef {{kind: string, account: string, operations: Operation[], edges: Edge[]}} Anomaly */

/**
 * Findings.java
 * @typedef {object} Findings
 * @property {string} verdict
 * @property {string} explanation
 * @property {{key: string, operations: number[], states: string[]}[]} orders
 * @property {{operation: number, refused: boolean, why: string}[]} blocked
 * @property {number[]} window
 * @property {number[]} involved
 * @property {{kind: string, account: string, operations: number[], edges: (Omit<Edge, 'from' | 'to'> & {from: number, to: number})[]}[]} anomalies
 */

/**
 * HistoryPart.Entry
 * @typedef {object} Entry
 * @property {string} name
 * @property {boolean} timed
 * @property {number} endNs
 * @property {number[]} process
 * @property {Record<number, string>} clients
 * @property {number[]} call
 * @property {string[]} calls
 * @property {string[]} outcomes
 * @property {Record<number, string>} errors
 * @property {{at: number, text: string}[]} notes
 * @property {Findings} findings
 */

/** With more processes, those that do not overlap share a row: Jepsen renumbers one at each crash. */
const OWN_ROWS_MAX = 24;

/** @type {Entry[]} */
export const entries = await json('histories');
/** By history, then by invocation. @type {Operation[]} */
export const operations = [];
/** The id of each history's first operation. @type {number[]} */
export const firstIds = [];
/** @type {{name: string, operations: Operation[]}[]} */
export const rows = [];
/** @type {Order[]} */
export const orders = [];
/** @type {Anomaly[]} */
export const anomalies = [];
/** @type {{time: number, text: string}[]} */
export const notes = [];
/** The stretches that fail by themselves. @type {number[][]} */
export const windows = [];
/** The operations that show the failure. @type {Operation[]} */
export const involved = [];

const columns = await Promise.all(entries.map((_, i) => Promise.all([times(`times-${i}`), sums(`invoked-${i}`), numbers(`lengths-${i}`)])));

/** A run may go on after the last event of its histories. */
export const lastTime = d3.max(columns, ([clock], i) => Math.max(clock.at(-1) ?? 0, entries[i].endNs)) ?? 0;

/** @param {Operation[]} own @param {string} prefix */
function addRows(own, prefix) {
  const processes = [...d3.group(own, (each) => each.process).values()];
  const share = processes.length > OWN_ROWS_MAX;
  if (!share) processes.sort((a, b) => a[0].process.localeCompare(b[0].process, 'en', { numeric: true }));
  /** @type {Operation[][][]} */
  const packed = [];
  for (const process of processes) {
    const free = share && packed.find((row) => lastSeen(row[row.length - 1]) < process[0].from);
    if (free) free.push(process);
    else packed.push([process]);
  }
  for (const row of packed) {
    const all = row.flat();
    all.forEach((each, i) => {
      each.row = rows.length;
      each.end = Math.min(each.to, each.gaveUp, all[i + 1]?.from ?? lastTime);
    });
    rows.push({ name: prefix + all[0].process + (row.length > 1 ? ` +${row.length - 1}` : ''), operations: all });
  }
}

/** @param {Operation[]} process */
function lastSeen(process) {
  const last = process[process.length - 1];
  return [last.to, last.gaveUp, last.end || Infinity].find(Number.isFinite) ?? last.from;
}

/** Spreads the steps over the times at which they can take effect. @param {Operation[]} steps @param {number} limit */
function pointsOf(steps, limit) {
  const latest = steps.map((each) => Math.min(each.to, limit));
  const sharing = steps.map(() => 1);
  for (let i = steps.length - 2; i >= 0; i--) {
    if (latest[i] >= latest[i + 1]) [latest[i], sharing[i]] = [latest[i + 1], sharing[i + 1] + 1];
  }
  let time = -Infinity;
  return steps.map((each, i) => {
    time = Math.max(time, each.from);
    time += Math.max(0, latest[i] - time) / (sharing[i] + 1);
    return time;
  });
}

/** @param {Findings} findings @param {Operation[]} own */
function addFindings(findings, own) {
  const blocked = findings.blocked.map((each) => Object.assign(own[each.operation], { blocked: each }));
  const limit = Math.min(lastTime, d3.min(blocked, (each) => each.to) ?? Infinity);
  for (const { key, states, operations: ids } of findings.orders) {
    const steps = ids.map((id) => own[id]);
    const order = { key, steps, states, blocked, points: pointsOf(steps, limit) };
    for (const [step, each] of steps.entries()) Object.assign(each, { order, step });
    for (const each of blocked) Object.assign(each, { order, step: steps.length });
    orders.push(order);
  }
  for (const id of findings.involved) involved.push(own[id]);
  for (const found of findings.anomalies) {
    const edges = found.edges.map((edge) => ({ ...edge, from: own[edge.from], to: own[edge.to] }));
    anomalies.push({ ...found, operations: found.operations.map((id) => own[id]), edges });
  }
}

entries.forEach((entry, index) => {
  const [clock, invoked, lengths] = columns[index];
  firstIds.push(operations.length);
  /** @type {Operation[]} */
  const own = entry.call.map((call, number) => ({
    id: operations.length + number,
    number,
    process: entry.clients[entry.process[number]] ?? `process ${entry.process[number]}`,
    row: 0,
    history: index,
    text: entry.calls[call].replace(/^request (?=")/, '').replace(/^txn \[\[.*\]\] → (?=\[\[)/s, 'txn '),
    outcome: entry.outcomes[call],
    error: entry.errors[number] ?? '',
    from: clock[invoked[number]],
    to: lengths[number] < 0 ? Infinity : clock[invoked[number] + lengths[number]],
    end: 0,
    gaveUp: lengths[number] < -1 ? clock[invoked[number]] - lengths[number] - 2 : Infinity,
    step: -1,
  }));
  for (const each of own) operations.push(each);
  addRows(own, entry.name && `${entry.name}, `);
  addFindings(entry.findings, own);
  for (const { at, text } of entry.notes) notes.push({ time: clock[at], text });
  if (entry.findings.window.length) windows.push(entry.findings.window.map((at) => clock[at]));
});

/** The times that some operations cover. @param {Operation[]} some @returns {[number, number]} */
export function spanOf(some) {
  return [d3.min(some, (each) => each.from) ?? 0, d3.max(some, (each) => lastSeen([each])) ?? lastTime];
}
