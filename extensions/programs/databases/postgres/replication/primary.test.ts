import { afterEach, expect, it, vi } from 'vitest';
import { Server as Listener } from '../../../node/net/net.ts';
import { MockProgram } from '../../shared/testing/mock-program.ts';
import { MockSocket } from '../../shared/testing/mock-socket.ts';
import { Primary } from './primary.ts';

afterEach(() => void vi.restoreAllMocks());

/** Starts a primary whose standbys `ann` and `bob` always have their longest lag of 5 ms. */
function started(...synchronous: string[]) {
  const program = new MockProgram();
  const { kernel } = program;
  kernel.random.int = (_low, high) => high;
  kernel.out['peer'] = (at: number) => ({
    process:
      at === 0
        ? {}
        : {
            standby: { replicaOf: 'db', maxLag: 5000, isSynchronous: synchronous.includes(kernel.nodes[at]) },
          },
  });
  const cluster = {
    promoted: null as string | null,
    isFenced: () => cluster.promoted !== null,
    hasDiverged: false,
    standbys: new Map(),
    wal: { end: 0, extend: (_folder: string, end: number) => (cluster.wal.end = end) },
  };
  const listen = vi.spyOn(Listener.prototype, 'listen').mockReturnThis();
  const primary = new Primary(cluster, program);
  const connect = (name: string) => {
    const socket = Object.assign(new MockSocket(), {
      writable: true,
      setNoDelay: vi.fn(),
      has: (position: number) => socket.emit('data', `${name} has WAL up to ${position}\n`),
    });
    (listen.mock.contexts[0] as Listener).emit('connection', socket);
    socket.has(0);
    return socket;
  };
  const flush = (end: number) => primary.afterRound({ holdBackgroundWriter: vi.fn(), query: () => end });
  return { program, cluster, primary, connect, flush };
}

it('ships the log in order, at once to a synchronous standby, and answers heartbeats', async () => {
  const { program, connect, flush } = started('ann');
  const [ann, bob] = [connect('ann'), connect('bob')];
  for (const end of [10, 10, 20]) await flush(end);
  expect(program.delays).toEqual([0, 1, 5000, 5001, 500_000]);
  await program.advance(5000);
  bob.has(10);
  bob.has(10);
  bob.writable = false;
  bob.destroy();
  await program.advance(1);
  expect(String(ann.take())).toBe('WAL up to 10\nWAL up to 20\n');
  expect(String(bob.take())).toBe('WAL up to 10\nWAL up to 10\n');
  await flush(30);
  expect(program.delays).toHaveLength(2);
  expect(connect('eve').state).toBe('destroyed');
  expect(ann.setNoDelay.mock.calls).toEqual([[true]]);
});

it.each([
  { synchronous: [], respondsAfter: 'the flush' },
  { synchronous: ['ann'], respondsAfter: 'ann has the commit' },
  { synchronous: ['ann', 'bob'], respondsAfter: 'bob has the commit' },
])('with the synchronous standbys $synchronous, responds once, after $respondsAfter', async (row) => {
  const { primary, connect, flush } = started(...row.synchronous);
  const responses: string[] = [];
  let latest = 'the flush';
  await flush(10);
  primary.respond(() => responses.push(latest));
  latest = 'ann has all but the commit';
  connect('ann').has(9);
  latest = 'ann has the commit';
  connect('ann').has(10);
  latest = 'bob has the commit';
  connect('bob').has(10);
  expect(responses).toEqual([row.respondsAfter]);
});

it('ships nothing after its log has diverged, and disconnects its clients after a failover', async () => {
  const { program, cluster, primary, connect, flush } = started();
  const [client, send] = [new MockSocket(), vi.fn()];
  primary.accept(client);
  cluster.hasDiverged = true;
  await flush(10);
  await program.advance(500_000);
  expect(connect('ann').state).toBe('destroyed');
  expect(client.state).toBe('open');
  Object.assign(cluster, { hasDiverged: false, promoted: 'ann' });
  await flush(10);
  primary.respond(send);
  await program.advance(500_000);
  expect(cluster.wal.end).toBe(0);
  expect(send).not.toHaveBeenCalled();
  expect(client.state).toBe('destroyed');
});

it('disconnects a client whose connection arrives after the failover', async () => {
  const { program, cluster, primary } = started();
  cluster.promoted = 'ann';
  await program.advance(500_000);
  const client = new MockSocket();
  primary.accept(client);
  await program.advance(500_000);
  expect(client.state).toBe('destroyed');
});
