import { expect, it } from 'vitest';
import { makeJoinDurable } from './join-context.ts';
import type { JoinDurable } from './join-context.ts';
import { onReserve } from './target.ts';
import { contextOf } from './testing/test-context.ts';

const BLANK = makeJoinDurable(7, 0, null);

/** Returns the messages that a validated node sends when it receives the reservation request. */
function responsesOf(durable: JoinDurable, cluster: number): readonly unknown[] {
  const sent: unknown[] = [];
  const out = { send: (_to: number, message: unknown) => sent.push(message), saveJoining() {}, note() {} };
  const context = { ...contextOf(3, null, 7, 0, []), cluster };
  onReserve(
    { durable, nextQueryAt: Infinity },
    0,
    { kind: 'join-reserve', cluster: 1, join: 5 },
    context,
    out,
  );
  return sent;
}

it("a joining node that is still uninitialized grants the leader's reservation request", () => {
  expect(responsesOf(BLANK, 0)).toMatchObject([{ kind: 'join-reserved' }]);
});

it.each([
  ['founded a cluster', BLANK, 2],
  ['been bound to another cluster, and has not started Raft yet', { ...BLANK, cluster: 2 }, 0],
])(
  "a joining node refuses the leader's reservation request if it has %s since its validation",
  (_, joinDurable, cluster) => {
    expect(responsesOf(joinDurable, cluster)).toMatchObject([
      { kind: 'join-not-reserved', why: 'initialised' },
    ]);
  },
);
