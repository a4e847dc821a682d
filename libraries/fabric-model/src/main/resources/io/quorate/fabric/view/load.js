// What clients saw over time: their rate of answers, their latency, and outages.
import { entries, operations } from 'report/history.js';

/** An outage lasts at least this many median latencies, and at least this long. */
const OUTAGE_LATENCIES = 20;
const OUTAGE_NS = 50e6;

const answered = operations.filter(({ to }) => Number.isFinite(to)).sort((a, b) => a.to - b.to);

/**
 * The spans in which some requests of one service waited, and none was answered.
 * @param {import('report/history.js').Operation[]} own @param {number} end of the run
 */
function outagesOf(own, end) {
  const ended = d3.sort(own.filter(({ to }) => Number.isFinite(to)), ({ to }) => to);
  const least = Math.max(OUTAGE_NS, OUTAGE_LATENCIES * (d3.median(ended, ({ from, to }) => to - from) ?? 0));
  const gaps = d3.pairs([0, ...ended.map(({ to }) => to), end]).filter(([from, to]) => to - from >= least);
  return gaps.flatMap(([from, to]) => {
    /** @type {{from: number, to: number, open: number}[]} */
    const spans = [];
    for (const each of own.filter((one) => one.from < to && Math.min(one.to, one.gaveUp) > from)) {
      // A client that gives up may pause before its next request.
      if ((spans.at(-1)?.to ?? -Infinity) + least <= each.from) spans.push({ from: Math.max(from, each.from), to: from, open: 0 });
      const span = spans[spans.length - 1];
      span.to = Math.max(span.to, Math.min(to, each.gaveUp));
      if (to === end && Math.min(each.to, each.gaveUp) === Infinity) span.open++;
    }
    return spans.filter((span) => span.to - span.from >= least);
  });
}

/** Each has its service's name, and the requests that stayed open if it lasted to the end of the run. @param {number} end */
export function findOutages(end) {
  return d3.groups(operations, ({ history }) => history).flatMap(([history, own]) => outagesOf(own, end).map((each) => ({ ...each, name: entries[history].name })));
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
