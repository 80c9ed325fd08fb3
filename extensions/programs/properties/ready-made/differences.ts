import { isDeepStrictEqual } from 'node:util';
import type { Clue } from '../../../../sim/index.ts';
import { pathName } from '../../../../sim/primitives/values/watched-reads.ts';
import { shortenContent } from '../../runtime/labels/short-text.ts';

/** The maximum number of differing paths that are listed. */
const MAX_PATHS = 20;

/** A node's name, and a JSON value of it. */
type Sample = readonly [node: string, value: unknown];

/** Returns a clue with the paths at which two values differ that should be equal. Scalars need none. */
export function differenceClues([first, one]: Sample, [second, other]: Sample): readonly Clue[] {
  const text = (value: unknown): string =>
    value === undefined ? 'nothing' : shortenContent(JSON.stringify(value));
  const found = differences(one, other, []).filter(({ path }) => path.length > 0);
  const lines = found
    .slice(0, MAX_PATHS)
    .map(({ path, values: [a, b] }) => `${pathName(path)}: ${text(a)} at ${first}, ${text(b)} at ${second}`);
  const more = found.length > MAX_PATHS ? [`and at ${found.length - MAX_PATHS} more paths`] : [];
  return lines.length === 0 ? [] : [{ label: 'differs', lines: [...lines, ...more] }];
}

interface Difference {
  readonly path: readonly string[];
  readonly values: readonly [unknown, unknown];
}

function differences(one: unknown, other: unknown, path: readonly string[]): readonly Difference[] {
  if (!isContainer(one) || !isContainer(other) || Array.isArray(one) !== Array.isArray(other))
    return isDeepStrictEqual(one, other) ? [] : [{ path, values: [one, other] }];
  const [left, right] = [new Map(Object.entries(one)), new Map(Object.entries(other))];
  return [...new Set([...left.keys(), ...right.keys()])].flatMap((key) =>
    differences(left.get(key), right.get(key), [...path, key]),
  );
}

function isContainer(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}
