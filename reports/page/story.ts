import type { DecodedRun, PageEvent } from './decoded-run.ts';
import { SCALAR_STATE_KEY, changeAt, factsAt, plainAt, valueAt } from './decoded-state.ts';
import type { ValueHistory } from './decoded-state.ts';
import type { PageStep } from './page-data.ts';

/** The maximum number of steps in the sequence diagram, which must fit on one screen. */
export const MAX_STEPS = 14;

/** The number of a node's latest role changes that the diagram shows. */
const LAST_CHANGES = 3;

/** One step of the sequence diagram that leads to a violation. */
export interface StoryStep {
  readonly event: PageEvent;
  /** For the completion of a save, the event that started it. Both form one step. */
  readonly began: PageEvent | null;
  /** The event that sent what this step receives, if it is known. */
  readonly sentBy: PageEvent | null;
  /** Descriptions of the step's changes at its node. */
  readonly changes: readonly string[];
  /** The step as the causal chain describes it. If absent, the event's own text is shown. */
  readonly described?: PageStep;
  readonly isFault: boolean;
  readonly isViolation: boolean;
}

/** The few steps that lead to a violation, as the sequence diagram of the HTML report shows them. */
export interface Story {
  readonly steps: readonly StoryStep[];
  /** The indexes of the nodes that take part. */
  readonly nodes: readonly number[];
}

/**
 * Selects the events that explain a violation: the causal chain, the latest changes of the nodes involved,
 * and the messages that caused those changes. Returns null for a run without a violation.
 */
export function storyOf(run: DecodedRun): Story | null {
  const { violation, chain, steps: described } = run.run;
  if (violation === null) return null;
  const last = Math.min(chain.at(-1) ?? violation.event, run.eventCount);
  if (described !== undefined) {
    const steps = described.map((step) => describedStep(run, step, step.event === last));
    return { steps, nodes: participants(run, steps) };
  }
  const required = new Set([last, ...chain]);
  const chosen = new Set<number>();
  for (const events of candidates(run, last)) {
    for (const n of events) {
      if (chosen.size >= MAX_STEPS) break;
      if (n > 0 && n <= last && (required.has(n) || !run.isRoutine(n))) chosen.add(n);
    }
  }
  const steps = mergeSaves(
    run,
    [...chosen].sort((a, b) => a - b),
  ).map(({ event, began }) => stepOf(run, event, began, event.n === last));
  return { steps, nodes: participants(run, steps) };
}

/** Yields groups of candidate events for the diagram, the most important first. */
function* candidates(run: DecodedRun, last: number): Generator<readonly number[]> {
  const { chain } = run.run;
  yield [last];
  yield [...chain].reverse();
  yield [run.run.nearestPass?.event.n ?? 0];
  const concerned = concernedNodes(run, last);
  const roleChanges = concerned.flatMap((node) => lastChanges(roleHistoryOf(run, node), last, LAST_CHANGES));
  yield newestFirst(roleChanges);
  yield causesOf(run, [last, ...chain, ...roleChanges]);
  const facts = concerned.flatMap((node) =>
    (valueAt(run.states[node] ?? NOTHING, ['facts'])?.parts ?? []).flatMap((fact) =>
      lastChanges(fact, last, 1),
    ),
  );
  yield newestFirst(facts);
  yield causesOf(run, facts);
  yield newestFirst(
    run.faults
      .filter(({ nodes }) => nodes.length === 0 || nodes.some((node) => concerned.includes(node)))
      .map(({ event }) => event),
  ).slice(0, 2);
  // A short run is shown in full.
  if (run.eventCount <= 2 * MAX_STEPS)
    yield Array.from({ length: last }, (_, i) => last - i).filter((n) => (run.times[n] ?? 0) > 0);
}

const NOTHING: ValueHistory = {
  key: '',
  parts: [],
  events: new Int32Array(),
  shapes: new Uint8Array(),
  plain: [],
};

