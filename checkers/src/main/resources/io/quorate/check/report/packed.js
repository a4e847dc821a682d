// Decodes the data that Page.java embeds.

/** @param {string} name */
async function bytes(name) {
  const encoded = atob(document.getElementById(`data-${name}`)?.textContent ?? '');
  const packed = new Uint8Array(encoded.length);
  for (let i = 0; i < encoded.length; i++) packed[i] = encoded.charCodeAt(i);
  const stream = new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip'));
  return new Uint8Array(await new Response(stream).arrayBuffer());
}

/** @param {string} name */
export async function json(name) {
  return JSON.parse(new TextDecoder().decode(await bytes(name)));
}

/** Reads a column of zigzag varints. @param {string} name */
export async function numbers(name) {
  const source = await bytes(name);
  const column = new Float64Array(source.length);
  let count = 0;
  for (let i = 0; i < source.length; count++) {
    const negative = source[i] & 1;
    let value = (source[i] & 0x7f) >> 1;
    for (let scale = 64; source[i++] & 0x80; scale *= 128) value += (source[i] & 0x7f) * scale;
    column[count] = negative ? -value - 1 : value;
  }
  return column.slice(0, count);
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
