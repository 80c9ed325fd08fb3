import { describeEvent, substituteOf, whyCommand } from '../../reports/index.ts';
import type { DecisiveEvent, DescribedEvent } from '../../reports/index.ts';
import { DecisiveEventSearch, SECOND } from '../../sim/index.ts';
import type { Trace, Violation } from '../../sim/index.ts';
import { openTrace } from '../backend/expect-mutants.ts';
import type { TraceAnalysis } from '../backend/run-request.ts';
import type { OpenTrace, PreparedRun, SimulationBackend } from '../backend/simulation-backend.ts';
import { CommandError } from '../host/command-error.ts';
import type { Host } from '../host/host.ts';
import { interruptible } from '../host/interrupt.ts';
import type { YieldNow } from '../host/slices.ts';
import { orOnTimeout, withTimeLimit } from '../host/time-limit.ts';
import { expectReproducedRun, writeTracePage } from '../replay/trace-page.ts';
import { isSystemConfiguration } from '../system/plain-form.ts';

/**
 * How much virtual time after the original violation a rerun may still fail, because its delays can be
 * longer.
 */
const GRACE_PERIOD = 10 * SECOND;

/** Finds the event after which a failed run's failure became likely. This is the `why` command. */
export async function findDecisiveEvent(
  request: TraceAnalysis,
  host: Host,
  backend: Pick<SimulationBackend, 'openTrace' | 'mutants'>,
): Promise<{ readonly found: DecisiveEvent; readonly curve: DecisiveEventSearch['curve'] }> {
  return interruptible(host, async ({ yieldNow }) => {
    const { file, mutant } = request;
    const opened = await openTrace(request, () => yieldNow({ now: 0, events: 0 }), host, backend);
    const { trace } = opened;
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
    // Only the page needs the states of the run, which take far longer to record than the run itself.
    if (!(await isReproduced(opened, yieldNow))) await expectReproducedRun(file, opened, yieldNow);
    const { prepared } = opened;
    const start = host.clock();
    const yieldWithinLimit = withTimeLimit(() => host.clock(), request.forMs, yieldNow);
    const search = await runSearch(prepared, violation, yieldWithinLimit);
    const realMs = host.clock() - start;
    const [before, after] = search.rise;
    const describe = (n: number): DescribedEvent => describeEvent(eventOf(trace, n), prepared.vocabulary);
    const { curve } = search;
    const page = request.page
      ? await writeTracePage(request, opened, await expectReproducedRun(file, opened, yieldNow), host, curve)
      : null;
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
    return { found, curve };
  });
}

/** Whether an untraced run has the hash of the trace. If not, `expectReproducedRun` throws the fitting error. */
function isReproduced({ trace, prepared }: OpenTrace, yieldNow: YieldNow): Promise<boolean> {
  return prepared.run(yieldNow).then(
    ({ result }) => result.hash === trace.footer.hash,
    () => false,
  );
}

async function runSearch(
  prepared: PreparedRun,
  violation: Violation,
  yieldNow: YieldNow,
): Promise<DecisiveEventSearch> {
  const search = new DecisiveEventSearch(violation.event);
  const until = violation.atMicros + GRACE_PERIOD;
  await orOnTimeout(async () => {
    for (let after = search.next; after !== null; after = search.next) {
      // Use the same seeds after each event, so that the failure rates differ because of the event rather
      // than by chance.
      const branch = { after, seed: `continuation ${search.runsAfterNext}`, until };
      search.tell(await prepared.runBranch(branch, violation, yieldNow));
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
