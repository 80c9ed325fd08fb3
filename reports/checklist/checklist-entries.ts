import { formatCount } from '../../sim/format/text/number-format.ts';
import type { Checklist, ChecklistRow } from './checklist.ts';

/** A line of a checklist, as the terminal and the HTML reports show it. */
export interface ChecklistEntry {
  readonly status: ChecklistRow['status'];
  readonly title: string;
  readonly text: string;
}

/** The symbol in front of a checklist entry, by status. */
export const STATUS_MARKS = { held: '✓', violated: '✗', 'not-exercised': '–' } as const;

/**
 * Returns the rows of a checklist, followed by the counts of the other properties. `hint` is shown beside the
 * count of those that held.
 */
export function checklistEntries(
  { rows, others: { held, notExercised } }: Checklist,
  hint: string,
): readonly ChecklistEntry[] {
  const more = rows.length === 0 ? '' : 'more ';
  const others = (n: number, status: ChecklistEntry['status'], text: string): ChecklistEntry[] =>
    n === 0 ? [] : [{ status, title: formatCount(n, `${more}property`, `${more}properties`), text }];
  return [
    ...rows.map((row) => ({ status: row.status, title: row.title, text: textOf(row) })),
    ...others(held, 'held', hint),
    ...others(notExercised, 'not-exercised', 'not exercised: the situation did not arise'),
  ];
}

function textOf({ title, status, figure, violations }: ChecklistRow): string {
  if (status === 'held') return figure;
  if (status === 'not-exercised') return 'not exercised';
  const runs = formatCount(
    violations.reduce((sum, each) => sum + each.runs, 0),
    'run',
  );
  const [first, ...others] = violations.map(({ property }) => property);
  if (first === undefined || first === title) return `violated in ${runs}`;
  return `violated in ${runs}: ${first}${others.length === 0 ? '' : ` and ${others.length} more`}`;
}
