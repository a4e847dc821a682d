// The frame of every page: its header, toolbar and keys.
import { followAddress, saveAddress } from 'report/address.js';
import { axis, fit, lengthText, pan, show, timeText, zoom } from 'report/axis.js';
import { byId, element, facts, publish } from 'report/dom.js';
import { capitalized } from 'report/format.js';
import { addSide, goTo } from 'report/side.js';
import { labelOf, onPaint, state, update } from 'report/state.js';
import { themeChanged } from 'report/surface.js';

/**
 * @typedef {object} Heading
 * @property {string} verdict valid, invalid or unknown
 * @property {string} headline
 * @property {string[]} facts
 * @property {(() => void) | undefined} showFailure
 * @property {(direction: number) => string} neighbour the reference one step from the cursor
 */

/** @type {{keys: string[], shown: string, help: string, action: (key: string) => void}[]} */
const bindings = [];

/** @param {string[]} keys @param {string} shown @param {string} help @param {(key: string) => void} action */
export function bind(keys, shown, help, action) {
  bindings.push({ keys, shown, help, action });
}

/** @param {boolean} steps */
function setSteps(steps) {
  update({ steps: steps && axis.timed });
  if (state.focus) fit();
  else show(state.from, state.to);
}

function switchTheme() {
  const { style } = document.documentElement;
  const dark = style.colorScheme ? style.colorScheme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
  style.colorScheme = dark ? 'light' : 'dark';
  themeChanged();
}

function showHelp() {
  const dialog = /** @type {HTMLDialogElement} */ (byId('help'));
  const mouse = /** @type {[string, string][]} */ ([
    ['wheel, double click', 'Zoom'],
    ['drag', 'Pan, and scroll the rows'],
    ['click', 'Select, or move the cursor'],
  ]);
  dialog.replaceChildren(element('h2', '', 'Mouse and keys'), facts(mouse.concat(bindings.map((each) => [each.shown, each.help]))));
  dialog.onclick = () => dialog.close();
  dialog.showModal();
}

async function copyLink() {
  const address = saveAddress();
  const copied = await navigator.clipboard?.writeText(address).then(() => true, () => false);
  byId('link').textContent = copied ? 'Copied' : 'Copy the address bar';
  setTimeout(() => byId('link').replaceChildren('Copy link'), 2000);
}

/** @param {Heading} heading */
function bindKeys({ neighbour, showFailure }) {
  bind(['+', '=', '-'], '+  −', 'Zoom around the cursor', (key) => zoom(key === '-' ? 2 : 0.5));
  bind(['ArrowLeft', 'ArrowRight'], '←  →', 'Pan', (key) => pan(key === 'ArrowLeft' ? -0.2 : 0.2));
  bind(['0'], '0', 'Zoom to fit', fit);
  bind(['[', ']'], '[  ]', 'Select the previous or next step', (key) => goTo(neighbour(key === '[' ? -1 : 1)));
  bind(['c'], 'c', 'Switch the axis between time and steps', () => setSteps(!state.steps));
  if (showFailure) bind(['t'], 't', 'Go to the failure', showFailure);
  bind(['Escape'], 'Esc', 'Clear the selection, then the filter', () => update(state.selected ? { selected: '' } : { focus: '' }));
  bind(['/'], '/', 'Search', () => byId('search').focus());
  bind(['d'], 'd', 'Switch between light and dark', switchTheme);
  bind(['?'], '?', 'Show this list', showHelp);
  addEventListener('keydown', (event) => {
    const binding = bindings.find(({ keys }) => keys.includes(event.key));
    const typing = event.target instanceof Element && event.target.matches('input, select, dialog');
    const shortcut = (event.ctrlKey || event.metaKey || event.altKey) && !event.getModifierState('AltGraph');
    if (!binding || typing || shortcut) return;
    event.preventDefault();
    binding.action(event.key);
  });
}

/** @param {Heading} heading */
function bindButtons({ showFailure }) {
  const actions = {
    'by-time': () => setSteps(false),
    'by-steps': () => setSteps(true),
    in: () => zoom(0.5),
    out: () => zoom(2),
    fit,
    failure: () => showFailure?.(),
    focus: () => update({ focus: '' }),
    link: copyLink,
    theme: switchTheme,
    keys: showHelp,
  };
  for (const [id, action] of Object.entries(actions)) byId(id).addEventListener('click', action);
  byId('failure').hidden = !showFailure;
  byId('spacing').hidden = !axis.timed;
}

function paintToolbar() {
  byId('by-time').ariaPressed = String(!state.steps);
  byId('by-steps').ariaPressed = String(state.steps);
  byId('focus').hidden = !state.focus;
  byId('focus').textContent = `✕  Only ${labelOf(state.focus).replace(/:.*/s, '')}`;
  const [from, to] = [Math.max(axis.start, state.from), Math.min(axis.end, state.to)];
  const spacing = state.steps ? ', not to scale' : '';
  byId('range').textContent = axis.timed ? `${lengthText(to - from)} from ${timeText(from, (to - from) / 100)}${spacing}` : '';
  publish({ steps: state.steps, selected: state.selected, focus: state.focus, cursor: state.cursor });
}

/** Completes the page, once its parts are added and its first view is chosen. @param {Heading} heading */
export function start(heading) {
  const { verdict } = heading;
  const word = verdict === 'valid' ? '✓ Passed' : verdict === 'invalid' ? '✕ Failed' : '? Undecided';
  Object.assign(byId('outcome'), { className: verdict, textContent: word });
  Object.assign(byId('headline'), { className: verdict, textContent: capitalized(heading.headline), hidden: !heading.headline });
  byId('facts').textContent = heading.facts.join('  ·  ');
  addSide();
  bindKeys(heading);
  bindButtons(heading);
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', themeChanged);
  onPaint(paintToolbar);
  followAddress();
  onPaint(() => publish({ readyMs: document.body.dataset.readyMs ?? Math.round(performance.now()) }));
  update({});
}
