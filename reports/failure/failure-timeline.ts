import { nodesOfFault } from '../../sim/index.ts';
import type { TraceEvent, Violation } from '../../sim/index.ts';
import type { FinalNodeState } from '../run/final-node-state.ts';
import type { Vocabulary } from '../text/vocabulary.ts';
import { causalChain } from './causal-chain.ts';
import { Causes } from './causes.ts';
import { chainSteps } from './chain-steps.ts';
import type { ChainStep, Witness } from './chain-steps.ts';
import { describeEvent } from './described-event.ts';
import type { DescribedEvent } from './described-event.ts';
import { duplicateOf, withFirstCopies } from './duplicates.ts';
import { withinSubsystem } from './node-steps.ts';
import { subsystemChain } from './subsystem-chain.ts';
import type { SubsystemStates } from './subsystem-history.ts';
import { MAX_PLAN_STEPS, withPlan } from './plan-steps.ts';
import { effectsOf, hasNote, isFromPlan, nodeOf, patternOf } from './trace-fields.ts';
import { injectedFaults } from './injected-faults.ts';

/** The events, faults and states that explain a violation. */
export interface FailureContext {
  /** The nodes that the violation names. Empty if it concerns all nodes. */
  readonly nodes: readonly string[];
  /**
   * The shortest causal chain from a fault to the violation, oldest first. For a shrunk or short plan, it also
   * has every fault and request.
   */
  readonly chain: readonly ChainStep[];
  /** The last events that matter, oldest first. */
  readonly events: readonly DescribedEvent[];
  /** The last faults that were injected, oldest first. */
  readonly faults: readonly DescribedEvent[];
  /** The total number of injected faults. */
  readonly faultCount: number;
  /** The states of the nodes at the end. */
  readonly nodeStates: readonly FinalNodeState[];
}

/**
 * All steps of nodes that a violation depends on: without any one of them, the property would hold or fail
 * differently.
 */
export interface NeededSteps {
  /** The event numbers of the steps. */
  readonly events: readonly number[];
  /** Describes how an event changed its node's state, or returns null if there is no visible change. */
  readonly changeOf: (event: number) => string | null;
}

/** A randomly lost message without whose loss the violation does not occur. */
export interface NeededLoss {
  /** The number of the event that sent the message. */
  readonly event: number;
  readonly to: string;
}

/** The results of analysing a violation, which supplement the events of its run. */
export interface ViolationAnalysis {
  /** Whether the plan was shrunk, so that the violation needs all its faults and requests. Default: false. */
  readonly isShrunk?: boolean;
  /** The events without which the property is not violated, if they are known. */
  readonly witnesses?: readonly Witness[];
  /** All steps of nodes that the violation depends on, if they are known. */
  readonly steps?: NeededSteps | null;
  /** The randomly lost messages that the violation depends on, if any are known. */
  readonly losses?: readonly NeededLoss[];
  /**
   * The event that came too late to satisfy the property, had the run continued. Absent or null if there is
   * none.
   */
  readonly next?: TraceEvent | null;
  /**
   * The subsystem that the violated property reads, with its state over the run. Absent or null if the
   * property reads the whole system.
   */
  readonly states?: SubsystemStates | null | undefined;
}

/** The maximum number of last events that a failure report lists. `FAULTS_SHOWN` is that of faults. */
const EVENTS_SHOWN = 16;
const FAULTS_SHOWN = 6;
const FAULTS_NEAR = 3;
/**
 * The number of events just before a violation that a report shows even if they are routine, because one of
 * them is the cause.
 */
const LAST_SHOWN = 5;

/** The number of latest events that are kept in memory. Earlier ones rarely explain anything. */
const EVENTS_KEPT = 20_000;

/** Collects the latest events and all faults and requests of a run, in order to explain its violation. */
export class FailureTimeline {
  private readonly vocabulary: Vocabulary;
  private readonly faults: TraceEvent[] = [];
  private readonly planned: TraceEvent[] = [];
  private events: TraceEvent[] = [];

  constructor(vocabulary: Vocabulary) {
    this.vocabulary = vocabulary;
  }

