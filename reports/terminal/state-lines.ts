import type { NodeFieldList } from '../failure/chain-steps.ts';
import { formatFieldChange } from '../failure/subsystem-history.ts';
import type { FieldChange } from '../failure/subsystem-history.ts';
import { wrapHanging } from './columns.ts';
import type { Paint } from './paint.ts';
import { SUMMARY_WIDTH, summaryFacts } from './summary-facts.ts';

const CHANGE_MARK = '· ';

/** The heading of the states of the nodes involved in a violation. */
export const STATES_TITLE = 'State at the violation';

/** The fields that a step changed: one to a line, or as many as fit. */
export function changeLines(changes: readonly FieldChange[], width: number, isPacked: boolean): string[] {
  const items = changes.map((change) => `${CHANGE_MARK}${formatFieldChange(change)}`);
  return isPacked ? packItems(items, ' ', width) : items.flatMap((item) => wrapHanging(item, width));
}

/** The state of the nodes involved in a violation. It starts with an empty line. */
export function stateLines(states: readonly NodeFieldList[], paint: Paint): string[] {
  if (states.length === 0) return [];
  const rows = states.map(
    (state) => [state.node, packItems(formatFields(state), '; ', SUMMARY_WIDTH)] as const,
  );
  return ['', `  ${paint.bold(STATES_TITLE)}`, ...summaryFacts(rows, paint.dim)];
}

/** Formats each field of a node's state as `name: value`. */
export function formatFields({ fields, details }: NodeFieldList): string[] {
  return Object.entries({ ...fields, ...details }).map(([name, value]) => `${name}: ${value}`);
}

/** Puts as many items on each line as fit, and splits only an item that is wider than a line. */
function packItems(items: readonly string[], separator: string, width: number): string[] {
  const lines: string[] = [];
  for (const item of items) {
    const joined = `${lines.at(-1) ?? ''}${separator}${item}`;
    if (lines.length > 0 && joined.length <= width) lines[lines.length - 1] = joined;
    else lines.push(...wrapHanging(item, width));
  }
  return lines;
}
