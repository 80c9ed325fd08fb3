import { afterEach, expect, it, vi } from 'vitest';
import { osConstants } from '../../../os/linux/constants.ts';
import { Server, connect } from '../../../node/net/net.ts';
import { Socket } from '../../../node/net/socket.ts';
import type { RunningProgram } from '../../../runtime/running-program.ts';
import type { ScriptWorld } from '../../../script/script-world.ts';
import { simulate } from '../../../script/simulate.ts';
import { inlineProgram } from '../../../testing/inline-program.ts';
import { MockServerProcess } from '../testing/mock-server-process.ts';
import { NetworkBridge } from './network-bridge.ts';
import type { ServerProtocol } from './network-bridge.ts';
import { clockOf } from './server-process.ts';
import { Connection } from './server-rounds.ts';

afterEach(() => void vi.restoreAllMocks());

/** Starts the node `db`. `round` lets its server do something, and waits for the network. */
async function bridged(world: ScriptWorld, protocol: ServerProtocol = {}) {
  const server = new MockServerProcess();
  let work: (program: RunningProgram) => unknown;
  await world.start(
    'db',
    inlineProgram((program) => {
      const bridge = new NetworkBridge(server, program, protocol);
      return { round: () => bridge.enqueue(() => work(program)) };
    }),
  );
  const round = async (next: typeof work = () => undefined) => {
    work = next;
    await world.call('db', 'round');
    await world.sleep('5s');
  };
  return { server, round };
}

/** Records the events of a socket, with their data or error code. */
function eventsOf(socket: Socket, events: unknown[] = []): unknown[] {
  socket.on('data', (data) => events.push(String(data))).on('end', () => events.push('end'));
  socket.on('error', ({ code }: NodeJS.ErrnoException) => events.push(code));
  return events;
}

it('forwards both directions of a connection, and ends each by itself', () =>
  simulate(1, async (world) => {
    const tapped: string[] = [];
    const tap = () => ({
      fromClient: (data: Buffer) => tapped.push(`> ${String(data)}`),
      fromServer: (data: Buffer) => tapped.push(`< ${String(data)}`),
    });
    const { server, round } = await bridged(world, {
      tap,
      aliases: new Map([
        [81, 80],
        [91, 90],
      ]),
    });
    const [keepAlive, noDelay] = [
      vi.spyOn(Socket.prototype, '_keepAlive'),
      vi.spyOn(Socket.prototype, 'setNoDelay'),
    ];
    const client = connect({ host: 'db', port: 81, allowHalfOpen: true });
    const [events, refused] = [eventsOf(client), eventsOf(connect({ host: 'db', port: 91 }))];
    client.end('ping');
    await round();
    const [connection] = server.connections;
    await round(() => {
      connection.output.push(Buffer.from('pong'));
      connection.options = { ...connection.options, isOn: 1 };
    });
    expect(events).toEqual(['pong']);
    expect(refused).toEqual(['ECONNREFUSED']);
    expect(server.events).toEqual(['connect to 80 from 10.0.0.1', 'end 0']);
    await round(() => (connection.isClosed = true));
    expect(events).toEqual(['pong', 'end']);
    expect(tapped).toEqual(['> ping', '< pong']);
    expect(server.events.at(-1)).toBe('disconnect 0');
    expect(keepAlive.mock.calls).toEqual([[null], [connection.options]]);
    expect(noDelay.mock.calls).toEqual([[true]]);
  }));

it('closes a connection only when the server has released it', () =>
  simulate(1, async (world) => {
    const { server, round } = await bridged(world);
    const events = eventsOf(connect({ host: 'db', port: 80, allowHalfOpen: true }));
    await round();
    const [connection] = server.connections;
    await round(() => (connection.isClosed = true));
    expect(events).toEqual(['end']);
    expect(server.events.slice(1)).toEqual([]);
    await round(() => (connection.isReleased = true));
    expect(server.events.slice(1)).toEqual(['disconnect 0']);
  }));

it('opens the connections that the server requests, and reports why they fail', () =>
  simulate(1, async (world) => {
    const events: unknown[] = [];
    await world.start(
      'peer',
      inlineProgram(() =>
        new Server({ allowHalfOpen: true }, (socket: Socket) => eventsOf(socket.end(), events)).listen(80),
      ),
    );
    const { server, round } = await bridged(world);
    const request = async (connection: Connection, host: string, port: number) => {
      await round(() => server.rounds.requested.push({ connection, to: { host, port } }));
      return server.events.splice(0);
    };
    const connection = new Connection(1);
    expect(await request(connection, 'peer', 80)).toEqual(['errno 0 for 1', 'end 1']);
    await round(() => connection.output.push(Buffer.from('late')));
    expect(events).toEqual(['late']);
    expect(await request(new Connection(3), 'peer', 81)).toEqual([
      `errno ${osConstants.errno.ECONNREFUSED} for 3`,
      'disconnect 3',
    ]);
    expect(
      await request(Object.assign(new Connection(5), { isClosed: true, isReleased: true }), 'peer', 80),
    ).toEqual(['disconnect 5']);
  }));

it.each([
  [undefined, 500, 500],
  [2000, 500, 2000],
  [2000, 3000, 3000],
])('with the tick %s, fires a timer of %i µs once after %i µs', (tick, delay, expected) =>
  simulate(1, async (world) => {
    const { server, round } = await bridged(world, { tick });
    const firedAfter: number[] = [];
    // The second timer replaces the first.
    for (const each of [7_000_000, delay])
      await round((program) => {
        const start = clockOf(program);
        server.rounds.due = start + each;
        server.onTimer = () => firedAfter.push(clockOf(program) - start);
      });
    expect(firedAfter).toEqual([expect.closeTo(expected, -1)]);
  }),
);
