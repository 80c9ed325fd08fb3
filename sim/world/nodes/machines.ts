import { NodeClock } from '../../clock/node-clock.ts';
import type { ProcessTypes } from '../../process/process.ts';
import type { Streams } from '../../random/streams.ts';
import type { NodeSpec, WorldProfile } from '../spec/system.ts';
import { Machine, TimerSlot } from '../state/machine.ts';
import { isSettling } from '../spec/settling-process.ts';

/** A node's clock shows up to this much at the start of the run, so that no two nodes' readings can be compared. */
const CLOCK_OFFSET_MAX_MICROS = 60_000_000;

/** Ordinary programs read the time of day, and machines synchronise that. */
const SYNCHRONISED_OFFSET_MAX_MICROS = 20_000;

/** A node, off, with its clock, its timers and its disk. `earlier`: the nodes before it, with one of which it may share a host. `given`: a clock that it has instead of one that is drawn. */
export function machineOf<T extends ProcessTypes>(
  spec: NodeSpec<T>,
  earlier: readonly Machine<T>[],
  profile: WorldProfile,
  random: Streams,
  given?: NodeClock,
): Machine<T> {
  const drift = profile.clocks.driftPpm;
  const clocks = random.stream(`clocks/${spec.name}`);
  const most = isSettling(spec.process) ? SYNCHRONISED_OFFSET_MAX_MICROS : CLOCK_OFFSET_MAX_MICROS;
  const name = isSettling(spec.process) ? spec.process.machine : undefined;
  const mate = name === undefined ? undefined : earlier.find(({ program }) => program?.machine === name);
  const clock = given ?? mate?.clock ?? new NodeClock(clocks.int(0, most), clocks.int(-drift, drift));
  const timers = spec.process.timers.map(
    (timer) => new TimerSlot<T>(random.stream(`timers/${spec.name}/${timer}`)),
  );
  return new Machine<T>(earlier.length, spec, clock, timers, random.stream(`disk/${spec.name}`), mate);
}
