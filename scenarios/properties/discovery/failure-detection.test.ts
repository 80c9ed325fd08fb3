import { describe, expect, it } from 'vitest';
import type { ControllerState } from '../../../core/controller/index.ts';
import { DEFAULTS } from '../../input/file/defaults.ts';
import { ControllerFixture, documented } from '../testing/controllers.ts';
import { failureDetectedWithin, failureDetection } from './failure-detection.ts';

type Rumour = ControllerState['membership']['gossip']['entries'][number]['update'];

const BOUND = failureDetectedWithin(3, DEFAULTS.controller.gossip);

/** Three controllers, of which the first has the given gossip entry for the third. */
class FailureDetectionFixture extends ControllerFixture {
  constructor() {
    super(failureDetection(documented));
    this.startControllers();
    this.holds('alive', 0);
  }

  holds(standing: Rumour['standing'], refutation: number, node = 2): this {
    const state = this.controller(0);
    const rumour = { node, address: 'tls:x:1', incarnation: 3, cluster: 1, standing, refutation };
    const gossip = { ...state.membership.gossip, entries: [{ update: rumour, since: 0, transmissions: 0 }] };
    return this.release(0, { ...state, membership: { ...state.membership, gossip } });
  }
}

describe('the property gossip-buries', () => {
  it('passes if a stopped node is listed as dead', () => {
    const b = new FailureDetectionFixture().stop(2);
    b.holds('suspect', 0).pass(BOUND - 1);
    b.holds('dead', 0).pass(2 * BOUND);
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('gossip-buries')).toBe(1);
  });

  it('fails if a stopped node is still listed as alive or suspect', () => {
    for (const standing of ['alive', 'suspect'] as const) {
      const b = new FailureDetectionFixture().stop(2);
      expect(b.holds(standing, 0).pass(BOUND).violated).toEqual(['gossip-buries']);
    }
  });

  it('restarts its time limit when a newer update from before the stop arrives, and after a pause of the observer', () => {
    const newer = new FailureDetectionFixture().stop(2);
    newer.pass(BOUND - 1).end();
    newer.holds('alive', 1).pass(1);
    expect(newer.violated).toEqual([]);
    expect(newer.pass(BOUND).violated).toEqual(['gossip-buries']);
    const paused = new FailureDetectionFixture().stop(2);
    paused.world.node(0).paused = true;
    paused.conditions().pass(BOUND - 1);
    paused.world.node(0).paused = false;
    expect(paused.conditions().pass(1).violated).toEqual([]);
  });

  it('restarts its time limit if a node that had to make room is listed again', () => {
    const b = new FailureDetectionFixture().stop(2);
    b.holds('dead', 0).holds('alive', 0, 1).note(0, { kind: 'gossip', node: 1, standing: 'alive' });
    expect(b.holds('alive', 0).pass(BOUND).violated).toEqual([]);
    expect(b.pass(BOUND).violated).toEqual(['gossip-buries']);
  });

  it('fails if a node that is still known to be dead is listed as alive again', () => {
    const b = new FailureDetectionFixture().stop(2);
    b.holds('dead', 0).note(0, { kind: 'gossip', node: 2, standing: 'dead' });
    expect(b.holds('alive', 0).pass(BOUND).violated).toEqual(['gossip-buries']);
  });

  it('expects nothing for a node that has restarted', () => {
    const b = new FailureDetectionFixture().stop(2).pass(1);
    expect(b.startController(2).pass(2 * BOUND).violated).toEqual([]);
  });
});

it.each([
  [5, 9, 1],
  [6, 11, 1],
  [10, 16, 2],
])('allows %i nodes %i probes, each with a save, and %i suspicion timeouts', (nodes, probes, timeouts) => {
  const settings = {
    ...DEFAULTS.controller.gossip,
    probeInterval: 1_000,
    probeTimeout: 10,
    suspicionIntervals: 3,
  };
  expect(failureDetectedWithin(nodes, settings)).toBe(probes * 101_010 + timeouts * 3_000);
});

it('gives a node its whole time limit, even if that of another ends earlier', () => {
  const b = new FailureDetectionFixture().stop(1).pass(5).stop(2);
  expect(b.pass(BOUND - 1).violated).toEqual([]);
  expect(b.pass(1).violations).toMatchObject([{ detail: { node: 0, others: [2] } }]);
});

it('does not count an observer that has stopped as one that detected the failure', () => {
  expect(new FailureDetectionFixture().stop(2).stop(0).pass(BOUND).exercised.size).toBe(0);
});
