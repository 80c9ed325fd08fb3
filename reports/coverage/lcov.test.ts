import { expect, it } from 'vitest';
import type { CodePoint } from './code-point.ts';
import { lcovOf } from './lcov.ts';

/** Returns the records of files, branches and lines for points with their runs. The first point is their function. */
function recordsOf(
  ...points: readonly (readonly [CodePoint['kind'], line: number, runs: number])[]
): string[] {
  const coverage = {
    points: points.map(([kind, line]) => ({
      kind,
      line,
      file: 'example.com/lib/a.go',
      path: '../lib/a.go',
      text: 'f',
      owner: 0,
    })),
    counts: { runs: points.map(([, , runs]) => runs), byOthers: [] },
  };
  return lcovOf(coverage, (path) => path === '../lib/a.go').match(/^(?:SF|BRDA|DA):.*/gm) ?? [];
}

it('has the real path of a library, and its blocks as lines', () => {
  expect(recordsOf(['function', 1, 3], ['true', 2, 0], ['case', 3, 2])).toEqual([
    'SF:../lib/a.go',
    'DA:1,3',
    'DA:2,0',
    'DA:3,2',
  ]);
});

it('has a block for each condition of a line, and no operands or boundaries', () => {
  const records = recordsOf(
    ['function', 1, 3],
    ['true', 1, 0],
    ['false', 1, 3],
    ['equal', 1, 1],
    ['true', 1, 0],
    ['false', 1, 0],
    ['operand-true', 2, 1],
  );

  expect(records.slice(1)).toEqual([
    'BRDA:1,0,0,0',
    'BRDA:1,0,1,3',
    'BRDA:1,1,0,-',
    'BRDA:1,1,1,-',
    'DA:1,3',
  ]);
});

it('has no branches on a line that has run without evaluating any', () => {
  expect(recordsOf(['function', 1, 3], ['true', 1, 0], ['false', 1, 0]).slice(1)).toEqual(['DA:1,3']);
});
