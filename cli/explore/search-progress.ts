import { SingleBar } from 'cli-progress';
import { count } from '../../reports/index.ts';
import type { SearchProgress } from '../../sim/index.ts';
import type { Host } from '../host.ts';
import { fitted } from '../output/fitted-line.ts';
import { barOptions, formatLeft, statusWidth } from '../output/progress.ts';

/** When the bar appears, and how often a line is written where there is no terminal. */
const [TIMEOUT_MS, LINE_MS] = [1_000, 30_000];

/** Shows how far a search has come: a bar on a terminal, else a line now and then. */
export function searchProgressOf(
  { quiet, json, forMs }: { readonly quiet: boolean; readonly json: boolean; readonly forMs: number },
  { stderr, environment }: Host,
): { readonly update: (progress: SearchProgress, elapsedMs: number) => void; readonly end: () => void } {
  const stream = stderr.isTerminal && environment['TERM'] !== 'dumb' ? stderr.stream : null;
  let bar: SingleBar | null = null;
  let toldAt = 0;
  return {
    update({ states, depth, walks }, elapsedMs) {
      const isDue = stream === null ? !json && elapsedMs - toldAt >= LINE_MS : elapsedMs >= TIMEOUT_MS;
      if (quiet || !isDue) return;
      toldAt = elapsedMs;
      const texts = [
        `depth ${depth}`,
        `${count(states)} states`,
        `${count(walks)} walks`,
        `at most ${formatLeft(forMs - elapsedMs)}`,
      ];
      const status = fitted(
        texts.map((text, rank) => ({ text, rank })),
        stream === null ? Infinity : statusWidth(stream),
      );
      if (stream === null) return stderr.write(`${status}\n`);
      if (bar === null) (bar = new SingleBar(barOptions(stream))).start(100, 0, { status });
      bar.update(Math.min(100, (100 * elapsedMs) / forMs), { status });
    },
    end: () => bar?.stop(),
  };
}
