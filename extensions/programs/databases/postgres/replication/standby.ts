import { connect } from '../../../node/net/net.ts';
import type { Socket } from '../../../node/net/socket.ts';
import { log } from '../../../runtime/log.ts';
import { moveAddress } from '../../../os/tcp/addresses.ts';
import type { RunningProgram } from '../../../runtime/running-program.ts';
import type { DatabaseData } from '../database-data.ts';
import type { DatabaseMachine } from '../machine.ts';
import { REPLICATION_PORT, onPositions } from './cluster.ts';
import type { Cluster, StandbyProgress } from './cluster.ts';
import type { StandbySettings } from './options.ts';

const HEARTBEAT_MICROS = 500_000;
/** The number of missed heartbeats after which the standby reconnects. */
const RECONNECT_AFTER = 4;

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
    const { machine, program, progress } = this.options;
    machine.role = {
      advanceReplay: (server) => progress.replay.advance(server, machine.sessions, program),
      nextDue: () => progress.replay.nextDue(program),
    };
    this.replayLater(0);
    this.heartbeat();
  }

  private connect(): Socket {
    const { settings, progress, program, cluster } = this.options;
    const socket = connect({ host: settings.replicaOf, port: REPLICATION_PORT, noDelay: true });
    socket.on('error', () => {});
    const { promoted } = cluster;
    onPositions(socket, (position) => {
      // After a failover, the old primary counts as silent, so that the standby connects to the new one.
      if (cluster.promoted !== promoted) return;
      this.missedHeartbeats = 0;
      if (position <= progress.received) return;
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
    const { cluster, settings, machine } = this.options;
    const isPrimaryLost = this.missedHeartbeats * HEARTBEAT_MICROS >= (settings.failoverAfter ?? Infinity);
    if (cluster.promoted === null && isPrimaryLost && this.reachesMajority)
      machine.enqueue(() => this.promote().then(() => this.sendHeartbeat()));
    else this.sendHeartbeat();
  }

  private sendHeartbeat(): void {
    const { cluster, program, progress } = this.options;
    if (cluster.promoted === program.name || progress.replay.isAheadOfFork) return void this.socket.destroy();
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

  /** Makes the log up to `position` due. The machine replays it before the current task ends. */
  private async replay(position: number): Promise<void> {
    const { data, progress } = this.options;
    if (progress.replay.add(position)) await data.serverFor('postgres', 'postgres');
  }

  /** Replaces the primary, unless a recovery conflict still holds back a part of the received log. */
  private async promote(): Promise<void> {
    const { cluster, settings, program, machine, data, progress, onPromotion } = this.options;
    const { kernel } = program;
    const server = cluster.hasData ? await data.serverFor('postgres', 'postgres') : null;
    await this.replay(progress.received);
    if (server !== null) await machine.settle(server);
    if (progress.replay.isBlocked || cluster.promoted !== null) return;
    cluster.promoted = program.name;
    const lost = cluster.wal.end - progress.received;
    log(
      'warn',
      `promoted in place of ${settings.replicaOf}${lost > 0 ? `, without its last ${lost} bytes of WAL` : ''}`,
    );
    for (const [name, { received, replay }] of cluster.standbys) {
      replay.isAheadOfFork = received > progress.received;
      if (replay.isAheadOfFork)
        log('warn', `${name} has received more WAL, and cannot follow the new timeline`);
    }
    moveAddress(kernel, kernel.nodes.indexOf(settings.replicaOf));
    if (server !== null) await progress.replay.promote(server, machine.sessions);
    cluster.continueOn(server);
    onPromotion();
  }
}
