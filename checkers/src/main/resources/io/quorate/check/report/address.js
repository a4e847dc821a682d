// Keeps the view in the fragment of the page's address, so that it can be linked to.
// Each selection and filter is an entry of the browser's history.
import { axis, fit, fitLegibly, show } from 'report/axis.js';
import { select, showUsualTab } from 'report/side.js';
import { onPaint, resolve, state, update } from 'report/state.js';

const QUIET_MS = 300;

/** The filter and selection of the present entry. */
let place = '';

function address() {
  const fields = [`at=${state.cursor}`, `from=${state.from}`, `to=${state.to}`];
  if (state.steps) fields.push('axis=steps');
  if (state.focus) fields.push(`only=${state.focus}`);
  if (state.selected) fields.push(`select=${state.selected}`);
  return `#${fields.join('&')}`;
}

/** Writes the view into the address, and returns the address. */
export function saveAddress() {
  history.replaceState(null, '', address());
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
  showUsualTab();
  if (Number.isFinite(to - from) && from < to) show(from, to);
  else if (state.focus) fitLegibly();
  else fit();
  if (Number.isFinite(at)) update({ cursor: Math.max(axis.start, Math.min(axis.end, at)) });
}

/** Returns true if the user has gone to another place since the last call. */
function hasMoved() {
  const before = place;
  place = `${state.focus} ${state.selected}`;
  return place !== before;
}

export function followAddress() {
  restore();
  hasMoved();
  saveAddress();
  let timer = 0;
  let movedMs = -Infinity;
  addEventListener('hashchange', () => {
    clearTimeout(timer);
    restore();
    hasMoved();
  });
  onPaint(() => {
    if (hasMoved()) {
      // A key that is held down makes one entry, because browsers limit their rate.
      if (performance.now() - movedMs > QUIET_MS) history.pushState(null, '', address());
      movedMs = performance.now();
    }
    clearTimeout(timer);
    timer = window.setTimeout(saveAddress, QUIET_MS);
  });
}
