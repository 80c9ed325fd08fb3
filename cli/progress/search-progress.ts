import { count } from '../../sim/format/text/number-format.ts';
import { fitLine } from '../../reports/text/fitted-line.ts';
import { formatLeft } from '../../reports/text/time-left.ts';
import type { Meter, SearchState } from '../../runner/host/progress.ts';
import type { CommandHost } from '../command-host.ts';
import type { ShowOptions } from '../options/command-request.ts';
import { barStream, progressBar, statusWidth } from './progress.ts';

/** The delay before the bar appears, and the interval between lines when there is no terminal. */
const [SHOW_AFTER_MS, LINE_MS] = [1_000, 30_000];

/** Shows how far a search has come: a bar on a terminal, else a line now and then. */
export function searchProgress(
  forMs: number,
  { quiet, json }: Pick<ShowOptions, 'quiet' | 'json'>,
  host: CommandHost,
): Meter<SearchState> {
  const stream = barStream({ quiet }, host);
  const bar = stream && progressBar(stream);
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
      if (bar === null) host.stderr.write(`${status}\n`);
      else bar.show(elapsedMs / forMs, status);
    },
    end: () => bar?.end(),
  };
}
