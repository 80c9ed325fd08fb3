import { expect, it, vi } from 'vitest';
import { SECOND } from '../../../../../sim/index.ts';
import { Server as Listener } from '../../../node/net/net.ts';
import type { Socket } from '../../../node/net/socket.ts';
import type { ScriptWorld } from '../../../script/script-world.ts';
import { simulate } from '../../../script/simulate.ts';
import { inlineProgram } from '../../../testing/inline-program.ts';
import { temporaryProject } from '../../../../../platform/testing/temporary-project.ts';
import { RealTasks } from '../../shared/real-tasks.ts';
import { REPLICATION_PORT, onPositions } from './cluster.ts';
import { LogReplay } from './log-replay.ts';
import type { ReplicationRole } from './role.ts';
import { Standby } from './standby.ts';

/** Starts a standby with a mock server. Its primary responds to each heartbeat with `position`, unless that is null. */
async function started(world: ScriptWorld, settings: object, position: number | null) {
  const primary = { position, connections: 0, acknowledged: [] as number[] };
  const accept = (socket: Socket) => {
    primary.connections += 1;
    onPositions(
      socket.on('error', () => undefined),
      (acknowledged) => {
        primary.acknowledged.push(acknowledged);
        if (primary.position !== null) socket.write(`WAL up to ${primary.position}\n`);
      },
    );
  };
  await world.start(
    'db',
    inlineProgram(() => new Listener(accept).listen(REPLICATION_PORT)),
  );
  const server = {
    folder: temporaryProject({}),
    query: vi.fn(() => '2'),
    promote: vi.fn(),
    deadline: () => ({ check: vi.fn() }),
    machine: { set: vi.fn(), signal: vi.fn(), process: () => ({ isIdle: true }) },
  };
  const copied: number[][] = [];
  const cluster = {
    promoted: null as string | null,
    standbys: new Map<string, object>(),
    continueOn: vi.fn(),
    hasData: position !== null,
    wal: { end: 0, copyTo: (_folder: string, from: number, to: number) => copied.push([from, to]) },
  };
  const promotedAfter: number[] = [];
  await world.start(
    'replica',
    inlineProgram((program) => {
      const [tasks, start] = [new RealTasks(program), program.kernel.now];
      const machine = {
        role: null as ReplicationRole | null,
        sessions: { haveHandledSignals: () => true },
        settle: async () => {
          while (await machine.role?.advanceReplay?.(server));
        },
        enqueue: (work: () => Promise<void>) => tasks.add(() => work().then(machine.settle)),
      };
      new Standby({
        cluster,
        program,
        settings: {
          replicaOf: 'db',
          maxLag: 3600 * SECOND,
          isSynchronous: false,
          failoverAfter: null,
          ...settings,
        },
        machine,
        data: { serverFor: () => server },
        progress: { received: 0, replay: new LogReplay(cluster.wal) },
        onPromotion: () => promotedAfter.push((program.kernel.now - start) / SECOND),
      }).follow();
      return {};
    }),
  );
  return { primary, server, cluster, copied, promotedAfter };
}

it('replays each part of the log once, and reconnects to a silent primary', () =>
  simulate(1, async (world) => {
    const { primary, server, copied } = await started(world, {}, 10);
    await world.sleep('10s');
    primary.position = 25;
    await world.sleep('2s');
    expect(copied).toEqual([
      [0, 10],
      [10, 25],
    ]);
    expect(server.query).toHaveBeenCalledTimes(1);
    expect(primary.connections).toBe(1);
    // There are two heartbeats a second, and an acknowledgement for each new position.
    expect(primary.acknowledged.length).toBeCloseTo(26, -1);
    primary.position = null;
    await world.sleep('5s');
    expect(primary.connections).toBe(3);
    expect(world.logs('replica')).toEqual([]);
  }));

it('replaces a primary that never responds, after the stated time', () =>
  simulate(1, async (world) => {
    const { server, promotedAfter } = await started(world, { failoverAfter: 3 * SECOND }, null);
    await world.sleep('10s');
    expect(promotedAfter).toEqual([expect.closeTo(3, 1)]);
    expect(server.promote).not.toHaveBeenCalled();
    expect(world.logs('replica')).toEqual(['promoted in place of db']);
  }));

it('is promoted only with a majority, and first replays what it has acknowledged', () =>
  simulate(1, async (world) => {
    await world.start(
      'app',
      inlineProgram(() => ({})),
    );
    const { primary, server, cluster, copied } = await started(
      world,
      { failoverAfter: 3 * SECOND, isSynchronous: true },
      10,
    );
    await world.sleep('2s');
    cluster.wal.end = 17;
    await world.isolate('replica');
    await world.sleep('10s');
    expect(primary.acknowledged.at(-1)).toBe(10);
    expect(copied).toEqual([]);
    expect(cluster.promoted).toBeNull();
    await world.crash('db');
    await world.heal();
    await world.sleep('2s');
    expect(copied).toEqual([[0, 10]]);
    expect(server.promote).toHaveBeenCalledTimes(1);
    expect(world.logs('replica')).toEqual(['promoted in place of db, without its last 7 bytes of WAL']);
  }));

it('is not promoted once another standby has been', () =>
  simulate(1, async (world) => {
    const { cluster, promotedAfter } = await started(world, { failoverAfter: SECOND }, null);
    await world.sleep('700ms');
    cluster.promoted = 'other';
    await world.sleep('5s');
    expect(promotedAfter).toEqual([]);
  }));

it('is promoted at its own position, which a standby that is further ahead cannot follow', () =>
  simulate(1, async (world) => {
    const { primary, cluster, copied } = await started(world, { failoverAfter: SECOND }, 10);
    const others = [9, 10, 17].map((received) => ({ received, replay: new LogReplay(cluster.wal) }));
    for (const other of others) cluster.standbys.set(`at-${other.received}`, other);
    await world.sleep('1s');
    primary.position = null;
    await world.sleep('3s');
    expect(copied).toEqual([[0, 10]]);
    expect(others.map(({ replay }) => replay.isAheadOfFork)).toEqual([false, false, true]);
  }));
