import { formatList } from '../../sim/format/text/enumeration.ts';
import { count } from '../../sim/format/text/number-format.ts';

/** So many are named one by one. */
const NAMED = 3;

/** The names of nodes in order, however many: `client1 and client3`, `client1 to client4`, `a, b, c and 2 more`. */
export function formatNames(names: readonly string[]): string {
  if (names.length <= NAMED) return formatList(names);
  const [first = '', last = ''] = [names[0], names.at(-1)];
  if (areNumbered(names)) return `${first} to ${last}`;
  return formatList([...names.slice(0, NAMED), `${count(names.length - NAMED)} more`]);
}

/** Whether each name has the number after that of the one before. */
function areNumbered(names: readonly string[]): boolean {
  const [, stem = '', from = ''] = /^(.*?)(\d+)$/.exec(names[0] ?? '') ?? [];
  return from !== '' && names.every((name, i) => name === `${stem}${Number(from) + i}`);
}
