import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { TestCluster } from '../../../core/raft/testing/test-cluster.ts';
import { ELECTION, HEARTBEAT } from '../../../core/raft/types/timers.ts';
import { Acknowledgements, lacks } from './acknowledgements.ts';

const NODES = [0, 1, 2];

it('a leader knows what its followers have acknowledged, and they know what it has committed', () => {
  const cluster = new TestCluster({ nodes: 3 });
  const before = NODES.map((node) => cluster.state(node).durable);
  cluster.fire(0, ELECTION);
  cluster.deliverAll();
  cluster.fire(0, HEARTBEAT);
  cluster.deliverAll();
  const exposedBy = (witness: number) => {
    const known = new Acknowledgements();
    known.observe(cluster.state(witness));
    const entries = known.of(cluster.state(witness).configuration);
    return NODES.filter((node) => entries.some((entry) => lacks(before[node], entry)));
  };
  expect(NODES.map(exposedBy)).toEqual([[1, 2], [0], [0]]);
});

it('no member with an intact disk ever lacks what the others know it to have acknowledged', async () => {
  const kinds = fc.constantFrom(
    'elect',
    'write',
    'lose',
    'deliver',
    'deliver',
    'deliver',
    'deliver',
    'deliver',
  );
  let laterTerms = 0;
  await fc.assert(
    fc.property(fc.array(fc.tuple(kinds, fc.nat()), { minLength: 300, maxLength: 300 }), (schedule) => {
      const cluster = new TestCluster({ nodes: 3 });
      const known = new Acknowledgements();
      for (const [kind, pick] of schedule) {
        const { flights } = cluster;
        const mayElect = flights.length < 4 && cluster.armedFor(pick % 3, ELECTION) !== undefined;
        if (kind === 'elect' && mayElect) cluster.fire(pick % 3, ELECTION);
        else if (kind === 'write') cluster.request(pick % 3, { kind: 'open-session', tag: 0 });
        else if (kind === 'lose') flights.splice(pick % (flights.length || 1), 1);
        else if (flights.length > 0) cluster.receive(flights.splice(pick % flights.length, 1)[0]);
        const states = NODES.map((node) => cluster.state(node));
        for (const state of states) known.observe(state);
        const entries = known.of(states[0].configuration);
        if (entries.some(({ term }) => term > 2)) laterTerms += 1;
        if (states.some(({ durable }) => entries.some((entry) => lacks(durable, entry)))) return false;
      }
      return true;
    }),
    { seed: 1, numRuns: 25, endOnFailure: true },
  );
  expect(laterTerms).toBeGreaterThan(100);
});
