import type { CodeCoverage } from './code-point.ts';
import { countedPoints, isOutcome } from './counted-points.ts';
import type { CountedPoint } from './counted-points.ts';

/** The two outcomes of an `if` or a `?:`. */
type Branch = readonly [whenTrue: CountedPoint, whenFalse: CountedPoint];

/**
 * Formats a coverage as an LCOV tracefile, whose counts are numbers of runs. It leaves out operands and boundaries, which
 * the format has no records for, and the files for which `exists` is false.
 */
export function lcovOf(coverage: CodeCoverage, exists: (path: string) => boolean): string {
  const { counted } = countedPoints(coverage);
  const branchOf = (point: CountedPoint): Branch[] => {
    const next = counted.get(point.index + 1);
    return point.kind === 'true' && next?.kind === 'false' ? [[point, next]] : [];
  };
  // Go has no probe for a condition that is false, so its `true` stands for the block, as a `case` does.
  const isBlock = (point: CountedPoint): boolean =>
    !isOutcome(point) || point.kind === 'case' || (point.kind === 'true' && branchOf(point).length === 0);
  return [...Map.groupBy(counted.values(), ({ file, path = file }) => path)]
    .filter(([path]) => exists(path))
    .flatMap(([path, points]) => {
      const lines = [...Map.groupBy(points, ({ line }) => line)]
        .sort(([a], [b]) => a - b)
        .flatMap(([line, own]) => lineOf(line, own.filter(isBlock), own.flatMap(branchOf)));
      return [
        'TN:',
        `SF:${path.replace(/[\r\n]/g, '?')}`,
        ...functionRecords(points.filter(({ kind }) => kind === 'function')),
        ...lines.flatMap(branchRecords),
        ...totalRecords(
          'BR',
          lines.flatMap(({ branches }) => branches.flat()),
        ),
        ...lines.map(({ line, runs }) => `DA:${line},${runs}`),
        ...totalRecords('L', lines),
        'end_of_record',
      ];
    })
    .map((record) => `${record}\n`)
    .join('');
}

interface Line {
  readonly line: number;
  readonly runs: number;
  readonly branches: readonly Branch[];
}

/** A line that has run must have a branch that was taken, or none at all: genhtml refuses anything else. */
function lineOf(line: number, blocks: readonly CountedPoint[], branches: readonly Branch[]): Line[] {
  if (blocks.length + branches.length === 0) return [];
  const runs = Math.max(...[...blocks, ...branches.flat()].map((point) => point.runs));
  return [{ line, runs, branches: runs === 0 || branches.some(isEvaluated) ? branches : [] }];
}

function isEvaluated(branch: Branch): boolean {
  return branch.some(({ runs }) => runs > 0);
}

function branchRecords({ line, branches }: Line): string[] {
  return branches.flatMap((branch, block) =>
    branch.map(({ runs }, at) => `BRDA:${line},${block},${at},${isEvaluated(branch) ? runs : '-'}`),
  );
}

/** The format identifies a function by its name, so a repeated name gets a number. A comma would end the name. */
function functionRecords(functions: readonly CountedPoint[]): string[] {
  const named = [...Map.groupBy(functions, ({ text }) => text.replaceAll(',', ' '))].flatMap(([name, same]) =>
    same.map(({ line, runs }, at) => ({ line, runs, name: at === 0 ? name : `${name} #${at + 1}` })),
  );
  return [
    ...named.map(({ line, name }) => `FN:${line},${name}`),
    ...named.map(({ runs, name }) => `FNDA:${runs},${name}`),
    ...totalRecords('FN', functions),
  ];
}

function totalRecords(prefix: string, items: readonly { readonly runs: number }[]): string[] {
  return [`${prefix}F:${items.length}`, `${prefix}H:${items.filter(({ runs }) => runs > 0).length}`];
}
