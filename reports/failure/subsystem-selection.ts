import type { Micros, TraceEvent, Violation } from '../../sim/index.ts';
import { Causes } from './causes.ts';
import { duplicateOf } from './duplicates.ts';
import { isStepOf, nodeSteps } from './node-steps.ts';
import type { NodeStep } from './node-steps.ts';
import type { SubsystemStates } from './subsystem-history.ts';
import { senderOf, patternOf } from './trace-fields.ts';

/** The most steps of nodes in a chain, apart from the second copies of duplicated messages. */
const MAX_STEPS = 12;

/**
 * The number of the violating node's latest state changes that are candidates for the causal chain.
 * `OTHER_CHANGES` is that of each other node involved.
 */
const OWN_CHANGES = 5;
const OTHER_CHANGES = 2;

/**
 * The number of the violating node's latest state changes that are preferred to those of other nodes when the
 * causal chain has no room for all.
 */
const PREFERRED_CHANGES = 3;

/**
 * The maximum number of steps that enter the causal chain because the property is not violated without them.
 */
const MAX_WITNESSES = 4;

/**
 * The number of different timers and kinds of message whose latest occurrence at the violating node is a
 * candidate for the causal chain.
 */
const LATEST_INPUTS = 3;

/**
 * The maximum number of messages that the causal chain follows backwards from the step in which the property
 * saw the violation.
 */
const MAX_HOPS = 4;

/** The steps that explain a violation. */
export interface Selection {
  /** The selected steps, in the order in which they end. */
  readonly steps: readonly NodeStep[];
  /** The steps in which the property saw the violation. Empty for a missed deadline. */
  readonly decisive: ReadonlySet<NodeStep>;
  /**
   * The steps for which the report also shows changes of routine fields (`Subsystem.details`): those in which
   * the property saw the violation, the sender of their input, the violating node's latest inputs, and those
   * that the violation needs.
   */
  readonly detailed: ReadonlySet<NodeStep>;
  /** The steps that received a message after a later one from the same sender. */
  readonly overtaken: ReadonlySet<NodeStep>;
  /** The step that started the clock of a missed deadline. */
  readonly clockStart: NodeStep | undefined;
  /** The violating node, then the other nodes involved. */
  readonly nodes: readonly string[];
}

/** The results of other analyses of a violation, which guide the selection of steps. */
export interface Leads {
  readonly isDeadline: boolean;
  /** The numbers of the events without which the property is not violated. */
  readonly witnesses: readonly number[];
  /** Numbers of the events on the way from a fault to the violation. */
  readonly chain: readonly number[];
}

/**
 * Selects the steps that explain a violation within its subsystem. A bug either changes a field wrongly or fails to change
 * it. The selection therefore has both the latest changes of the nodes involved and their latest inputs, together with
 * the messages that led to the decisive step.
 */
