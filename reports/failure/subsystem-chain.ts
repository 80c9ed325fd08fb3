import { durationOfMicros, moment } from '../../sim/format/text/number-format.ts';
import type { Micros, Subsystem, TraceEvent, Violation } from '../../sim/index.ts';
import type { Vocabulary } from '../text/vocabulary.ts';
import { chainSteps } from './chain-steps.ts';
import type { ChainStep, NodeFieldList } from './chain-steps.ts';
import { describeInput, describeEffects } from './described-event.ts';
import { duplicateOf } from './duplicates.ts';
import type { NodeStep } from './node-steps.ts';
import type { SubsystemStates } from './subsystem-history.ts';
import { selectSteps } from './subsystem-selection.ts';
import type { Selection } from './subsystem-selection.ts';
import type { Effect } from './trace-fields.ts';
import { effectsOf, nodeOf } from './trace-fields.ts';

/** A message that took at least this long is shown with the time at which it was sent. */
const LATE_MICROS = 1_000_000;

/**
 * The maximum number of nodes whose state is listed at the end of a causal chain. One fewer is listed unless
 * the violation itself names this many.
 */
const MAX_NODES = 3;

/** The text that marks the event from which a missed deadline was counted. */
const CLOCK_STARTS = 'the deadline counts from here';

/**
 * The results of the analyses that do not need to know which state the violated property reads: the generic
 * causal chain, a missed deadline, and the events that the property needs.
 */
interface GenericFindings {
  /** The chain that follows from messages, timers and faults alone. */
  readonly generic: readonly ChainStep[];
  /**
   * The final step of the chain that reports a missed deadline, as a list of one. It is empty for other
   * violations.
   */
  readonly ending: readonly ChainStep[];
  /** The numbers of the events without which the property is not violated. */
  readonly witnesses: readonly number[];
}

/**
 * The causal chain of a violation whose subsystem has a known state: the faults, and the steps that changed this state or
 * failed to. The last entry also carries the state of the nodes involved.
 */
export function subsystemChain(
  events: readonly TraceEvent[],
  violation: Violation,
  states: SubsystemStates,
  vocabulary: Vocabulary,
  { generic, ending, witnesses }: GenericFindings,
): readonly ChainStep[] {
  const leads = { isDeadline: ending.length > 0, witnesses, chain: generic.map(({ n }) => n) };
  const selection = selectSteps(events, violation, states, leads);
  const start = selection.clockStart === undefined ? faultAt(violation.since, events, vocabulary) : [];
  const faults = generic.filter(({ node, n }) => node === null && n !== start[0]?.n);
  const steps = [...describedSteps(selection, states, vocabulary), ...faults, ...start];
  const chain = [...steps.sort((a, b) => a.n - b.n), ...ending];
  return chain.map((step, at) =>
    at === chain.length - 1 ? { ...step, states: statesAtViolation(violation, selection, states) } : step,
  );
}

/**
 * Returns the chain step for the fault or recovery at the time `since`, from which a missed deadline was
 * counted. The list is empty if there was no such event.
 */
function faultAt(
  since: Micros | undefined,
  events: readonly TraceEvent[],
  vocabulary: Vocabulary,
): ChainStep[] {
  const event = events.findLast((each) => each.t === since && nodeOf(each) === null);
  const steps = event === undefined ? [] : chainSteps([event], vocabulary);
  return steps.map((step) => ({ ...step, words: `${step.words}; ${CLOCK_STARTS}`, isEvidence: true }));
}

/** Describes the selected steps: the input of each, what it did within the subsystem, and the fields that it changed. */
function describedSteps(
  selection: Selection,
  states: SubsystemStates,
  vocabulary: Vocabulary,
): readonly ChainStep[] {
  return selection.steps.map((step) => {
    const changes = step.events.map(({ n }) => states.changesIn(n));
    const isDecisive = selection.decisive.has(step);
    const showsTimers = step.node === selection.nodes[0] || selection.detailed.has(step);
    const description = [
      inputOf(step, selection, vocabulary),
      ...describeEffects(shownEffects(step, selection, states.subsystem), step.node, vocabulary),
      ...(showsTimers ? step.events.flatMap((event) => timerActions(event, states.subsystem)) : []),
      ...(effectsOf(step.end).some(({ save }) => Number(save) > 0) ? ['not yet durable'] : []),
      ...(step === selection.clockStart ? [CLOCK_STARTS] : []),
    ];
    return {
      n: step.end.n,
      at: step.end.t,
      node: step.node,
      words: description.join('; '),
      changes: changes.flatMap(({ state, details }) =>
        selection.detailed.has(step) ? [...state, ...details] : state,
      ),
      ...(isDecisive || step === selection.clockStart ? { isEvidence: true } : { isNeeded: true }),
    };
  });
}

/** All fields of the nodes involved, as they were at the violation. */
function statesAtViolation(
  { others }: Violation,
  { nodes }: Selection,
  states: SubsystemStates,
): readonly NodeFieldList[] {
  const listed = nodes.flatMap((node) => {
    const latest = states.latest(node);
    return latest === undefined ? [] : [{ node, fields: latest.state, details: latest.details }];
  });
  return listed.slice(0, others.length > 1 ? MAX_NODES : MAX_NODES - 1);
}

function inputOf(step: NodeStep, { overtaken }: Selection, vocabulary: Vocabulary): string {
  const { input } = step;
  const description = describeInput(input, vocabulary);
  const sentAt = Number(input['sentAt'] ?? input.t);
  if (overtaken.has(step) && duplicateOf(input) === null)
    return `${description}, sent at ${moment(sentAt)} and overtaken by a later message`;
  return input.t - sentAt < LATE_MICROS ? description : `${description}, sent at ${moment(sentAt)}`;
}

/**
 * Returns the effects to show for a step of the causal chain. A step in which the property saw the violation
 * shows all its messages within the subsystem, and other steps show only those to nodes in the chain.
 */
function shownEffects(step: NodeStep, { steps, nodes, decisive }: Selection, subsystem: Subsystem): Effect[] {
  const isShown = (to: unknown): boolean =>
    decisive.has(step) || nodes.includes(String(to)) || steps.some(({ node }) => node === to);
  return step.events.flatMap(effectsOf).filter((effect) => {
    if ('send' in effect) return subsystem.includes(effect['message']) && isShown(effect['send']);
    if ('note' in effect) return subsystem.includes(effect['note']);
    return 'respond' in effect ? subsystem.includes(effect['body']) : 'down' in effect;
  });
}

function timerActions(event: TraceEvent, { timers }: Subsystem): readonly string[] {
  const actions = new Map<string, string>();
  for (const { timer, due, clear } of effectsOf(event)) {
    const name = timer ?? clear;
    if (typeof name !== 'string' || !timers.includes(name)) continue;
    const delay = durationOfMicros(Number(due) - event.t);
    // Only the last action on a timer has an effect.
    actions.set(name, timer === undefined ? `clears timer ${name}` : `sets timer ${name} to ${delay}`);
  }
  return [...actions.values()];
}
