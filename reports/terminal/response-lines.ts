import { isShare } from '../../sim/index.ts';
import type { Measure } from '../../sim/index.ts';
import { ENDED_CLIENT, NOT_MADE, RESPONSE_MEASURE_PREFIX } from '../../sim/format/text/measure-name.ts';
import { count } from '../../sim/format/text/number-format.ts';
import { wrapAtCommas } from './columns.ts';
import { SUMMARY_WIDTH } from './summary-facts.ts';

/** The labels of the kinds whose names, which are part of the JSON output, do not explain themselves. */
const LABELS: ReadonlyMap<string, string> = new Map([
  [NOT_MADE, 'skipped without being sent'],
  [ENDED_CLIENT, 'interrupted by the end of the program'],
]);

/**
 * Formats the counts of responses by status, the most frequent first. If every response is a 404, a passing run proves little.
 */
export function responseLines(measures: Readonly<Record<string, Measure>>): string[] {
  const kinds = Object.keys(measures)
    .sort()
    .flatMap((name) => {
      const measure = measures[name];
      if (measure === undefined || !isShare(measure) || !name.startsWith(RESPONSE_MEASURE_PREFIX)) return [];
      return [{ kind: name.slice(RESPONSE_MEASURE_PREFIX.length), times: measure.n }];
    })
    .sort((a, b) => Number(a.kind === NOT_MADE) - Number(b.kind === NOT_MADE) || b.times - a.times);
  const counts = kinds.map(({ kind, times }) => `${count(times)} × ${LABELS.get(kind) ?? kind}`);
  return kinds.length === 0 ? [] : wrapAtCommas(counts.join(', '), SUMMARY_WIDTH);
}