  /** Records the next event of the run. */
  add(event: TraceEvent): void {
    if (event.e === 'fault' || event.e === 'recovery') this.faults.push(event);
    if (isFromPlan(event)) this.planned.push(event);
    this.events.push(event);
    if (this.events.length >= 2 * EVENTS_KEPT) this.events = this.events.slice(-EVENTS_KEPT);
  }

  /** Returns the events, faults and causal chain that explain the violation which ended the run. */
  context(
    violation: Violation,
    nodeStates: readonly FinalNodeState[],
    known: ViolationAnalysis = {},
  ): FailureContext {
    const { isShrunk = false, next = null, states = null } = known;
    const nodes = nodesOf(violation);
    const all = this.keptEvents();
    const deadline = all.findLast(({ e }) => e === 'deadline');
    const events = all.filter((event) => event !== deadline);
    const generic = this.genericChain(events, violation, known);
    const ending = deadline === undefined ? [] : [this.deadlineStep(deadline)];
    const late = next === null ? [] : chainSteps([next], this.vocabulary);
    const chain =
      states?.subsystem.state === undefined
        ? [...generic, ...ending, ...late.map((step) => ({ ...step, words: `later: ${step.words}` }))]
        : subsystemChain(events, violation, states, this.vocabulary, {
            generic,
            ending,
            witnesses: known.witnesses?.map(({ event }) => event) ?? [],
          });
    const isWhole = isShrunk || this.planned.length <= MAX_PLAN_STEPS;
    const steps = withPlan(
      chain,
      isWhole ? this.planned : faultsNear(chain, events),
      events,
      this.vocabulary,
    );
    return {
      nodes,
      // The violation may not need the faults of a long plan, so a summary can omit them.
      chain: inOrder(isWhole ? steps : steps.map(({ planned: _, ...step }) => step)),
      events: this.lastEvents(nodes),
      faults: this.faults.slice(-FAULTS_SHOWN).map((event) => describeEvent(event, this.vocabulary)),
      faultCount: this.faults.length,
      nodeStates,
    };
  }

  /** The chain that follows from messages, timers and faults alone, without knowing which state the property reads. */
  private genericChain(
    events: readonly TraceEvent[],
    violation: Violation,
    { isShrunk = false, witnesses = [], steps = null, losses = [], states = null }: ViolationAnalysis,
  ): readonly ChainStep[] {
    const seen = witnesses.map(({ event }) => event);
    const whole =
      steps === null ? causalChain(events, violation, seen) : neededChain(events, violation, steps);
    const decisive = [...(violation.evidence ?? []), ...seen];
    const chain = withFirstCopies(
      states === null ? whole : withinSubsystem(whole, states.subsystem, decisive),
      events,
    );
    const causes = new Causes(events, events.length - 1);
    const { isAnswer, isRoutine } = this.vocabulary;
    const isNotRequest = (message: unknown): boolean =>
      isAnswer?.(message) === true || isRoutine?.(message) === true;
    const servedBy = ({ n }: TraceEvent): TraceEvent | null => causes.servedBy(n, isNotRequest);
    return [
      ...chainSteps(chain, this.vocabulary, {
        witnesses,
        changeOf: steps?.changeOf,
        servedBy,
      }).map((step): ChainStep =>
        violation.evidence?.includes(step.n) === true ? { ...step, isEvidence: true } : step,
      ),
      ...lostSteps(losses, events, this.vocabulary),
      ...notedFaults(chain, isShrunk ? events : [], this.vocabulary),
    ].sort((a, b) => a.n - b.n);
  }

  private deadlineStep(event: TraceEvent): ChainStep {
    const { n, at, node, words: description } = describeEvent(event, this.vocabulary);
    return { n, at, node, words: description, isEvidence: true, isDeadline: true };
  }

  /** Returns the kept events, preceded by any faults that were injected before the oldest of them. */
  private keptEvents(): readonly TraceEvent[] {
    const first = this.events[0]?.n ?? 0;
    const earlier = this.faults.filter(({ n }) => n < first);
    return [...earlier, ...this.events];
  }