function concernedNodes({ run, nodes, nodeOf }: DecodedRun, last: number): readonly number[] {
  const named = run.violation?.nodes.map((name) => nodes.findIndex((node) => node.name === name)) ?? [];
  const found = [...named, ...[last, ...run.chain].map((n) => nodeOf[n] ?? -1)];
  return [...new Set(found)].filter((node) => node >= 0);
}

/** Returns the history of a node's first table field, which is usually its role and determines its colour. */
export function roleHistoryOf({ states }: DecodedRun, node: number): ValueHistory | null {
  return valueAt(states[node] ?? NOTHING, ['facts'])?.parts[0] ?? null;
}

function lastChanges(value: ValueHistory | null, until: number, count: number): readonly number[] {
  if (value === null) return [];
  const at = changeAt(value, until);
  return [...value.events.slice(Math.max(0, at + 1 - count), at + 1)];
}

function causesOf({ causes }: DecodedRun, events: readonly number[]): readonly number[] {
  return newestFirst(events.map((n) => causes[n] ?? 0));
}

function newestFirst(events: readonly number[]): readonly number[] {
  return [...new Set(events)].sort((a, b) => b - a);
}

/** Merges the start and the completion of each save into one step. */
function mergeSaves(
  run: DecodedRun,
  chosen: readonly number[],
): readonly { readonly event: PageEvent; readonly began: PageEvent | null }[] {
  const events = chosen.map((n) => run.event(n));
  const begins = new Set(events.filter(({ kind }) => kind === 'durable').map(({ cause }) => cause));
  return events
    .filter(({ n }) => !begins.has(n))
    .map((event) => {
      const isEnd = event.kind === 'durable' && event.cause > 0;
      return { event, began: isEnd ? run.event(event.cause) : null };
    });
}

/**
 * Builds a step from the causal chain's description. That description lists all changes, so the node's
 * lifeline is labelled only with a new role.
 */
function describedStep(run: DecodedRun, described: PageStep, isViolation: boolean): StoryStep {
  const event = run.event(described.event);
  let began = event;
  while (began.kind === 'durable' && began.cause > 0) began = run.event(began.cause);
  const step = stepOf(run, event, began === event ? null : began, isViolation);
  const role = plainAt(roleHistoryOf(run, event.node), event.n);
  return { ...step, described, changes: step.changes.filter((change) => change === role) };
}

function stepOf(run: DecodedRun, event: PageEvent, began: PageEvent | null, isViolation: boolean): StoryStep {
  const received = began ?? event;
  const isMessage = received.kind === 'deliver' || received.kind === 'request';
  return {
    event,
    began,
    sentBy: isMessage && received.cause > 0 ? run.event(received.cause) : null,
    changes: changesOf(run, event),
    isFault: event.kind === 'fault' || event.kind === 'recovery',
    isViolation,
  };
}

/** Describes the fields that an event changed at its node, such as `leader` or `term 3`. */
function changesOf(run: DecodedRun, { n, node }: PageEvent): readonly string[] {
  const state = run.states[node];
  if (state === undefined) return [];
  const [before, after] = [factsAt(state, n - 1), factsAt(state, n)];
  const first = roleHistoryOf(run, node)?.key;
  const condition = plainAt(valueAt(state, ['is']), n);
  const descriptions = [...after]
    .filter(([name, value]) => before.get(name) !== value)
    .map(([name, value]) => (name === first || name === SCALAR_STATE_KEY ? value : `${name} ${value}`));
  return condition === null || condition === 'up' ? descriptions : [condition];
}

function participants(run: DecodedRun, steps: readonly StoryStep[]): readonly number[] {
  const named = run.run.violation?.nodes ?? [];
  const found = new Set<number>();
  for (const { event, began } of steps) {
    for (const node of [event.node, event.from, began?.from ?? -1]) if (node >= 0) found.add(node);
  }
  run.nodes.forEach(({ name }, node) => {
    if (named.includes(name)) found.add(node);
  });
  return [...found].sort((a, b) => a - b);
}
