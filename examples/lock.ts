import { MILLISECOND, SECOND, always, defineSystem } from 'lockstep';
import type { DefinedSystem, Micros, NodeDefinition, Process } from 'lockstep';

/*
 * A lock with leases. One node, the keeper, grants the lock for two seconds at a time; clients ask for it again and again.
 * It has a bug: the keeper does not save which client has the lock, so after a restart it grants it to another client.
 *
 *   npm run sim -- --system examples/lock.ts --seeds 1..50
 *
 * To fix the bug, pass `{ saves: true }` to `lockSystem` at the end of this file.
 */

/** A client's request for the lock, with the time on the client's clock. */
interface Ask {
  readonly kind: 'ask';
  readonly client: string;
  readonly askedAt: Micros;
}

/** The keeper's response. It echoes the client's time, at which the lease starts. */
interface Answer {
  readonly kind: 'granted' | 'refused';
  readonly askedAt: Micros;
}

/** The client that holds the lock, and the lease's expiry time on the keeper's clock. */
interface Lease {
  readonly client: string;
  readonly until: Micros;
}

interface Keeper {
  readonly State: { readonly lease: Lease | null };
  readonly Durable: Lease;
  readonly Message: never;
  readonly Request: Ask;
  readonly Response: Answer;
  readonly Note: never;
}

interface Client {
  /** `heldUntil` is the lease's expiry time on the client's own clock. */
  readonly State: { readonly heldUntil: Micros };
  readonly Durable: never;
  readonly Message: Ask | Answer;
  readonly Request: never;
  readonly Response: never;
  readonly Note: never;
}

const LEASE = 2 * SECOND;
/** The extra time that the keeper adds to a lease, because its clock may be faster than the client's. */
const MARGIN = 20 * MILLISECOND;

/** The keeper's node index. */
const KEEPER = 0;
const CLIENTS = ['client1', 'client2', 'client3'];

function keeper(saves: boolean): Process<Keeper> {
  return {
    timers: [],
    start: (_self, disk) => ({ lease: disk.kind === 'durable' ? disk.durable : null }),
    step(state, input, now, out) {
      if (input.kind !== 'request') return state;
      const { client, askedAt } = input.body;
      const { lease } = state;
      if (lease !== null && lease.client !== client && now < lease.until) {
        out.respond(input.id, { kind: 'refused', askedAt });
        return state;
      }
      const granted = { client, until: now + LEASE + MARGIN };
      // Messages that follow a save leave the node only once the save is durable.
      if (saves) out.save(granted);
      out.respond(input.id, { kind: 'granted', askedAt });
      return { lease: granted };
    },
  };
}

function client(name: string): NodeDefinition {
  const process: Process<Client> = {
    timers: ['ask'],
    start(_self, _disk, _incarnation, _now, out) {
      out.setTimer('ask', '0s', '1s');
      return { heldUntil: 0 };
    },
    step(state, input, now, out) {
      if (input.kind === 'timer') {
        out.send(KEEPER, { kind: 'ask', client: name, askedAt: now });
        out.setTimer('ask', '100ms', '1s');
        return state;
      }
      if (input.kind === 'receive' && input.message.kind === 'granted')
        return { heldUntil: Math.max(state.heldUntil, input.message.askedAt + LEASE) };
      return state;
    },
  };
  return { process, group: 'client' };
}

/** Returns the lock system. It has the bug unless `saves` is true. */
export function lockSystem({ saves }: { readonly saves: boolean }): DefinedSystem {
  return defineSystem({
    nodes: { keeper: keeper(saves), ...Object.fromEntries(CLIENTS.map((name) => [name, client(name)])) },
    properties: [
      always<Client['State']>('at most one client holds the lock', (world) => {
        const holders = CLIENTS.filter((name) => world.clock(name) < (world.state(name)?.heldUntil ?? 0));
        return holders.length <= 1 || { nodes: holders, seen: `${holders.join(' and ')} hold it` };
      }),
    ],
  });
}

/** The system that `--system examples/lock.ts` runs. */
export default lockSystem({ saves: false });
