import type { DecodedRun } from './decoded-run.ts';

/**
 * Returns the numbers of the events that match every term of a query, ascending. A term can match the node's
 * name, the event's description or its effects.
 */
export function eventsWith(run: DecodedRun, query: string): readonly number[] {
  const terms = query.toLowerCase().split(/\s+/).filter(Boolean);
  if (terms.length === 0) return [];
  const names = run.nodes.map(({ name }) => name.toLowerCase());
  // Few texts describe many events, so each is compared once.
  const texts = run.texts.map((text) => text.toLowerCase());
  const matches = terms.map((term) => texts.map((text) => text.includes(term)));
  const found: number[] = [];
  for (let n = 1; n <= run.eventCount; n += 1) {
    const name = names[run.nodeOf[n] ?? -1] ?? '';
    const textIndexes = run.textsOf(n);
    const hasAll = terms.every(
      (term, at) => name.includes(term) || textIndexes.some((text) => matches[at]?.[text] === true),
    );
    if (hasAll) found.push(n);
  }
  return found;
}
