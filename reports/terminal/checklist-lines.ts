import type { Checklist, ChecklistRow } from '../checklist/checklist.ts';
import { counted } from '../../format/words/number-format.ts';
import { TERMINAL_WIDTH, wrapped } from './columns.ts';
import type { Paint } from './paint.ts';

type Line = readonly [status: ChecklistRow['status'], title: string, text: string];

/** A longer title does not widen the column of titles. */
const MAX_TITLE_WIDTH = 40;

/** The checklist, a line for each row: `✓ single leader  9 elections, never two leaders`. */
export function checklistLines({ rows, others: { held, notExercised } }: Checklist, paint: Paint): string[] {
  const more = rows.length === 0 ? '' : 'more ';
  const properties = (n: number): string => counted(n, `${more}property`, `${more}properties`);
  const lines: readonly Line[] = [
    ...rows.map((row): Line => [row.status, row.title, textOf(row)]),
    ...(held === 0 ? [] : [['held', properties(held), '(--verbose)'] as const]),
    ...(notExercised === 0 ? [] : [['not-exercised', properties(notExercised), 'not exercised'] as const]),
  ];
  const width = Math.max(0, ...lines.map(([, title]) => title.length).filter((n) => n <= MAX_TITLE_WIDTH));
  const marks = { held: paint.green('✓'), violated: paint.red('✗'), 'not-exercised': paint.yellow('–') };
  return lines.flatMap(([status, title, text]) => {
    const head = `  ${marks[status]} ${title.padEnd(width)}`;
    const indent = ' '.repeat(4 + width + 2);
    const [first = '', ...rest] = wrapped(text, TERMINAL_WIDTH - indent.length);
    const fits = 4 + title.length + 2 + first.length <= TERMINAL_WIDTH;
    return [
      ...(fits ? [`${head}  ${first}`] : [head, `${indent}${first}`]),
      ...rest.map((line) => `${indent}${line}`),
    ];
  });
}

function textOf({ title, status, figure, violations }: ChecklistRow): string {
  if (status === 'held') return figure;
  if (status === 'not-exercised') return 'not exercised';
  const runs = counted(
    violations.reduce((sum, each) => sum + each.runs, 0),
    'run',
  );
  const [first, ...others] = violations.map(({ property }) => property);
  if (first === undefined || first === title) return `violated in ${runs}`;
  return `violated in ${runs}: ${first}${others.length === 0 ? '' : ` and ${others.length} more`}`;
}
