import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '../../../node/net/net.ts';
import type { Socket } from '../../../node/net/socket.ts';
import { log } from '../../../runtime/log.ts';
import { moveAddress } from '../../../os/tcp/addresses.ts';
import type { RunningProgram } from '../../../runtime/running-program.ts';
import type { DatabaseData } from '../database-data.ts';
import type { DatabaseMachine } from '../machine.ts';
import type { Server } from '../server.ts';
import { REPLICATION_PORT, onPositions } from './cluster.ts';
import type { Cluster } from './cluster.ts';
import type { StandbySettings } from './options.ts';

const HEARTBEAT_MICROS = 500_000;
/** The number of missed heartbeats after which the standby reconnects. */
const RECONNECT_AFTER = 4;

/**
 * The number of pending signals that indicates a recovery conflict. The startup process repeats its signal to
 * the sessions of a dropped database, whereas a released lock signals once.
 */
const CONFLICT_SIGNALS = 3;

/** The WAL positions that a standby has received and replayed. They survive crashes. */
export interface StandbyProgress {
  received: number;
  replayed: number;
}

interface StandbyOptions {
  readonly cluster: Cluster;
  readonly settings: StandbySettings;
  readonly program: RunningProgram;
  readonly machine: DatabaseMachine;
  readonly data: DatabaseData;
  readonly progress: StandbyProgress;
  readonly onPromotion: () => void;
}

/**
 * Replicates from a primary, and replaces it if it stops responding. An instance lasts for one start of its
 * node.
 */
export class Standby {
  private readonly options: StandbyOptions;
  private socket: Socket;
  private missedHeartbeats = 0;
  private replaysAt = 0;

  constructor(parts: StandbyOptions) {
    this.options = parts;
    this.socket = this.connect();
  }

  follow(): void {
    this.replayLater(0);
    this.heartbeat();
  }

  private connect(): Socket {
    const { settings, progress, program, cluster } = this.options;
    const socket = connect({ host: settings.replicaOf, port: REPLICATION_PORT, noDelay: true });
    socket.on('error', () => {});
    onPositions(socket, (position) => {
      this.missedHeartbeats = 0;
      if (position <= progress.received || cluster.promoted !== null) return;
      progress.received = position;
      this.acknowledge();
      this.replayLater(settings.isSynchronous ? program.kernel.random.int(0, settings.maxLag) : 0);
    });
    return socket;
  }

  private acknowledge(): void {
    const { program, progress } = this.options;
    if (this.socket.writable) this.socket.write(`${program.name} has WAL up to ${progress.received}\n`);
  }

  private heartbeat(): void {
    const { cluster, settings, program } = this.options;
    const isPrimaryLost = this.missedHeartbeats * HEARTBEAT_MICROS >= (settings.failoverAfter ?? Infinity);
    if (cluster.promoted === null && isPrimaryLost && this.reachesMajority) this.promote();
    if (cluster.promoted !== null) return void this.socket.destroy();
    this.missedHeartbeats += 1;
    if (this.socket.destroyed || this.missedHeartbeats % RECONNECT_AFTER === 0) {
      this.socket.destroy();
      this.socket = this.connect();
    }
    this.acknowledge();
    program.kernel.after(HEARTBEAT_MICROS, () => this.heartbeat());
  }

  /**
   * Whether this node reaches a majority of the nodes. A failover manager does not promote a standby that is
   * itself isolated.
   */
  private get reachesMajority(): boolean {
    const { kernel } = this.options.program;
    const reached = kernel.nodes.filter((_, at) => at === kernel.self || kernel.out.peer?.(at).isReached);
    return reached.length * 2 > kernel.nodes.length;
  }

  private replayLater(lag: number): void {
    const { program, machine, progress } = this.options;
    const { kernel } = program;
    const { received } = progress;
    this.replaysAt = Math.max(kernel.now + lag, this.replaysAt + 1);
    kernel.after(this.replaysAt - kernel.now, () => machine.enqueue(() => this.replay(received)));
  }

  private async replay(position: number): Promise<void> {
    const { cluster, data, progress } = this.options;
    if (position <= progress.replayed) return;
    const server = await data.serverFor('postgres', 'postgres');
    cluster.wal.copyTo(server.folder, progress.replayed, position);
    progress.replayed = position;
    await this.recover(server);
  }

  /**
   * Wakes the standby's startup process, which replays the write-ahead log, and waits until it has nothing
   * left to replay.
   */
  private async recover(server: Server): Promise<void> {
    const { machine } = this.options;
    server.startupPid ??= Number(
      await server.query(`select pid from pg_stat_activity where backend_type = 'startup'`),
    );
    const pid = server.startupPid;
    server.machine.signal(pid, 'SIGUSR2');
    for (const deadline = server.deadline('has not replayed its log'); ; deadline.check()) {
      const { realPid, isIdle, waitsFor } = server.machine.process(pid);
      if (realPid === 0 || (isIdle && waitsFor !== 'others')) return;
      // A session that the startup process has cancelled may be stopped while it sleeps or waits for a lock.
      await machine.resumeNext(isIdle ? 1 : CONFLICT_SIGNALS);
      await sleep(1);
    }
  }

  private promote(): void {
    const { cluster, settings, program, machine, data, progress, onPromotion } = this.options;
    const { kernel } = program;
    cluster.promoted = program.name;
    const lost = cluster.wal.end - progress.received;
    log(
      'warn',
      `promoted in place of ${settings.replicaOf}${lost > 0 ? `, without its last ${lost} bytes of WAL` : ''}`,
    );
    moveAddress(kernel, kernel.nodes.indexOf(settings.replicaOf));
    machine.enqueue(async () => {
      if (cluster.hasData) {
        const server = await data.serverFor('postgres', 'postgres');
        await this.replay(progress.received);
        writeFileSync(join(server.folder, 'promote'), '');
        await server.promote(() => this.recover(server));
      }
      onPromotion();
    });
  }
}
