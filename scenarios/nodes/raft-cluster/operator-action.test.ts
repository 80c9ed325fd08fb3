import { describe, expect, it } from 'vitest';
import { DEFAULTS } from '../../input/file/defaults.ts';
import { FakeWorld } from '../../properties/testing/fake-world.ts';
import { raftCluster } from './system.ts';

const shape = {
  voters: 3,
  spares: 1,
  clients: 1,
  options: DEFAULTS.raft,
  client: { attemptTimeout: 1, backoff: [1, 1], patience: 1, maxQueue: 1 },
} as const;
const controllers = raftCluster({ ...shape, controller: DEFAULTS.controller });
const plain = raftCluster(shape);
const world = new FakeWorld(4, 2);

/** The operator's node index, which follows the members and the client. */
const OPERATOR = 5;

describe("an operator's request to controllers (S0.3, S2.1)", () => {
  it('goes directly to the named controller, which may be the joining node', () => {
    const asked = controllers.translate('operator', { kind: 'join', node: 'ctrl4', via: 'ctrl4' }, world);
    const address = 'tls:ctrl4.lockstep:1280';
    expect(asked).toEqual({ node: 3, body: { kind: 'join', tag: 0, node: 3, address, suffrage: 'voter' } });
  });

  it('carries the address that the operator states', () => {
    const body = { kind: 'join', node: 'ctrl4', via: 'ctrl1', address: 'ctrl4', as: 'learner' };
    const asked = controllers.translate('operator', body, world);
    expect(asked?.body).toEqual({ kind: 'join', tag: 0, node: 3, address: 'ctrl4', suffrage: 'learner' });
    const verb = { kind: 'join', node: 3, address: 'nowhere', suffrage: 'voter' };
    const anywhere = controllers.translate(
      'operator',
      { kind: 'join', node: 'ctrl4', address: 'nowhere' },
      world,
    );
    expect(anywhere).toEqual({ node: OPERATOR, body: { kind: 'operation', op: 'verb', verb } });
  });

  it('bootstraps a cluster at the named controller', () => {
    expect(controllers.translate('operator', { kind: 'init', node: 'ctrl4' }, world)).toEqual({
      node: 3,
      body: { kind: 'init' },
    });
  });

  it('is dropped if no node matches, or if the members are plain Raft members', () => {
    expect(
      controllers.translate('operator', { kind: 'join', node: 'ctrl4', via: '@leader' }, world),
    ).toBeNull();
    expect(controllers.translate('operator', { kind: 'init', node: '@leader' }, world)).toBeNull();
    expect(plain.translate('operator', { kind: 'init', node: 'ctrl4' }, world)).toBeNull();
  });
});

it.each([
  [{ kind: 'transfer' }, { op: 'transfer', target: null }, { verb: 'transfer-leadership', to: null }],
  [
    { kind: 'transfer', to: 'ctrl2' },
    { op: 'transfer', target: 1 },
    { verb: 'transfer-leadership', to: 1 },
  ],
  [{ kind: 'remove', node: 'ctrl2' }, { change: { kind: 'remove', id: 1 } }, { verb: 'remove', node: 1 }],
  [
    { kind: 'promote', node: 'ctrl2' },
    { change: { kind: 'promote', id: 1 } },
    { node: 1, suffrage: 'voter' },
  ],
  [
    { kind: 'demote', node: 'ctrl2' },
    { change: { kind: 'demote', id: 1 } },
    { node: 1, suffrage: 'learner' },
  ],
])('translates %j for plain members and for controllers', (action, body, wish) => {
  expect(plain.translate('operator', action, world)).toMatchObject({ body });
  expect(controllers.translate('operator', action, world)).toMatchObject({ body: { verb: { wish } } });
});

it.each([
  { kind: 'transfer', to: '@leader' },
  { kind: 'remove', node: '@leader' },
  { kind: 'apiDown', node: '@leader', for: 1 },
  { kind: 'join', node: '@leader', via: 'ctrl1' },
])('drops %j while there is no leader', (action) => {
  expect([plain, controllers].map((system) => system.translate('operator', action, world))).toEqual([
    null,
    null,
  ]);
});

it('sends actions through a client or the operator, and HTTP requests only to controllers', () => {
  const receivers = (kind: string, system = controllers) =>
    ['ctrl4', 'client1', 'nobody'].map((name) => system.translate(name, { kind }, world));
  expect(receivers('transfer')).toMatchObject([{ node: OPERATOR }, { node: 4 }, { node: OPERATOR }]);
  expect(receivers('http')).toMatchObject([{ node: 3 }, null, null]);
  expect(receivers('http', plain)).toEqual([null, null, null]);
  for (const kind of ['operation', 'lie'])
    expect(receivers(kind)).toMatchObject([{ node: 3 }, { node: 4 }, null]);
});
