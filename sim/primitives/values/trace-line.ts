import { RollingHash } from './rolling-hash.ts';
import { toPortable } from './portable-json.ts';
import type { Json } from './portable-json.ts';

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
  const json = (toPortable(record) ?? {}) as Readonly<Record<string, Json>>;
  const ordered: Record<string, Json | undefined> = {};
  for (const field of LEADING_FIELDS) if (Object.hasOwn(json, field)) ordered[field] = json[field];
  // The other fields are sorted already, and a spread leaves the leading ones in their place.
  return JSON.stringify({ ...ordered, ...json });
}

/** Returns a 64-bit digest of a line, as 16 hexadecimal digits. */
export function digestOfLine(line: string): string {
  const hash = new RollingHash();
  for (let i = 0; i < line.length; i += 1) hash.mix(line.charCodeAt(i));
  return hash.digest();
}
