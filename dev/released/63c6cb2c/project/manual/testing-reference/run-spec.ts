import { MILLISECOND, SECOND } from 'lockstep';
import type { Process, PropertyFamily, RunSpec } from 'lockstep';

/* A complete description of a run, written by hand. `defineSystem` derives one from much less. */

/** A token goes round a ring of three. The node that holds it may work. */
interface Ring {
  readonly State: { readonly self: number; readonly holds: boolean };
  readonly Durable: never;
  readonly Message: { readonly kind: 'token' };
  readonly Request: never;
  readonly Response: never;
  readonly Note: never;
}

const RING = 3;
/** Pure: everything it does is told to `out`, and the world makes it happen. */
const member: Process<Ring> = {
  timers: ['work'],
  start(self, _disk, _incarnation, _now, out) {
    if (self === 0) out.setTimer('work', 10 * MILLISECOND, 20 * MILLISECOND);
    return { self, holds: self === 0 };
  },
  step(state, input, _now, out) {
    switch (input.kind) {
      case 'receive':
        out.setTimer('work', 10 * MILLISECOND, 20 * MILLISECOND);
        return { self: state.self, holds: true };
      case 'timer':
        out.send((state.self + 1) % RING, { kind: 'token' });
        return { self: state.self, holds: false };
      case 'request':
        return state;
    }
  },
};

/** What must hold. `view` sees everything; `onStep` is called after every step of every node. */
const mutualExclusion: PropertyFamily<Ring> = {
  name: 'mutual-exclusion',
  properties: [
    { id: 'one-holder', sentence: 'At most one node holds the token.', requirements: [], kind: 'always' },
  ],
  monitor: (view, report) => ({
    onStep(node, _before, after) {
      if (!after.holds) return;
      report.exercise('one-holder');
      for (let other = 0; other < view.nodeCount; other++) {
        if (other === node || view.state(other)?.holds !== true) continue;
        const message = `${view.name(node)} and ${view.name(other)} hold the token.`;
        report.violate('one-holder', { node, others: [other], message, expected: 'one holder', seen: 'two' });
      }
    },
  }),
};

/** One run: three nodes, a network that duplicates one message in a thousand, and a crash. */
export const specOf = (seed: number): RunSpec<Ring> => ({
  seed,
  system: {
    nodes: ['a', 'b', 'c'].map((name) => {
      return { name, group: 'member', process: member, disk: { kind: 'blank' }, autostart: true };
    }),
    messageKinds: ['token'],
    kindOf: () => 0,
    digestOf: () => 1,
    resolve: () => [],
    translate: () => null,
  },
  profile: {
    network: { latency: [1 * MILLISECOND, 50 * MILLISECOND], loss: 0, duplicate: 0.001, order: 'any' },
    disk: { latency: [0, 0] },
    clocks: { driftPpm: 0 },
  },
  plan: { faults: [{ at: 5 * SECOND, fault: { kind: 'crash', node: 'b', for: 1 * SECOND } }], requests: [] },
  span: { chaos: 20 * SECOND, recovery: 1 * SECOND },
  families: [mutualExclusion],
});
