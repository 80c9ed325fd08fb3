import { describe, expect, it } from 'vitest';
import type { InvariantView } from '../checks/invariants/always.ts';
import { SmallSpace, subjectOf } from './testing/small-space.ts';
import type { NodeParts } from './testing/small-space.ts';

const crashing: NodeParts = { mayCrash: true };
const counting: NodeParts = { step: (n: number) => n + 1 };

it('limits the members and the clients that are down separately, and never the services', () => {
  const groups = ['member', 'member', 'client', 'client', 'client', 'service', 'service', 'service'] as const;
  const space = new SmallSpace(
    subjectOf([...groups.map((group) => ({ ...crashing, group })), { autostart: false }], {
      faultModel: { down: 1, clientsDown: 2 },
    }),
  );
  const crashable = (down: string) =>
    space
      .follow(...down.split('').map((node) => `crash ${node}`))
      .next.flatMap((name) => name.split('crash ')[1] ?? [])
      .join('');
  expect(['', 'a', 'c', 'cd', 'fg'].map(crashable)).toEqual([
    'abcdefgh',
    'cdefgh',
    'abdefgh',
    'abfgh',
    'abcdeh',
  ]);
});

it('lets only a recovering member itself crash again, and counts no client as recovering', () => {
  const nodes = (['member', 'client'] as const).flatMap((group) =>
    [1, 0].map((state) => ({ ...crashing, group, start: () => state })),
  );
  expect(
    new SmallSpace(
      subjectOf(nodes, { faultModel: { down: 1, clientsDown: 1, isRecovering: Boolean } }),
    ).follow().next,
  ).toEqual(['crash a', 'crash c', 'crash d']);
});

it('takes the starts that a crash can interrupt before anything else', () => {
  const late: NodeParts = {
    ...crashing,
    start(_self, _disk, _incarnation, _now, out) {
      out.send(2, 'hi');
      out.save(1);
      return 0;
    },
  };
  const subject = subjectOf([late, late, { ...crashing, ...counting }, { autostart: false }]);
  const space = new SmallSpace(subject, { crashes: 1 });
  expect(space.follow('start a').next).toEqual(['start b', 'start b !1']);
  expect(space.follow('start a !1').next).toEqual(['start b']);
  expect(space.follow('start a !1', 'start b').next).toEqual([
    'deliver c hi',
    'deliver c hi',
    'start a',
    'start d',
  ]);
  expect(new SmallSpace(subject, { crashes: 0 }).lateStarters).toEqual([]);
});

it('rejects a constraint that excludes the first state, or returns no boolean', () => {
  const within = (result: unknown) => () =>
    new SmallSpace(subjectOf([{}], { defaults: { within: () => result as boolean } }));
  expect(within(false)).toThrow('false for the first state of a');
  expect(within(1)).toThrow('returned number for a');
});

it('stores equal messages once if they can be duplicated, and else delivers one of them', () => {
  const subject = subjectOf([
    {
      requests: ['x', 'xx'],
      step(state, input, _now, out) {
        for (const letter of input.kind === 'request' ? String(input.body) : '') out.send(1, letter);
        return state;
      },
    },
    counting,
  ]);
  const space = new SmallSpace(subject, { duplicates: 'any' });
  expect(space.follow('request a xx').state.sums).toEqual(space.follow('request a x').state.sums);
  expect(space.follow('request a xx').next).toEqual(['deliver b x']);
  expect(new SmallSpace(subject, { requests: 1 }).follow('request a xx').next).toEqual(['deliver b x']);
});

it('takes a step that only lets time pass if an invariant reads the time', () => {
  const tick: NodeParts = {
    timers: ['tick'],
    start(_self, _disk, _incarnation, _now, out) {
      out.setTimer(0, 1, 5);
      return 0;
    },
    step(state, _input, _now, out) {
      out.setTimer(0, 1, 5);
      return state;
    },
  };
  const space = new SmallSpace(
    subjectOf([tick], { invariants: [{ id: '', holds: ({ now }) => now !== 10 }] }),
    {},
    ['times'],
  );
  const states = [space.first, space.follow('timer a').state];
  expect(states.map((state) => space.moves(state).map((move) => space.isViolated(state, move)))).toEqual([
    [false],
    [true],
  ]);
  expect(states[0]?.sums).not.toEqual(states[1]?.sums);
  expect(new SmallSpace(subjectOf([tick])).follow().next).toEqual([]);
});

