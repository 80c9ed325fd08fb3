import type { Micros } from '../clock/micros.ts';

/** One event of an {@link EventOrder}, as JSON. */
export type OrderedStep =
  /**
   * Delivers a message, which may have been delivered before. `message` is its kind. `sent` is the number of
   * the step that sent it, from 1, or 0 for the nodes' initial starts (default: the latest such step). `n`
   * selects among several such messages of that step (default: the first).
   */
  | (Interruptible & {
      readonly kind: 'deliver';
      readonly from: string;
      readonly message: string;
      readonly sent?: number;
      readonly n?: number;
    })
  | (Interruptible & { readonly kind: 'timer'; readonly timer: string })
  | (Interruptible & { readonly kind: 'request'; readonly body: unknown })
  | (Interruptible & { readonly kind: 'start' })
  | { readonly kind: 'crash'; readonly node: string };

interface Interruptible {
  readonly node: string;
  /** Crashes the node as it starts this save of the step, counted from 1. Default: the step completes. */
  readonly crashAtSave?: number;
}

/**
 * All events of a run, in order; nothing else happens. All clocks show the same time, and advance only by a timer's max
 * delay before it fires, so a timer can be late but never early.
 */
export type EventOrder = readonly OrderedStep[];

/** The reading of all clocks at the start of an explicit order of events. */
export const FIRST_READING: Micros = 60_000_000;

/**
 * Returns the incarnation number of a node in an explicit order of events. `starts` counts the node's starts,
 * including this one.
 */
export function incarnationInOrder(node: number, starts: number): number {
  return starts * 1000 + node;
}

/**
 * Returns the order with only the steps at the `kept` positions. A delivery is dropped if the step that sent
 * its message is dropped.
 */
export function selectSteps(order: EventOrder, kept: readonly number[]): EventOrder {
  const numbers = new Map([[0, 0]]);
  const steps: OrderedStep[] = [];
  for (const position of kept) {
    const step = order[position];
    if (step === undefined) continue;
    if (step.kind === 'deliver' && step.sent !== undefined) {
      const sent = numbers.get(step.sent);
      if (sent === undefined) continue;
      steps.push({ ...step, sent });
    } else steps.push(step);
    numbers.set(position + 1, steps.length);
  }
  return steps;
}
