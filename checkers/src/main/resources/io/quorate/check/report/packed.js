// Decodes the data that Page.java embeds.

/** Browsers that have `Uint8Array.fromBase64` decode much faster with it. @param {string} text @returns {Uint8Array<ArrayBuffer>} */
function fromBase64(text) {
  if ('fromBase64' in Uint8Array && typeof Uint8Array.fromBase64 === 'function') return Uint8Array.fromBase64(text);
  return Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
}

/** @param {string} name */
async function bytes(name) {
  const { readable, writable } = new DecompressionStream('gzip');
  const writer = writable.getWriter();
  const packed = fromBase64(document.getElementById(`data-${name}`)?.textContent ?? '');
  const [unpacked] = await Promise.all([new Response(readable).arrayBuffer(), writer.write(packed), writer.close()]);
  return new Uint8Array(unpacked);
}

/** @param {string} name */
export async function json(name) {
  return JSON.parse(new TextDecoder().decode(await bytes(name)));
}

/** Decodes zigzag varints. @param {Uint8Array} source */
function decode(source) {
  const column = new Float64Array(source.length);
  let count = 0;
  for (let i = 0; i < source.length; count++) {
    const negative = source[i] & 1;
    let value = (source[i] & 0x7f) >> 1;
    for (let scale = 64; source[i++] & 0x80; scale *= 128) value += (source[i] & 0x7f) * scale;
    column[count] = negative ? -value - 1 : value;
  }
  return column.subarray(0, count);
}

/** @param {string} name */
export async function numbers(name) {
  return decode(await bytes(name));
}

/** Reads a column that was embedded by its differences. @param {string} name */
export async function sums(name) {
  const column = await numbers(name);
  for (let i = 1; i < column.length; i++) column[i] += column[i - 1];
  return column;
}

/**
 * Reads a column of nanoseconds and makes it strictly increasing, by fractions of a nanosecond, so
 * that events with the same time keep their order.
 * @param {string} name
 */
export async function times(name) {
  const column = await sums(name);
  for (let i = 1; i < column.length; i++) column[i] = Math.max(column[i], column[i - 1] + 1 / 1024);
  return column;
}
