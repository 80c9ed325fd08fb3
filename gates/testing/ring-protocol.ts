import { MILLISECOND, SECOND } from '../../sim/index.ts';
import type { Process, PropertyFamily, RunSpec } from '../../sim/index.ts';

/** The process types of a test protocol that passes a token round a ring. */
export interface Ring {
  readonly State: { readonly self: number; readonly holds: boolean };
  readonly Durable: never;
  readonly Message: { readonly kind: 'token' };
  readonly Request: never;
  readonly Response: never;
  readonly Note: never;
}

/** The nodes of the ring. */
export const NAMES: readonly string[] = ['a', 'b', 'c'];

const WORK: [number, number] = [10 * MILLISECOND, 20 * MILLISECOND];

/**
 * Returns a ring member. The first node creates the token: once, or with `again` at every start, which is the
 * bug.
 */
function member(again: boolean): Process<Ring> {
  let made = false;
  return {
    timers: ['work'],
    start(self, _disk, _incarnation, _now, out) {
      const holds = self === 0 && (again || !made);
      // A process must not keep data outside its state. It is safe here, because each run creates its own
      // process.
      made ||= self === 0;
      if (holds) out.setTimer(0, ...WORK);
      return { self, holds };
    },
    step(state, input, _now, out) {
      if (input.kind === 'request') return state;
      if (input.kind === 'receive') {
        out.setTimer(0, ...WORK);
        return { self: state.self, holds: true };
      }
      out.send((state.self + 1) % NAMES.length, { kind: 'token' });
      return { self: state.self, holds: false };
    },
  };
}

const families: readonly PropertyFamily<Ring>[] = [
  {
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
          report.violate('one-holder', {
            node,
            others: [other],
            message,
            expected: 'one holder',
            seen: 'two',
          });
        }
      },
    }),
  },
];

/** Returns a fault-free, ten-second run of the ring. */
export function ringSpec(seed: number, makesTokensAgain = true): RunSpec<Ring> {
  const process = member(makesTokensAgain);
  return {
    seed,
    system: {
      nodes: NAMES.map((name) => {
        return { name, group: 'member', process, disk: { kind: 'blank' }, autostart: true };
      }),
      messageKinds: ['token'],
      kindOf: () => 0,
      digestOf: () => 1,
      resolve: () => [],
      translate: () => null,
    },
    profile: {
      network: { latency: [1 * MILLISECOND, 50 * MILLISECOND], loss: 0, duplicate: 0, order: 'any' },
      disk: { latency: [0, 0] },
      clocks: { driftPpm: 0 },
    },
    plan: { faults: [], requests: [] },
    span: { chaos: 10 * SECOND, recovery: 0 },
    families,
  };
}