export function selectSteps(
  events: readonly TraceEvent[],
  violation: Violation,
  states: SubsystemStates,
  { isDeadline, witnesses, chain }: Leads,
): Selection {
  // A rule about a step can be evaluated a few events later, at the same time.
  const revealing = isDeadline ? [] : (violation.evidence ?? [violation.event]);
  const last = revealing.length === 0 ? violation.event : Math.max(...revealing);
  const index = new StepIndex(
    events.filter(({ n }) => n <= last),
    states,
  );
  const named = [violation.node, ...violation.others].filter((node) => node !== null);
  const decisive = index
    .containing(revealing)
    .filter((step) => named.includes(step.node) || index.isRelevant(step));
  const senders = decisive.flatMap((step) => index.sendersBefore(step));
  const involved = [...named, ...[...decisive, ...senders].map(({ node }) => node)];
  const nodes = [
    ...new Set(involved.length > 0 ? involved : index.changing.toReversed().map(({ node }) => node)),
  ];
  const [own = '', ...others] = nodes;
  const clockStart = isDeadline ? index.changeAt(violation.since, nodes) : undefined;
  const inputs = index.latestInputs(own, others);
  // A node that met the same deadline is a witness too, since it would otherwise have been the first to miss it.
  const isInScope = (step: NodeStep): boolean => !isDeadline || nodes.includes(step.node);
  const needed = index
    .containing(witnesses)
    .filter(isInScope)
    .filter((step) => index.isRelevant(step) || index.changesDetails(step));
  const ownChanges = index.variedChangesAt(own, 2).slice(0, OWN_CHANGES);
  const otherChanges = others.flatMap((node) => index.variedChangesAt(node, 1).slice(0, OTHER_CHANGES));
  const latestNeeded = needed.toReversed().slice(0, MAX_WITNESSES);
  // A missed deadline has no wrong step to start from: any node involved may have failed to react to something.
  const preferred = isDeadline
    ? [...ownChanges.slice(0, PREFERRED_CHANGES), ...otherChanges, ...inputs]
    : [...senders.slice(0, 1), ...latestNeeded, ...ownChanges.slice(0, PREFERRED_CHANGES), ...senders];
  // The candidates in order of importance. Only the first `MAX_STEPS` distinct ones are kept.
  const ranked = [
    ...decisive,
    ...(clockStart === undefined ? [] : [clockStart]),
    ...decisive.flatMap((step) => index.overtaking(step) ?? []),
    ...preferred,
    ...otherChanges,
    ...ownChanges,
    ...inputs.slice(0, 2),
    ...latestNeeded,
    ...index.lastChangeOfEachField(own),
    ...index
      .containing(chain)
      .filter(isInScope)
      .filter((step) => index.changing.includes(step))
      .toReversed(),
  ];
  const chosen = [...new Set(ranked)].slice(0, MAX_STEPS);
  // The second copy of a routine message, which is shown only as a latest input, explains nothing.
  const effective = chosen.filter(
    (step) => !inputs.includes(step) || decisive.includes(step) || index.changing.includes(step),
  );
  const steps = [...new Set([...chosen, ...index.otherCopies(effective)])].sort((a, b) => a.end.n - b.end.n);
  return {
    steps,
    decisive: new Set(decisive),
    detailed: new Set([...decisive, ...senders.slice(0, 1), ...inputs, ...needed]),
    overtaken: new Set(steps.filter((step) => index.overtaking(step) !== undefined)),
    clockStart,
    nodes,
  };
}

/**
 * All steps of a run's nodes, with the queries that {@link selectSteps} uses to choose those that explain a
 * violation.
 */
class StepIndex {
  /** The steps that changed the subsystem's state, oldest first. The initial starts do not count. */
  readonly changing: readonly NodeStep[];
  private readonly steps: readonly NodeStep[];
  private readonly events: readonly TraceEvent[];
  private readonly states: SubsystemStates;
  private readonly causes: Causes;
  private readonly byEvent = new Map<number, NodeStep>();

  constructor(events: readonly TraceEvent[], states: SubsystemStates) {
    this.events = events;
    this.states = states;
    this.steps = nodeSteps(events);
    this.causes = new Causes(events, events.length - 1);
    for (const step of this.steps) for (const { n } of step.events) this.byEvent.set(n, step);
    const firstSteps = new Map(this.steps.toReversed().map((step) => [step.node, step]));
    const isFirstStart = (step: NodeStep): boolean =>
      step.input.e === 'start' && firstSteps.get(step.node) === step;
    this.changing = this.steps.filter((step) => !isFirstStart(step) && this.changedFields(step).length > 0);
  }

  containing(events: readonly number[]): readonly NodeStep[] {
    return [...new Set(events.flatMap((n) => this.byEvent.get(n) ?? []))].sort((a, b) => a.end.n - b.end.n);
  }

  isRelevant(step: NodeStep): boolean {
    return isStepOf(this.states.subsystem, step) || this.changing.includes(step);
  }

  changesDetails({ events }: NodeStep): boolean {
    return events.some(({ n }) => this.states.changesIn(n).details.length > 0);
  }

