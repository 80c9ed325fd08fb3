import type { NodeFieldList } from '../failure/chain-steps.ts';
import { formatFieldChange } from '../failure/subsystem-history.ts';
import type { FieldChange } from '../failure/subsystem-history.ts';
import { wrapped } from './columns.ts';
import type { Paint } from './paint.ts';
import { SUMMARY_WIDTH, summaryFacts } from './summary-facts.ts';

const CHANGE_MARK = '· ';

/** The fields that a step changed, one to a line. */
export function changeLines(changes: readonly FieldChange[], width: number): string[] {
  return changes.flatMap((change) =>
    wrapped(formatFieldChange(change), width - CHANGE_MARK.length).map(
      (line, at) => `${at === 0 ? CHANGE_MARK : ' '.repeat(CHANGE_MARK.length)}${line}`,
    ),
  );
}

/** The state of the nodes involved in a violation. It starts with an empty line. */
export function stateLines(states: readonly NodeFieldList[], paint: Paint): string[] {
  if (states.length === 0) return [];
  const rows = states.map(({ node, fields }) => {
    const items = Object.entries(fields).map(([name, value]) => `${name}: ${value}`);
    return [node, packItems(items)] as const;
  });
  return ['', `  ${paint.bold('State at the violation')}`, ...summaryFacts(rows, paint.dim)];
}

/** Puts as many items on each line as fit, and splits only an item that is wider than a line. */
function packItems(items: readonly string[]): string[] {
  const lines: string[] = [];
  for (const item of items) {
    const joined = `${lines.at(-1) ?? ''}; ${item}`;
    if (lines.length > 0 && joined.length <= SUMMARY_WIDTH) lines[lines.length - 1] = joined;
    else lines.push(...wrapped(item, SUMMARY_WIDTH));
  }
  return lines;
}
