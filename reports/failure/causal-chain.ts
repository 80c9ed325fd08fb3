import type { TraceEvent, Violation } from '../../sim/index.ts';
import { Causes } from './causes.ts';
import { conflictingSteps } from './conflicts.ts';
import { timersBetweenSenders } from './timers-between-senders.ts';
import { injectedFaults } from './injected-faults.ts';
import { effectsOf, hasNote, isFromPlan, nodeOf, patternOf } from './trace-fields.ts';

/**
 * The maximum total weight of the causal edges from a fault to the violation at which the fault still counts
 * as an explanation. A message weighs 1, and an earlier state change 4 or more.
 */
const MAX_DISTANCE = 20;

/** The maximum number of events in a chain that does not begin with a fault. */
const MAX_WITHOUT_FAULT = 10;

/**
 * Returns the events on the shortest causal chains from a fault to the violation and to each witness, oldest
 * first. If no fault led there, a chain begins with the message, request or timer that did. `witnesses` are
 * the numbers of the events without which the property is not violated.
 */
export function causalChain(
  events: readonly TraceEvent[],
  violation: Violation,
  witnesses: readonly number[] = [],
): readonly TraceEvent[] {
  const end = endOf(events, violation);
  const shown = positionsOf(events, violation.evidence ?? []);
  if (end === null) return [...faultsDuring(events, shown), ...shown].map((at) => events[at] as TraceEvent);
  // Follow the causes backwards from the violation and from each witness, preferring a chain that begins with
  // a fault.
  const causes = new Causes(events, end);
  const seen = positionsOf(events, witnesses).filter((at) => at !== end);
  const chain =
    seen.length > 0
      ? [...seen, end].flatMap(
          (at) => chainFromFault(events, causes, at) ?? chainFromTrigger(events, causes, at),
        )
      : chainWithoutWitnesses(events, violation, causes, end);
  const selected = [...chain, ...diskLossAfter(events, violation, end), ...shown];
  // Add the other side of any race: the steps of others that used the same resources, and the requests behind
  // them.
  const others = conflictingSteps(events, selected, end);
  const requests = others.flatMap((at) => requestBehind(events, causes, at) ?? []);
  const ended = timersBetweenSenders(events, selected);
  return [...new Set([...selected, ...others, ...requests, ...ended])]
    .sort((a, b) => a - b)
    .flatMap((at) => events[at] ?? []);
}

/**
 * Returns the positions of the faults that were active during the events at the given positions. They are the
 * best explanation if no single event caused the violation.
 */
function faultsDuring(events: readonly TraceEvent[], shown: readonly number[]): readonly number[] {
  const times = shown.flatMap((at) => events[at]?.t ?? []);
  return injectedFaults(events)
    .filter(({ from, until }) => times.some((time) => from <= time && time < until))
    .map(({ at }) => at);
}

/**
 * Returns the position of the plan's request that led to an event through messages and timers, or null if
 * there is none.
 */
function requestBehind(events: readonly TraceEvent[], causes: Causes, from: number): number | null {
  let at: number | null = from;
  while (at !== null) {
    const event = events[at];
    if (event !== undefined && isFromPlan(event)) return at;
    at = causes.timerOrigin(at) ?? causes.trigger(at);
  }
  return null;
}

function positionsOf(events: readonly TraceEvent[], numbers: readonly number[]): readonly number[] {
  const wanted = new Set(numbers);
  return wanted.size === 0 ? [] : [...events.keys()].filter((at) => wanted.has(events[at]?.n ?? -1));
}

/**
 * Returns the causal chain of a violation if the events that the property needs are not known, as when the
 * run cannot be repeated. The last message that each node received is then the best guess.
 */
function chainWithoutWitnesses(
  events: readonly TraceEvent[],
  violation: Violation,
  causes: Causes,
  end: number,
): readonly number[] {
  const conflicting = lastReceivedByOthers(events, violation, end);
  return (
    chainFromFault(events, causes, end) ??
    chainFromOtherNode(events, causes, conflicting, end) ??
    [end, ...conflicting].flatMap((at) => chainFromTrigger(events, causes, at))
  );
}

