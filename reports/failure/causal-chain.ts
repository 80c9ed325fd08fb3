import type { TraceEvent, Violation } from '../../sim/index.ts';
import { Causes } from './causes.ts';
import { conflictsOver } from './conflicts.ts';
import { endedBetween } from './ended-between.ts';
import { injectedFaults } from './injected-faults.ts';
import { effectsOf, isNoted, isOfPlan, nodeOf, shapeOf } from './trace-fields.ts';

/** A fault that is further away than this explains nothing. */
const FARTHEST = 20;

/** Most events of a chain that no fault began. */
const MAX_WITHOUT_FAULT = 10;

/**
 * The shortest chains of causes from a fault to the violation, and to each of its witnesses, oldest first. Where no fault led there,
 * they begin with the message, request or timer that did. `witnesses`: numbers of the events that the property has to see.
 */
export function causalChain(
  events: readonly TraceEvent[],
  violation: Violation,
  witnesses: readonly number[] = [],
): readonly TraceEvent[] {
  const end = endOf(events, violation);
  const shown = positionsOf(events, violation.evidence ?? []);
  if (end === null) return [...faultsDuring(events, shown), ...shown].map((at) => events[at] as TraceEvent);
  const causes = new Causes(events, end);
  const seen = positionsOf(events, witnesses).filter((at) => at !== end);
  const chain =
    seen.length > 0
      ? [...seen, end].flatMap((at) => fromFault(events, causes, at) ?? fromTrigger(events, causes, at))
      : withoutWitnesses(events, violation, causes, end);
  const told = [...chain, ...diskLossAfter(events, violation, end), ...shown];
  const others = conflictsOver(events, told, end);
  const asked = others.flatMap((at) => requestBehind(events, causes, at) ?? []);
  const ended = endedBetween(events, told);
  return [...new Set([...told, ...others, ...asked, ...ended])]
    .sort((a, b) => a - b)
    .flatMap((at) => events[at] ?? []);
}

/** The faults that were in force while something happened, or in vain did not: where nothing ended it, they explain the most. */
function faultsDuring(events: readonly TraceEvent[], shown: readonly number[]): readonly number[] {
  const times = shown.flatMap((at) => events[at]?.t ?? []);
  return injectedFaults(events)
    .filter(({ from, until }) => times.some((time) => from <= time && time < until))
    .map(({ at }) => at);
}

/** The request of the plan that led to an event by messages and timers; null: none has. */
function requestBehind(events: readonly TraceEvent[], causes: Causes, from: number): number | null {
  let at: number | null = from;
  while (at !== null) {
    const event = events[at];
    if (event !== undefined && isOfPlan(event)) return at;
    at = causes.occasion(at) ?? causes.trigger(at);
  }
  return null;
}

function positionsOf(events: readonly TraceEvent[], numbers: readonly number[]): readonly number[] {
  const wanted = new Set(numbers);
  return wanted.size === 0 ? [] : [...events.keys()].filter((at) => wanted.has(events[at]?.n ?? -1));
}

/** Of what cannot be tried again, the last message that each node had is the best guess. */
function withoutWitnesses(
  events: readonly TraceEvent[],
  violation: Violation,
  causes: Causes,
  end: number,
): readonly number[] {
  const conflicting = lastHeardBy(events, violation, end);
  return (
    fromFault(events, causes, end) ??
    fromAnother(events, causes, conflicting, end) ??
    [end, ...conflicting].flatMap((at) => fromTrigger(events, causes, at))
  );
}

/** Where the violating node lost its disk after all that it did, that has its place at the end. */
function diskLossAfter(
  events: readonly TraceEvent[],
  { node, event: last }: Violation,
  end: number,
): readonly number[] {
  const loss = injectedFaults(events).findLast(
    ({ at, fault }) =>
      at > end &&
      (events[at]?.n ?? 0) <= last &&
      (fault.kind === 'diskWipe' || fault.kind === 'diskCorrupt') &&
      fault.node === node,
  );
  return loss === undefined ? [] : [loss.at];
}

/** The last message of each other node that the violation names: two nodes may be in conflict. */
function lastHeardBy(
  events: readonly TraceEvent[],
  { node, others }: Violation,
  end: number,
): readonly number[] {
  const violating = nodeOf(events[end] ?? { n: 0, t: 0, e: '' });
  return [...(node === null ? [] : [node]), ...others].flatMap((other) => {
    if (other === violating) return [];
    const heard = events.findLastIndex(
      (each, at) => at < end && each.e === 'deliver' && nodeOf(each) === other,
    );
    return heard === -1 ? [] : [heard];
  });
}

