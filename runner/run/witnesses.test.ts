import { expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../sim/index.ts';
import type { Process, ProcessTypes, PropertyFamily, SystemRun } from '../../sim/index.ts';
import { witnessesOf } from './witnesses.ts';

interface Types {
  State: { readonly holds: boolean; readonly beats: number };
  Durable: never;
  Message: never;
  Request: 'take' | 'beat';
  Response: never;
  Note: never;
}

/** Takes the lock when it is asked to, and counts its heartbeats. */
const client: Process<Types> = {
  timers: [],
  start: () => ({ holds: false, beats: 0 }),
  step(state, input) {
    if (input.kind !== 'request') return state;
    return input.body === 'take' ? { ...state, holds: true } : { ...state, beats: state.beats + 1 };
  },
};

const invariant = always<Types['State']>('one client has the lock', (world) => {
  const holders = world.nodes.filter((name) => world.state(name)?.holds === true);
  return holders.length < 2 || { nodes: holders, seen: `${holders.join(' and ')} have it` };
});

/** The same property, as a monitor that remembers what it has seen. */
const monitor: PropertyFamily<ProcessTypes> = {
  ...invariant,
  monitor(view, report) {
    const holders = new Set<string>();
    return {
      onStep(node, _before, after: unknown) {
        if ((after as Types['State']).holds) holders.add(view.name(node));
        const seen = `${[...holders].sort().join(' and ')} have it`;
        if (holders.size > 1)
          report.violate('one-client-has-the-lock', { node, message: seen, expected: '', seen });
      },
    };
  },
};

it.each([
  ['an invariant', invariant],
  ['a monitor', monitor],
])(
  'for %s, finds the event that put the first of two nodes in its state, and no later heartbeat',
  async (_, property) => {
    const system = defineSystem({ nodes: { ann: client, bob: client, eve: client }, properties: [property] });
    const asked = (at: number, node: string, body: string) => ({ at: at * SECOND, node, body });
    const requests = [
      asked(1, 'ann', 'beat'),
      asked(2, 'ann', 'take'),
      ...[3, 4, 5].flatMap((at) => [asked(at, 'ann', 'beat'), asked(at, 'eve', 'beat')]),
      asked(6, 'bob', 'take'),
    ];
    const input = { ...system.generate(1), plan: { faults: [], requests } };
    const run: Pick<SystemRun<ProcessTypes>, 'spec'> = { spec: () => system.build(input) };
    // Three starts, one heartbeat, and then ann takes the lock.
    const violation = {
      property: 'one-client-has-the-lock',
      node: 'ann',
      others: ['bob'],
      atMicros: 6 * SECOND,
      event: 12,
      message: 'ann and bob have it',
      seen: 'ann and bob have it',
      expected: property === invariant ? 'one client has the lock' : '',
    };
    expect(await witnessesOf(run, violation, () => Promise.resolve())).toEqual([5]);
  },
);
