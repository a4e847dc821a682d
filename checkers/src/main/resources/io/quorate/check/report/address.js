// Keeps the view in the fragment of the page's address, so that it can be linked to.
import { axis, fit, fitLegibly, show } from 'report/axis.js';
import { select } from 'report/side.js';
import { onPaint, resolve, state, update } from 'report/state.js';

const QUIET_MS = 300;

/** Writes the view into the address, and returns the address. */
export function saveAddress() {
  const fields = [`at=${state.cursor}`, `from=${state.from}`, `to=${state.to}`];
  if (state.steps) fields.push('axis=steps');
  if (state.focus) fields.push(`only=${state.focus}`);
  if (state.selected) fields.push(`select=${state.selected}`);
  history.replaceState(null, '', `#${fields.join('&')}`);
  return location.href;
}

/** Applies what the address says, and ignores what it cannot use. */
function restore() {
  const fields = new URLSearchParams(location.hash.slice(1));
  const [at, from, to] = ['at', 'from', 'to'].map((name) => Number.parseFloat(fields.get(name) ?? ''));
  const [focus, selected] = ['only', 'select'].map((name) => fields.get(name) ?? '');
  if (!Number.isFinite(at) && !resolve(selected)) return;
  update({ steps: axis.timed && fields.get('axis') === 'steps', focus: resolve(focus) ? focus : '', selected: '' });
  select(selected);
  if (Number.isFinite(to - from) && from < to) show(from, to);
  else if (state.focus) fitLegibly();
  else fit();
  if (Number.isFinite(at)) update({ cursor: Math.max(axis.start, Math.min(axis.end, at)) });
}

export function followAddress() {
  restore();
  let timer = 0;
  addEventListener('hashchange', () => {
    clearTimeout(timer);
    restore();
  });
  onPaint(() => {
    clearTimeout(timer);
    timer = window.setTimeout(saveAddress, QUIET_MS);
  });
}
