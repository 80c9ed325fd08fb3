import type { Excerpt } from './history-syntax-error.ts';
import { HistorySyntaxError } from './history-syntax-error.ts';

/** The max depth of brackets. Converting and comparing deeper values would overflow the stack. */
const MAX_DEPTH = 1000;

/** @throws {HistorySyntaxError} if the values of an EDN or JSON text are nested too deeply */
export function expectShallow(excerpt: Excerpt): void {
  if (excerpt.text.length <= MAX_DEPTH) return;
  let depth = 0;
  for (const [token] of excerpt.text.matchAll(/"(?:[^"\\]|\\[^])*"|;.*|\\.|[()[\]{}]/g)) {
    depth += '([{'.includes(token) ? 1 : ')]}'.includes(token) ? -1 : 0;
    if (depth > MAX_DEPTH)
      throw new HistorySyntaxError(excerpt, 'values nested too deeply', `at most ${MAX_DEPTH} levels`);
  }
}
