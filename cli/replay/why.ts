import { openTrace } from '../mutants/expect-mutants.ts';
import type { DecisiveEvent, DescribedEvent } from '../../reports/index.ts';
import {
  decisiveEventReport,
  describeEvent,
  whyCommand,
  asCalled,
  substituteOf,
} from '../../reports/index.ts';
import { DecisiveEventSearch, SECOND } from '../../sim/index.ts';
import type { Trace, Violation } from '../../sim/index.ts';
import { CommandError } from '../command-error.ts';
import type { ExitCode } from '../exit-code.ts';
import { EXIT } from '../exit-code.ts';
import type { Host } from '../host.ts';
import { interruptible } from '../interrupt.ts';
import type { Show } from '../output/show.ts';
import type { PreparedRun, SimulationBackend } from '../simulation-backend.ts';
import type { YieldNow } from '../run/slices.ts';
import { inTime, limited } from '../run/time-limit.ts';
import { readTrace } from './trace-file.ts';
import { sameRun, writeTracePage } from './trace-page.ts';
import type { Request, Subcommand } from '../subcommand.ts';
import { SHOWING } from '../subcommand.ts';
import { MAX_LINES_BYTES } from '../input/input-file.ts';
import { isSystemConfiguration } from '../system/plain-form.ts';
import { durationValue, pathValue } from '../options/values.ts';

/** With which event the failure of a trace became likely. */
export interface WhyRequest extends Request {
  readonly file: string;
  readonly mutant: string | null;
  /** Bound on real time. */
  readonly forMs: number;
  /** Whether a page is written that shows it along the run. */
  readonly page: boolean;
}

/** How long after the time of the violation a continuation may still fail: other delays can be longer. */
const LATER = 10 * SECOND;

/** Names the event of a failed run with which its failure became likely. */
export async function why(
  request: WhyRequest,
  show: Show,
  host: Host,
  backend: Pick<SimulationBackend, 'openTrace' | 'mutants'>,
): Promise<ExitCode> {
  return interruptible(host, async ({ yieldNow }) => {
    const { file, mutant } = request;
    const opened = await openTrace(request, () => yieldNow({ now: 0, events: 0 }), host, backend);
    const trace = readTrace(file, host.directory);
    const { violation } = trace.footer;
    if (violation === null)
      throw new CommandError('trace', 'this run violates nothing, so there is nothing to explain', {
        position: { file },
      });
    const { configuration } = trace.header;
    if (isSystemConfiguration(configuration) && configuration.order !== undefined)
      throw new CommandError('trace', 'all steps of this run are fixed, so nothing in it is random', {
        position: { file },
      });
    const run = await sameRun(file, trace, opened, yieldNow);
    const { prepared } = opened;
    const start = host.clock();
    const inItsTime = limited(() => host.clock(), request.forMs, yieldNow);
    const search = await searched(prepared, violation, inItsTime);
    const realMs = host.clock() - start;
    const [before, after] = search.rise;
    const describe = (n: number): DescribedEvent => describeEvent(eventOf(trace, n), prepared.vocabulary);
    const { curve } = search;
    const page = request.page ? await writeTracePage(request, opened, run, host, curve) : null;
    const found: DecisiveEvent = {
      scenario: prepared.scenario,
      ...substituteOf(prepared),
      seed: prepared.seed,
      property: violation.property,
      last: violation.event,
      isCertain: search.isCertain,
      events: { first: describe(before.after + 1), last: describe(after.after) },
      rise: [before, after],
      runs: curve.reduce((sum, { runs }) => sum + runs, 0),
      realMs,
      ...(page === null ? { next: whyCommand(file, mutant ?? undefined) } : { page: page.path }),
    };
    if (show.json) show.document({ schema: 1, ...found, curve });
    else show.lines(decisiveEventReport(found, show.paint).slice(0, show.quiet ? 1 : undefined));
    return EXIT.passed;
  });
}

async function searched(
  prepared: PreparedRun,
  violation: Violation,
  yieldNow: YieldNow,
): Promise<DecisiveEventSearch> {
  const search = new DecisiveEventSearch(violation.event);
  const until = violation.atMicros + LATER;
  await inTime(async () => {
    for (let after = search.next; after !== null; after = search.next) {
      // The same seeds after each event: then the shares differ by what the event changes, and less by chance.
      const branch = { after, seed: `continuation ${search.runsAfterNext}`, until };
      search.tell(await prepared.continued(branch, violation, yieldNow));
      await yieldNow({ now: 0, events: 0 });
    }
  }, undefined);
  return search;
}

function eventOf({ events }: Trace, n: number): Parameters<typeof describeEvent>[0] {
  const event = events.at(n - 1);
  if (event === undefined) throw new Error(`the trace has no event ${n}`);
  return event;
}

/** How long continuations are made for, where nothing is said. */
const DEFAULT_MS = 60_000;

/** The command `why`. */
export const WHY: Subcommand<WhyRequest> = {
  name: 'why',
  about: 'find the event after which the failure of a trace became likely',
  words: [['<file>', 'the trace.jsonl of a failed run']],
  takes: 'the trace of a failed run: why reports/out/…/shrunk/trace.jsonl',
  accepts: [...SHOWING, 'mutant', 'for', 'report'],
  help: asCalled(`Also accepted: --for (time limit; default: 60s), --report (write an HTML report that shows
the result along the run), --mutant (the one that the trace was written with), --json, --quiet.

Examples:
  npm run sim -- why reports/out/chaos-17/shrunk/trace.jsonl
  npm run sim -- why reports/out/chaos-17/shrunk/trace.jsonl --for 5m --report

The run is replayed up to one of its events, and continued many times from there with other delays
and timeouts, and without later faults. The result is the event after which most continuations fail,
and before which few do. A shrunk run gives the clearest result.
`),
  read: ({ words: [file = ''], raw }) => ({
    file: pathValue('why', file),
    mutant: raw.mutant ?? null,
    forMs: raw.for === undefined ? DEFAULT_MS : durationValue('--for', raw.for) / 1000,
    page: raw.report === true,
  }),
  inputs: ({ file }) => [file],
  mostBytes: MAX_LINES_BYTES,
  execute: why,
};
