import { SingleBar } from 'cli-progress';
import { count } from '../../sim/format/text/number-format.ts';
import { fitLine } from '../../reports/text/fitted-line.ts';
import { formatLeft } from '../../reports/text/time-left.ts';
import type { Meter, SearchState } from '../../runner/host/progress.ts';
import type { CommandHost } from '../command-host.ts';
import type { ShowOptions } from '../options/command-request.ts';
import { barOptions, statusWidth } from './progress.ts';

/** The delay before the bar appears, and the interval between lines when there is no terminal. */
const [SHOW_AFTER_MS, LINE_MS] = [1_000, 30_000];

/** Shows how far a search has come: a bar on a terminal, else a line now and then. */
export function searchProgress(
  forMs: number,
  { quiet, json }: Pick<ShowOptions, 'quiet' | 'json'>,
  { stderr, environment }: CommandHost,
): Meter<SearchState> {
  const stream = stderr.isTerminal && environment['TERM'] !== 'dumb' ? stderr.stream : null;
  let bar: SingleBar | null = null;
  let printedAt = 0;
  return {
    update({ states, depth, walks, elapsedMs }) {
      const isDue = stream === null ? !json && elapsedMs - printedAt >= LINE_MS : elapsedMs >= SHOW_AFTER_MS;
      if (quiet || !isDue) return;
      printedAt = elapsedMs;
      const texts = [
        `depth ${depth}`,
        `${count(states)} states`,
        `${count(walks)} walks`,
        `at most ${formatLeft(forMs - elapsedMs)}`,
      ];
      const status = fitLine(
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