/** The way from a fault that struck the first of two nodes in conflict, and the violation. */
function fromAnother(
  events: readonly TraceEvent[],
  causes: Causes,
  conflicting: readonly number[],
  end: number,
): readonly number[] | null {
  for (const heard of conflicting) {
    const chain = fromFault(events, causes, heard);
    if (chain !== null) return [...chain, end];
  }
  return null;
}

/**
 * The event with which the account ends: the one that violated the property, or else the last one at a node that the violation
 * names. Where time alone has shown that something does not come true, it is the last one that changed a node's state.
 */
function endOf(events: readonly TraceEvent[], violation: Violation): number | null {
  const { node, others, atMicros, event: last } = violation;
  const nodes = node === null ? others : [node, ...others];
  const until = events.findLast(({ n }) => n <= last)?.t ?? 0;
  const isSudden = atMicros === until;
  const violating = events.findLastIndex((event) => event.n === last && nodeOf(event) !== null);
  if (isSudden && violating !== -1) return violating;
  const end = events.findLastIndex((event) => {
    const own = nodeOf(event);
    if (event.n > last || own === null || (nodes.length > 0 && !nodes.includes(own))) return false;
    return isSudden || isNoted(event);
  });
  return end === -1 ? null : end;
}

/** How the search came to an event: from the later one that it caused. */
interface Step {
  readonly distance: number;
  readonly effect?: number;
  readonly via?: number;
}

/** Dijkstra's search, from the violation backwards, to the nearest fault. */
function fromFault(events: readonly TraceEvent[], causes: Causes, end: number): readonly number[] | null {
  const steps = new Map<number, Step>([[end, { distance: 0 }]]);
  const open = new Set([end]);
  const distanceOf = (at: number): number => steps.get(at)?.distance ?? Infinity;
  while (open.size > 0) {
    const nearest = [...open].reduce((a, b) => (distanceOf(b) < distanceOf(a) ? b : a));
    if (events[nearest]?.e === 'fault') return chainFrom(nearest, steps);
    open.delete(nearest);
    for (const { at, distance, via } of causes.of(nearest)) {
      const total = distanceOf(nearest) + distance;
      if (total > FARTHEST || total >= distanceOf(at)) continue;
      steps.set(at, { distance: total, effect: nearest, ...(via === undefined ? {} : { via }) });
      open.add(at);
    }
  }
  return null;
}

function chainFrom(fault: number, steps: ReadonlyMap<number, Step>): readonly number[] {
  const chain = new Set<number>();
  for (let at: number | undefined = fault; at !== undefined; at = steps.get(at)?.effect) {
    chain.add(at);
    const via = steps.get(at)?.via;
    if (via !== undefined) chain.add(via);
  }
  return [...chain].sort((a, b) => a - b);
}

/**
 * From message to message; a timer leads to what it is about, and to the message that it waited for and that was lost. Of what happens
 * in rounds, such as asking for the next job, the last is told. The request of the plan with which all began is told however long ago
 * it was.
 */
function fromTrigger(events: readonly TraceEvent[], causes: Causes, end: number): readonly number[] {
  const chain = new Set<number>();
  const shapes = new Set<string>();
  const tell = (at: number): void => {
    const event = events[at];
    if (event === undefined) return;
    // A timer is known by what is done when it fires.
    const done = event.e === 'deliver' ? '' : JSON.stringify(effectsOf(event)).replace(/\d+/g, '#');
    const shape = `${shapeOf(event)} ${done}`;
    if (isOfPlan(event) || (chain.size < MAX_WITHOUT_FAULT && !shapes.has(shape))) chain.add(at);
    shapes.add(shape);
  };
  let at: number | null = end;
  while (at !== null) {
    tell(at);
    const occasion: number | null = causes.occasion(at);
    const lost: number | null = occasion === null ? null : causes.lostBetween(occasion, at);
    if (occasion !== null && lost !== null) {
      // What the save began with belongs to it.
      for (const each of [occasion, causes.began(occasion)]) if (each !== null) tell(each);
    }
    at = lost ?? occasion ?? causes.trigger(at);
    // That nodes were started at all explains nothing.
    if (at !== null && causes.isFirstStart(at)) at = null;
  }
  return [...chain].sort((a, b) => a - b);
}
