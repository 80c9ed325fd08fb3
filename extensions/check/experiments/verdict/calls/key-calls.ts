import type { Call } from '../../lab/actor.ts';

/** The rows that the calls of a finding and their remarks may take, so that the finding fits on 24 lines. */
export const MAX_CALL_ROWS = 10;

/** The number of remarkable calls that come before all others. A race may have dozens of stale reads. */
const MAX_ANCHORS = 2;

const wordsIn = (text: string): ReadonlySet<string> =>
  new Set(text.toLowerCase().match(/[\p{L}\d_][\p{L}\d_:-]*/gu));

/**
 * Selects the calls that explain a finding on one screen. It starts with the fault or the stale read, and adds the
 * calls that share the rarest words, such as a key, with those and with the description of the wrong `state`.
 * One write of each request to each of the `differing` tables is selected even if there is no room for it.
 */
export function keyCalls(
  calls: readonly Call[],
  hasRemark: (call: Call) => boolean,
  state: string,
  differing: readonly string[],
): ReadonlySet<Call> {
  const rowsOf = (call: Call): number => (hasRemark(call) ? 2 : 1);
  if (calls.reduce((rows, call) => rows + rowsOf(call), 0) <= MAX_CALL_ROWS) return new Set(calls);

  const entries = calls.map((call) => ({ call, words: wordsIn(call.text) }));
  const counts = new Map<string, number>();
  for (const { words } of entries) for (const word of words) counts.set(word, (counts.get(word) ?? 0) + 1);
  const relatedTo = (text: string): readonly Call[] => {
    const wanted = wordsIn(text);
    const shared = [...counts].filter(([word]) => wanted.has(word));
    return entries
      .map(({ call, words }) => ({
        call,
        score: shared.reduce((sum, [word, count]) => sum + (words.has(word) ? 1 / count : 0), 0),
      }))
      .sort((a, b) => b.score - a.score)
      .map(({ call }) => call);
  };
  const faults = calls.filter(({ fault }) => fault !== null);
  const anchors = [...new Set([...faults, ...relatedTo(state).filter(hasRemark)])].slice(0, MAX_ANCHORS);
  const related = relatedTo([state, ...anchors.map(({ text }) => text)].join(' '));
  const bestWritesTo = (table: string | null): readonly Call[] =>
    (['A', 'B'] as const).flatMap(
      (name) =>
        related.find(({ by, writes }) => by === name && writes.some((each) => each === (table ?? each))) ??
        [],
    );
  const required = new Set([...anchors, ...differing.flatMap((table) => bestWritesTo(table))]);
  // Further writes to those tables, such as a delete before an insert, come next. A loop counts once.
  const furtherWrites = related.filter(
    (call) =>
      call.writes.some((table) => differing.includes(table)) &&
      call === related.find(({ by, shape }) => by === call.by && shape === call.shape),
  );

  const selected = new Set<Call>();
  const texts = new Set<string>();
  // One row says how many calls are left out.
  let rows = 1;
  for (const call of new Set([...required, ...furtherWrites, ...bestWritesTo(null), ...related])) {
    const text = `${call.by} ${call.text}`;
    if (texts.has(text) || (!required.has(call) && rows + rowsOf(call) > MAX_CALL_ROWS)) continue;
    rows += rowsOf(call);
    texts.add(text);
    selected.add(call);
  }
  return selected;
}
