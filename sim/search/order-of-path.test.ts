import { expect, it } from 'vitest';
import { orderOfPath } from './order-of-path.ts';
import { SmallSpace, subjectOf } from './testing/small-space.ts';
import type { NodeParts } from './testing/small-space.ts';

const sender: NodeParts = {
  start(_self, _disk, _incarnation, _now, out) {
    out.send(0, 'y');
    for (const message of [{ kind: 'other' }, 'x', 'x']) out.send(2, message);
    return 0;
  },
};

it.each([
  [0, { n: 2 }],
  ['any', {}],
] as const)(
  'numbers the messages of one sender, receiver and kind (duplicates: %s)',
  (duplicates, second) => {
    const subject = subjectOf([
      sender,
      sender,
      { step: (n: number, input) => (input.kind === 'receive' ? n + input.from : n) },
    ]);
    const space = new SmallSpace(subject, { duplicates });
    const step = { kind: 'deliver', node: 'c', from: 'b', message: 'message', sent: 0 };
    expect(
      orderOfPath(
        subject,
        space,
        space.follow('deliver c x', 'deliver c x').moves.map(({ code }) => code),
      ),
    ).toEqual([step, { ...step, ...second }]);
    expect(() => orderOfPath(subject, space, [1e6])).toThrow('cannot be replayed');
  },
);

it('starts the nodes that the path has not started at the end', () => {
  const late: NodeParts = {
    mayCrash: true,
    start: (_self, _disk, _incarnation, _now, out) => [out.save(1), out.save(2)],
  };
  const subject = subjectOf([late, late]);
  const space = new SmallSpace(subject);
  expect(
    orderOfPath(
      subject,
      space,
      space.follow('start b !2').moves.map(({ code }) => code),
    ),
  ).toEqual([
    { kind: 'start', node: 'b', crashAtSave: 2 },
    { kind: 'start', node: 'a' },
  ]);
});
