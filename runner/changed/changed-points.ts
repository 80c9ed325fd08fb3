import { realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import type { CodePoint } from '../../reports/index.ts';
import type { Change } from './changed-lines.ts';

/** Returns the indices of the points whose code has a changed line. Boundaries are left out, so that the list stays short. */
export function changedPoints(
  points: readonly CodePoint[],
  { lines }: Change,
  directory: string,
): ReadonlySet<number> {
  const root = realpathSync(directory);
  const changed = new Set<number>();
  for (const [index, point] of points.entries()) {
    const { kind, file, path = file, line } = point;
    if (kind === 'equal' || kind === 'off-by-one' || kind === 'unparsed') continue;
    const own = lines.get(resolve(root, path)) ?? [];
    if (own.length === 0) continue;
    const last = point.lastLine ?? lineBeforeNext(points, point);
    if (own.some((each) => each >= line && each <= last)) changed.add(index);
  }
  return changed;
}

/** Whether all changed lines, apart from tests, are known to lie within functions. Any other can affect each run. */
export function isWithinFunctions(
  points: readonly CodePoint[],
  { lines }: Change,
  directory: string,
): boolean {
  const root = realpathSync(directory);
  return [...lines].every(([changedFile, own]) => {
    if (/[._]test\.\w+$/.test(changedFile)) return true;
    const spans = points.filter(({ file, path = file }) => resolve(root, path) === changedFile);
    return own.every((each) => spans.some(({ line, lastLine = 0 }) => each >= line && each <= lastLine));
  });
}

/** A point of a program has no known end, so it stands for the lines up to the next one. */
function lineBeforeNext(points: readonly CodePoint[], { file, line }: CodePoint): number {
  return points.reduce(
    (last, other) => (other.file === file && other.line > line ? Math.min(last, other.line - 1) : last),
    Infinity,
  );
}

/** Returns a name for a point's function that survives changes of its lines. */
export function functionKey(points: readonly CodePoint[], { file, owner }: CodePoint): string {
  return `${file}\n${points[owner]?.text ?? ''}\n`;
}

/** Returns such a name for each point. It begins with that of its function. */
export function pointKeys(points: readonly CodePoint[]): readonly string[] {
  return points.map((point) => `${functionKey(points, point)}${point.kind} ${point.text}`);
}
