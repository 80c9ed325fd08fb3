import { describe, expect, it } from 'vitest';
import { ANN, BOB } from '../testing/mock-program.ts';
import { MockWorld } from '../testing/mock-world.ts';
import { doneAtLeastOnce, doneAtMostOnce } from './jobs.ts';

const submit = (job: string) => ({ call: 'add', with: [job] });
const done = (job: string) => ({ kind: 'done', job });

describe('doneAtLeastOnce', () => {
  const worldWith = (latestEnd?: number) =>
    new MockWorld(doneAtLeastOnce({ submit: 'add' }), latestEnd).exchange(ANN, submit('a'));

  it('demands only accepted jobs, 30 s after the last new one', () => {
    const world = worldWith()
      .exchange(ANN, submit('b'), false)
      .note(ANN, done('a'))
      .at(15)
      .exchange(BOB, submit('c'));
    world.at(20).exchange(ANN, submit('c')).exchange(ANN, { call: 'other' }).emit('onStop', BOB);
    expect(world.end()).toMatchObject({
      exercised: 2,
      violation: {
        at: 45,
        node: BOB,
        evidence: [6, 7, 12],
        remedy:
          "If the system may take longer than 30s to recover, give the property more time, as with recoversWithin: '2min'.",
      },
    });
  });

  it.each([
    [2, true],
    [31, false],
  ])(
    'with a power loss %i s after a lost job, names the faults for a periodic sync: %s',
    (seconds, isNamed) => {
      const world = worldWith(3600)
        .note(ANN, done('other'))
        .at(seconds)
        .note(ANN, { kind: 'lost', fileSystems: [] });
      const { violation } = world.end();
      expect(violation).not.toBeNull();
      expect(violation?.remedy?.includes("faults: ['kill']") === true).toBe(isNamed);
    },
  );

  it('points out that no program calls done()', () => {
    expect(worldWith().note(ANN, { kind: 'owns' }).end().violation?.remedy).toMatch(
      /^No program has called done\('a'\)/,
    );
  });

  it.each([
    [20, 1, true],
    [50, 1, false],
    [50, 2, true],
  ])('with a job submitted again at %i s and done %i times, passes: %s', (time, times, passes) => {
    const world = worldWith(3600).at(time).exchange(ANN, submit('a')).at(60);
    world.note(ANN, ...Array.from({ length: times }, () => done('a'))).end();
    expect(world.violation === null).toEqual(passes);
    expect(world.violation?.remedy).toBeUndefined();
  });
});

it.each([
  [ANN, []],
  [BOB, [ANN]],
])(
  'doneAtMostOnce reports a second execution by node %i, unless the job was submitted twice',
  (node, others) => {
    const world = new MockWorld(doneAtMostOnce({ submit: 'add' }));
    for (const job of ['a', 'a', 'b']) world.request(ANN, submit(job));
    world.note(ANN, done('a'), done('a'), { kind: 'owns' }, done('b')).note(node, done('b'));
    expect(world).toMatchObject({
      exercised: 4,
      violation: { node, others, expected: 'b is done once', evidence: [7] },
    });
    expect(doneAtMostOnce()).not.toHaveProperty('workload');
  },
);

it('doneAtMostOnce allows one execution for each submission, and no more', () => {
  const world = new MockWorld(doneAtMostOnce({ submit: 'add' }));
  for (const job of ['a', 'a']) world.request(ANN, submit(job));
  expect(world.note(ANN, done('a'), done('a'), done('a')).violation?.expected).toBe(
    'a is done once for each of its 2 submissions',
  );
});
