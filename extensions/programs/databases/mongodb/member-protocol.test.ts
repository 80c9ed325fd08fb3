import { expect, it } from 'vitest';
import type { TracedAction } from '../../../../sim/index.ts';
import { failingQueries } from '../shared/query-outcomes.ts';
import type { StatementAction } from '../shared/statement-action.ts';
import { AdminClient } from './admin-client.ts';
import { MongoMemberProtocol } from './member-protocol.ts';
import { encodeCommand } from './protocol.ts';
import { MockServer } from './testing/mock-server.ts';

function member(watched: object) {
  const [server, notes, actions] = [
    new MockServer(),
    [] as unknown[],
    [] as (TracedAction & { did: StatementAction })[],
  ];
  const kernel = { now: 0, nodes: [], note: (note: unknown) => notes.push(note) };
  const files = { disk: { trace: (action: () => unknown) => actions.push(action()) } };
  const protocol = new MongoMemberProtocol({ kernel, files }, new AdminClient(server), {
    members: ['db'],
    database: 'shop',
    invariants: {},
    ...watched,
  });
  const tap = protocol.tap();
  /** Ends a round in which the server gives these responses to the queries. Returns the new notes. */
  const round = async (...responses: (object | null)[]) => {
    const expected = server.commands.length + responses.length;
    server.respond = () => responses.shift() ?? null;
    await protocol.afterRound();
    expect(server.commands).toHaveLength(expected);
    return notes.splice(0);
  };
  const request = (...commands: object[]) => tap.fromClient(Buffer.concat(commands.map(encodeCommand)));
  const respond = () => tap.fromServer(encodeCommand({ ok: 1, n: 1 }));
  return { server, kernel, protocol, actions, round, request, respond };
}

const batch = (...firstBatch: object[]) => ({ cursor: { id: 0, firstBatch } });

it('checks an invariant when a write begins and ends, and notes each new result', async () => {
  const query = { collection: 'items', filter: { n: -1 }, pipeline: [{ $skip: 0 }] };
  const { server, kernel, protocol, round, request, respond } = member({ invariants: { holds: query } });
  const note = { kind: 'invariant', sentence: 'holds', broken: [] };

  expect(await round(batch(), batch())).toMatchObject([{ unavailable: { cause: 'missing' } }]);
  expect(server.commands[0]).toEqual({
    aggregate: 'items',
    pipeline: [{ $match: { n: -1 } }, { $skip: 0 }, { $limit: 3 }],
    cursor: { batchSize: 4 },
    $db: 'shop',
  });
  expect(server.commands[1]).toEqual({
    listCollections: 1,
    filter: { name: 'items' },
    nameOnly: true,
    $db: 'shop',
  });
  request({ find: 'items' });
  respond();
  expect(await round()).toEqual([]);
  request({ insert: 'items' });
  expect(await round(batch({ n: -1 }))).toEqual([{ ...note, broken: [{ n: -1 }] }]);
  respond();
  expect(await round(batch(), batch({ name: 'items' }), batch({ n: 1 }))).toEqual([note]);

  // A query that has timed out is repeated once the node's clock has caught up.
  request({ commitTransaction: 1 });
  expect(await round(null)).toMatchObject([{ unavailable: { cause: 'locked' } }]);
  expect(await round()).toEqual([]);
  kernel.now += 50_000;
  expect(await round(batch())).toEqual([note]);

  respond();
  expect(await round({ codeName: 'NotPrimaryNoSecondaryOk' })).toEqual([]);
  respond();
  await expect(round({ codeName: 'BadValue', errmsg: 'bad' })).rejects.toThrow(
    'database query on items: bad',
  );
  expect(protocol.state).toEqual({});
});

it('keeps the last state that it could read, as JSON', async () => {
  const { protocol, round, request } = member({ state: { collection: 'items' } });
  expect(protocol.state).toBeUndefined();
  await round(batch({ at: new Date(0) }));
  request({ drop: 'items' });
  await round(null);
  expect(protocol.state).toEqual([{ at: '1970-01-01T00:00:00.000Z' }]);
});

it('notices an unacknowledged write that arrives together with a read', async () => {
  const { protocol, round, request } = member({ state: { collection: 'items' } });
  await round(batch());
  request({ insert: 'items' }, { find: 'items' });
  await round(batch({ n: 1 }));
  expect(protocol.state).toEqual([{ n: 1 }]);
});

it.each([
  ['documents', { id: 0, firstBatch: Array.from({ length: 100_001 }, () => ({})) }],
  ['bytes', { id: 7, firstBatch: [{}] }],
])('refuses a state with too many %s instead of cutting it', async (_limit, cursor) => {
  const { round } = member({ state: { collection: 'items' } });
  await expect(round({ cursor })).rejects.toThrow('more than 100,000 documents or 16 MB');
});

it('traces commands with the numbers of their transactions', () => {
  const { actions, request, respond } = member({});
  const [ann, bob] = ['ann', 'bob'].map((lsid) => ({ lsid, txnNumber: 1, autocommit: false }));
  for (const command of [
    { hello: 1 },
    { insert: 'a', txnNumber: 1 },
    { count: 'a', ...ann },
    { delete: 'b', ...bob },
    { commitTransaction: 1, ...ann },
  ]) {
    request(command);
    respond();
  }
  expect(
    actions.map(({ reads, changes, of, did }) => [reads, changes, of, did.transaction, did.then]),
  ).toEqual([
    [[], ['a'], undefined, undefined, undefined],
    [['a'], [], 'transaction 1', 1, undefined],
    [[], ['b'], 'transaction 2', 2, undefined],
    [[], [], 'transaction 1', 1, 'ends'],
  ]);
});

const NOT_PRIMARY = { codeName: 'NotPrimaryNoSecondaryOk' };

it('repeats a query that has failed on a secondary, after a while or once a client is served', async () => {
  const { kernel, protocol, round, request, respond } = member({ state: { collection: 'items' } });
  await round(NOT_PRIMARY);
  await round();
  kernel.now += 500_000;
  await round(NOT_PRIMARY);
  request({ find: 'items' });
  respond();
  await round(batch({ n: 1 }));
  expect(protocol.state).toEqual([{ n: 1 }]);
  kernel.now += 500_000;
  await round();
});

it('records a query as failing until it has succeeded once', async () => {
  const { kernel, round } = member({ state: { collection: 'items' } });
  await round(NOT_PRIMARY);
  expect(failingQueries({ kernel })).toMatchObject([
    { purpose: 'the state', problem: 'no member was the primary' },
  ]);
  kernel.now += 500_000;
  await round(batch());
  expect(failingQueries({ kernel })).toEqual([]);
});
