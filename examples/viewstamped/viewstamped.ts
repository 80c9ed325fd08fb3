import { always, defineSystem } from 'lockstep';
import type { StateView } from 'lockstep';
import { client } from './client.ts';
import { REPLICAS, leads, replica } from './replica.ts';
import type { Operation, Replica } from './replica.ts';

/*
 * Viewstamped Replication with two clients. It is correct, and `bugs/` has four mistakes that need many steps in a certain order.
 *
 *   npm run sim -- explore --system examples/viewstamped/viewstamped.ts
 *   npm run sim -- explore --system examples/viewstamped/viewstamped.ts --mutant accepts-after-promise
 */

/** An operation that is committed, and the earliest view in which a replica knew that. */
type Committed = Operation & { readonly view: number };

function replicasIn(world: StateView<Replica>): { readonly name: string; readonly state: Replica }[] {
  return world.nodes.slice(0, REPLICAS).flatMap((name) => {
    const state = world.state(name);
    return state === undefined ? [] : [{ name, state }];
  });
}

function withCommitted(
  known: readonly Committed[],
  { log, commit, normalView: view }: Replica,
): readonly Committed[] {
  const own = log.slice(0, commit);
  if (own.every((_, at) => (known[at]?.view ?? Infinity) <= view)) return known;
  const merged = own.map((operation, at) => ({
    ...operation,
    ...known[at],
    view: Math.min(view, known[at]?.view ?? view),
  }));
  return [...merged, ...known.slice(merged.length)];
}

const inWords = (operation: Operation | undefined): string =>
  operation === undefined
    ? 'nothing'
    : `request ${operation.request} of client${operation.client - REPLICAS + 1}`;

/** Three replicas and two clients. */
export default defineSystem({
  nodes: {
    replica1: replica,
    replica2: replica,
    replica3: replica,
    client1: { process: client, group: 'client' },
    client2: { process: client, group: 'client' },
  },
  requests: { client1: ['write'], client2: ['write'] },
  responses: 'none',
  duration: '20s',
  // The protocol tolerates one failure at a time. A replica counts as failed until it has recovered.
  atMost: { down: 1 },
  isRecovering: (state: Replica) => state.phase.status === 'recovering',
  explore: { requests: 1, crashes: 1, timers: 1 },
  knownBugs: './bugs',
  words: {
    label: (state: Partial<Replica>) =>
      state.phase === undefined ? undefined : `${state.phase.status} in view ${state.view}`,
  },
  properties: [
    always<Replica, readonly Committed[]>('a committed operation keeps its place', {
      initial: [],
      remember: (world, known) =>
        replicasIn(world).reduce((all, { state }) => withCommitted(all, state), known),
      holds(world, known) {
        for (const { name, state } of replicasIn(world))
          for (const [at, committed] of known.entries()) {
            const own = state.log[at];
            const mustHave = at < state.commit || (leads(state) && state.view >= committed.view);
            if (!mustHave || (own?.client === committed.client && own.request === committed.request))
              continue;
            const expected = `${inWords(committed)} at position ${at + 1}, as in view ${committed.view}`;
            return {
              nodes: [name],
              expected,
              seen: `${name} has ${inWords(own)} there in view ${state.view}`,
            };
          }
        return known.length > 0 || null;
      },
    }),
    always<Replica>('no operation is in a log twice', (world) => {
      const twice = replicasIn(world).find(
        ({ state: { log } }) => new Set(log.map(inWords)).size < log.length,
      );
      return twice === undefined || { nodes: [twice.name], seen: twice.state.log.map(inWords).join(', ') };
    }),
  ],
});
