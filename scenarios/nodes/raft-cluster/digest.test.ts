import { expect, it } from 'vitest';
import { patched } from '../../testing/patch.ts';
import { digestOf, kindOf, payloadKinds, sizeOf } from './digest.ts';

const view = { term: 1, online: [true, false, undefined] };
const command = { kind: 'put', key: 1, value: 2 };
const rumours = [{ node: 1, refutation: 2, standing: 'alive', incarnation: 3, cluster: 4 }];
const append = (entry: object) => ({
  kind: 'append',
  term: 1,
  prevIndex: 2,
  prevTerm: 3,
  commit: 4,
  round: 5,
  sentAt: 6,
  entries: [{ term: 1, ...entry }],
});

/** Payloads with the fields that a run's hash must depend on. */
const PAYLOADS = [
  { kind: 'heartbeat', sentAt: 1, echo: 2, latest: 3, held: 4, preferred: true, view },
  append({ kind: 'noop' }),
  append({ kind: 'open-session' }),
  append({
    kind: 'configuration',
    members: [{ id: 1, suffrage: 'voter' }],
    removed: [{ id: 2, incarnation: 3 }],
  }),
  ...[command, { kind: 'status', node: 1, online: true, evidenceAge: 2 }, { kind: 'bound', ticket: 1 }].map(
    (each) => append({ kind: 'command', session: 1, sequence: 2, command: each }),
  ),
  { kind: 'append-response', term: 1, index: 2, round: 3, sentAt: 4, success: true, conflictIndex: 5 },
  { kind: 'vote', term: 1, lastIndex: 2, lastTerm: 3, preVote: true, transfer: true },
  { kind: 'vote-response', term: 1, preVote: true, granted: true, removedAt: 2 },
  { kind: 'snapshot', term: 1, snapshot: { index: 2 }, round: 3 },
  { kind: 'timeout-now', term: 1 },
  { kind: 'command', tag: 1, session: 2, sequence: 3, command },
  { kind: 'read', tag: 1, query: { key: 2 } },
  { kind: 'change', tag: 1, change: { id: 2 } },
  { kind: 'transfer', tag: 1, target: null },
  { kind: 'open-session', tag: 1, client: null },
  { kind: 'session', tag: 1, session: 2 },
  ...['result', 'changed'].map((kind) => ({ kind, tag: 1, index: 2 })),
  ...['transferred', 'connect', 'connected', 'list-controllers', 'list-members'].map((kind) => ({
    kind,
    tag: 100,
  })),
  { kind: 'answer', tag: 1, index: 2, answer: null },
  { kind: 'refused', tag: 1, reason: 'BUSY', leader: null },
  { kind: 'sync-request', periodic: true, nodes: [1], ages: [2] },
  { kind: 'sync-response', sentAt: 1, view },
  { kind: 'forward', cluster: 1, request: { kind: 'read', tag: 1, query: { key: 2 } } },
  { kind: 'forward-response', response: { kind: 'session', tag: 1, session: 2 } },
  { kind: 'http', tag: 1, method: 'GET', target: '/' },
  { kind: 'http-response', tag: 1, status: 200 },
  { kind: 'controllers', tag: 1, controllers: [{ id: 2, online: true }] },
  { kind: 'members', tag: 1, members: [{ id: 1, address: 'a', isVoter: true, version: null }] },
  { kind: 'balancer-refusal', tag: 1, reason: 'CLOSED' },
  { kind: 'connection-refused', tag: 1 },
  { kind: 'api-outage', for: 1 },
  { kind: 'lie', nodes: [1, 2], for: 3 },
  { kind: 'operation', op: 'put', key: 1, value: 1 },
  { kind: 'operation', op: 'get', key: 1 },
  { kind: 'operation', op: 'verb', verb: { node: 1 } },
  ...['change', 'transfer'].map((op) => ({ kind: 'operation', op })),
  ...['written', 'read'].map((status) => ({ kind: 'outcome', status, index: 1 })),
  ...['gossip-ping', 'gossip-ack'].map((kind) => ({ kind, sequence: 1, relay: { sequence: null }, rumours })),
  { kind: 'gossip-ping-request', sequence: 1, target: 2, rumours },
  { kind: 'join', tag: 1, address: 'a' },
];

/** Returns copies of a value that each differ from it in one field. */
function variantsOf(value: unknown): unknown[] {
  if (value === undefined) return [true, false];
  if (value === null) return [0, 1, 2];
  if (typeof value === 'number') return [value + 1];
  if (typeof value === 'string') return [`${value}x`];
  if (typeof value === 'boolean') return [!value];
  return Object.entries(value)
    .filter(([key]) => key !== 'kind' && key !== 'op')
    .flatMap(([key, field]) => variantsOf(field).map((other) => patched(value, { [key]: other })));
}

const digest = (payload: unknown): number => digestOf(payload as never);

it('gives different payloads different digests', () => {
  expect(new Set(PAYLOADS.map(digest)).size).toBe(PAYLOADS.length);
  for (const payload of PAYLOADS)
    expect(variantsOf(payload).filter((other) => digest(other) === digest(payload))).toEqual([]);
});

it('digests the whole content of a rare payload, but not the order of its keys', () => {
  const values = [
    0,
    2 ** 32,
    'ab',
    'ba',
    'ac',
    [],
    {},
    [7],
    { 0: 7 },
    [[7], 8],
    [[7, 8]],
    null,
    undefined,
    true,
    false,
  ];
  expect(new Set(values.map((value) => digest({ kind: 'hello', value }))).size).toBe(values.length);
  expect(digest({ kind: 'hello', a: 1, b: 2 })).toBe(digest({ b: 2, a: 1, kind: 'hello' }));
});

it.each([
  [{ kind: 'refused', tag: 1, reason: 'NOT_LEADER' }, { reason: 'OVERLOADED' }],
  [{ kind: 'http', tag: 1, method: 'GET', target: '/a' }, { method: 'PUT' }],
  [{ kind: 'http', tag: 1, method: 'GET', target: '/a' }, { target: '/b' }],
  [{ kind: 'join-ask', ask: 1, cluster: 7 }, { cluster: 8 }],
])('tells %j from one with %j', (payload, change) => {
  expect(digest({ ...payload, ...change })).not.toBe(digest(payload));
});

it('leaves the wording of advice out of the digest', () => {
  const refusal = (text: string) => ({
    kind: 'join-refused',
    message: text,
    refusal: { code: 'A', remedy: text },
  });
  expect(digest(refusal('Wait.'))).toBe(digest(refusal('Try again.')));
});

it('numbers the kinds in the order of their list', () => {
  const kinds = [...payloadKinds, 'unknown'];
  expect(kinds.map((kind) => kindOf({ kind } as never))).toEqual([...kinds.keys()]);
});

it('counts 64 bytes for the header, 40 for each entry, session and member, and 12 for each value', () => {
  const snapshot = {
    machine: { store: [1, 2, 3, 4] },
    sessions: [1, 2],
    configuration: { members: [1, 2, 3] },
  };
  const payloads = [{ kind: 'vote' }, { kind: 'append', entries: [1, 2] }, { kind: 'snapshot', snapshot }];
  expect(payloads.map((payload) => sizeOf(payload as never))).toEqual([
    64,
    64 + 2 * 40,
    64 + 5 * 40 + 4 * 12,
  ]);
});
