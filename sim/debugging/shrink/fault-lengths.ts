import type { Micros } from '../../primitives/clock/micros.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';
import type { Fault, TimedFault } from '../../primitives/plan/fault-plan.ts';
import { streams } from '../../primitives/random/streams.ts';
import { canBeAdded } from './added-fault.ts';
import { intervalsOf, withIntervals } from './retime.ts';

/** The shortest and the longest fault of one kind on one node. `node` is absent for faults that name no single node. */
export interface LengthRange {
  readonly kind: Fault['kind'];
  readonly node?: string;
  readonly min: Micros;
  readonly max: Micros;
}

/** Returns the ranges of the lengths that these faults have. */
export function lengthRangesOf(faults: readonly TimedFault[]): readonly LengthRange[] {
  const ranges = new Map<string, LengthRange>();
  for (const { fault } of faults.filter(canBeAdded)) {
    const [length, node] = [lengthOf(fault), nodeOf(fault)];
    if (length === undefined) continue;
    const key = `${fault.kind} ${node}`;
    const { min = length, max = length } = ranges.get(key) ?? {};
    const range = { min: Math.min(min, length), max: Math.max(max, length) };
    ranges.set(key, { kind: fault.kind, ...(node !== undefined && { node }), ...range });
  }
  return [...ranges.values()];
}

/** Whether the ranges allow another length for some fault of the input. */
export function hasOtherLengths(input: SystemInput, ranges: readonly LengthRange[]): boolean {
  return variableFaults(input, ranges).length > 0;
}

/**
 * Returns the input with another length for one of its faults. Successive runs, counted from 1, take the faults in
 * turn. Each fault first gets the max length, which is the one that a raised limit is most likely not to cover.
 */
export function withOtherLength<I extends SystemInput>(
  input: I,
  ranges: readonly LengthRange[],
  number: number,
): I {
  const variable = variableFaults(input, ranges);
  const chosen = variable[(number - 1) % variable.length];
  if (chosen === undefined) return input;
  const { timed, min, max } = chosen;
  const random = streams(number).stream('fault-length');
  const drawn = min + Math.floor(random.int(0, max - min) / random.pick([1, 1, 10, 100]));
  const length = number <= variable.length ? max : drawn;
  const before = Math.min(lengthOf(timed.fault) ?? Infinity, Math.max(0, input.span.chaos - timed.at));
  const extra = Math.max(0, length - before);
  const intervals = intervalsOf(input);
  const free = intervalsOnlyWithin(timed, input);
  // The rest of the plan waits if it can, so that what followed the fault still follows it.
  const index = free.length > 0 ? random.pick(free) : undefined;
  const moved =
    index === undefined
      ? { ...input, span: { ...input.span, chaos: input.span.chaos + extra } }
      : withIntervals(input, intervals.with(index, (intervals[index] ?? 0) + extra));
  const position = input.plan.faults.indexOf(timed);
  const faults = moved.plan.faults.map((each, at) =>
    at === position ? { ...each, fault: { ...each.fault, for: length } } : each,
  );
  return { ...moved, plan: { ...moved.plan, faults } };
}

/** A system may tolerate a longer fault on one node than on another, so the node's own range comes first. */
function variableFaults(
  { plan }: SystemInput,
  ranges: readonly LengthRange[],
): readonly { readonly timed: TimedFault; readonly min: Micros; readonly max: Micros }[] {
  return plan.faults.filter(canBeAdded).flatMap((timed) => {
    const ofKind = ranges.filter(({ kind }) => kind === timed.fault.kind);
    const ofNode = ofKind.filter(({ node }) => node !== undefined && node === nodeOf(timed.fault));
    const fitting = ofNode.length > 0 ? ofNode : ofKind;
    const min = Math.min(...fitting.map((each) => each.min));
    const max = Math.max(...fitting.map((each) => each.max));
    const isFixed = min === max && max === lengthOf(timed.fault);
    return fitting.length === 0 || isFixed ? [] : [{ timed, min, max }];
  });
}

/** Returns the indexes of the plan's intervals in which this fault is active, and no other one with a length. */
function intervalsOnlyWithin(timed: TimedFault, input: SystemInput): readonly number[] {
  if (timed.after !== undefined) return [];
  const others = input.plan.faults.filter((each) => each !== timed);
  const covers = ({ at, fault }: TimedFault, time: Micros, otherwise: Micros): boolean =>
    at <= time && time < at + (lengthOf(fault) ?? otherwise);
  let end = 0;
  return intervalsOf(input).flatMap((interval, index) => {
    const start = end;
    end += interval;
    return covers(timed, start, Infinity) && !others.some((each) => covers(each, start, 0)) ? [index] : [];
  });
}

function lengthOf(fault: Fault): Micros | undefined {
  return 'for' in fault ? fault.for : undefined;
}

function nodeOf(fault: Fault): string | undefined {
  return 'node' in fault ? fault.node : undefined;
}
