import { spawnSync } from 'node:child_process';
import type { Node } from 'oxc-parser';
import { LineIndex, childrenOf, isFunction, parseSource } from '../../platform/source/syntax-tree.ts';

/** Consecutive lines of a file, counted from 1. Both ends belong to it. */
export interface LineRange {
  readonly first: number;
  readonly last: number;
}

/** Returns the lines of `changed` that differ from the file at `path`. A deletion counts as the line before it. */
export function changedLines(path: string, changed: string): readonly LineRange[] {
  const options = { input: changed, encoding: 'utf8' } as const;
  const { stdout, error } = spawnSync(
    'git',
    ['diff', '--no-index', '--no-color', '--unified=0', '--', path, '-'],
    options,
  );
  if (error !== undefined) throw error;
  return Array.from(stdout.matchAll(/^@@ \S+ \+(\d+)(?:,(\d+))?/gm), ([, start, count = '1']) => ({
    first: Number(start),
    last: Number(start) + Math.max(0, Number(count) - 1),
  }));
}

/** Returns the outermost functions and methods of a source that overlap one of the ranges. */
export function functionsAround(
  file: string,
  source: string,
  ranges: readonly LineRange[],
): readonly LineRange[] {
  const index = new LineIndex(source);
  const functionsIn = (node: Node): readonly LineRange[] =>
    isFunction(node)
      ? [{ first: index.lineOf(node.start), last: index.lineOf(node.end) }]
      : childrenOf(node).flatMap(functionsIn);
  return functionsIn(parseSource(file, source)).filter(({ first, last }) =>
    ranges.some((range) => range.first <= last && range.last >= first),
  );
}
