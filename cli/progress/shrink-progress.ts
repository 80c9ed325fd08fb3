import { count, formatCount, moment } from '../../sim/format/text/number-format.ts';
import { formatFault } from '../../sim/format/text/fault.ts';
import { fitLine } from '../../reports/text/fitted-line.ts';
import { NO_METER } from '../../runner/host/progress.ts';
import type { Meter, ShrinkState } from '../../runner/host/progress.ts';
import type { CommandHost } from '../command-host.ts';
import type { ShowOptions } from '../options/command-request.ts';
import { barStream, progressBar, statusWidth } from './progress.ts';

/** Returns the progress bar for analysing the shrunk run, measured against its time limit. */
export function explanationProgress(
  maxMs: number,
  options: Pick<ShowOptions, 'quiet'>,
  host: CommandHost,
): Meter<void> {
  const stream = barStream(options, host);
  if (stream === null) return NO_METER;
  const start = host.clock();
  const bar = progressBar(stream);
  const update = (): void =>
    bar.show((host.clock() - start) / Math.max(1, maxMs), 'explaining the smallest run');
  update();
  return { update, end: bar.end };
}

/** A run with at most this many faults is small enough to be listed while the search continues. */
const FEW_FAULTS = 5;

/** A search that ends sooner than this shows only its result. */
const PREVIEW_AFTER_MS = 3000;

/**
 * Returns the progress bar for shrinking, measured against its budget. Above the bar, it lists the first small run once, so
 * that the user can start to read, or stop the search.
 */
export function shrinkProgress(options: Pick<ShowOptions, 'quiet'>, host: CommandHost): Meter<ShrinkState> {
  const stream = barStream(options, host);
  if (stream === null) return NO_METER;
  const bar = progressBar(stream);
  bar.show(0, 'shrinking');
  const start = host.clock();
  let isPreviewed = false;
  return {
    update({ best, attempts, share }) {
      const status = fitLine(
        [
          { text: best === null ? 'shrinking' : `shrunk to ${sizeOf(best)}`, rank: 1 },
          { text: `${count(attempts)} runs`, rank: 3 },
          { text: best === null ? '' : 'Ctrl-C keeps this', rank: 2 },
        ],
        statusWidth(stream),
      );
      const isSmall = best !== null && best.plan.faults.length <= FEW_FAULTS;
      if (isSmall && !isPreviewed && host.clock() - start >= PREVIEW_AFTER_MS) {
        isPreviewed = true;
        bar.end();
        stream.write(`${previewOf(best).join('\n')}\n\n`);
      }
      bar.show(share, status);
    },
    end: bar.end,
  };
}

type FailingRun = NonNullable<ShrinkState['best']>;

function sizeOf({ plan, nodes }: FailingRun): string {
  return `${formatCount(plan.faults.length, 'fault')}, ${formatCount(nodes, 'node')}`;
}

/** Lists the planned faults of a run up to its violation, and the violation. */
function previewOf(run: FailingRun): string[] {
  const { plan, violation } = run;
  const isReached = ({ at }: { readonly at: number }): boolean => at <= violation.atMicros;
  const faults = plan.faults.filter(isReached).map(({ at, after, fault }) => {
    const waits = after === undefined ? '' : `after the state '${after.state}': `;
    return `  ${moment(at)}  ${waits}${formatFault(fault)}`;
  });
  const requests = formatCount(plan.requests.filter(isReached).length, 'request');
  return [
    `Smallest failure so far, with ${sizeOf(run)} and ${requests}:`,
    ...faults,
    `  ${moment(violation.atMicros)}  ${violation.property} is violated: ${violation.message}`,
  ];
}
