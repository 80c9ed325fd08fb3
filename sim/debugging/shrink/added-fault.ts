import type { SystemInput } from '../../runs/input/system-input.ts';
import type { Fault, TimedFault } from '../../primitives/plan/fault-plan.ts';
import { streams } from '../../primitives/random/streams.ts';
import { intervalsOf, withIntervals } from './retime.ts';

/**
 * The kinds that are never added. Some only end or follow another fault. The others last forever or destroy data, so a
 * system tolerates them only as often as its own generator allows.
 */
const NOT_ADDED: ReadonlySet<Fault['kind']> = new Set([
  'heal',
  'start',
  'restart',
  'drift',
  'blackhole',
  'diskWipe',
  'diskCorrupt',
]);

/** Whether a system that tolerates this fault must also tolerate it once more, at any time. */
export function canBeAdded({ fault }: TimedFault): boolean {
  return !NOT_ADDED.has(fault.kind) && !('stays' in fault);
}

/**
 * Returns the input with one more fault, which its seed draws from `allowed`. Each interval between two items of the plan
 * is equally likely to get it. In half of the runs, the rest of the plan waits until the fault has ended.
 */
export function withAddedFault<I extends SystemInput>(input: I, allowed: readonly TimedFault[]): I {
  const intervals = intervalsOf(input);
  if (intervals.length === 0) return input;
  const random = streams(input.seed).stream('added-fault');
  const own = input.plan.faults.filter(canBeAdded);
  // Many half fixes survive the stored fault only once.
  const { fault: drawn, ...timing } = random.pick(own.length > 0 && random.chance(0.25) ? own : allowed);
  const fault = drawn.kind === 'crash' && random.chance(0.25) ? withoutTrigger(drawn) : drawn;
  const index = random.int(0, intervals.length - 1);
  const interval = intervals[index] ?? 1;
  // What an item causes mostly happens soon after it.
  const offset = Math.floor(random.int(0, interval - 1) / random.pick([1, 1, 10, 100]));
  const at = intervals.slice(0, index).reduce((sum, each) => sum + each, offset);
  const length = 'for' in fault ? Math.ceil((fault.for ?? 0) / random.pick([1, 1, 10, 1000])) : 0;
  const added = { ...timing, at, fault: length === 0 ? fault : { ...fault, for: length } };
  // Waiting must not prolong another fault beyond what the system tolerates.
  const waits = random.chance(0.5) && !input.plan.faults.some((each) => each.at <= at && at < endOf(each));
  const moved = waits ? withIntervals(input, intervals.with(index, interval + length)) : input;
  const faults = [...moved.plan.faults, added].toSorted((a, b) => a.at - b.at);
  return { ...moved, plan: { ...moved.plan, faults } };
}

function withoutTrigger({ when: _when, ...crash }: Extract<Fault, { kind: 'crash' }>): Fault {
  return crash;
}

function endOf({ at, fault }: TimedFault): number {
  return at + ('for' in fault ? (fault.for ?? 0) : 0);
}
