import { expect, it } from 'vitest';
import type { MachineTypes } from '../../../core/raft/index.ts';
import { Batcher } from './batcher.ts';
import { MAX_COMMAND_BYTES } from './command-size.ts';
import { PacedAppends } from './paced-appends.ts';
import { noLeaderError } from './proposals.ts';
import { LocalMembers } from './testing/local-members.ts';

it('a command or a query above the limit is refused at once, even without a leader', async () => {
  const lonely = await (await LocalMembers.named('a', 'b')).start('a', { timeout: 1 });
  // As JSON, this string has exactly the maximum size in bytes, but only half as many characters.
  const largest = 'é'.repeat(MAX_COMMAND_BYTES / 2 - 1);
  const refusal = { code: 'COMMAND_TOO_LARGE', bytes: MAX_COMMAND_BYTES + 1 };
  await expect(lonely.propose(`${largest}.`)).rejects.toMatchObject(refusal);
  await expect(lonely.read(`${largest}.` as 'all')).rejects.toMatchObject(refusal);
  await expect(lonely.propose(largest)).rejects.toMatchObject({ code: 'NO_LEADER' });
});

it('commands that arrive together share an entry only up to the limit', async () => {
  const entries: (readonly number[])[] = [];
  const batches = new Batcher<number, null>(
    (items) => {
      entries.push(items);
      return Promise.resolve(items.map(() => ({ value: null })));
    },
    60_000,
    noLeaderError,
  );
  await Promise.all([0.5, 0.25, 0.5, 1, 0.25].map((share) => batches.add(share, share * MAX_COMMAND_BYTES)));
  expect(entries).toEqual([[0.5, 0.25], [0.5], [1], [0.25]]);
});

it('a large append is sent in parts, each after the previous one is acknowledged, and does not delay heartbeats', () => {
  let unsent = 0;
  const sent: (readonly [prevIndex: number, prevTerm: number, entries: number])[] = [];
  const appends = new PacedAppends<MachineTypes>({
    send: (_to, { prevIndex, prevTerm, entries }) => sent.push([prevIndex, prevTerm, entries.length]),
    unsent: () => unsent,
  });
  const common = { term: 2, round: 1, sentAt: 0 };
  const send = (prevIndex: number, ...shares: number[]): unknown => {
    const entries = shares.map((share) => {
      return {
        kind: 'command',
        term: 2,
        session: 0,
        sequence: 0,
        command: 'x'.repeat(share * MAX_COMMAND_BYTES),
      } as const;
    });
    appends.send(1, { kind: 'append', ...common, to: 1, prevIndex, prevTerm: 1, commit: 0, entries });
    return sent.splice(0);
  };
  const response = (index: number): unknown => {
    appends.onResponse(1, {
      kind: 'append-response',
      ...common,
      incarnation: 1,
      success: true,
      index,
      conflictTerm: 0,
      conflictIndex: 0,
    });
    return sent.splice(0);
  };
  expect(send(10, 0.25, 0.5, 1, 0.5)).toEqual([[10, 1, 2]]);
  expect({ laterEntry: send(14, 0.25), heartbeat: send(10), responseToHeartbeat: response(10) }).toEqual({
    laterEntry: [],
    heartbeat: [[10, 1, 0]],
    responseToHeartbeat: [],
  });
  expect(response(12)).toEqual([[12, 2, 1]]);
  // That part is lost, so the leader starts again.
  expect(send(12, 1, 0.5, 0.25)).toEqual([[12, 1, 1]]);
  expect({ afterFirstPart: response(13), afterLastPart: response(15) }).toEqual({
    afterFirstPart: [[13, 2, 2]],
    afterLastPart: [],
  });
  unsent = 3 * MAX_COMMAND_BYTES;
  expect({ entryBehindUnsent: send(15, 0.25), heartbeat: send(15) }).toEqual({
    entryBehindUnsent: [],
    heartbeat: [[15, 1, 0]],
  });
});
