// What all parts of the page share: the visible range, the cursor, the selection and the filter.

/**
 * Names something that can be selected, as `kind:number`; the empty string names nothing.
 * @typedef {string} Ref
 */

/** @typedef {{events: Set<number>, operations: Set<number>}} Members */

/**
 * One kind of thing that can be selected.
 * @typedef {object} Subject
 * @property {(id: number) => boolean} has
 * @property {(id: number) => string} label
 * @property {(id: number) => [number, number]} span its first and last time
 * @property {(id: number) => number} [moment] where the cursor goes; by default the span's end
 * @property {(id: number) => {events?: Iterable<number>, operations?: Iterable<number>}} members
 * @property {(id: number) => Node[]} [details]
 * @property {(query: string) => Iterable<number>} [find] the query is in lower case
 * @property {(query: string) => string} [remark] what a reader must know about the matches
 * @property {boolean} [isolates] whether going to it hides everything else
 */

/** @type {Map<string, Subject>} */
export const subjects = new Map();

export const state = {
  from: 0,
  to: 1,
  cursor: 0,
  /** Whether the axis spaces the shown events evenly. */
  steps: false,
  /** @type {Ref} */
  selected: '',
  /** Only its members are shown. @type {Ref} */
  focus: '',
  /** The types of message that are hidden. @type {string[]} */
  hidden: [],
};

/** @type {(() => void)[]} */
const painters = [];
let scheduled = false;

/** Repaints at the next frame. */
export function repaint() {
  if (scheduled) return;
  scheduled = true;
  requestAnimationFrame(() => {
    scheduled = false;
    for (const paint of painters) paint();
  });
}

/** @param {Partial<typeof state>} changes */
export function update(changes) {
  Object.assign(state, changes);
  repaint();
}

/** @param {() => void} paint */
export function onPaint(paint) {
  painters.push(paint);
}

/**
 * Returns a function that computes its value again only if the key has changed.
 * @template T
 * @param {() => unknown} key
 * @param {() => T} compute
 * @returns {() => T}
 */
export function cached(key, compute) {
  /** @type {{key: unknown, value: T} | undefined} */
  let last;
  return () => {
    const now = key();
    if (!last || last.key !== now) last = { key: now, value: compute() };
    return last.value;
  };
}

/** The subject and id of a reference, or undefined if it names nothing. @param {Ref} ref */
export function resolve(ref) {
  const [, kind, digits] = /^(\w+):(\d+)$/.exec(ref) ?? [];
  const subject = subjects.get(kind);
  const id = Number(digits);
  return subject?.has(id) ? { kind, subject, id } : undefined;
}

/** @param {Ref} ref */
export function labelOf(ref) {
  const found = resolve(ref);
  return found ? found.subject.label(found.id) : '';
}

/** @param {Ref} ref @returns {Members | undefined} */
function membersOf(ref) {
  const found = resolve(ref);
  const members = found?.subject.members(found.id);
  return members && { events: new Set(members.events), operations: new Set(members.operations) };
}

/** What is shown, or undefined for everything. */
export const focused = cached(() => state.focus, () => membersOf(state.focus));

/** Changes whenever the set of shown things does. */
export function filterKey() {
  return [state.focus, ...state.hidden].join();
}

/** What is highlighted. */
export const highlighted = cached(() => state.selected, () => membersOf(state.selected));
