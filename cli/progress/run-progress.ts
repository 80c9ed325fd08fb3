import { duration } from '../../sim/format/text/number-format.ts';
import { fitLine } from '../../reports/text/fitted-line.ts';
import { formatLeft } from '../../reports/text/time-left.ts';
import { NO_METER } from '../../runner/host/progress.ts';
import type { Meter } from '../../runner/host/progress.ts';
import type { RunPosition } from '../../runner/host/slices.ts';
import type { CommandHost } from '../command-host.ts';
import type { ShowOptions } from '../options/command-request.ts';
import { barStream, progressBar, statusWidth } from './progress.ts';

/** The delay before the bar appears, because most runs end sooner. */
const SHOW_AFTER_MS = 1_000;

/** Returns the progress bar of a single run, with the time left. It restarts when the run is repeated. */
export function runProgress(
  what: string,
  options: Pick<ShowOptions, 'quiet'>,
  host: CommandHost,
): Meter<RunPosition> {
  const stream = barStream(options, host);
  if (stream === null) return NO_METER;
  const bar = progressBar(stream);
  let start = host.clock();
  let before = 0;
  return {
    update({ now, share = 0, waitingFor }) {
      // Reading a trace can take long before the first event, so start the clock only then.
      if (before === 0 || share < before) start = host.clock();
      before = share;
      const elapsedMs = host.clock() - start;
      if (share > 0 && elapsedMs >= SHOW_AFTER_MS) {
        const rest =
          waitingFor === undefined
            ? formatLeft((elapsedMs * (1 - share)) / share)
            : `waits for ${waitingFor}`;
        const status = fitLine(
          [
            { text: what, rank: 1 },
            { text: `${duration(now / 1000)} of virtual time`, rank: 2 },
            { text: rest, rank: 0 },
          ],
          statusWidth(stream),
        );
        bar.show(share, status);
      }
    },
    end: bar.end,
  };
}
