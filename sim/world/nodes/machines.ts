import { NodeClock } from '../../primitives/clock/node-clock.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { Streams } from '../../primitives/random/streams.ts';
import type { NodeSpec, WorldProfile } from '../spec/system.ts';
import { SimulatedNode, TimerSlot } from '../state/simulated-node.ts';
import { isSettling } from '../spec/settling-process.ts';

/**
 * The maximum initial offset of a node's clock. The offsets ensure that readings cannot be compared between
 * nodes.
 */
const CLOCK_OFFSET_MAX_MICROS = 60_000_000;

/**
 * The maximum initial clock offset of ordinary programs, which read the time of day on machines with
 * synchronised clocks.
 */
const SYNCHRONISED_OFFSET_MAX_MICROS = 20_000;

/**
 * Creates a powered-off node with its clock, timers and disk. `earlier` lists the previous nodes, with which
 * it may share a host. `given` replaces the randomly drawn clock.
 */
export function machineOf<T extends ProcessTypes>(
  spec: NodeSpec<T>,
  earlier: readonly SimulatedNode<T>[],
  profile: WorldProfile,
  random: Streams,
  given?: NodeClock,
): SimulatedNode<T> {
  const drift = profile.clocks.driftPpm;
  const clocks = random.stream(`clocks/${spec.name}`);
  const maxOffset = isSettling(spec.process) ? SYNCHRONISED_OFFSET_MAX_MICROS : CLOCK_OFFSET_MAX_MICROS;
  const name = isSettling(spec.process) ? spec.process.machine : undefined;
  const cohosted = name === undefined ? undefined : earlier.find(({ program }) => program?.machine === name);
  const clock =
    given ?? cohosted?.clock ?? new NodeClock(clocks.int(0, maxOffset), clocks.int(-drift, drift));
  const timers = spec.process.timers.map(
    (timer) => new TimerSlot<T>(random.stream(`timers/${spec.name}/${timer}`)),
  );
  return new SimulatedNode<T>(
    earlier.length,
    spec,
    clock,
    timers,
    random.stream(`disk/${spec.name}`),
    cohosted,
  );
}
