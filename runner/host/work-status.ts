import { formatCount, duration, formatApproximate } from '../../sim/format/text/number-format.ts';
import { fitLine } from '../../reports/text/fitted-line.ts';
import { formatLeft } from '../../reports/text/time-left.ts';
import { formatStates } from '../../reports/campaign/campaign-coverage.ts';
import type { WorkDone, WorkPlan } from './progress.ts';

/** How much of the work is done, from 0 to 1, by whichever bound comes first. */
export function shareDone(work: {
  readonly done: number;
  readonly elapsedMs: number;
  readonly total: number | null;
  readonly forMs: number | null;
}): number {
  const { done, elapsedMs, total, forMs } = work;
  return Math.min(1, Math.max(total === null ? 0 : done / total, forMs === null ? 0 : elapsedMs / forMs));
}

/** The maximum number of failed properties that the progress bar names. */
const PROPERTIES_NAMED = 2;

/** The part of a plan that the status line shows. */
export type WorkLabels = Omit<WorkPlan, 'forMs'>;

/**
 * Formats the status line of an operation: its progress, rate, failures and remaining time, and for a
 * campaign its virtual time and coverage. The least important parts are omitted to fit `width`.
 */
export function workStatus(work: WorkDone, share: number, labels: WorkLabels, width = Infinity): string {
  const { done, failures, elapsedMs, workers, virtualMs = 0, failuresBy = [], statesSeen } = work;
  const { total, what, atMost } = labels;
  const failed = failures === 0 ? 'no failures' : failures === 1 ? '1 failure' : `${failures} failures`;
  const left = share > 0 ? formatLeft((elapsedMs * (1 - share)) / share) : '';
  // The count is only of use while some are missing, and the reader may have declared none of them.
  const seen =
    statesSeen === undefined || statesSeen.states === statesSeen.seen ? '' : formatStates(statesSeen);
  return fitLine(
    [
      { text: total === null ? `${done} ${what}` : `${done} of ${total} ${what}`, rank: 1 },
      { text: `${formatApproximate(done / Math.max(elapsedMs / 1000, 0.001))}/s`, rank: 4 },
      { text: workers === undefined ? '' : formatCount(workers, 'worker'), rank: 3 },
      { text: virtualMs > 0 ? `${duration(virtualMs)} of virtual time` : '', rank: 5 },
      { text: `${failed}${formatFailedProperties(failuresBy)}`, short: failed, rank: 2 },
      { text: seen, rank: 3 },
      { text: left === '' || !atMost ? left : `at most ${left}`, short: left, rank: 0 },
    ],
    width,
  );
}

function formatFailedProperties(
  failuresBy: readonly (readonly [property: string, failures: number])[],
): string {
  if (failuresBy.length === 0) return '';
  const shown = failuresBy.slice(0, PROPERTIES_NAMED).map(([property, times]) => `${property} ${times}`);
  const more = failuresBy.length - shown.length;
  return ` (${[...shown, ...(more === 0 ? [] : [`${more} more`])].join(', ')})`;
}
