import { SingleBar } from 'cli-progress';
import { count, formatCount, duration, fitLine } from '../../reports/index.ts';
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

/** Returns the progress bar for shrinking, measured against its time limit. */
export function shrinkProgress(
  shrinkMs: number,
  options: Pick<ShowOptions, 'quiet'>,
  host: CommandHost,
): Meter<ShrinkState> {
  const stream = barStream(options, host);
  if (stream === null) return NO_METER;
  const bar = new SingleBar(barOptions(stream));
  bar.start(100, 0, { status: `shrinking, at most ${duration(shrinkMs)} left` });
  return {
    update({ best, attempts, elapsedMs }) {
      const left = duration(Math.max(0, Math.round((shrinkMs - elapsedMs) / 1000) * 1000));
      bar.update(Math.min(100, (elapsedMs / shrinkMs) * 100), {
        status: fitLine(
          [
            { text: best === null ? 'shrinking' : `shrunk to ${sizeOf(best)}`, rank: 1 },
            { text: `${count(attempts)} runs`, rank: 3 },
            { text: `at most ${left} left`, short: `${left} left`, rank: 0 },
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
