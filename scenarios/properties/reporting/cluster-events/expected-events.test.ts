import { expect, it } from 'vitest';
import { patched } from '../../../testing/patch.ts';
import type { Patch } from '../../../testing/patch.ts';
import { configure, follower, noop, preparedDisk, voters, withEntries } from '../../testing/builders.ts';
import { partial } from '../../testing/checker-cases.ts';
import { expectedEventsOf } from './expected-events.ts';

const STATE = {
  settled: 0,
  raft: follower(
    0,
    withEntries(preparedDisk(0), configure(2, voters(4).toReversed()), noop(2), configure(2, voters(2))),
  ),
};
const changed = (index: number, ids: string) => ({ kind: 'members.changed', index, ids });
const leading = { 'raft.role.kind': 'leader' };
const blank = { 'raft.configuration': { index: 1, members: [] } };

it.each<[Patch | null, Patch, object[]]>([
  [null, {}, [changed(1, '0 1 2')]],
  [null, blank, []],
  [null, { 'raft.durable.removed': true }, []],
  [blank, {}, [changed(1, '0 1 2')]],
  [{}, { 'raft.configuration': { index: 0, members: [] } }, []],
  [{}, { 'raft.commit': 4 }, [changed(2, '0 1 2 3'), changed(4, '0 1')]],
  [{ 'raft.commit': 2 }, { 'raft.commit': 4 }, [changed(4, '0 1')]],
  [{ 'raft.commit': 2 }, { 'raft.commit': 3 }, []],
  [
    leading,
    { ...leading, 'raft.durable.term': 3 },
    [{ kind: 'leadership.lost' }, { kind: 'leadership.gained' }],
  ],
])('derives the events of a step from %j to %j', (before, after, expected) => {
  expect(
    expectedEventsOf(
      partial(before === null ? undefined : patched(STATE, before)),
      partial(patched(STATE, after)),
    ),
  ).toEqual(expected);
});
