/**
 * Removes a script's indentation, and the comments that begin or end a line. All code keeps its line, and the source map
 * is adjusted to the new columns.
 *
 * @param {string} script
 * @param {string} map
 */
export async function compacted(script, map) {
  const [{ parse }, { decode, encode }] = await Promise.all([
    import('acorn'),
    import('@jridgewell/sourcemap-codec'),
  ]);
  const parsed = JSON.parse(map);
  const lines = decode(parsed.mappings);
  let [result, copied] = ['', 0];
  parse(script, {
    ecmaVersion: 'latest',
    locations: true,
    onToken({ start, end, loc }) {
      const gap = script.slice(copied, start);
      const lineBreaks = gap.replace(/[^\n]/g, '');
      if (lineBreaks !== '' && loc)
        for (const segment of lines[loc.start.line - 1] ?? [])
          segment[0] = Math.max(0, segment[0] - loc.start.column);
      result += (lineBreaks || gap) + script.slice(start, end);
      copied = end;
    },
  });
  return { script: result, map: JSON.stringify({ ...parsed, mappings: encode(lines) }) };
}
