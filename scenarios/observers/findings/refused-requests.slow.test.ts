import { expect, it } from 'vitest';
import { attentionAfter } from './testing/attention-after.ts';
import { FakeCluster } from '../../testing/fake-cluster.ts';
import { RefusedRequests } from './refused-requests.ts';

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

/** Returns a monitor at the time 10, at which ctrl1 leads. */
function monitorOf(...planned: readonly (readonly [at: number, body: object])[]): RefusedRequests {
  const world = new FakeCluster().change([0], { 'raft.role.kind': 'leader' });
  world.now = 10;
  return new RefusedRequests(world, {
    faults: [],
    requests: planned.map(([at, body]) => ({ at, node: 'operator', body })),
  });
}

const linesOf = (monitor: RefusedRequests, passed = true): string[] =>
  monitor.list(passed).map(({ request, code, found }) => `${request}: ${code}, ${found}`);
const change = (fields: object) => ({ kind: 'operation', op: 'change', change: { id: 1, ...fields } });
const operate = (wish: object) => ({ kind: 'operation', op: 'verb', verb: { kind: 'operate', wish } });

it.each([
  ['bootstrap a cluster', { kind: 'init' }],
  ['join ctrl2 as learner', { kind: 'join', node: 1, suffrage: 'learner' }],
  ['join ctrl2 as learner', change({ kind: 'add', as: 'learner' })],
  ['join ctrl2 as voter', change({ kind: 'add', as: 'staging' })],
  ['demote ctrl2', change({ kind: 'demote' })],
  ['remove ctrl2', operate({ verb: 'remove', node: 1 })],
  ['promote ctrl2', operate({ verb: 'set-suffrage', node: 1, suffrage: 'voter' })],
  ['demote ctrl2', operate({ verb: 'set-suffrage', node: 1, suffrage: 'learner' })],
  ['transfer leadership to ctrl2', operate({ verb: 'transfer-leadership', to: 1 })],
  ['transfer leadership to any voter', { kind: 'operation', op: 'transfer', target: null }],
])('reports "%s" without a response only if the run has passed', (request, body) => {
  const monitor = monitorOf();
  monitor.onRequest(5, 1, body as never, -1, 0);
  monitor.onStop(4);
  expect(linesOf(monitor, false)).toEqual([]);
  expect(linesOf(monitor)).toEqual([`${request}: NO_ANSWER, there was no response before the run ended`]);
});

it.each([
  [0, { status: 'failed', reason: 'INVALID_CHANGE' }, 'ctrl1 is already the leader'],
  [1, { status: 'failed', reason: 'INVALID_CHANGE' }, 'it does not fit the current members'],
  [null, { status: 'failed', reason: 'INVALID_CHANGE' }, 'it does not fit the current members'],
  [0, { status: 'unknown', reason: 'TIMEOUT' }, 'no response came in time'],
  [0, { status: 'unknown', reason: 'NO_LEADER' }, 'nobody leads'],
  [0, { status: 'failed', reason: 'BUSY' }, 'no member executed it'],
  [0, { status: 'done' }, undefined],
  [0, { kind: 'init-refused' }, 'this controller may not bootstrap a cluster'],
  [0, { kind: 'joined', outcome: { kind: 'refused', refusal: { found: 'too old' } } }, 'too old'],
  [0, { kind: 'joined', outcome: { kind: 'joined' } }, undefined],
])('explains a request for node %s that ends with %j', (target, response, found) => {
  for (const kind of ['joined', 'operated']) {
    const monitor = monitorOf();
    monitor.onRequest(5, 1, { kind: 'operation', op: 'transfer', target }, -1, 0);
    for (const outcome of [
      { kind: 'refused', refusal: { code: 'NO_LEADER', found: 'nobody leads' } },
      { kind: 'done' },
    ])
      monitor.onDeliver(0, 5, { kind, outcome } as never);
    monitor.onDeliver(0, 5, { kind: 'transferred', tag: 1 });
    monitor.onRespond(5, 1, { kind: 'outcome', ...response } as never);
    expect(monitor.list(true).map((each) => each.found)).toEqual(found === undefined ? [] : [found]);
  }
});

it('reports in order of time the past requests that name a node and were never delivered', () => {
  const monitor = monitorOf(
    [1, { kind: 'init', node: 'ctrl2' }],
    [2, { kind: 'remove', node: 'ctrl3' }],
    [2, { kind: 'init', node: 'ctrl1' }],
    [3, { kind: 'transfer' }],
    [3, { kind: 'join', node: 'ctrl4', via: '@leader' }],
    [4, { kind: 'apiDown', node: 'ctrl1', for: 1 }],
    [10, { kind: 'remove', node: 'ctrl4' }],
    [9, { kind: 'transfer', to: 'ctrl2' }],
  );
  monitor.onRequest(0, 1, { kind: 'init' }, -1, 2);
  monitor.onRequest(1, 2, { kind: 'init' }, 0, 1);
  for (const at of [4, 5]) monitor.onRequest(0, at, { kind: 'api-outage', for: 1 }, -1, at);
  monitor.onStop(0);
  expect(linesOf(monitor)).toEqual([
    'bootstrap a cluster with ctrl2: NOT_RUNNING, ctrl2 was not running',
    'remove ctrl3: NOT_RUNNING, ctrl3 was not running',
    'transfer leadership to ctrl2: NOT_RUNNING, the node was not running',
    'bootstrap a cluster: NO_ANSWER, ctrl1 stopped before it responded',
  ]);
});

it('reports the refusal of a change that the operator makes directly at a controller', () => {
  const faults = ["{ at: 0s, after: leader-serving, promote: ctrl4, via: '@actor' }"];
  const refused = attentionAfter('controllers', '{ nodes: 3, spares: 1 }', faults)?.refused ?? [];
  expect(refused).toMatchObject([{ request: 'promote ctrl4', times: 1 }]);
});
