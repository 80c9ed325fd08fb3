import { expect, it } from 'vitest';
import type { ToldAction } from '../../../sim/index.ts';
import { Conversation } from './conversation.ts';
import { encodePacket, encodeQuery } from './protocol.ts';

it('traces a DDL statement after the transaction that it implicitly commits', () => {
  const conversation = new Conversation(() => 1);
  conversation.isLoggedIn = true;
  const told: ToldAction[] = [];
  const exchange = (statement: string, isInTransaction: boolean): void => {
    conversation.fromClient(encodeQuery(statement));
    const done = encodePacket({ sequence: 1, body: Buffer.of(0, 0, 0, Number(isInTransaction), 0, 0, 0) });
    conversation.fromServer(done, (action) => told.push(action()));
  };
  exchange('begin', true);
  exchange('alter table `orders` drop amount', false);
  expect(told.slice(1)).toEqual([
    { did: expect.objectContaining({ result: 'COMMIT', then: 'ends' }) as unknown, of: 'transaction 1' },
    {
      did: { kind: 'statement', reads: [], changes: ['orders'], result: 'ALTER' },
      reads: [],
      changes: ['orders'],
    },
  ]);
});
