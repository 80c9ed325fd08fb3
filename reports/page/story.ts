import type { DecodedRun, PageEvent } from './decoded-run.ts';
import { plainAt, valueAt } from './decoded-state.ts';
import type { ValueHistory } from './decoded-state.ts';
import type { PageStep } from './page-data.ts';

/** One row of the sequence diagram that leads to a violation. */
export interface StoryStep {
  /** The step as the terminal shows it. */
  readonly described: PageStep;
  /** The step's event. A step that comes after the end of the run has the last one. */
  readonly event: PageEvent;
  /** The index of the node on whose lifeline the step is marked, or −1 if there is none. */
  readonly node: number;
  /** For the completion of a save, the event that started it. Both form one step. */
  readonly began: PageEvent | null;
  /** The event that sent what this step receives, if it is known. */
  readonly sentBy: PageEvent | null;
  /** The role or condition that the step gave its node, such as `leader` or `down`. Null if it is unchanged. */
  readonly becomes: string | null;
  readonly isViolation: boolean;
}

/** The steps that lead to a violation, as the sequence diagram of the HTML report shows them. */
export interface Story {
  readonly steps: readonly StoryStep[];
  /** The indexes of the nodes that take part. */
  readonly nodes: readonly number[];
}

/** Joins the steps of a run's causal chain with its events. Returns null for a run without a violation. */
export function storyOf(run: DecodedRun): Story | null {
  const { violation, steps: chain } = run.run;
  if (violation === null) return null;
  const last = chain.findLast(({ event }) => event <= violation.event);
  const steps = chain.map((step) => stepOf(run, step, step === last));
  const named = violation.nodes.map((name) => indexOf(run, name));
  const nodes = new Set([...named, ...steps.flatMap(({ node, sentBy }) => [node, sentBy?.node ?? -1])]);
  return { steps, nodes: [...nodes].filter((node) => node >= 0).sort((a, b) => a - b) };
}

/** Returns the history of a node's first table field, which is usually its role and determines its colour. */
export function roleHistoryOf({ states }: DecodedRun, node: number): ValueHistory | null {
  const state = states[node];
  return state === undefined ? null : (valueAt(state, ['facts'])?.parts[0] ?? null);
}

function stepOf(run: DecodedRun, described: PageStep, isViolation: boolean): StoryStep {
  const event = run.event(Math.min(described.event, run.eventCount));
  const node = indexOf(run, described.node);
  const isOwnEvent = node >= 0 && node === event.node && described.event === event.n;
  let began = event;
  while (began.kind === 'durable' && began.cause > 0) began = run.event(began.cause);
  const isMessage = began.kind === 'deliver' || began.kind === 'request';
  return {
    described,
    event,
    node,
    began: began === event ? null : began,
    sentBy: isOwnEvent && isMessage && began.cause > 0 ? run.event(began.cause) : null,
    becomes: isOwnEvent ? newRoleIn(run, event) : null,
    isViolation,
  };
}

function newRoleIn(run: DecodedRun, { n, node }: PageEvent): string | null {
  const state = run.states[node];
  const condition = state === undefined ? null : plainAt(valueAt(state, ['is']), n);
  if (condition !== null && condition !== 'up') return condition;
  const role = roleHistoryOf(run, node);
  return plainAt(role, n) === plainAt(role, n - 1) ? null : plainAt(role, n);
}

function indexOf({ nodes }: DecodedRun, name: string | null): number {
  return nodes.findIndex((node) => node.name === name);
}
