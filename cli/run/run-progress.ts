import { SingleBar } from 'cli-progress';
import { duration } from '../../reports/index.ts';
import { fitted } from '../output/fitted-line.ts';
import { barOptions, formatLeft, statusWidth } from '../output/progress.ts';
import type { YieldNow } from './slices.ts';
import type { Host } from '../host.ts';

/** Most runs end before a progress bar is of use. */
const TIMEOUT_MS = 1_000;

/** Shows how far a single run has come, where it takes long. */
export interface RunProgress {
  /** Does what `yieldNow` does, and brings the display up to date. */
  readonly yieldNow: YieldNow;
  /** Takes the display away. */
  readonly end: () => void;
}

/** A bar on the terminal that stderr is, with the time left. A run that is made again begins anew. */
export function runProgressOf(
  what: string,
  yieldNow: YieldNow,
  { quiet }: { readonly quiet: boolean },
  host: Host,
): RunProgress {
  const { stderr, environment } = host;
  const { stream } = stderr;
  if (!stderr.isTerminal || stream === null || quiet || environment['TERM'] === 'dumb')
    return { yieldNow, end: () => undefined };
  let bar: SingleBar | null = null;
  let start = host.clock();
  let before = 0;
  return {
    async yieldNow(reach) {
      const { now, share = 0 } = reach;
      // Before its first event, a trace may be read for long.
      if (before === 0 || share < before) start = host.clock();
      before = share;
      const elapsedMs = host.clock() - start;
      if (share > 0 && elapsedMs >= TIMEOUT_MS) {
        const status = fitted(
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
      await yieldNow(reach);
    },
    end: () => {
      bar?.stop();
      bar = null;
    },
  };
}
