import { expect, it } from 'vitest';
import { attentionAfter } from './testing/attention-after.ts';

it('reports a join that is requested at the moment at which the node starts', () => {
  const faults = ['{ at: 10s, start: ctrl4 }', '{ at: 10s, join: { node: ctrl4 } }'];
  const refused = attentionAfter('raft', '{ nodes: 3, spares: 1 }', faults)?.refused ?? [];
  expect(refused).toMatchObject([{ code: 'NOT_RUNNING', found: 'ctrl4 was not running' }]);
});

it('reports no refusal for a request whose client has a full queue', () => {
  const faults = [
    '{ at: 20s, crash: ctrl1, for: 20s }',
    '{ at: 20s, crash: ctrl2, for: 20s }',
    '{ at: 35s, remove: ctrl1, by: client1 }',
  ];
  const attention = attentionAfter('controllers', '{ nodes: 3 }', faults, '60s', '{ clients: 1, rate: 5/s }');
  expect(attention?.refused ?? []).toEqual([]);
});

it('reports a leadership transfer to the member that already leads', () => {
  const faults = ['{ at: 20s, transfer: { to: ctrl2 } }', '{ at: 30s, transfer: { to: ctrl2 } }'];
  const refused = attentionAfter('raft', '{ nodes: 3 }', faults)?.refused ?? [];
  expect(refused.at(-1)).toMatchObject({ code: 'INVALID_CHANGE', found: 'ctrl2 is already the leader' });
});

it('reports the time and the reason of the first refusal', () => {
  const faults = [
    '{ at: 10s, crash: ctrl1, for: 10s }',
    '{ at: 12s, join: { node: ctrl4, via: ctrl1 } }',
    '{ at: 30s, crash: ctrl2, for: 10s }',
    '{ at: 32s, join: { node: ctrl4, via: ctrl2 } }',
  ];
  const refused = attentionAfter('controllers', '{ nodes: 3, spares: 1 }', faults)?.refused ?? [];
  expect(refused).toMatchObject([{ found: 'ctrl1 was not running', at: 12_000_000, times: 2 }]);
});
