import { GAP_CLUE } from '../../sim/primitives/process/clue.ts';
import { durationOfMicros } from '../../sim/format/text/number-format.ts';
import { nodesOfFault } from '../../sim/index.ts';
import type { Clue, TraceEvent, Violation } from '../../sim/index.ts';
import type { Vocabulary } from '../text/vocabulary.ts';
import { chainSteps } from './chain-steps.ts';
import type { ChainStep, NodeFieldList } from './chain-steps.ts';
import { describeEffects, lossesIn } from './described-event.ts';
import { injectedFaults } from './injected-faults.ts';
import { fitsIntoSteps, repeatedFaults, withPlan } from './plan-steps.ts';
import { RunSteps } from './run-steps.ts';
import { selectSteps } from './step-selection.ts';
import type { Selection } from './step-selection.ts';
import { statesAtViolation, subsystemSteps } from './subsystem-chain.ts';
import type { SubsystemStates } from './subsystem-history.ts';
import { effectsOf, isFromPlan, nodeOf, senderOf } from './trace-fields.ts';
import type { Effect } from './trace-fields.ts';

/** A randomly lost message without whose loss the violation does not occur. */
export interface NeededLoss {
  /** The number of the event that sent the message. */
  readonly event: number;
  readonly to: string;
}

/** The results of analysing a violation, which supplement the events of its run. Absent or null parts are not known. */
export interface ViolationAnalysis {
  /** Whether the plan was shrunk, so that the violation needs all its faults and requests. Default: false. */
  readonly isShrunk?: boolean;
  /** The numbers of the earlier events that the property must see to be violated. */
  readonly witnesses?: readonly number[];
  /** For a shrunk run, the numbers of all events without which it does not fail in the same way. */
  readonly needed?: readonly number[] | null;
  /** For a shrunk run, the randomly lost messages that the violation depends on. */
  readonly losses?: readonly NeededLoss[];
  /** The event that came too late to satisfy the property, had the run continued. */
  readonly next?: TraceEvent | null;
  /** The subsystem that the violated property reads, with its state over the run. */
  readonly states?: SubsystemStates | null;
  /** The facts that the system has recorded about the violation. */
  readonly facts?: readonly Clue[];
  /** The values that a violated invariant has read. */
  readonly values?: readonly NodeFieldList[];
  /** Describes how an event changed its node's state, or returns null if there is no visible change. */
  readonly changeOf?: (event: number) => string | null;
  /** Whether an event changed its node's role. */
  readonly changesRole?: (event: number) => boolean;
}

/** The events of a run that failed: its latest ones, and all that come from its plan. */
interface FailedRun {
  readonly events: readonly TraceEvent[];
  readonly planned: readonly TraceEvent[];
}

/** The number of latest faults that the chain has of a long plan that was not shrunk, or of those of mocks. */
const LATEST_FAULTS = 4;

/** The rank of a request that no selected step has used. A summary gives it up before the ten most important steps. */
const UNRELATED_RANK = 10;

