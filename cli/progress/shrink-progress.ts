import { SingleBar } from 'cli-progress';
import { count, formatCount, fitLine } from '../../reports/index.ts';
import { NO_METER } from '../../runner/host/progress.ts';
import type { Meter, ShrinkState } from '../../runner/host/progress.ts';
import type { CommandHost } from '../command-host.ts';
import type { ShowOptions } from '../options/command-request.ts';
import { barOptions, barStream, statusWidth } from './progress.ts';

/** Returns the progress bar for analysing the shrunk run, measured against its time limit. */
export function explanationProgress(
  maxMs: number,
  options: Pick<ShowOptions, 'quiet'>,
  host: CommandHost,
): Meter<void> {
  const stream = barStream(options, host);
  if (stream === null) return NO_METER;
  const start = host.clock();
  const bar = new SingleBar(barOptions(stream));
  bar.start(100, 0, { status: 'explaining the smallest run' });
  return {
    update() {
      bar.update(Math.min(100, ((host.clock() - start) / Math.max(1, maxMs)) * 100));
    },
    end() {
      bar.stop();
    },
  };
}

/** Returns the progress bar for shrinking, measured against its budget. */
export function shrinkProgress(options: Pick<ShowOptions, 'quiet'>, host: CommandHost): Meter<ShrinkState> {
  const stream = barStream(options, host);
  if (stream === null) return NO_METER;
  const bar = new SingleBar(barOptions(stream));
  bar.start(100, 0, { status: 'shrinking' });
  return {
    update({ best, attempts, share }) {
      bar.update(Math.min(100, share * 100), {
        status: fitLine(
          [
            { text: best === null ? 'shrinking' : `shrunk to ${sizeOf(best)}`, rank: 1 },
            { text: `${count(attempts)} runs`, rank: 3 },
            { text: best === null ? '' : 'Ctrl-C keeps this', rank: 2 },
          ],
          statusWidth(stream),
        ),
      });
    },
    end() {
      bar.stop();
    },
  };
}

function sizeOf({ faults, nodes }: NonNullable<ShrinkState['best']>): string {
  return `${formatCount(faults, 'fault')}, ${formatCount(nodes, 'node')}`;
}