  /** The step in which one of the nodes changed its state at exactly this time. */
  changeAt(time: Micros | undefined, nodes: readonly string[]): NodeStep | undefined {
    return this.steps.findLast(
      (step) =>
        nodes.includes(step.node) &&
        step.events.some(({ t }) => t === time) &&
        this.changedFields(step).length > 0,
    );
  }

  /** The steps that changed a node's state, the latest first. */
  changesAt(node: string): readonly NodeStep[] {
    return this.changing.filter((step) => step.node === node).reverse();
  }

  /**
   * Returns the steps that changed a node's state, the latest first, with at most `repeats` steps for each
   * set of changed fields.
   */
  variedChangesAt(node: string, repeats: number): readonly NodeStep[] {
    const counts = new Map<string, number>();
    return this.changesAt(node).filter((step) => {
      const fields = this.changedFields(step).join();
      const count = (counts.get(fields) ?? 0) + 1;
      counts.set(fields, count);
      return count <= repeats;
    });
  }

  lastChangeOfEachField(node: string): readonly NodeStep[] {
    const latest = new Map<string, NodeStep>();
    for (const step of this.changesAt(node))
      for (const name of this.changedFields(step)) if (!latest.has(name)) latest.set(name, step);
    return [...latest.values()];
  }

  /** The latest occurrence of each timer, and of each kind of message from `senders` (or anybody), the latest first. */
  latestInputs(node: string, senders: readonly string[]): readonly NodeStep[] {
    const latest = new Map<string, NodeStep>();
    for (const step of this.steps.toReversed()) {
      if (latest.size === LATEST_INPUTS) break;
      if (duplicateOf(step.input) !== null) continue;
      if (step.node !== node || !isStepOf(this.states.subsystem, step)) continue;
      const from = senderOf(step.input);
      if (from !== null && senders.length > 0 && !senders.includes(from)) continue;
      const shape = patternOf(step.input);
      if (!latest.has(shape)) latest.set(shape, step);
    }
    return [...latest.values()];
  }

  /**
   * Follows a step's input backwards within the subsystem: returns the step that sent it, the step that sent
   * that step's input, and so on.
   */
  sendersBefore(step: NodeStep, hops = MAX_HOPS): readonly NodeStep[] {
    const { input } = step;
    if (hops === 0 || senderOf(input) === null) return [];
    if (hops < MAX_HOPS && !this.states.subsystem.includes(input['message'] ?? input['body'])) return [];
    const sending = this.events[this.causes.trigger(this.events.lastIndexOf(input)) ?? -1];
    const sender = this.byEvent.get(sending?.n ?? -1);
    const hasState = sender !== undefined && this.states.latest(sender.node) !== undefined;
    return hasState ? [sender, ...this.sendersBefore(sender, hops - 1)] : [];
  }

  /** The step that received a later message of the subsystem from the same sender before this step received its own. */
  overtaking({ node, input }: NodeStep): NodeStep | undefined {
    if (input.e !== 'deliver') return undefined;
    return this.steps.findLast(
      (other) =>
        other.node === node &&
        other.input.n < input.n &&
        senderOf(other.input) === senderOf(input) &&
        Number(other.input['sentAt']) > Number(input['sentAt']) &&
        this.states.subsystem.includes(other.input['message']),
    );
  }

  /** The other copy of each duplicated message that one of the steps received. */
  otherCopies(steps: readonly NodeStep[]): readonly NodeStep[] {
    const inputs = new Set(steps.map(({ input }) => input.n));
    return [
      ...this.containing(steps.flatMap(({ input }) => duplicateOf(input) ?? [])),
      ...this.steps.filter(({ input }) => inputs.has(duplicateOf(input) ?? -1)),
    ];
  }

  private changedFields({ events }: NodeStep): readonly string[] {
    return events.flatMap(({ n }) => this.states.changesIn(n).state.map(({ name }) => name));
  }
}
