import { expect, it } from 'vitest';
import type { Reply } from '../../../extensions/live/testing/client-connection.ts';
import { RecordedClient } from '../../../extensions/live/testing/recorded-client.ts';
import type { ClientRecord } from '../../../extensions/live/testing/recorded-client.ts';

const CLOSED: Reply = { status: 0, json: null, isSent: true };
const SERVED: Reply = { status: 200, json: { data: { value: 7 } }, isSent: true };

/** Stops a client during its first read, which is served at the third attempt. */
async function stoppedWhileAsking(repeats: boolean) {
  const replies = [CLOSED, CLOSED];
  const connection = { send: () => Promise.resolve(replies.shift() ?? SERVED), close: () => undefined };
  const record: ClientRecord = { keys: [1], history: [], attempts: [] };
  const client = new RecordedClient(connection, { name: 'client', repeats }, record);
  client.work(1);
  await client.stop();
  return { kinds: record.history.map(({ kind }) => kind), attempts: record.attempts.length };
}

it('a client that retries finishes its operation before it stops', async () => {
  expect(await stoppedWhileAsking(true)).toEqual({ kinds: ['invoke', 'ok'], attempts: 3 });
});

it('a client that does not retry stops after its current attempt', async () => {
  expect(await stoppedWhileAsking(false)).toEqual({ kinds: ['invoke', 'fail'], attempts: 1 });
});
