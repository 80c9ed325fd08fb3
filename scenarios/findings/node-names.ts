import { formatList } from '../../sim/format/text/enumeration.ts';
import { count } from '../../sim/format/text/number-format.ts';

/** The maximum number of nodes that are named individually. */
const MAX_NAMED = 3;

/**
 * Formats any number of node names briefly: `client1 and client3`, `client1 to client4`, `a, b, c and 2
 * more`.
 */
export function formatNames(names: readonly string[]): string {
  if (names.length <= MAX_NAMED) return formatList(names);
  const [first = '', last = ''] = [names[0], names.at(-1)];
  if (areNumbered(names)) return `${first} to ${last}`;
  return formatList([...names.slice(0, MAX_NAMED), `${count(names.length - MAX_NAMED)} more`]);
}

/** Whether the names are numbered consecutively. */
function areNumbered(names: readonly string[]): boolean {
  const [, stem = '', from = ''] = /^(.*?)(\d+)$/.exec(names[0] ?? '') ?? [];
  return from !== '' && names.every((name, i) => name === `${stem}${Number(from) + i}`);
}
