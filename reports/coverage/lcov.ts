import type { CodeCoverage } from './code-point.ts';
import { countedPoints, isOutcome } from './counted-points.ts';
import type { CountedPoint } from './counted-points.ts';
import { grouped } from './coverage-summary.ts';

/** Formats a coverage as an LCOV tracefile. Its counts are numbers of runs, and each outcome is a branch. */
export function lcovOf(coverage: CodeCoverage): string {
  const { counted } = countedPoints(coverage);
  /** The runs of the statement or function that contains a point. */
  const statementRuns = (point: CountedPoint): number => {
    const outer = isOutcome(point) && point.within !== undefined ? counted.get(point.within) : undefined;
    return outer === undefined ? point.runs : statementRuns(outer);
  };
  return [...grouped(counted.values(), ({ file }) => file)]
    .flatMap(([file, points]) => {
      const lines = [...grouped(points, ({ line }) => line)]
        .sort(([a], [b]) => a - b)
        .map(([line, own]) => ({
          line,
          runs: Math.max(...own.map(statementRuns)),
          outcomes: own.filter(isOutcome),
        }));
      return [
        'TN:',
        `SF:${file.replace(/[\r\n]/g, '?')}`,
        ...functionRecords(points.filter(({ kind }) => kind === 'function')),
        ...lines.flatMap(({ line, runs, outcomes }) =>
          outcomes.map((outcome, at) => `BRDA:${line},0,${at},${runs === 0 ? '-' : outcome.runs}`),
        ),
        ...totalRecords('BR', points.filter(isOutcome)),
        ...lines.map(({ line, runs }) => `DA:${line},${runs}`),
        ...totalRecords('L', lines),
        'end_of_record',
      ];
    })
    .map((record) => `${record}\n`)
    .join('');
}

/** The format identifies a function by its name, so a repeated name gets a number. A comma would end the name. */
function functionRecords(functions: readonly CountedPoint[]): string[] {
  const named = [...grouped(functions, ({ text }) => text.replaceAll(',', ' '))].flatMap(([name, same]) =>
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
