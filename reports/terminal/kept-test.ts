import type { KeptTest } from '../run/shrunk-report.ts';
import { optionalLine } from './failure-summary.ts';
import type { Paint } from './paint.ts';
import { summaryFacts } from './summary-facts.ts';

/** Names the files of a regression test that `--keep` has written, and the command that runs it. */
export function keptTestLines({ scenario, test, command, install }: KeptTest, paint: Paint): string[] {
  return [
    paint.bold('Kept as a regression test'),
    ...summaryFacts(
      [
        ['scenario', [scenario]],
        ['test', [test]],
        ['install', optionalLine(install)],
        ['run', [command]],
      ],
      paint.dim,
    ),
  ];
}