describe('requests', () => {
  const responding: NodeParts = {
    requests: ['x'],
    step(state, input, _now, out) {
      if (input.kind === 'request')
        for (const id of [999, input.id, input.id]) out.respond(id, `re ${input.id}`);
      return state;
    },
  };

  it('get distinct ids, and invariants see the first response to each', () => {
    let seen: unknown;
    const holds = ({ responses }: InvariantView<unknown>) => Boolean((seen = responses));
    const space = new SmallSpace(
      subjectOf([{ requests: ['y'] }, responding], { invariants: [{ id: '', holds }] }),
      {},
      ['responses', 'id'],
    );
    space.follow('request b x', 'request a y', 'request b x');
    expect(seen).toEqual([
      { node: 'b', request: 'x', response: 're 2', askedAt: 0, answeredAt: 1 },
      { node: 'b', request: 'x', response: 're 4', askedAt: 3, answeredAt: 4 },
    ]);
  });

  it('use up an id only if they have an effect and ids matter', () => {
    const subject = subjectOf([
      { requests: ['x'] },
      { ...counting, requests: ['x'] },
      {
        requests: ['x'],
        step(state, _input, _now, out) {
          out.send(1, 'm');
          return state;
        },
      },
    ]);
    const counts = (space: SmallSpace) =>
      space
        .follow('request b x', 'request c x', 'deliver b m')
        .state.locals.map(({ requestCount }) => requestCount);
    expect([new SmallSpace(subject, {}, ['id']), new SmallSpace(subject)].map(counts)).toEqual([
      [0, 1, 1],
      [0, 0, 0],
    ]);
    expect(new SmallSpace(subject, {}, ['id']).follow().next).toEqual(['request b x', 'request c x']);
  });

  it.each([
    ['client', 'member', 1],
    ['client', 'service', 0],
    ['service', 'member', 0],
  ] as const)('arise from the message of a %s to a %s: %i', (from, to, moves) => {
    const space = new SmallSpace(
      subjectOf([
        {
          group: from,
          start(_self, _disk, _incarnation, _now, out) {
            out.send(1, 'x');
            return 0;
          },
        },
        { ...responding, group: to, requests: [] },
      ]),
    );
    expect(space.moves(space.first).map(({ outcome }) => outcome.sent.map(({ node }) => node))).toEqual(
      Array(moves).fill([0, 0]),
    );
  });
});

it('counts an invariant that throws as violated, and only one with a result as exercised', () => {
  const space = new SmallSpace(
    subjectOf([{}], {
      invariants: [() => null, () => true, (world: InvariantView<unknown>) => !world.state('x')].map(
        (holds) => ({ id: '', holds }),
      ),
    }),
  );
  expect(space.isFirstViolated).toBe(true);
  expect(space.checks.exercised).toEqual([false, true, false]);
});

it('updates a history variable beside an invariant that has none', () => {
  const sum = {
    id: '',
    initial: 0,
    remember: (world: InvariantView<unknown>, most: unknown) =>
      Math.max(Number(most), Number(world.state('a') ?? 0)),
    holds: () => true,
  };
  const space = new SmallSpace(
    subjectOf([{ ...counting, ...crashing, requests: ['x'] }], {
      invariants: [sum, { id: '', holds: () => true }],
    }),
  );
  const { state } = space.follow('request a x', 'crash a', 'start a');
  expect(state.memory.values).toEqual([1, undefined]);
  expect(state.sums).not.toEqual(space.first.sums);
  expect(space.follow('crash a', 'start a').state.sums).toEqual(space.first.sums);
});
