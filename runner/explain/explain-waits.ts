import { substituteOf } from '../../reports/index.ts';
import type { ExplainedPart, ExplainedWait, Explanation, OpenWait } from '../../reports/index.ts';
import { formatFault } from '../../sim/format/text/fault.ts';
import { Explainer } from '../../sim/index.ts';
import type { Cause, Disturbance, Part, TrialOutcome } from '../../sim/index.ts';
import type { PreparedRun } from '../backend/simulation-backend.ts';
import type { Host } from '../host/host.ts';
import type { Interrupt } from '../host/interrupt.ts';
import { metered } from '../host/progress.ts';
import type { YieldNow } from '../host/slices.ts';
import { orOnTimeout, withTimeLimit } from '../host/time-limit.ts';

/** The time limit for deciding whether to suggest the `explain` command. Most runs need a hundredth of it. */
const CHECK_MS = 10_000;

/** The time limit of an explanation, and its hooks for interruption and progress. */
interface ExplainOptions {
  readonly forMs: number;
  readonly host: Pick<Host, 'clock'>;
  /** Ctrl-C ends the search, and keeps the results so far. */
  readonly interrupt: Pick<Interrupt, 'pressed'>;
  /** Receives the fraction of the time limit that has passed. */
  readonly yieldNow: YieldNow;
}

/** Runs variations of a run until the causes of its clients' waits are known, or time runs out. */
export async function explainWaits(prepared: PreparedRun, options: ExplainOptions): Promise<Explanation> {
  const { scenario, seed } = prepared;
  const { explainer, runs, realMs, ending } = await runExperiments(prepared, options, (each) =>
    each.search(),
  );
  const { usual, disturbances, causes } = explainer;
  const names = disturbances.length > 0 ? (prepared.experiments?.names() ?? []) : [];
  const named = <W extends Disturbance>(wait: W): Omit<W, 'clients'> & OpenWait => {
    return { ...wait, clients: wait.clients.map((client) => names[client] ?? '') };
  };
  return {
    scenario,
    ...substituteOf(prepared),
    seed,
    usual,
    waits: disturbances.flatMap((time) => {
      const cause = causes.get(time);
      return cause === undefined ? [] : [explainedWait(named(cause), prepared)];
    }),
    open: disturbances.filter((time) => !causes.has(time)).map(named),
    runs,
    realMs,
    ending,
  };
}

/** Calls {@link explainWaits} for at most `forMs` milliseconds, and reports its progress to the host. */
export function explainWithProgress(
  prepared: PreparedRun,
  forMs: number,
  host: Host,
  interrupt: Pick<Interrupt, 'pressed'>,
): Promise<Explanation> {
  const meter = host.progress.run('explaining');
  const yieldNow = metered(meter, () => host.yieldNow());
  return explainWaits(prepared, { forMs, host, interrupt, yieldNow }).finally(() => meter.end());
}

/**
 * Whether clients waited longer than without faults. `known` is the run's outcome, or null if the run has to
 * be repeated.
 */
export async function isDisturbed(
  prepared: PreparedRun,
  known: TrialOutcome | null,
  options: Omit<ExplainOptions, 'forMs'>,
): Promise<boolean> {
  let result = false;
  await runExperiments(prepared, { ...options, forMs: CHECK_MS }, function* (explainer) {
    result = yield* explainer.look(known);
  });
  return result;
}

async function runExperiments(
  { experiments }: PreparedRun,
  { forMs, host, interrupt, yieldNow }: ExplainOptions,
  begin: (explainer: Explainer) => ReturnType<Explainer['search']>,
): Promise<Pick<Explanation, 'runs' | 'realMs' | 'ending'> & { readonly explainer: Explainer }> {
  if (experiments === null) throw new Error('this run cannot be varied');
  const explainer = new Explainer(experiments, experiments.terms);
  const start = host.clock();
  const passed = (): number => host.clock() - start;
  const search = begin(explainer);
  let runs = 0;
  const turn = withTimeLimit(
    () => (interrupt.pressed() ? Infinity : host.clock()),
    forMs,
    (reach) => yieldNow({ ...reach, share: passed() / forMs }),
  );
  const isComplete = await orOnTimeout(async () => {
    let longestMs = 0;
    for (let round = search.next(); round.done !== true; runs += 1) {
      // A short run never yields by itself. Do not start a run that could not finish in time.
      await turn({ now: 0, events: 0 });
      const begun = passed();
      if (begun + longestMs > forMs) return false;
      round = search.next(await experiments.make(round.value, turn));
      longestMs = Math.max(longestMs, passed() - begun);
    }
    return true;
  }, false);
  const ending = isComplete ? 'complete' : interrupt.pressed() ? 'interrupted' : 'time';
  return { explainer, runs, realMs: passed(), ending };
}

function explainedWait(
  { parts, roles, remedies, ...cause }: Omit<Cause, 'clients'> & OpenWait,
  prepared: PreparedRun,
): ExplainedWait {
  return {
    ...cause,
    parts: parts.map((part, n) => ({
      ...explainedPart(part, prepared),
      ...(Object.keys(roles[n] ?? {}).length > 0 && { roles: roles[n] ?? {} }),
    })),
    remedies: remedies.map(({ input: _input, ...setting }) => setting),
  };
}

function explainedPart(
  { kind, position, at, bound }: Part,
  { plan, vocabulary }: PreparedRun,
): ExplainedPart {
  const item = bound ?? (kind === 'fault' ? plan.faults : plan.requests)[position];
  if (item === undefined) throw new Error(`the plan has no ${kind} ${position}`);
  if ('fault' in item) return { at, position, fault: item.fault, words: formatFault(item.fault) };
  const request: unknown = item.body;
  return { at, position, request, words: vocabulary.payload(request) };
}
