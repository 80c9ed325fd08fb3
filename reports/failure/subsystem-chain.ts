import { durationOfMicros, moment } from '../../sim/format/text/number-format.ts';
import type { Subsystem, TraceEvent, Violation } from '../../sim/index.ts';
import type { Vocabulary } from '../text/vocabulary.ts';
import { LATE_MICROS } from './chain-steps.ts';
import type { ChainStep, NodeFieldList } from './chain-steps.ts';
import { describeInput, describeEffects, lossesIn } from './described-event.ts';
import { duplicateOf } from './duplicates.ts';
import type { NodeStep } from './run-steps.ts';
import type { SubsystemStates } from './subsystem-history.ts';
import { overtakerOf } from './step-selection.ts';
import type { Selection } from './step-selection.ts';
import type { Effect } from './trace-fields.ts';
import { effectsOf } from './trace-fields.ts';

/**
 * The maximum number of nodes whose state is listed at the end of a causal chain. One fewer is listed unless
 * the violation itself names this many.
 */
const MAX_NODES = 3;

/** The number of most important steps that are shown with all their details. */
const DETAILED_STEPS = 2;

/**
 * Describes the selected steps of a subsystem whose state is known: the input of each, what it did within the
 * subsystem, and the fields that it changed. The most important steps, and those that changed no other field, also
 * show their routine fields.
 */
export function subsystemSteps(
  selection: Selection,
  states: SubsystemStates,
  vocabulary: Vocabulary,
): readonly ChainStep[] {
  return selection.steps.map((step, rank) => {
    const fields = step.events.map(({ n }) => states.changesIn(n));
    const isDetailed = rank < DETAILED_STEPS || fields.every(({ state }) => state.length === 0);
    const description = [
      inputOf(step, selection, vocabulary),
      ...describeEffects(
        [
          ...new Set([
            ...lossesIn(step.events, vocabulary),
            ...shownEffects(step, selection, states.subsystem),
          ]),
        ],
        step.node,
        vocabulary,
      ),
      ...(isDetailed || step.node === selection.nodes[0]
        ? step.events.flatMap((event) => timerActions(event, states.subsystem))
        : []),
      ...(effectsOf(step.end).some(({ save }) => Number(save) > 0) ? ['not yet durable'] : []),
    ];
    const changes = fields.flatMap(({ state, details }) => (isDetailed ? [...state, ...details] : state));
    return { n: step.end.n, at: step.end.t, node: step.node, words: description.join('; '), changes };
  });
}

/** All fields of the nodes involved, as they were at the violation. */
export function statesAtViolation(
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

function inputOf(step: NodeStep, { steps }: Selection, vocabulary: Vocabulary): string {
  const { input } = step;
  const description = describeInput(input, vocabulary);
  const sentAt = Number(input['sentAt'] ?? input.t);
  if (overtakerOf(step, steps) !== undefined && duplicateOf(input) === null)
    return `${description}, sent at ${moment(sentAt)} and overtaken by a later message`;
  return input.t - sentAt < LATE_MICROS ? description : `${description}, sent at ${moment(sentAt)}`;
}

/**
 * Returns the effects to show for a step of the causal chain. A step in which the property saw the violation
 * shows all its messages within the subsystem, and other steps show only those to nodes in the chain.
 */
function shownEffects(step: NodeStep, { steps, nodes, decisive }: Selection, subsystem: Subsystem): Effect[] {
  const isShown = (to: unknown): boolean =>
    decisive.includes(step) || nodes.includes(String(to)) || steps.some(({ node }) => node === to);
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
