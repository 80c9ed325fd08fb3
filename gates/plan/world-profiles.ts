import * as fc from 'fast-check';
import { PEERS, checkPeer } from '../../runner/host/peer-packages.ts';
import { shrunkBy } from '../shrink/shrunk-by.ts';
import { MILLISECOND, calmerProfiles, microsOf } from '../../sim/index.ts';
import type {
  ClockProfile,
  DiskProfile,
  Micros,
  MicrosRange,
  NetworkProfile,
  WorldProfile,
  Duration,
} from '../../sim/index.ts';
import { withOptionDoubts } from './arbitrary-doubts.ts';

/** Upper bounds for generated networks, disks and clocks. A time is text, such as `'50ms'`, or a number of microseconds. */
export interface WorldOptions {
  /** Max message latency. Default: 200 ms. */
  readonly latency?: Micros | Duration;
  /** Max fraction of lost messages. Default: 0.05. */
  readonly loss?: number;
  /** Max fraction of duplicated messages. Default: 0.05. */
  readonly duplicate?: number;
  /** Whether messages can be reordered. Default: true. */
  readonly reorder?: boolean;
  /** Max latency of a save. Default: 10 ms. */
  readonly diskLatency?: Micros | Duration;
  /** Max clock drift, in parts per million. Default: 200. */
  readonly driftPpm?: number;
}

/** Arbitrary of networks, reliable as often as unreliable. Shrinks to a fast, ordered, lossless one. */
export function networkProfiles(options: WorldOptions = {}): fc.Arbitrary<NetworkProfile> {
  const { latency = 200 * MILLISECOND, loss = 0.05, duplicate = 0.05, reorder = true } = options;
  checkPeer(PEERS.arbitraries);
  return fc.record({
    latency: withOptionDoubts('the profile', options, delays(microsOf('latency', latency))),
    loss: rates(loss),
    duplicate: rates(duplicate),
    order: reorder ? fc.constantFrom('fifo' as const, 'any' as const) : fc.constant('fifo' as const),
  });
}

/** Arbitrary of disks, with latencies from 0 to `diskLatency`. */
export function diskProfiles(options: WorldOptions = {}): fc.Arbitrary<DiskProfile> {
  const { diskLatency = 10 * MILLISECOND } = options;
  checkPeer(PEERS.arbitraries);
  return fc.record({
    latency: fc.oneof(
      { withCrossShrink: true },
      fc.constant<MicrosRange>([0, 0]),
      withOptionDoubts('the profile', options, delays(microsOf('diskLatency', diskLatency))),
    ),
  });
}

/** Arbitrary of clocks, with a drift from 0 to `driftPpm`. */
export function clockProfiles(options: WorldOptions = {}): fc.Arbitrary<ClockProfile> {
  const { driftPpm = 200 } = options;
  checkPeer(PEERS.arbitraries);
  return fc.record({ driftPpm: withOptionDoubts('the profile', options, fc.constantFrom(0, driftPpm)) });
}

/** Arbitrary of the network, disks and clocks of a run. Shrinks to no loss, no duplicates and constant latencies. */
export function worldProfiles(options: WorldOptions = {}): fc.Arbitrary<WorldProfile> {
  checkPeer(PEERS.arbitraries);
  const profiles = fc.record({
    network: networkProfiles(options),
    disk: diskProfiles(options),
    clocks: clockProfiles(options),
  });
  return shrunkBy<WorldProfile>(profiles, (profile) =>
    Array.from(calmerProfiles(profile), (value) => ({ value })),
  );
}

/** Arbitrary of seeds for {@link RunSpec.seed}. It does not shrink, since no seed is simpler than another. */
export function seeds(): fc.Arbitrary<number> {
  checkPeer(PEERS.arbitraries);
  return fc.noShrink(fc.noBias(fc.nat(0x7fffffff)));
}

/** Arbitrary of a latency range up to `longest`: either one constant delay, or any delay up to a maximum. */
function delays(longest: Micros): fc.Arbitrary<MicrosRange> {
  const unit = longest >= 20 * MILLISECOND ? MILLISECOND : 1;
  return fc
    .tuple(fc.integer({ min: 1, max: Math.max(1, Math.floor(longest / unit)) }), fc.boolean())
    .map(([units, varies]) => [
      varies ? Math.min(unit, longest) : Math.min(units * unit, longest),
      Math.min(units * unit, longest),
    ]);
}

/**
 * Arbitrary of a loss or duplication rate: zero half of the time, and otherwise `greatest` or much less. A
 * system survives a rare fault for long enough to reach a bad state.
 */
function rates(greatest: number): fc.Arbitrary<number> {
  if (greatest === 0) return fc.constant(0);
  const some = fc.constantFrom(100, 30, 10, 3, 1).map((part) => greatest / part);
  return fc.oneof({ withCrossShrink: true }, fc.constant(0), some);
}
