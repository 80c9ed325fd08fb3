import { always, defineSystem } from 'lockstep';
import type { Process } from 'lockstep';

interface Ring {
  readonly State: { readonly self: number; readonly holds: boolean };
  readonly Durable: never;
  readonly Message: { readonly kind: 'token' };
  readonly Request: never;
  readonly Response: never;
  readonly Note: never;
}

/** A token goes round a ring of three. The node that holds it may work. */
const member: Process<Ring> = {
  timers: ['work'],
  start(self, _disk, _incarnation, _now, out) {
    if (self === 0) out.setTimer('work', '10ms', '20ms');
    return { self, holds: self === 0 };
  },
  step(state, input, _now, out) {
    if (input.kind === 'receive') {
      out.setTimer('work', '10ms', '20ms');
      return { self: state.self, holds: true };
    }
    out.send((state.self + 1) % 3, { kind: 'token' });
    return { self: state.self, holds: false };
  },
};

export default defineSystem({
  nodes: { node1: member, node2: member, node3: member },
  properties: [
    always<Ring['State']>('at most one node holds the token', (world) => {
      const holders = world.nodes.filter((name) => world.state(name)?.holds === true);
      return holders.length <= 1 || { nodes: holders, seen: `${holders.join(' and ')} hold it` };
    }),
  ],
});
