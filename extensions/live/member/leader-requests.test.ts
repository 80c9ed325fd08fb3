import { expect, it } from 'vitest';
import type { KeyValue } from '../../../core/key-value/index.ts';
import { LeaderRequests } from './leader-requests.ts';

it("ignores a response that the leader sent to the member's previous process, before a restart", async () => {
  const ids: number[] = [];
  const [before, after] = [1, 2].map(
    () =>
      new LeaderRequests<KeyValue>({
        self: 1,
        isSuspended: () => false,
        awaits: () => false,
        isStalled: () => false,
        leader: () => 2,
        request: () => -1,
        forget() {},
        send: (_to, { id }) => ids.push(id),
      }),
  );
  const responses = [before, after].map(async (requests) =>
    requests?.request({ kind: 'open-session', tag: 0 }, { isOver: () => false, sent() {} }),
  );
  for (const requests of [before, after])
    for (const [session, id] of ids.entries())
      requests?.receive(2, { kind: 'answer', id, response: { kind: 'session', tag: 0, session } });
  expect(await Promise.all(responses)).toMatchObject([{ session: 0 }, { session: 1 }]);
});
