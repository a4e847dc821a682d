// Numbers and times as text.

/** @type {[number, string][]} */
const UNITS = [[1e9, 's'], [1e6, 'ms'], [1e3, 'µs'], [1, 'ns']];

/** @param {number} ns */
function unitOf(ns) {
  return UNITS.find(([size]) => Math.abs(ns) >= size) ?? UNITS[3];
}

/** A length of time, to three digits. @param {number} ns */
export function duration(ns) {
  const [size, unit] = unitOf(ns);
  return `${size === 1 ? Math.round(ns) : Number((ns / size).toPrecision(3))} ${unit}`;
}

/** A point in time, with enough digits to tell apart times that differ by the resolution. @param {number} ns */
export function instant(ns, resolutionNs = 1000) {
  const [size, unit] = unitOf(Math.max(ns, resolutionNs));
  const digits = Math.ceil(Math.log10(size / Math.max(1, resolutionNs)) - 1e-9);
  return `${(Math.max(0, Math.floor(ns)) / size).toFixed(Math.max(0, digits))} ${unit}`;
}

/** Such as "1 request" and "8,395 requests". @param {number} count @param {string} noun */
export function counted(count, noun, plural = `${noun}s`) {
  return `${count.toLocaleString('en')} ${count === 1 ? noun : plural}`;
}

/** @param {string} text */
export function capitalized(text) {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
