import { expect, it } from 'vitest';
import { patched } from '../../testing/patch.ts';
import { configurationsIn, inheritedBacklog, sameEntry, settledConfiguration } from './log-reading.ts';
import {
  asLeader,
  configure,
  follower,
  noop,
  openSession,
  preparedDisk,
  put,
  voters,
  withEntries,
} from '../testing/builders.ts';

/** Returns the paths of all scalars in a value, except its kinds. */
function pathsIn(value: object): string[] {
  return Object.entries(value).flatMap(([key, part]: [string, unknown]) => {
    if (part instanceof Object) return pathsIn(part).map((path) => `${key}.${path}`);
    return key === 'kind' ? [] : [key];
  });
}

it('tells log entries apart by every field', () => {
  const removed = [
    { id: 7, incarnation: 1 },
    { id: 8, incarnation: 1 },
  ];
  const entries = [
    noop(1),
    openSession(1),
    put(1, 1, 2),
    configure(1, voters(1)),
    configure(1, voters(2)),
    patched(configure(1, voters(2)), { removed }),
    ...[
      { kind: 'cas', key: 1, value: 2, expected: 3 },
      { kind: 'status', node: 1, incarnation: 2, online: true, cause: 'heartbeat', evidenceAge: 3 },
      { kind: 'bound', node: 1, incarnation: 2, address: 'a' },
    ].map((command) => patched(put(1, 1, 2), { command })),
  ].flatMap((entry) => [entry, ...pathsIn(entry).map((path) => patched(entry, { [path]: 99 }))]);
  for (const entry of entries)
    expect(structuredClone(entries).filter((other) => sameEntry(entry, other))).toEqual([entry]);
});

const image = withEntries(preparedDisk(0), configure(1, voters(4)), noop(1), configure(1, voters(5)));

it('finds all configurations, and the latest one that is known to be committed', () => {
  expect(configurationsIn(image).map(({ index }) => index)).toEqual([1, 2, 4]);
  expect(
    [0, 2, 3, 4].map((settled) => settledConfiguration({ raft: follower(0, image), settled }).index),
  ).toEqual([1, 2, 2, 4]);
});

it("measures a majority's progress towards a new leader's first entry", () => {
  const backlog = (match: number[], firstIndex = 4) =>
    inheritedBacklog(asLeader(follower(0, image), [0, ...match], { firstIndex }));
  expect({
    majorityBehind: backlog([2, 0, 3, 1]),
    majorityCaughtUp: backlog([4, 0, 4, 1]),
    entryNotAppended: backlog([2, 0, 3, 1], 5),
  }).toEqual({ majorityBehind: 2, majorityCaughtUp: null, entryNotAppended: null });
});
