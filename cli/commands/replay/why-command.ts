import { withActualCommand, decisiveEventReport } from '../../../reports/index.ts';
import type { TraceAnalysis } from '../../../runner/backend/run-request.ts';
import { findDecisiveEvent } from '../../../runner/explain/decisive-event.ts';
import { MAX_LINES_BYTES } from '../../../runner/files/input-file.ts';
import { durationValue } from '../../../runner/host/option-values.ts';
import { EXIT } from '../../exit-code.ts';
import { pathValue } from '../../options/values.ts';
import { OUTPUT_OPTIONS } from '../../subcommand.ts';
import type { Request, Subcommand } from '../../subcommand.ts';

/** The default time limit of the `why` command. */
const DEFAULT_MS = 60_000;

/** The subcommand `why`, which finds the event after which the failure in a trace became likely. */
export const WHY: Subcommand<Request & TraceAnalysis> = {
  name: 'why',
  about: 'find the event after which the failure of a trace became likely',
  positionals: [['<file>', 'the trace.jsonl of a failed run']],
  takes: 'the trace of a failed run: why reports/out/…/shrunk/trace.jsonl',
  accepts: ['mutant', 'for', 'report', ...OUTPUT_OPTIONS],
  describes: {
    mutant: 'the mutant that the trace was written with',
    for: 'time limit (default: 60s)',
    report: 'write an HTML report that shows the result along the run',
  },
  help: withActualCommand(`Examples:
  npm run sim -- why reports/out/chaos-17/shrunk/trace.jsonl
  npm run sim -- why reports/out/chaos-17/shrunk/trace.jsonl --for 5m --report

The run is replayed up to one of its events, and continued many times from there with other delays
and timeouts, and without later faults. The result is the event after which most continuations fail,
and before which few do. A shrunk run gives the clearest result.
`),
  read: ({ positionals: [file = ''], raw }) => ({
    file: pathValue('why', file),
    mutant: raw.mutant ?? null,
    forMs: raw.for === undefined ? DEFAULT_MS : durationValue('--for', raw.for) / 1000,
    page: raw.report === true,
  }),
  inputs: ({ file }) => [file],
  maxInputBytes: MAX_LINES_BYTES,
  async execute(request, show, host, loadBackend) {
    const backend = await loadBackend();
    const { found, curve } = await findDecisiveEvent(request, host, backend);
    if (show.json) show.document({ schema: 1, ...found, curve });
    else show.lines(decisiveEventReport(found, show.paint).slice(0, show.quiet ? 1 : undefined));
    return EXIT.passed;
  },
};
