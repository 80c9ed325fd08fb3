import { formatList } from '../../../sim/format/text/enumeration.ts';
import { count } from '../../../sim/format/text/number-format.ts';
import type { View } from '../../properties/cluster.ts';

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

/** Replaces the ids in a controller's own text, such as `the join of node 3`, by the names that reports use. */
export function withNodeNames(text: string, view: Pick<View, 'name' | 'nodeCount'>): string {
  return text.replace(/\b(?:node|member|(id)) (\d+)\b/g, (whole, id: string | undefined, digits: string) => {
    if (Number(digits) >= view.nodeCount) return whole;
    return id === undefined ? view.name(Number(digits)) : `the id of ${view.name(Number(digits))}`;
  });
}