/** Returns the steps that explain a violation, oldest first. The last one has the values that the property read. */
export function causalChain(
  { events: all, planned }: FailedRun,
  violation: Violation,
  known: ViolationAnalysis,
  vocabulary: Vocabulary,
): readonly ChainStep[] {
  const { isShrunk = false, witnesses = [], needed = null, states = null, changeOf = () => null } = known;
  const { facts = [] } = known;
  const events = facts.every(({ label }) => label === GAP_CLUE) ? all : withoutActions(all, vocabulary);
  const deadline = events.findLast(({ e }) => e === 'deadline');
  const isOverdue = deadline !== undefined || violation.atMicros > (events.at(-1)?.t ?? 0);
  const run = new RunSteps(events);
  const selection = selectSteps(
    run,
    violation,
    { isOverdue, witnesses, needed, states, changeOf, changesRole: known.changesRole ?? (() => false) },
    vocabulary,
  );
  const fields = states?.subsystem.state === undefined ? null : states;
  const described =
    fields === null
      ? plainSteps(run, selection, known, vocabulary)
      : subsystemSteps(selection, fields, vocabulary);
  // A run has one recovery, so a wait that begins at its time is a wait for that.
  const start = events.find(({ n, e, t }) =>
    violation.sinceEvent === undefined
      ? e === 'recovery' && t === violation.since
      : n === violation.sinceEvent,
  );
  const [startStep] = run.containing([start?.n ?? -1]);
  const own = [
    ...described.map((step) => withImportance(step, selection, vocabulary)),
    ...lostSteps(known.losses ?? [], events, vocabulary),
    ...notedFaults(eventsOf(selection), isShrunk ? events : [], vocabulary),
    ...chainSteps(start === undefined || startStep !== undefined ? [] : [start], vocabulary),
  ];
  const isWhole = isShrunk || fitsIntoSteps(planned, vocabulary);
  const repeated = isWhole ? [] : repeatedFaults(planned, vocabulary);
  const items = withPlan(
    withClockStart(own, startStep?.events ?? (start === undefined ? [] : [start])),
    isWhole ? planned : itemsNear(selection, violation, events, repeated),
    events,
    vocabulary,
  );
  const ordered = items.toSorted((a, b) => a.n - b.n);
  const steps = ordered.map((step, at) => {
    if (isShrunk || step.isGroup === true) return step;
    return isWhole ? rankedIfUnrelated(step) : asOptional(step, ordered.slice(at), violation, selection);
  });
  const late = chainSteps(known.next ? [known.next] : [], vocabulary);
  const chain = [
    ...steps.map((step) =>
      step.startsClock === true ? { ...step, words: `${step.words}; the deadline counts from here` } : step,
    ),
    ...(deadline === undefined ? [] : [waitStep(deadline, violation, steps.at(-1))]),
    ...(fields === null ? late.map((step) => ({ ...step, words: `later: ${step.words}` })) : []),
  ];
  const values = fields === null ? (known.values ?? []) : statesAtViolation(violation, selection, fields);
  const below = { ...(values.length > 0 && { states: values }), ...(facts.length > 0 && { facts }) };
  return chain.map((step, at) => (at === chain.length - 1 ? { ...step, ...below } : step));
}

/** Omits the use of files and databases by the nodes that have lost no data. */
function withoutActions(events: readonly TraceEvent[], vocabulary: Vocabulary): readonly TraceEvent[] {
  const losers = new Set(events.filter((event) => lossesIn([event], vocabulary).length > 0).map(nodeOf));
  const isAction = (effect: Effect): boolean =>
    'did' in effect || ('note' in effect && vocabulary.isStorage?.(effect['note']) === true);
  return events.map((event) =>
    losers.has(nodeOf(event)) || !effectsOf(event).some(isAction)
      ? event
      : { ...event, effects: effectsOf(event).filter((effect) => !isAction(effect)) },
  );
}

/** Describes the selected steps of a system whose subsystems, if any, name no fields. */
function plainSteps(
  run: RunSteps,
  selection: Selection,
  { witnesses = [], changeOf = () => null }: ViolationAnalysis,
  vocabulary: Vocabulary,
): readonly ChainStep[] {
  const isRequest = (event: TraceEvent): boolean =>
    (senderOf(event) !== null || isFromPlan(event)) &&
    vocabulary.isAnswer?.(event['message']) !== true &&
    vocabulary.isRoutine?.(event['message']) !== true;
  const servedBy = ({ n }: TraceEvent): TraceEvent | null =>
    run
      .containing([n])
      .flatMap((step) => run.pathTo(step).filter(({ node }) => node === step.node))
      .find(({ input }) => isRequest(input))?.input ?? null;
  const cited = [...witnesses, ...selection.decisive.flatMap(({ events }) => events.map(({ n }) => n))];
  return chainSteps(eventsOf(selection), vocabulary, { cited, changeOf, servedBy });
}

function eventsOf({ steps }: Selection): readonly TraceEvent[] {
  return steps.flatMap(({ events }) => events).sort((a, b) => a.n - b.n);
}

function withImportance(step: ChainStep, { steps, decisive }: Selection, vocabulary: Vocabulary): ChainStep {
  const rank = steps.findIndex(({ events }) => events.some(({ n }) => n === step.n));
  const loss = describeEffects(lossesIn(steps[rank]?.events ?? [], vocabulary), step.node, vocabulary).at(-1);
  return {
    ...step,
    rank,
    ...(loss && { loss }),
    ...(decisive.some((each) => each === steps[rank]) && { isEvidence: true }),
  };
}

/**
 * Ranks a fault that the violation may not need, so that a summary can omit it: the sooner an important step follows,
 * the longer it stays, but never longer than the decisive steps. `rest` is the chain from this step on.
 */
