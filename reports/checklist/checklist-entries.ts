import { count, formatCount } from '../../sim/format/text/number-format.ts';
import type { Checklist, ChecklistRow } from './checklist.ts';
import { inlineText } from '../text/inline-text.ts';

/** A line of a checklist, as the terminal and the HTML reports show it. */
export interface ChecklistEntry {
  readonly status: ChecklistRow['status'];
  readonly title: string;
  readonly text: string;
  /** The measure that its figure shows. */
  readonly measure?: string;
}

/** The symbol in front of a checklist entry, by status. */
export const STATUS_MARKS = { held: '✓', violated: '✗', undecided: '?', 'not-exercised': '–' } as const;

/**
 * Returns the rows of a checklist, followed by the counts of the other properties. `hint` is shown beside the
 * count of those that held.
 */
export function checklistEntries(
  { rows, others: { held, notExercised } }: Checklist,
  hint = '',
): readonly ChecklistEntry[] {
  const more = rows.length === 0 ? '' : 'more ';
  const others = (n: number, status: ChecklistEntry['status'], text: string): ChecklistEntry[] =>
    n === 0 ? [] : [{ status, title: formatCount(n, `${more}property`, `${more}properties`), text }];
  const rest = notExercised === 0 ? '' : `, and ${count(notExercised)} not exercised`;
  return [
    ...rows.map((row) => ({
      status: row.status,
      title: inlineText(row.title),
      text: textOf(row),
      ...(row.measure !== undefined && { measure: row.measure }),
    })),
    ...(held > 0
      ? others(held, 'held', `held${rest}${hint}`)
      : others(notExercised, 'not-exercised', 'not exercised: the situation did not arise')),
  ];
}

function textOf({ title, property, status, figure, violations, supports }: ChecklistRow): string {
  if (status === 'held' || status === 'undecided') return figure;
  if (status === 'not-exercised') return figure === '' ? 'not exercised' : figure;
  const runs = formatCount(
    violations.reduce((sum, each) => sum + each.runs, 0),
    'run',
  );
  const subject = title === property ? '' : `: ${property}`;
  return [`violated in ${runs}${subject}`, ...(supports === undefined ? [] : [formatSupport(supports)])].join(
    '; ',
  );
}

/** Names the headline that a violated property supports. */
export function formatSupport(title: string): string {
  return `supports "${inlineText(title)}"`;
}
