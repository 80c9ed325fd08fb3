import { linesOf } from './code-lines.mjs';

/**
 * Removes a script's indentation, and the comments that begin or end a line. All code keeps its line, and the source map
 * is adjusted to the new columns.
 *
 * @param {string} script
 * @param {string} map
 */
export async function compacted(script, map) {
  const { decode, encode } = await import('@jridgewell/sourcemap-codec');
  const parsed = JSON.parse(map);
  const lines = decode(parsed.mappings);
  const trimmed = (await linesOf(script)).map(({ text, start, end }, line) => {
    for (const segment of lines[line] ?? []) segment[0] = Math.max(0, segment[0] - start);
    return text.slice(start, end);
  });
  return { script: trimmed.join('\n'), map: JSON.stringify({ ...parsed, mappings: encode(lines) }) };
}