function asOptional(
  { planned: _, ...step }: ChainStep,
  rest: readonly ChainStep[],
  { evidence }: Violation,
  { decisive }: Selection,
): ChainStep {
  const ranks = rest.map(({ n, rank = rest.length }, at) => at + (evidence?.includes(n) === true ? 0 : rank));
  return { rank: ranks[0] === 0 ? 0 : Math.max(decisive.length, Math.min(...ranks)), ...step };
}

/** Lets a summary omit a request that has not been selected, from a plan that was not shrunk. */
function rankedIfUnrelated(step: ChainStep): ChainStep {
  const { planned, ...rest } = step;
  const isUnrelated = planned !== undefined && step.node !== null && step.rank === undefined;
  return isUnrelated ? { ...rest, rank: UNRELATED_RANK } : step;
}

/** Marks the step that has these events, from which a missed deadline was counted. It is then never grouped or omitted. */
function withClockStart(steps: readonly ChainStep[], events: readonly TraceEvent[]): readonly ChainStep[] {
  const start = steps.find((step) => events.some(({ n }) => n === step.n));
  return steps.map((step) =>
    step === start ? { ...step, startsClock: true, rank: 0, isEvidence: true } : step,
  );
}

/** Returns the one line for the wait between the last step that matters and the violation. */
function waitStep(deadline: TraceEvent, { since }: Violation, last: ChainStep | undefined): ChainStep {
  const wait =
    since === undefined && last !== undefined ? `${durationOfMicros(deadline.t - last.at)} later, ` : '';
  const words = `${wait}${String(deadline['description'])}`;
  return { n: deadline.n, at: deadline.t, node: nodeOf(deadline), words, isEvidence: true, isDeadline: true };
}

/**
 * Selects the faults of a long plan that was not shrunk: the `repeated` ones, those that the violation cites, and
 * the latest ones at the nodes involved before the moment at which it went wrong.
 */
function itemsNear(
  { nodes, decisive }: Selection,
  { evidence = [], sinceEvent, event: last }: Violation,
  events: readonly TraceEvent[],
  repeated: readonly TraceEvent[],
): readonly TraceEvent[] {
  const isNear = (named: readonly string[]): boolean =>
    named.length === 0 || named.some((node) => nodes.includes(node));
  const near = injectedFaults(events).flatMap(({ at, fault }) =>
    isNear(nodesOfFault(fault)) ? (events[at] ?? []) : [],
  );
  const before = (n: number): readonly TraceEvent[] => near.filter((fault) => fault.n <= n);
  const cited = events.filter(({ e, n }) => e === 'fault' && (evidence.includes(n) || n === sinceEvent));
  const latest = [
    ...decisive.flatMap(({ end }) => before(end.n).slice(-1)),
    ...before(last).slice(-LATEST_FAULTS),
  ];
  return [...new Set([...repeated, ...cited, ...latest])].sort((a, b) => a.n - b.n);
}

/**
 * Returns steps for the faults that processes simulated deliberately, as mocks do: all those in `chain`, and
 * the last few in `others`.
 */
function notedFaults(
  chain: readonly TraceEvent[],
  others: readonly TraceEvent[],
  vocabulary: Vocabulary,
): readonly ChainStep[] {
  const stepsOf = (event: TraceEvent): readonly ChainStep[] =>
    effectsOf(event)
      .filter(({ note }) => note !== undefined && vocabulary.isFault?.(note) === true)
      .map(({ note }) => ({
        n: event.n,
        at: event.t,
        node: null,
        words: `${nodeOf(event) ?? ''} ${vocabulary.note(note)}`,
      }));
  const inChain = new Set(chain.map(({ n }) => n));
  const last = others.flatMap((event) => (inChain.has(event.n) ? [] : stepsOf(event))).slice(-LATEST_FAULTS);
  return [...chain.flatMap(stepsOf), ...last];
}

/** Returns a step for each lost message that the violation depends on. Each is shown like a fault. */
function lostSteps(
  losses: readonly NeededLoss[],
  events: readonly TraceEvent[],
  vocabulary: Vocabulary,
): readonly ChainStep[] {
  return losses.flatMap(({ event: n, to }): readonly ChainStep[] => {
    const event = events.find((each) => each.n === n);
    const lost = event && effectsOf(event).find(({ send, fate }) => send === to && fate === 'lost');
    if (event === undefined || lost === undefined) return [];
    const message = vocabulary.payload(lost['message']);
    const description = `${message} from ${nodeOf(event) ?? ''} to ${to} is lost (random packet loss)`;
    return [{ n, at: event.t, node: null, words: description }];
  });
}
