import { STATUS_MARKS, checklistEntries } from '../checklist/checklist-entries.ts';
import type { Checklist, ChecklistRow } from '../checklist/checklist.ts';
import { TERMINAL_WIDTH, wrapped } from './columns.ts';
import type { Ink, Paint } from './paint.ts';

/** The maximum width of the checklist's title column. A longer title overflows it. */
const MAX_TITLE_WIDTH = 40;

/** The checklist, a line for each row: `✓ single leader  9 leaders elected, never two in one term`. */
export function checklistLines(checklist: Checklist, paint: Paint): string[] {
  const entries = checklistEntries(checklist, ' (see --verbose)');
  const width = Math.max(0, ...entries.map(({ title }) => title.length).filter((n) => n <= MAX_TITLE_WIDTH));
  return entries.flatMap(({ status, title, text }) => {
    const head = `  ${statusInk(status, paint)(STATUS_MARKS[status])} ${title.padEnd(width)}`;
    const indent = ' '.repeat(4 + width + 2);
    const room = TERMINAL_WIDTH - indent.length;
    const clauses = text.length <= room ? [text] : text.split(/(?<=;) /);
    const [first = '', ...rest] = clauses.flatMap((clause) => wrapped(clause, room));
    const fits = 4 + title.length + 2 + first.length <= TERMINAL_WIDTH;
    return [
      ...(fits ? [`${head}  ${first}`] : [head, `${indent}${first}`]),
      ...rest.map((line) => `${indent}${line}`),
    ];
  });
}

/** The colour of a status. */
export function statusInk(status: ChecklistRow['status'], paint: Paint): Ink {
  if (status === 'held') return paint.green;
  return status === 'violated' ? paint.red : paint.yellow;
}
