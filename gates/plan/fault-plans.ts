import * as fc from 'fast-check';
import { PEERS, checkPeer } from '../../runner/host/peer-packages.ts';
import { FAULT_KINDS, SECOND, microsOf } from '../../sim/index.ts';
import type { FaultPlan, TimedFault, TimedRequest } from '../../sim/index.ts';
import { SPANS, withOptionDoubts } from './arbitrary-doubts.ts';
import { faultOf } from './faults.ts';
import type { FaultPlanOptions, FaultSettings } from './fault-plan-options.ts';
import { sortByTime, simplerPlans } from '../shrink/simpler-plan.ts';
import { shrunkBy } from '../shrink/shrunk-by.ts';
import { anchorsIn, injectionTimes } from './fault-times.ts';

/**
 * Arbitrary of fault plans, with requests if an arbitrary of them is given. Each plan uses a random subset of the kinds
 * (swarm testing), clusters its faults around a few times, and has faults both shorter and longer than `timeout`.
 * Shrinks to fewer faults and requests, then to simpler and shorter ones at round times.
 *
 * ```ts
 * const plans = faultPlans({ nodes: ['a', 'b', 'c'], span: '20s', kinds: ['crash', 'isolate'] });
 * ```
 */
export function faultPlans(
  options: FaultPlanOptions,
  requests: fc.Arbitrary<readonly TimedRequest[]> = fc.constant([]),
): fc.Arbitrary<FaultPlan> {
  checkPeer(PEERS.arbitraries);
  const settings = faultSettingsOf(options);
  const plans = fc.record({ faults: swarm(settings), requests }).map((drawn): FaultPlan => {
    const plan = { faults: sortByTime(drawn.faults), requests: sortByTime(drawn.requests) };
    SPANS.set(plan, settings.span);
    return plan;
  });
  return shrunkBy(withOptionDoubts('faultPlans', options, plans), (plan, context) =>
    simplerPlans(plan, settings.span, context),
  );
}

function swarm(settings: FaultSettings): fc.Arbitrary<readonly TimedFault[]> {
  const swarmChoice = fc.record({
    kinds: fc.subarray([...settings.kinds], { minLength: Math.min(1, settings.kinds.length) }),
    anchors: anchorsIn(settings),
  });
  return swarmChoice.chain(({ kinds, anchors }): fc.Arbitrary<readonly TimedFault[]> => {
    if (kinds.length === 0) return fc.constant([]);
    const fault = fc.oneof({ withCrossShrink: true }, ...kinds.map((kind) => faultOf(settings, kind)));
    const timed = fc.record({ at: injectionTimes(settings, anchors), fault });
    return fc.array(timed, { maxLength: settings.atMost, size: 'max' });
  });
}

function faultSettingsOf(options: FaultPlanOptions): FaultSettings {
  if (options.nodes.length === 0) throw new Error('faultPlans: there must be at least one node');
  return {
    favourites: [],
    messageKinds: [],
    kinds: FAULT_KINDS,
    driftPpm: 500,
    atMost: 12,
    ...options,
    span: microsOf('faultPlans: span', options.span),
    timeout: microsOf('faultPlans: timeout', options.timeout ?? SECOND),
    near: (options.near ?? []).map((time) => microsOf('faultPlans: near', time)),
  };
}
