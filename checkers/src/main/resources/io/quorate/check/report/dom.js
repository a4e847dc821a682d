// Builds elements. Strings always become text nodes, never markup.

/** @typedef {Node | string} Child */

/** @param {string} id */
export function byId(id) {
  return /** @type {HTMLElement} */ (document.getElementById(id));
}

/**
 * @template {keyof HTMLElementTagNameMap} T
 * @param {T} tag
 * @param {string} className
 * @param {Child[]} children
 */
export function element(tag, className = '', ...children) {
  const made = document.createElement(tag);
  if (className) made.className = className;
  made.append(...children);
  return made;
}

/** @param {Child} label @param {() => void} action */
export function button(label, action, className = '') {
  const made = element('button', className, label);
  made.addEventListener('click', action);
  return made;
}

/** @param {string[]} heads @param {Child[][]} rows */
export function table(heads, rows) {
  const head = heads.length ? [element('tr', '', ...heads.map((text) => element('th', '', text)))] : [];
  const body = rows.map((row) => element('tr', '', ...row.map((cell) => element('td', '', cell))));
  return element('table', '', ...head, ...body);
}

/**
 * A table of the first items, with a button that adds the next ones.
 * @template T @param {T[]} items @param {(item: T) => Child[]} row @param {number} atOnce
 */
export function growingTable(items, row, atOnce) {
  const made = table([], []);
  const grow = () => {
    made.append(...table([], items.slice(made.rows.length, made.rows.length + atOnce).map(row)).rows);
    const left = items.length - made.rows.length;
    Object.assign(more, { hidden: !left, textContent: left > atOnce ? `Show ${atOnce} of ${left.toLocaleString('en')} more` : `Show ${left} more` });
  };
  const more = button('', grow, 'more');
  grow();
  return element('div', '', made, ...(more.hidden ? [] : [more]));
}

/** A table of names and values, without the rows whose value is empty. @param {[string, Child][]} rows */
export function facts(rows) {
  const filled = rows.filter(([, value]) => value !== '');
  const body = filled.map(([name, value]) => element('tr', '', element('th', '', name), element('td', '', value)));
  return element('table', '', ...body);
}

/** An entry of a legend. @param {string} mark @param {string} colour @param {string} text */
export function legendKey(mark, colour, text) {
  const sample = element('b', '', mark);
  sample.style.color = `var(--${colour})`;
  return element('span', 'key', sample, text);
}

/** Publishes what was drawn, for tests and scripts. @param {Record<string, number | string | boolean>} figures */
export function publish(figures) {
  for (const [name, value] of Object.entries(figures)) document.body.dataset[name] = String(value);
}
