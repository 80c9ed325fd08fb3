import type { DecodedRun, PageEvent } from './decoded-run.ts';
import { SCALAR_STATE_KEY, changeAt, factsAt, plainAt, valueAt } from './decoded-state.ts';
import type { ValueHistory } from './decoded-state.ts';
import type { PageStep } from './page-data.ts';

/** Most steps of a story: it has to fit onto one screen. */
export const STEPS_MAX = 14;

/** How many of its last changes are told of a node. */
const LAST_CHANGES = 3;

/** One step of the way to a violation. */
export interface StoryStep {
  readonly event: PageEvent;
  /** With a save, what it began with: both are one step. */
  readonly began: PageEvent | null;
  /** The event that sent what this step receives, if it is known. */
  readonly sentBy: PageEvent | null;
  /** What has changed at its node, in words. */
  readonly changes: readonly string[];
  /** The step as the causal chain describes it. Absent: the event's own text is shown. */
  readonly described?: PageStep;
  readonly isFault: boolean;
  readonly isViolation: boolean;
}

/** The way to a violation, in few steps. */
export interface Story {
  readonly steps: readonly StoryStep[];
  /** The nodes that take part, by position. */
  readonly nodes: readonly number[];
}

/**
 * Chooses the events that explain a violation: those on the way from a fault to it, the last changes of the nodes concerned,
 * and the messages that led to these. A run that violates nothing has no story.
 */
export function storyOf(run: DecodedRun): Story | null {
  const { violation, chain, steps: described } = run.run;
  if (violation === null) return null;
  const last = Math.min(chain.at(-1) ?? violation.event, run.eventCount);
  if (described !== undefined) {
    const steps = described.map((step) => describedStep(run, step, step.event === last));
    return { steps, nodes: participants(run, steps) };
  }
  const told = new Set([last, ...chain]);
  const chosen = new Set<number>();
  for (const events of candidates(run, last)) {
    for (const n of events) {
      if (chosen.size >= STEPS_MAX) break;
      if (n > 0 && n <= last && (told.has(n) || !run.isRoutine(n))) chosen.add(n);
    }
  }
  const steps = merged(
    run,
    [...chosen].sort((a, b) => a - b),
  ).map(({ event, began }) => stepOf(run, event, began, event.n === last));
  return { steps, nodes: participants(run, steps) };
}

/** Events that may be told, the most important ones first. */
function* candidates(run: DecodedRun, last: number): Generator<readonly number[]> {
  const { chain } = run.run;
  yield [last];
  yield [...chain].reverse();
  yield [run.run.nearestPass?.event.n ?? 0];
  const concerned = concernedNodes(run, last);
  const turns = concerned.flatMap((node) => lastChanges(colourOf(run, node), last, LAST_CHANGES));
  yield newestFirst(turns);
  yield causesOf(run, [last, ...chain, ...turns]);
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
  // A short run is told whole.
  if (run.eventCount <= 2 * STEPS_MAX)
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

/** What a node is in a word, such as its role: the first of its facts. */
export function colourOf({ states }: DecodedRun, node: number): ValueHistory | null {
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

/** Makes the end of a save, and what it began with, one step. */
function merged(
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

/** Its sentence lists all changes, so the node's line is labelled only with a new role. */
function describedStep(run: DecodedRun, described: PageStep, isViolation: boolean): StoryStep {
  const event = run.event(described.event);
  let began = event;
  while (began.kind === 'durable' && began.cause > 0) began = run.event(began.cause);
  const step = stepOf(run, event, began === event ? null : began, isViolation);
  const role = plainAt(colourOf(run, event.node), event.n);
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

/** The facts of its node that an event has changed: `leader`, `term 3`. */
function changesOf(run: DecodedRun, { n, node }: PageEvent): readonly string[] {
  const state = run.states[node];
  if (state === undefined) return [];
  const [before, after] = [factsAt(state, n - 1), factsAt(state, n)];
  const first = colourOf(run, node)?.key;
  const condition = plainAt(valueAt(state, ['is']), n);
  const words = [...after]
    .filter(([name, value]) => before.get(name) !== value)
    .map(([name, value]) => (name === first || name === SCALAR_STATE_KEY ? value : `${name} ${value}`));
  return condition === null || condition === 'up' ? words : [condition];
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
