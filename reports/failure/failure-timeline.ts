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
import { leftOfPlan, leftSteps } from './left-of-plan.ts';
import { effectsOf, isNoted, isOfPlan, nodeOf, shapeOf } from './trace-fields.ts';
import { withFiredFaults } from './fired-faults.ts';

/** What led to a violation. */
export interface FailureContext {
  /** The nodes it is about; empty if it is about all of them. */
  readonly nodes: readonly string[];
  /** The shortest way from a fault to the violation, oldest first; of a shrunk run, also what else is left of its plan. */
  readonly chain: readonly ChainStep[];
  /** The last events that matter, oldest first. */
  readonly events: readonly DescribedEvent[];
  /** The last faults of the plan that struck, oldest first. */
  readonly faults: readonly DescribedEvent[];
  /** How many there were in all. */
  readonly faultCount: number;
  /** The states of the nodes at the end. */
  readonly nodeStates: readonly FinalNodeState[];
}

/** All steps of nodes that a violation needs: without one of them, it would be another one, or none. */
export interface NeededSteps {
  /** The numbers of their events. */
  readonly events: readonly number[];
  /** What an event has changed about the state of its node, in words; null: nothing that has words. */
  readonly changeOf: (event: number) => string | null;
}

/** A message that was lost by chance, without which there would be no such violation. */
export interface NeededLoss {
  /** The number of the event in which it was sent. */
  readonly event: number;
  readonly to: string;
}

/** What is known of a violation beside the events. */
export interface KnownOfViolation {
  /** The violation needs all that its plan has. Absent: it may not. */
  readonly isShrunk?: boolean;
  /** Absent: they are not known. */
  readonly witnesses?: readonly Witness[];
  /** All steps of nodes that it needs. Absent or null: they are not known. */
  readonly steps?: NeededSteps | null;
  /** Absent: none is known. */
  readonly losses?: readonly NeededLoss[];
  /** What has come too late: an event that the run would have had next. Absent or null: there is none. */
  readonly next?: TraceEvent | null;
  /** The subsystem that the violated property reads, with its state over the run. Absent or null: the whole system. */
  readonly states?: SubsystemStates | null | undefined;
}

/** How many events and faults a report shows. */
const EVENTS_SHOWN = 16;
const FAULTS_SHOWN = 6;
/** The very last events are shown even if they are routine: one of them is the cause. */
const LAST_SHOWN = 5;

/** Events that are kept, the latest ones; earlier ones explain little. */
const EVENTS_KEPT = 20_000;

/** Follows a run, and keeps what may explain its end. */
export class FailureTimeline {
  private readonly vocabulary: Vocabulary;
  private readonly faults: TraceEvent[] = [];
  private events: TraceEvent[] = [];

  constructor(vocabulary: Vocabulary) {
    this.vocabulary = vocabulary;
  }

  /** The next event of the run. */
  add(event: TraceEvent): void {
    if (event.e === 'fault' || event.e === 'recovery') this.faults.push(event);
    this.events.push(event);
    if (this.events.length >= 2 * EVENTS_KEPT) this.events = this.events.slice(-EVENTS_KEPT);
  }

