// The side pane with its tabs, and the ways to select something.
import { fitLegibly, moveCursor, show } from 'report/axis.js';
import { button, byId, element, growingTable } from 'report/dom.js';
import { counted } from 'report/format.js';
import { cached, focused, highlighted, labelOf, onPaint, repaint, resolve, state, subjects, update } from 'report/state.js';

/** @typedef {import('report/state.js').Ref} Ref */

const RESULTS_AT_ONCE = 100;

/** @type {Map<string, () => Node[]>} */
const tabs = new Map();
let openTab = '';
let query = '';

/** The first tab is open at the start. @param {string} name @param {() => Node[]} content */
export function addTab(name, content) {
  tabs.set(name, content);
  openTab ||= name;
}

/** @param {string} name */
export function showTab(name) {
  openTab = name;
  repaint();
}

/** Selects something and moves the cursor to it. @param {Ref} ref */
export function select(ref, tab = 'Details') {
  const found = resolve(ref);
  if (!found) return;
  const { subject, id } = found;
  update({ selected: ref, cursor: subject.moment?.(id) ?? subject.span(id)[1] });
  if (subject.details) showTab(tab);
}

/** Selects something and brings it into view. @param {Ref} ref */
export function goTo(ref, tab = 'Details') {
  const found = resolve(ref);
  if (!found) return;
  select(ref, tab);
  if (found.subject.isolates) {
    update({ focus: ref });
    fitLegibly();
    return;
  }
  const wasHidden = isHidden();
  if (wasHidden) update({ focus: '' });
  const [from, to] = found.subject.span(found.id);
  const tooSmall = (wasHidden || !state.steps) && (to - from) * 300 < state.to - state.from;
  if (to > from && (tooSmall || to - from > state.to - state.from)) show(from, to, tooSmall ? 3 : 0.1);
  else moveCursor(state.cursor);
}

/** Whether the filter hides all of the selection. */
function isHidden() {
  const [shown, lit] = [focused(), highlighted()];
  if (!shown || !lit || lit.events.size + lit.operations.size === 0) return false;
  return ![...lit.events].some((id) => shown.events.has(id)) && ![...lit.operations].some((id) => shown.operations.has(id));
}

/** A link that goes to something. @param {Ref} ref */
export function link(ref, text = labelOf(ref), tab = 'Details') {
  const made = button(text, () => goTo(ref, tab), 'ref');
  made.dataset.ref = ref;
  return made;
}

function details() {
  const found = resolve(state.selected);
  if (!found) return [element('p', 'faint', 'Click something to see its details, or press ] to step.')];
  return [element('p', 'subject', labelOf(state.selected)), ...(found.subject.details?.(found.id) ?? [])];
}

/** @type {() => Ref[]} */
const matches = cached(
  () => query,
  () => [...(query ? subjects : [])].flatMap(([kind, subject]) => Array.from(subject.find?.(query) ?? [], (id) => `${kind}:${id}`)),
);

function results() {
  if (!query) return [element('p', 'faint', 'Type a text, “slot 17” or “operation 5” into the search field.')];
  const found = matches();
  const count = found.length ? `${counted(found.length, 'match', 'matches')}; Enter goes to the next.` : 'Nothing matches.';
  const remarks = [...subjects.values()].map((subject) => subject.remark?.(query) ?? '').filter(Boolean);
  return [...[count, ...remarks].map((text) => element('p', 'faint', text)), growingTable(found, (ref) => [link(ref, labelOf(ref), 'Search')], RESULTS_AT_ONCE)];
}

function listenToSearch() {
  const field = /** @type {HTMLInputElement} */ (byId('search'));
  field.addEventListener('input', () => {
    query = field.value.trim().toLowerCase();
    showTab('Search');
  });
  field.addEventListener('keydown', ({ key }) => {
    const found = matches();
    if (key === 'Enter' && found.length) goTo(found[(found.indexOf(state.selected) + 1) % found.length], 'Search');
    if (key !== 'Escape') return;
    field.value = query = '';
    field.blur();
    showUsualTab();
  });
}

/** The details of what is selected, or else the first tab. */
export function showUsualTab() {
  showTab(resolve(state.selected)?.subject.details ? 'Details' : [...tabs.keys()][0]);
}

export function addSide() {
  addTab('Details', details);
  addTab('Search', results);
  listenToSearch();
  const buttons = [...tabs.keys()].map((name) => Object.assign(button(name, () => showTab(name)), { role: 'tab' }));
  byId('tabs').append(...buttons);
  const pane = byId('pane');
  const fill = () => {
    for (const each of buttons) each.ariaSelected = String(each.textContent === openTab);
    pane.replaceChildren(...(tabs.get(openTab)?.() ?? []));
    pane.scrollTop = 0;
  };
  const mark = () => {
    for (const each of pane.querySelectorAll('button')) {
      each.ariaCurrent = String(each.dataset.ref === state.selected);
      if (each.dataset.ref === state.selected && openTab !== 'Details') each.scrollIntoView({ block: 'nearest' });
    }
  };
  const content = () => [openTab, query, openTab === 'Details' && state.selected].join();
  onPaint(cached(content, fill));
  onPaint(cached(() => content() + state.selected, mark));
}
