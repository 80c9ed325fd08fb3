import * as fc from 'fast-check';
import { PEERS, checkPeer } from '../../runner/host/peer-packages.ts';
import type { Micros, NodeRef, TimedRequest, Duration } from '../../sim/index.ts';
import { sortByTime } from '../shrink/simpler-plan.ts';
import { withOptionDoubts } from './arbitrary-doubts.ts';
import { microsOf } from '../../sim/index.ts';

/** Options of {@link schedules}. */
export interface ScheduleOptions {
  /** Receivers of the requests, as {@link System.translate} reads them: node names or symbols. */
  readonly nodes: readonly NodeRef[];
  /** Arbitrary of request bodies: JSON that {@link System.translate} reads. */
  readonly bodies: fc.Arbitrary<unknown>;
  /** Requests start before this time. A number is in microseconds. */
  readonly span: Micros | Duration;
  /** Max requests. Default: 30. */
  readonly atMost?: number;
}

/**
 * Arbitrary of timed requests, spread evenly or in bursts. Within {@link faultPlans}, it shrinks to fewer and earlier
 * requests; bodies do not shrink.
 */
export function schedules(options: ScheduleOptions): fc.Arbitrary<readonly TimedRequest[]> {
  const { nodes, bodies, atMost = 30 } = options;
  const span = microsOf('schedules: span', options.span);
  checkPeer(PEERS.arbitraries);
  const time = fc.integer({ min: 0, max: span - 1 });
  const moments = fc.noShrink(fc.array(time, { maxLength: 4, size: 'max' }));
  return withOptionDoubts('schedules', options, moments).chain((bursts) => {
    const at = bursts.length === 0 ? time : fc.oneof(time, fc.constantFrom(...bursts));
    const request = fc.record({ at, node: fc.constantFrom(...nodes), body: bodies });
    return fc.array(request, { maxLength: atMost, size: 'max' }).map(sortByTime);
  });
}
