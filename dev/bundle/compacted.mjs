import { linesOf } from './code-lines.mjs';

/**
 * Removes a script's indentation, the comments that begin or end a line, and the space after a comma, a colon or an
 * opening brace. All code keeps its line, and the source map is adjusted to the new columns.
 *
 * @param {string} script
 * @param {string} map
 */
export async function compacted(script, map) {
  const { decode, encode } = await import('@jridgewell/sourcemap-codec');
  const parsed = JSON.parse(map);
  const lines = decode(parsed.mappings);
  const trimmed = (await linesOf(script)).map(({ text, mask, start, end }, line) => {
    const spaces = Array.from(mask.slice(0, end).matchAll(/(?<=[,:{]) (?=\S)/g), ({ index }) => index);
    for (const segment of lines[line] ?? [])
      segment[0] = Math.max(0, segment[0] - start - spaces.filter((at) => at < segment[0]).length);
    return [start - 1, ...spaces].map((after, i) => text.slice(after + 1, spaces[i] ?? end)).join('');
  });
  return { script: trimmed.join('\n'), map: JSON.stringify({ ...parsed, mappings: encode(lines) }) };
}
