import { existsSync, readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

/**
 * Makes stack traces name the source files instead of the bundle. Node's own source map support reads the map
 * at every start, and is slow to decode it for the first stack, which every user's system requests.
 *
 * @returns {(script: string) => void} registers a script by its path. Its source map is SCRIPT.map, or
 *   SCRIPT.map.gz.
 */
export function showSourcesInStacks() {
  const usual = Reflect.get(Error, 'prepareStackTrace');
  /** @type {{ script: string, map?: SourceMap }[]} */
  const registered = [];
  Error.prepareStackTrace = (error, frames) => {
    let stack = String(usual(error, frames));
    for (const each of registered) {
      if (!stack.includes(each.script)) continue;
      try {
        const map = (each.map ??= mapIn(`${each.script}.map`));
        const [first, ...rests] = stack.split(each.script);
        const mapped = rests.map((rest) =>
          rest.replace(
            /^(?::(\d+):(\d+))?/,
            (place, line, column) => (place && placeOf(map, line - 1, column - 1)) || each.script + place,
          ),
        );
        stack = first + mapped.join('');
      } catch {
        // The map is unreadable, so keep the script's own locations.
      }
    }
    return stack;
  };
  return (script) => void registered.push({ script });
}

const DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
const VALUES = new Int8Array(128).map((_, code) => DIGITS.indexOf(String.fromCharCode(code)));
const NEXT_SEGMENT = ','.charCodeAt(0);
const NEXT_LINE = ';'.charCodeAt(0);

/**
 * A source map (ECMA-426), unpacked. Lines and columns count from 0.
 *
 * @typedef {object} SourceMap
 * @property {string} folder
 * @property {readonly string[]} sources as paths from that folder
 * @property {Int32Array} segments four numbers for each: its column in the bundle, and its source, line and column
 * @property {readonly number[]} lines where the segments of each line of the bundle begin
 */

/**
 * Reads and decodes a source map.
 *
 * @param {string} file
 * @returns {SourceMap}
 */
function mapIn(file) {
  const json = existsSync(file)
    ? readFileSync(file)
    : process.getBuiltinModule('node:zlib').gunzipSync(readFileSync(`${file}.gz`));
  /** @type {{ sources: string[], mappings: string }} */
  const { sources, mappings } = JSON.parse(json.toString());
  // Each number takes at least one digit, and is the difference from the same field of the previous segment.
  const segments = new Int32Array(mappings.length);
  const sums = new Int32Array(4);
  const lines = [0];
  let length = 0;
  for (let at = 0, field = 0, value = 0, shift = 0; at < mappings.length; at += 1) {
    const code = mappings.charCodeAt(at);
    if (code === NEXT_LINE) {
      lines.push(length);
      sums[0] = 0;
    }
    if (code === NEXT_LINE || code === NEXT_SEGMENT) {
      field = 0;
      continue;
    }
    const digit = VALUES[code] ?? 0;
    value |= (digit & 31) << shift;
    shift += 5;
    if (digit >= 32) continue;
    // A fifth field is the index of a name, which is not needed.
    if (field < 4)
      segments[length++] = sums[field] = (sums[field] ?? 0) + (value & 1 ? -(value >> 1) : value >> 1);
    field += 1;
    value = shift = 0;
  }
  lines.push(length);
  return { folder: dirname(file), sources, segments, lines };
}

/**
 * Maps a position in the bundle to its source.
 *
 * @param {SourceMap} map
 * @param {number} line
 * @param {number} column
 * @returns {string | null} the location as a stack trace shows it, or null if it has no source
 */
function placeOf({ folder, sources, segments, lines }, line, column) {
  for (let at = (lines[line + 1] ?? 0) - 4; at >= (lines[line] ?? 0); at -= 4) {
    const [from = 0, source = 0, sourceLine = 0, sourceColumn = 0] = segments.subarray(at, at + 4);
    if (from <= column)
      return `${resolve(folder, sources[source] ?? '')}:${sourceLine + 1}:${sourceColumn + 1}`;
  }
  return null;
}