  /**
   * Selects the events to show, going backwards: the very last events of the nodes, and then only notable
   * ones.
   */
  private lastEvents(nodes: readonly string[]): DescribedEvent[] {
    const chosen: DescribedEvent[] = [];
    for (let i = this.events.length - 1; i >= 0 && chosen.length < EVENTS_SHOWN; i--) {
      const event = this.events[i];
      if (event === undefined) continue;
      const each = describeEvent(event, this.vocabulary);
      if (isWorthShowing(each, nodes, chosen.length)) chosen.push(each);
    }
    return chosen.reverse();
  }
}

/**
 * Selects the faults of a long plan that was not shrunk: those of the chain, and, if the chain follows a state and not
 * the messages, the latest ones at its nodes.
 */
function faultsNear(chain: readonly ChainStep[], events: readonly TraceEvent[]): readonly TraceEvent[] {
  const nodes = chain.at(-1)?.states === undefined ? [] : chain.map(({ node }) => node);
  const faults = injectedFaults(events);
  const near = faults.filter(({ fault }) => nodesOfFault(fault).some((node) => nodes.includes(node)));
  const own = faults.filter(({ at }) => chain.some(({ n }) => n === events[at]?.n));
  return [...new Set([...own, ...near.slice(-FAULTS_NEAR)])].flatMap(({ at }) => events[at] ?? []);
}

/** Sorts a chain by event, and leaves the states of the nodes on its last step. */
function inOrder(chain: readonly ChainStep[]): readonly ChainStep[] {
  const states = chain.find((step) => step.states !== undefined)?.states;
  return chain
    .toSorted((a, b) => a.n - b.n)
    .map(({ states: _, ...step }, at) => (states && at === chain.length - 1 ? { ...step, states } : step));
}

function nodesOf({ node, others }: Violation): readonly string[] {
  return [...new Set(node === null ? others : [node, ...others])];
}

function isWorthShowing(event: DescribedEvent, nodes: readonly string[], chosen: number): boolean {
  const own = nodes.length === 0 || event.node === null || nodes.includes(event.node);
  switch (event.weight) {
    case 'fault':
      return (
        own &&
        (nodes.length === 0 ||
          event.concerns.length === 0 ||
          event.concerns.some((node) => nodes.includes(node)))
      );
    case 'turn':
      return own || event.concerns.some((node) => nodes.includes(node) && node !== event.node);
    case 'routine':
      return own && chosen < LAST_SHOWN;
  }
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
  const last = others.flatMap((event) => (inChain.has(event.n) ? [] : stepsOf(event))).slice(-FAULTS_SHOWN);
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

/**
 * Returns the chain of a violation whose needed steps are known, oldest first, including the completions of
 * their saves and any restarts. Of repeated events that change nothing, such as heartbeats, only the last is
 * included.
 */
function neededChain(
  events: readonly TraceEvent[],
  violation: Violation,
  { events: steps, changeOf }: NeededSteps,
): readonly TraceEvent[] {
  const needed = new Set([...steps, ...(violation.evidence ?? [])]);
  /** The time at which each node's pending save becomes durable. */
  const saved = new Map<string | null, number>();
  const chain = events.filter((event) => {
    const node = nodeOf(event);
    const isEnd = event.e === 'durable' && saved.get(node) === event.t;
    if (isEnd) saved.delete(node);
    if (event.n > violation.event || !(needed.has(event.n) || isEnd || (event.e === 'start' && event.t > 0)))
      return false;
    const save = effectsOf(event).find((effect) => Number(effect['save']) > 0);
    if (save !== undefined) saved.set(node, event.t + Number(save['save']));
    return true;
  });
  const isSignificant = (event: TraceEvent): boolean =>
    hasNote(event) ||
    isFromPlan(event) ||
    event.e === 'start' ||
    duplicateOf(event) !== null ||
    changeOf(event.n) !== null;
  const last = new Map(chain.map((event) => [patternOf(event), event]));
  return chain.filter(
    (event, at) =>
      !isSameTimer(event, chain[at + 1]) && (isSignificant(event) || last.get(patternOf(event)) === event),
  );
}

function isSameTimer(event: TraceEvent, next: TraceEvent | undefined): boolean {
  const isTimer = event.e === 'timer' && next?.e === 'timer';
  return isTimer && nodeOf(event) === nodeOf(next) && event['timer'] === next['timer'];
}
