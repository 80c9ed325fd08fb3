import { SingleBar } from 'cli-progress';
import { duration, fitLine, formatLeft } from '../../reports/index.ts';
import { NO_METER } from '../../runner/host/progress.ts';
import type { Meter } from '../../runner/host/progress.ts';
import type { RunPosition } from '../../runner/host/slices.ts';
import type { CommandHost } from '../command-host.ts';
import type { ShowOptions } from '../options/command-request.ts';
import { barOptions, barStream, statusWidth } from './progress.ts';

/** Most runs end before a progress bar is of use. */
const TIMEOUT_MS = 1_000;

/** A bar on the terminal that stderr is, with the time left. A run that is made again begins anew. */
export function runProgress(
  what: string,
  options: Pick<ShowOptions, 'quiet'>,
  host: CommandHost,
): Meter<RunPosition> {
  const stream = barStream(options, host);
  if (stream === null) return NO_METER;
  let bar: SingleBar | null = null;
  let start = host.clock();
  let before = 0;
  return {
    update({ now, share = 0 }) {
      // Before its first event, a trace may be read for long.
      if (before === 0 || share < before) start = host.clock();
      before = share;
      const elapsedMs = host.clock() - start;
      if (share > 0 && elapsedMs >= TIMEOUT_MS) {
        const status = fitLine(
          [
            { text: what, rank: 1 },
            { text: `${duration(now / 1000)} of virtual time`, rank: 2 },
            { text: formatLeft((elapsedMs * (1 - share)) / share), rank: 0 },
          ],
          statusWidth(stream),
        );
        if (bar === null) {
          bar = new SingleBar(barOptions(stream));
          bar.start(100, share * 100, { status });
        } else bar.update(Math.min(100, share * 100), { status });
      }
    },
    end: () => {
      bar?.stop();
      bar = null;
    },
  };
}
