import { expect, it } from 'vitest';
import { SECOND } from '../../primitives/clock/micros.ts';
import { defineSystem } from '../../system/define-system.ts';
import { run } from '../../world/run.ts';
import { roleNarrator } from './role-story.ts';
import { BASIC, namesOf, smallRaft } from '../testing/small-raft.ts';

it('records each change of role in the trace, without changing the run', () => {
  const system = defineSystem({
    nodes: Object.fromEntries(namesOf(3).map((name) => [name, smallRaft(3)])),
    consensus: BASIC,
    network: { latency: '1ms', loss: 0 },
    duration: 3 * SECOND,
    faults: [],
  });
  const spec = system.build(system.generate(1));
  const roles: string[] = [];
  const event = ({ effects = [] }: { effects?: { role?: string; term?: string }[] }) => {
    for (const { role, term } of effects) if (role !== undefined) roles.push(`${role} ${term}`);
    return true;
  };

  expect(run({ ...spec, trace: { event } }).hash).toBe(run(spec).hash);
  expect(roles).toEqual(['follower 0', 'follower 0', 'follower 0', 'candidate 1', 'leader 1']);
});

it.each([
  [['follower'], [], undefined],
  [['follower', 'candidate'], ['became a candidate in term 1'], 'a candidate'],
  [['leader'], ['became the leader of term 0'], 'the leader'],
  [
    ['leader', 'follower'],
    ['became the leader of term 0', 'stepped down, and is a follower in term 1'],
    undefined,
  ],
  [['leader', null, 'follower'], ['became the leader of term 0'], undefined],
])('tells the roles %j', (roles, texts, last) => {
  const narrator = roleNarrator();
  const entries = roles.flatMap((role, term) =>
    narrator.entries({ kind: 'role-change', role, term }, 'a', 0),
  );

  expect(entries.map(({ text }) => text)).toEqual(texts);
  expect(narrator.roleOf?.('a')).toBe(last);
});

it("ignores a system's own notes about roles", () => {
  expect(roleNarrator().entries({ role: 'leader' }, 'a', 0)).toEqual([]);
});
