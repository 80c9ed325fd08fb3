import { expect, it } from 'vitest';
import { keyValueMachine } from '../../../core/key-value/index.ts';
import type { KeyValue } from '../../../core/key-value/index.ts';
import { isLeader, isVoter } from '../../../core/raft/index.ts';
import { SECOND, always, createWorld, defineSystem } from '../../../sim/index.ts';
import type { TimedFault } from '../../../sim/index.ts';
import { MEMBER_DEFAULTS } from './member-defaults.ts';
import { MemberProcess } from './member-process.ts';
import type { MemberState } from './member-types.ts';

type State = MemberState<KeyValue>;

const member = new MemberProcess(MEMBER_DEFAULTS, keyValueMachine, {
  name: 'test',
  initialMembers: [0, 1, 2],
});

const system = defineSystem({
  nodes: { a: member, b: member, c: member, d: { process: member, autostart: false } },
  properties: [
    always<State>('no two members found clusters of their own', (world) => {
      const clusters = new Set(
        world.nodes.flatMap((name) => world.state(name)?.bootstrap.durable.decided?.cluster ?? []),
      );
      return clusters.size <= 1;
    }),
    always<State>('a term has one leader', (world) => {
      const terms = world.nodes.flatMap((name) => {
        const raft = world.state(name)?.raft;
        return raft !== undefined && isLeader(raft) ? [raft.durable.term] : [];
      });
      return new Set(terms).size === terms.length;
    }),
  ],
  recovery: 15 * SECOND,
});

/**
 * Runs the members with these faults in addition to the seed's, and returns the final voters as each member
 * sees them.
 */
function votersAfter(
  seed: number,
  added: readonly TimedFault[],
  withOthers: boolean,
): readonly (readonly string[])[] {
  const input = system.generate(seed, 20 * SECOND);
  const faults = [...(withOthers ? input.plan.faults : []), ...added].toSorted((one, two) => one.at - two.at);
  const world = createWorld(system.build({ ...input, plan: { ...input.plan, faults } }));
  while (world.step());
  expect(world.result().violation).toBeNull();
  return system.nodes.map((_, node) => {
    const state = world.view.state(node) as State | undefined;
    if (state === undefined) return [];
    const { members } = state.raft.configuration;
    expect(isVoter(state.raft)).toBe(true);
    return members.map(({ id }) => system.nodes[id] ?? '');
  });
}

it('bootstrap exactly one cluster under random faults', () => {
  for (let seed = 1; seed <= 30; seed += 1) {
    const voters = votersAfter(seed, [], true);
    const expected = voters[3]?.length === 0 ? ['a', 'b', 'c'] : ['a', 'b', 'c', 'd'];
    expect(voters.slice(0, expected.length)).toEqual(expected.map(() => expected));
  }
});

it('are joined by a member that starts later, and by one whose disk was lost', () => {
  const all = ['a', 'b', 'c', 'd'];
  const faults: readonly TimedFault[] = [
    { at: 8 * SECOND, fault: { kind: 'start', node: 'd' } },
    { at: 12 * SECOND, fault: { kind: 'diskWipe', node: 'b', for: SECOND } },
  ];
  for (let seed = 1; seed <= 10; seed += 1)
    expect(votersAfter(seed, faults, false)).toEqual([all, all, all, all]);
});
