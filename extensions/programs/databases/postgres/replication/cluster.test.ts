import { expect, it, vi } from 'vitest';
import { MockProgram } from '../../shared/testing/mock-program.ts';
import { MockSocket } from '../../shared/testing/mock-socket.ts';
import { Server as Listener } from '../../../node/net/net.ts';
import { Cluster, onPositions, standbysOf } from './cluster.ts';
import { Membership } from './membership.ts';

const standby = { replicaOf: 'db' };

/** Returns the programs of a run in which `ann` is a standby of `db`. */
function programs() {
  const db = new MockProgram();
  const template = {
    replicatedData: vi.fn(() => ({})),
    startReplicated: (role: string) => ({ role, query: () => '7' }),
  };
  const processes = [{ origin: () => ({ template, watched: { invariants: {} } }) }, { standby }, {}];
  db.kernel.out['peer'] = (at: number) => ({ process: processes[at] });
  return { template, db, ann: { name: 'ann', kernel: db.kernel }, bob: { name: 'bob', kernel: db.kernel } };
}

it('finds the standbys of a primary', () => {
  expect([...standbysOf(programs().db, 'db')]).toEqual([['ann', standby]]);
});

it('has one cluster for a primary and its standbys in each run', () => {
  const { db, ann } = programs();
  const inAnotherRun = Cluster.of(programs().db, 'db');
  expect(Cluster.of(ann, 'db')).toBe(Cluster.of(db, 'db'));
  expect(inAnotherRun).not.toBe(Cluster.of(db, 'db'));
});

it('rejects a primary that is a standby itself, or is no node', () => {
  const { bob } = programs();
  expect(() => Cluster.of(bob, 'ann')).toThrow('must name a postgres() node that is not a replica');
  expect(() => Cluster.of(bob, 'eve')).toThrow('not another node');
});

it('gives a server without standbys no membership', () => {
  expect(Membership.of(programs().bob, null, false)).toBeNull();
});

it('starts all servers from the same data, and diverges when a second primary starts', async () => {
  const { template, db, ann } = programs();
  const cluster = Cluster.of(db, 'db');
  const begin = vi.spyOn(cluster.wal, 'begin');
  expect(cluster.hasData).toBe(false);
  expect(cluster.hasDiverged).toBe(false);
  expect(await Membership.of(ann, standby, false)?.start('a', 'b')).toMatchObject({ role: 'standby' });
  expect(await Membership.of(db, null, false)?.start('c', 'd')).toMatchObject({
    role: 'primary',
    usesAsyncCommit: true,
  });
  expect(cluster.hasData).toBe(true);
  expect(cluster.hasDiverged).toBe(false);
  const joined = Membership.of(ann, standby, false);
  cluster.promoted = 'ann';
  const listen = vi.spyOn(Listener.prototype, 'listen').mockReturnThis();
  joined?.join(ann, {}, {});
  listen.mockRestore();
  for (const membership of [joined, Membership.of(ann, standby, false)])
    expect(await membership?.start('a', 'b')).toMatchObject({ role: 'primary' });
  expect(cluster.hasDiverged).toBe(true);
  expect(begin.mock.calls).toEqual([[7]]);
  expect(template.replicatedData.mock.calls).toEqual([['a', 'b']]);
});

it('reads positions from lines that arrive in parts', () => {
  const [socket, receive] = [new MockSocket(), vi.fn()];
  onPositions(socket, receive);
  for (const text of ['up to 1\nup to 2', '3\n']) socket.emit('data', text);
  expect(receive.mock.calls).toEqual([
    [1, 'up to 1'],
    [23, 'up to 23'],
  ]);
});
