import {
  ReportedEvents,
  RunRecorder,
  SubsystemHistory,
  finalNodeStates,
  missedDeadline,
  substituteOf,
  vocabularyOf,
} from '../../reports/index.ts';
import { BranchedRun, TRACE_SCHEMA, createWorld, isSettling, kindOfFailure } from '../../sim/index.ts';
import type {
  ProcessTypes,
  RunSpec,
  Subsystem,
  SystemRun,
  TraceEvent,
  TraceHeader,
  TracedAction,
  Watch,
} from '../../sim/index.ts';
import type { FactRecorder } from '../../sim/checks/property/report-formatters.ts';
import type { PreparedRun } from '../backend/simulation-backend.ts';
import type { Host } from '../host/host.ts';
import type { YieldNow } from '../host/slices.ts';
import { withTimeLimit } from '../host/time-limit.ts';
import { analyzeViolation } from './analyze-violation.ts';
import { goroutinesAt } from './goroutines-at.ts';
import { readsOfInvariant, valuesRead } from './property-reads.ts';
import { runWithTrace } from './recorded-run.ts';
import { inSlices, runWorld, unguarded, untracedRun } from './run-world.ts';
import type { Guard } from './run-world.ts';

/**
 * The default time limit for analysing a violation. Most analyses take under a second, but a single run with
 * real servers can take this long.
 */
const MAX_EXPLANATION_MS = 30_000;

/** A run of a system, ready to be started. */
export function preparedRun<T extends ProcessTypes>(
  run: SystemRun<T>,
  host: Host,
  guarded: Guard = unguarded,
): PreparedRun {
  const { scenario, seed, plan, properties, words: formatters } = run;
  const { nodes } = run.spec().system;
  const members = nodes.filter(({ group }) => group === 'member').length;
  const clientNodes = nodes.filter(
    ({ group, process }) => group === 'member' && isSettling(process) && process.isClient === true,
  ).length;
  return {
    scenario,
    ...substituteOf(run),
    seed,
    nodes: members,
    ...(clientNodes > 0 && { clientNodes }),
    ...(run.nodeNoun !== undefined && { nodeNoun: run.nodeNoun }),
    clients: run.clients ?? nodes.length - members,
    plan,
    properties,
    ...(run.obligations && { required: run.obligations.required }),
    vocabulary: vocabularyOf(formatters),
    system: { kind: 'built-in' },
    experiments: null,
    run: untracedRun(run, guarded),
    record: (onLine, yieldNow) =>
      guarded(async () => {
        const make = (spec: RunSpec<T>) => runWorld(run, spec, true, yieldNow);
        return (await runWithTrace(run.spec(), headerOf(run, host), onLine, () => undefined, make)).outcome;
      }),
    trace: (onLine, onEvent, yieldNow, options = {}) =>
      guarded(async () => {
        const { records = false, explainMs = MAX_EXPLANATION_MS, brief, expectsPass = false } = options;
        const header = headerOf(run, host);
        const reported = new ReportedEvents<T>(formatters, !expectsPass);
        let subsystem: Subsystem | undefined;
        if (brief !== undefined) subsystem = formatters?.subsystem?.(brief);
        else if (!expectsPass) subsystem = await violatedSubsystem(run, yieldNow);
        const states = subsystem === undefined ? null : new SubsystemHistory<T>(subsystem);
        const recorder =
          records !== false ? new RunRecorder<T>(formatters, vocabularyOf(formatters), states) : null;
        const watches = [reported, states, recorder].flatMap((observer) => observer?.watch ?? []);
        let facts: FactRecorder | undefined;
        if (!expectsPass) watches.push((view) => (facts = formatters?.facts?.(view)) ?? {});
        let last: TraceEvent | null = null;
        const stacks = new Map<number, readonly string[]>();
        const emit = (event: TraceEvent): void => {
          for (const { stack } of (event['effects'] ?? []) as readonly TracedAction[])
            if (stack !== undefined) stacks.set(event.n, stack);
          const shown = reported.enrich(event);
          recorder?.event(shown);
          onEvent(shown);
          last = shown;
        };
        const untraced = run.spec();
        if (recorder !== null) {
          const hasPrograms = untraced.system.nodes.some(({ process }) => isSettling(process));
          recorder.hasWholeStates = records === true;
          recorder.hasMessageFields = records === true && !hasPrograms;
        }
        const { world, outcome } = await runWithTrace(untraced, header, onLine, emit, (spec) =>
          runWorld(run, spec, true, yieldNow, ...watches),
        );
        const { violation } = outcome.result;
        const deadline = missedDeadline(violation, last, properties);
        if (deadline !== null) emit(deadline);
        const yieldWithinLimit = withTimeLimit(() => host.clock(), explainMs, yieldNow);
        return {
          ...outcome,
          stacks,
          nodeStates: finalNodeStates(world.view, violation, formatters),
          analysis:
            violation === null || expectsPass
              ? {}
              : {
                  facts: facts?.factsOf(violation) ?? [],
                  values:
                    states?.subsystem.state === undefined
                      ? valuesRead(run.spec().families, violation, world.view)
                      : [],
                  ...(await analyzeViolation(
                    run,
                    violation,
                    { reported, last, states },
                    brief === undefined ? yieldWithinLimit : null,
                  )),
                },
          ...(recorder === null ? {} : { recorded: recorder.finish(world.peaks()) }),
        };
      }),
    goroutinesAt: (at, yieldNow) => guarded(() => goroutinesAt(run.spec(), at, yieldNow)),
    runBranch: (branch, violation, yieldNow) =>
      guarded(async () => {
        const spec = run.spec();
        // The other properties take half of the time. One of them may have prolonged the run, though.
        const isInSpan = violation.atMicros <= spec.span.chaos + spec.span.recovery;
        const world = createWorld(isInSpan ? { ...spec, properties: [violation.property] } : spec);
        await inSlices(new BranchedRun(world, branch), yieldNow);
        const found = world.result().violation;
        return found !== null && kindOfFailure(found, spec) === kindOfFailure(violation, spec);
      }),
  };
}

/** Returns the subsystem that the violated property reads, if the system names one. A fast untraced run finds the violation. */
async function violatedSubsystem<T extends ProcessTypes>(
  run: SystemRun<T>,
  yieldNow: YieldNow,
): Promise<Subsystem | undefined> {
  if (run.words?.subsystem === undefined) return undefined;
  const lastStep: { before: unknown; after: unknown } = { before: undefined, after: undefined };
  const watch: Watch<T> = () => ({
    onStep(_node, before, after) {
      lastStep.before = before;
      lastStep.after = after;
    },
  });
  const spec = run.spec();
  const world = createWorld({ ...spec, watch });
  await inSlices(world, yieldNow);
  const { violation } = world.result();
  if (violation === null) return undefined;
  const read = readsOfInvariant(spec.families, violation, world.view);
  return run.words.subsystem(violation, lastStep, read);
}

function headerOf<T extends ProcessTypes>(run: SystemRun<T>, { version, codeDigest }: Host): TraceHeader {
  const { scenario, seed, plan, configuration } = run;
  const { accept = [] } = run.spec();
  return {
    schema: TRACE_SCHEMA,
    lockstep: version,
    scenario,
    ...substituteOf(run),
    seed,
    plan,
    configuration,
    codeDigest,
    ...(run.nearby && { nearby: run.nearby }),
    ...(run.origin !== undefined && { origin: run.origin }),
    ...(run.obligations && { obligations: run.obligations }),
    ...(accept.length > 0 && { accept }),
  };
}
