import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import { LIMITED_STATISTICS, isTime } from '../../checks/service/measure-objectives.ts';
import { entriesAsWritten } from '../../primitives/values/as-written.ts';
import type { SystemParts } from './system-definition.ts';

/** A number of microseconds that is implausibly small for its option. */
export interface BareDuration {
  /** The option's path, such as `objectives.p99`. */
  readonly option: string;
  readonly micros: Micros;
}

/** No response and no recovery is required to be this quick, so such a number was meant in another unit. */
const MIN_OBJECTIVE = 10 * MILLISECOND;

/** Returns the implausible numbers among the durations of a valid definition. */
export function bareDurationsIn(parts: SystemParts): readonly BareDuration[] {
  const { measures = {}, ...objectives } = parts.objectives ?? {};
  return [
    ...(['duration', 'recovery'] as const).flatMap((option) => below(SECOND, option, parts[option])),
    ...(['outage', 'recovery', 'p50', 'p95', 'p99'] as const).flatMap((key) =>
      below(MIN_OBJECTIVE, `objectives.${key}`, objectives[key]),
    ),
    ...entriesAsWritten(measures).flatMap(([name, limits]) =>
      LIMITED_STATISTICS.filter((statistic) => name.endsWith('Ms') && isTime(name, statistic)).flatMap(
        (statistic) => below(MIN_OBJECTIVE, `objectives.measures.${name}.${statistic}`, limits[statistic]),
      ),
    ),
  ];
}

function below(limit: Micros, option: string, value: unknown): readonly BareDuration[] {
  // 0 and 1 are the usual ways to ask for no such time.
  return typeof value === 'number' && value > 1 && value < limit ? [{ option, micros: value }] : [];
}
