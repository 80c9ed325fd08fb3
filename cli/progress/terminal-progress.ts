import type { ProgressListener } from '../../runner/host/progress.ts';
import type { CommandHost } from '../command-host.ts';
import type { Printer } from '../output/printer.ts';
import { workProgress } from './progress.ts';
import { runProgress } from './run-progress.ts';
import { searchProgress } from './search-progress.ts';
import { explanationProgress, shrinkProgress } from './shrink-progress.ts';
import { warningsTo } from './warnings.ts';

/** Shows the runner's progress: notes with the result, and bars or occasional lines on stderr. */
export function terminalProgress(show: Printer, host: CommandHost): ProgressListener {
  const toStderr = (line: string): void => warningsTo(host.stderr).warning(line);
  return {
    notes: (lines) => show.notes(lines),
    status(line) {
      if (!show.quiet) toStderr(line);
    },
    warning: toStderr,
    seedDrawn: (seed) => show.aside(`seed ${seed} (random)`),
    shrinkingFailure(seed, property) {
      // Without a progress bar, it would look as if nothing happened.
      if (!host.stderr.isTerminal && !show.quiet && !show.json)
        toStderr(`shrinking seed ${seed} (${property})`);
    },
    run: (what) => runProgress(what, show, host),
    shrinking: () => shrinkProgress(show, host),
    explanation: (maxMs) => explanationProgress(maxMs, show, host),
    work: (plan) => workProgress(plan, show, host),
    search: (maxMs) => searchProgress(maxMs, show, host),
  };
}
