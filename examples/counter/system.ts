import { always, defineSystem, program } from 'lockstep';
import type { DefinedSystem, ProgramNode } from 'lockstep';

/*
 * An Express counter with a lost-update bug: two concurrent requests read the same value, and count as one.
 *
 *   npm run sim -- --system examples/counter/system.ts --seeds 1..20
 */

/** The state that the invariant reads: the store's value, and each client's confirmed increments. */
interface Seen {
  readonly value?: number;
  readonly counted?: number;
}

const client = (): ProgramNode =>
  program('./client.ts', { state: ({ counted = 0 }: Seen): Seen => ({ counted }) });

/** Returns the counter with two clients. `inTurn` makes the server handle one request at a time. */
export function counter({ inTurn }: { inTurn: boolean }): DefinedSystem {
  return defineSystem({
    nodes: {
      server: program('./server.ts', { env: { ONE_AT_A_TIME: inTurn ? 'yes' : 'no' } }),
      store: program('./store.ts', { state: ({ value = 0 }: Seen): Seen => ({ value }) }),
      ann: client(),
      bob: client(),
    },
    requests: { ann: [{ call: 'increment' }], bob: [{ call: 'increment' }] },
    // On a slow network, a server that handles one request at a time cannot keep up.
    network: { latency: '1ms..5ms', loss: 0 },
    // The store keeps its value only in memory, so crashes are excluded.
    faults: ['isolate', 'partition', 'cut', 'slow', 'lossy', 'pause'],
    properties: [
      always<Seen>('every confirmed increment is counted', (world) => {
        const states = world.nodes.map((name) => world.state(name) ?? {});
        const confirmed = states.reduce((sum, { counted = 0 }) => sum + counted, 0);
        const value = world.state('store')?.value ?? 0;
        return (
          confirmed <= value || { seen: `${confirmed} increments are confirmed, and the number is ${value}` }
        );
      }),
    ],
  });
}

/** The counter with the bug. */
export default counter({ inTurn: false });