  /** What led to the violation with which the run ended. */
  context(
    violation: Violation,
    nodeStates: readonly FinalNodeState[],
    known: KnownOfViolation = {},
  ): FailureContext {
    const { next = null, states = null } = known;
    const nodes = nodesOf(violation);
    const all = this.explaining();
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
    return {
      nodes,
      chain,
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
    { isShrunk = false, witnesses = [], steps = null, losses = [], states = null }: KnownOfViolation,
  ): readonly ChainStep[] {
    const seen = witnesses.map(({ event }) => event);
    const whole =
      steps === null ? causalChain(events, violation, seen) : neededChain(events, violation, steps);
    const decisive = [...(violation.evidence ?? []), ...seen];
    const chain = withFirstCopies(
      states === null ? whole : withinSubsystem(whole, states.subsystem, decisive),
      events,
    );
    const left = isShrunk || states?.subsystem.state !== undefined ? leftOfPlan(events, chain) : [];
    const causes = new Causes(events, events.length - 1);
    const { isAnswer, isRoutine } = this.vocabulary;
    const asksNothing = (message: unknown): boolean =>
      isAnswer?.(message) === true || isRoutine?.(message) === true;
    const servedBy = ({ n }: TraceEvent): TraceEvent | null => causes.servedBy(n, asksNothing);
    const told = [
      ...chainSteps(chain, this.vocabulary, {
        witnesses,
        changeOf: steps?.changeOf,
        isShrunk: isShrunk || steps !== null,
        servedBy,
      }).map((step): ChainStep =>
        violation.evidence?.includes(step.n) === true ? { ...step, isEvidence: true } : step,
      ),
      ...leftSteps(left, { events, chain, nodes: nodesOf(violation) }, this.vocabulary),
      ...lostSteps(losses, events, this.vocabulary),
      ...notedFaults(chain, isShrunk ? events : [], this.vocabulary),
    ];
    return withFiredFaults(told, events).toSorted((a, b) => a.n - b.n);
  }

  private deadlineStep(event: TraceEvent): ChainStep {
    const { n, at, node, words } = describeEvent(event, this.vocabulary);
    return { n, at, node, words, isEvidence: true, isDeadline: true };
  }

  /** Faults can have struck long before the events that are kept. */
  private explaining(): readonly TraceEvent[] {
    const first = this.events[0]?.n ?? 0;
    const earlier = this.faults.filter(({ n }) => n < first);
    return [...earlier, ...this.events];
  }

  /** From the end backwards: the last events of the nodes as they are, then only those in which something turned. */
  private lastEvents(nodes: readonly string[]): DescribedEvent[] {
    const chosen: DescribedEvent[] = [];
    for (let i = this.events.length - 1; i >= 0 && chosen.length < EVENTS_SHOWN; i--) {
      const event = this.events[i];
      if (event === undefined) continue;
      const each = describeEvent(event, this.vocabulary);
      if (matters(each, nodes, chosen.length)) chosen.push(each);
    }
    return chosen.reverse();
  }
}

function nodesOf({ node, others }: Violation): readonly string[] {
  return [...new Set(node === null ? others : [node, ...others])];
}

function matters(event: DescribedEvent, nodes: readonly string[], chosen: number): boolean {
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

/** The faults that processes have made on purpose: those in the chain, and the last of these other events. */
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
  const told = new Set(chain.map(({ n }) => n));
  const last = others.flatMap((event) => (told.has(event.n) ? [] : stepsOf(event))).slice(-FAULTS_SHOWN);
  return [...chain.flatMap(stepsOf), ...last];
}

/** The messages that had to be lost, in words: each is told like a fault. */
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
    const words = `${message} from ${nodeOf(event) ?? ''} to ${to} is lost (random packet loss)`;
    return [{ n, at: event.t, node: null, words }];
  });
}

/**
 * The events of a chain whose steps are known, oldest first: with the ends of their saves, and with the nodes that have started
 * again meanwhile. Of what happens again and again and changes nothing, such as heartbeats that keep a leader, only the last is told.
 */
function neededChain(
  events: readonly TraceEvent[],
  violation: Violation,
  { events: steps, changeOf }: NeededSteps,
): readonly TraceEvent[] {
  const needed = new Set([...steps, ...(violation.evidence ?? [])]);
  /** When the saves of these steps are durable, by node. */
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
  const isTurn = (event: TraceEvent): boolean =>
    isNoted(event) ||
    isOfPlan(event) ||
    event.e === 'start' ||
    duplicateOf(event) !== null ||
    changeOf(event.n) !== null;
  const last = new Map(chain.map((event) => [shapeOf(event), event]));
  return chain.filter(
    (event, at) =>
      !isSameTimer(event, chain[at + 1]) && (isTurn(event) || last.get(shapeOf(event)) === event),
  );
}

function isSameTimer(event: TraceEvent, next: TraceEvent | undefined): boolean {
  const isTimer = event.e === 'timer' && next?.e === 'timer';
  return isTimer && nodeOf(event) === nodeOf(next) && event['timer'] === next['timer'];
}
