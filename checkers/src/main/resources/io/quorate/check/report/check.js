// The page of `quorate check --html`: one history and its verdict.
import { axis, fit, fitLegibly } from 'report/axis.js';
import { addCycle } from 'report/cycle.js';
import { counted, duration } from 'report/format.js';
import { addHistorySubjects, neighbourOperation, reports, verdictTab } from 'report/history-details.js';
import { addHistoryTrack } from 'report/history-track.js';
import { anomalies, entries, involved, lastTime, operations, orders, spanOf } from 'report/history.js';
import { panel } from 'report/panel.js';
import { addRuler } from 'report/ruler.js';
import { start } from 'report/shell.js';
import { addTab, goTo, showTab } from 'report/side.js';
import { state, subjects, update } from 'report/state.js';

/** An operation narrower than this share of the view cannot be read. */
const LEGIBLE_SHARE = 1 / 100;

const [{ findings, timed, process }] = entries;
const firstCycle = anomalies.findIndex(({ edges }) => edges.length);
const firstAnomaly = firstCycle >= 0 ? firstCycle : anomalies.findIndex((each) => each.operations.length);
const canShowFailure = findings.verdict === 'invalid' && (firstAnomaly >= 0 || involved.length > 0);

function showFailure() {
  const guilty = firstAnomaly >= 0 ? anomalies[firstAnomaly].operations : involved.filter(({ blocked }) => blocked);
  if (firstAnomaly >= 0) {
    goTo(`anomaly:${firstAnomaly}`);
  } else {
    update({ focus: 'cause:0', selected: '', cursor: d3.min(guilty, ({ end }) => end) ?? 0 });
    showTab('Verdict');
    fitLegibly();
  }
  if (timed && guilty.some(({ from, to }) => to - from < (state.to - state.from) * LEGIBLE_SHARE)) {
    update({ steps: true });
    fit();
  }
}

Object.assign(axis, { timed, end: Math.max(1, lastTime) });
subjects.set('cause', {
  has: () => involved.length > 0,
  label: () => 'the cause',
  span: () => spanOf(involved),
  members: () => ({ operations: involved.map(({ id }) => id) }),
});
addHistorySubjects();
addCycle();
addRuler();
addHistoryTrack(true);
if (findings.explanation.includes('\n')) panel('tracks', 'Report').body.append(...reports());
if (orders.length + anomalies.length) addTab('Verdict', verdictTab);
if (canShowFailure) showFailure();
else fit();
start({
  verdict: findings.verdict,
  headline: findings.explanation.split('\n')[0],
  facts: [counted(operations.length, 'operation'), counted(new Set(process).size, 'process', 'processes'), timed ? duration(lastTime) : 'no times recorded'],
  showFailure: canShowFailure ? showFailure : undefined,
  neighbour: neighbourOperation,
});
