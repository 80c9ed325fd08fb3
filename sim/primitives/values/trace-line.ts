import { RollingHash } from './rolling-hash.ts';
import { toPortable } from './portable-json.ts';

/** The fields that come first in a trace line, in this order. The others follow alphabetically. */
const LEADING_FIELDS = [
  'schema',
  'lockstep',
  'scenario',
  'seed',
  'n',
  't',
  'e',
  'node',
  'from',
  'verdict',
  'events',
  'hash',
];

/** Serializes a record as one line of a trace, without the line break. Equal records give the same line. */
export function traceLine(record: object): string {
  const json = toPortable(record);
  const fields = new Map(
    Object.entries(json ?? {}).sort(([a], [b]) => rank(a) - rank(b) || (a < b ? -1 : 1)),
  );
  return `{${Array.from(fields, ([key, value]) => `${JSON.stringify(key)}:${JSON.stringify(value)}`).join(',')}}`;
}

function rank(field: string): number {
  const at = LEADING_FIELDS.indexOf(field);
  return at < 0 ? LEADING_FIELDS.length : at;
}

/** Returns a 64-bit digest of a line, as 16 hexadecimal digits. */
export function digestOfLine(line: string): string {
  const hash = new RollingHash();
  for (let i = 0; i < line.length; i += 1) hash.mix(line.charCodeAt(i));
  return hash.digest();
}