/**
 * Returns the position of the fault that wiped or corrupted the violating node's disk after its last event,
 * if there is one.
 */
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

/**
 * Returns the position of the last message received by each other node that the violation names, because two
 * nodes may be in conflict.
 */
function lastReceivedByOthers(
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

/**
 * Returns the chain from a fault that affected the other of two conflicting nodes, followed by the violation.
 * Returns null if there is no such fault.
 */
function chainFromOtherNode(
  events: readonly TraceEvent[],
  causes: Causes,
  conflicting: readonly number[],
  end: number,
): readonly number[] | null {
  for (const heard of conflicting) {
    const chain = chainFromFault(events, causes, heard);
    if (chain !== null) return [...chain, end];
  }
  return null;
}

/**
 * Returns the position of the chain's last event: the event that violated the property, or else the last
 * event at a node that the violation names. If a liveness property timed out, it is the last event that
 * changed a node's state.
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
    return isSudden || hasNote(event);
  });
  return end === -1 ? null : end;
}

/**
 * How the backward search reached an event: its distance from the violation, and the later event that it
 * caused.
 */
interface SearchStep {
  readonly distance: number;
  readonly effect?: number;
  readonly via?: number;
}

/**
 * Returns the chain from the nearest fault to the event at `end`, found by Dijkstra's algorithm backwards
 * along the causes. Returns null if no fault is near enough.
 */
function chainFromFault(
  events: readonly TraceEvent[],
  causes: Causes,
  end: number,
): readonly number[] | null {
  const steps = new Map<number, SearchStep>([[end, { distance: 0 }]]);
  const open = new Set([end]);
  const distanceOf = (at: number): number => steps.get(at)?.distance ?? Infinity;
  while (open.size > 0) {
    const nearest = [...open].reduce((a, b) => (distanceOf(b) < distanceOf(a) ? b : a));
    if (events[nearest]?.e === 'fault') return chainFrom(nearest, steps);
    open.delete(nearest);
    for (const { at, distance, via } of causes.of(nearest)) {
      const total = distanceOf(nearest) + distance;
      if (total > MAX_DISTANCE || total >= distanceOf(at)) continue;
      steps.set(at, { distance: total, effect: nearest, ...(via === undefined ? {} : { via }) });
      open.add(at);
    }
  }
  return null;
}

function chainFrom(fault: number, steps: ReadonlyMap<number, SearchStep>): readonly number[] {
  const chain = new Set<number>();
  for (let at: number | undefined = fault; at !== undefined; at = steps.get(at)?.effect) {
    chain.add(at);
    const via = steps.get(at)?.via;
    if (via !== undefined) chain.add(via);
  }
  return [...chain].sort((a, b) => a - b);
}

/**
 * Returns the chain of messages that led to the event at `end`. A timer leads to the event that set it, and
 * to the lost message that it waited for. Of a repeated exchange, such as polling for jobs, only the last
 * round is included. The plan's request that began the chain is always included.
 */
function chainFromTrigger(events: readonly TraceEvent[], causes: Causes, end: number): readonly number[] {
  const chain = new Set<number>();
  const shapes = new Set<string>();
  const include = (at: number): void => {
    const event = events[at];
    if (event === undefined) return;
    // A timer is identified by the effects of its firing.
    const done = event.e === 'deliver' ? '' : JSON.stringify(effectsOf(event)).replace(/\d+/g, '#');
    const shape = `${patternOf(event)} ${done}`;
    if (isFromPlan(event) || (chain.size < MAX_WITHOUT_FAULT && !shapes.has(shape))) chain.add(at);
    shapes.add(shape);
  };
  let at: number | null = end;
  while (at !== null) {
    include(at);
    const occasion: number | null = causes.timerOrigin(at);
    const lost: number | null = occasion === null ? null : causes.lostBetween(occasion, at);
    if (occasion !== null && lost !== null) {
      // Include the event that started the save as well.
      for (const each of [occasion, causes.saveStart(occasion)]) if (each !== null) include(each);
    }
    at = lost ?? occasion ?? causes.trigger(at);
    // The initial start of a node explains nothing.
    if (at !== null && causes.isFirstStart(at)) at = null;
  }
  return [...chain].sort((a, b) => a - b);
}
