// What clients saw over time: their rate of answers, their latency, and outages.
import { lastTime, operations } from 'report/history.js';

/** An outage lasts at least this many median latencies, and at least this long. */
const OUTAGE_LATENCIES = 20;
const OUTAGE_NS = 50e6;

const answered = operations.filter(({ to }) => Number.isFinite(to)).sort((a, b) => a.to - b.to);

/** The spans in which requests waited and none was answered. @returns {{from: number, to: number}[]} */
export function findOutages() {
  const least = Math.max(OUTAGE_NS, OUTAGE_LATENCIES * (d3.median(answered, ({ from, to }) => to - from) ?? 0));
  const answers = [0, ...answered.map(({ to }) => to), lastTime];
  const gaps = d3.pairs(answers).filter(([from, to]) => to - from >= least);
  return gaps.flatMap(([from, to]) => {
    const waiting = d3.min(operations, (each) => (each.from < to && each.end >= to ? Math.max(from, each.from) : undefined));
    return waiting !== undefined && to - waiting >= least ? [{ from: waiting, to }] : [];
  });
}

/** Counts times per second, in equal bins. @param {Iterable<number>} moments @param {number} end @param {number} bins */
export function rates(moments, end, bins) {
  const counts = new Float64Array(bins);
  for (const moment of moments) counts[Math.min(bins - 1, Math.floor((moment / end) * bins))]++;
  return Array.from(counts, (count) => (count * bins * 1e9) / end);
}

export function answerTimes() {
  return answered.map(({ to }) => to);
}

/** The median and the longest latency of the answers in each bin that has any. @param {number} end @param {number} bins */
export function latencies(end, bins) {
  const binned = d3.groups(answered, ({ to }) => Math.min(bins - 1, Math.floor((to / end) * bins)));
  return binned.map(([bin, own]) => {
    const lengths = own.map(({ from, to }) => Math.max(1, to - from));
    return { bin, median: d3.median(lengths) ?? 1, longest: d3.max(lengths) ?? 1 };
  });
}
