// The legend of the lanes. It lists what the filter lets through, and a click hides or shows an entry.
import { button, element, legendKey } from 'report/dom.js';
import { cached, focused, onPaint, state, update } from 'report/state.js';
import { colourOf, kinds, shapeOf, types, typesByColour } from 'view/events.js';

const TYPES_MAX = 16;

/** Each kind of event with its mark, colour and name. */
const KINDS = [
  ['drop', '✕', 'bad', 'lost'],
  ['chosen', '◆', 'ink', 'chosen'],
  ['delivered', '■', 'accent', 'delivered'],
  ['disk', '□', 'faint', 'disk'],
  ['timer', '◇', 'fault', 'timer'],
  ['state', '•', 'faint', 'state'],
];

/** @param {string} name a type of message or a kind of event @param {HTMLElement} key */
function toggle(name, key) {
  const made = button(key, () => {
    const wasHidden = state.hidden.includes(name);
    update({ hidden: wasHidden ? state.hidden.filter((each) => each !== name) : [...state.hidden, name] });
    made.ariaPressed = String(wasHidden);
  }, 'key');
  return Object.assign(made, { title: 'Hide or show', ariaPressed: String(!state.hidden.includes(name)) });
}

function keys() {
  const only = focused()?.events;
  const present = new Set(only ? [...only].flatMap((event) => [shapeOf(event).type, shapeOf(event).kind]) : [...types, ...kinds]);
  const listed = typesByColour.filter((type) => present.has(type)).slice(0, TYPES_MAX);
  return [
    ...listed.map((type) => toggle(type, legendKey('→', colourOf(type), type.slice(0, 20)))),
    ...KINDS.filter(([kind]) => present.has(kind)).map(([kind, mark, colour, name]) => toggle(kind, legendKey(mark, colour, name))),
  ];
}

/** @param {HTMLElement} before */
export function addLegend(before) {
  const legend = element('span', 'legend');
  before.before(legend);
  onPaint(cached(() => `${state.focus} ${state.hidden.length === 0}`, () => legend.replaceChildren(...keys())));
}
