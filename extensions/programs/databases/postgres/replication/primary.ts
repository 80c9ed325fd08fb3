import { Server as Listener } from '../../../node/net/net.ts';
import type { Socket } from '../../../node/net/socket.ts';
import type { RunningProgram } from '../../../runtime/running-program.ts';
import type { ReplicationRole } from './role.ts';
import type { Server } from '../server.ts';
import { REPLICATION_PORT, onPositions, standbysOf } from './cluster.ts';
import type { Cluster } from './cluster.ts';
import type { StandbySettings } from './options.ts';

const MIN_LAG_MICROS = 1000;
/** The interval at which a primary checks whether a standby has replaced it, in microseconds. */
const FENCE_CHECK_MICROS = 500_000;

interface StandbyStream {
  readonly socket: Socket;
  readonly settings: StandbySettings;
  /**
   * The WAL position that has been sent to the standby, in bytes. `scheduled` is the highest one that has a
   * timer, so `sent <= scheduled`. Both begin at the position that the standby reports.
   */
  sent: number;
  scheduled: number;
  /** When `scheduled` is sent, in microseconds. It only grows, so random lags cannot reorder positions. */
  sendsAt: number;
}

/**
 * Ships the log of a primary to its standbys, for one start of its node.
 *
 * `DatabaseMachine` calls `afterRound` in each task, and `respond` later, when a response is due. So
 * `cluster.wal.end` then includes what that response's statement has flushed.
 */
export class Primary implements ReplicationRole {
  private readonly cluster: Cluster;
  private readonly program: RunningProgram;
  private readonly name: string;
  private readonly streams = new Set<StandbyStream>();
  private readonly clients = new Set<Socket>();
  /** The position that each standby has acknowledged. */
  private readonly acknowledged = new Map<string, number>();
  /**
   * Responses to clients that are delayed until the synchronous standbys have acknowledged the log up to
   * their `position`.
   */
  private readonly held: { readonly position: number; readonly send: () => void }[] = [];

  /** `name` is the node that the standbys name as their primary, which a promoted standby has replaced. */
  constructor(cluster: Cluster, program: RunningProgram, name = program.name) {
    this.name = name;
    this.cluster = cluster;
    this.program = program;
    new Listener((socket: Socket) => this.acceptStandby(socket)).listen(REPLICATION_PORT);
    if (name === program.name) this.checkFence();
  }

  accept(socket: Socket): void {
    this.clients.add(socket.on('close', () => this.clients.delete(socket)));
    // A handshake that began before the failover can complete long after it.
    if (this.cluster.promoted !== null)
      this.program.kernel.after(FENCE_CHECK_MICROS, () => this.checkFence());
  }

  async afterRound(server: Server): Promise<void> {
    const { cluster } = this;
    if (cluster.hasDiverged || cluster.isFenced(this.program.name)) return;
    await server.holdBackgroundWriter();
    cluster.wal.extend(
      server.folder,
      Number(await server.query(`select pg_current_wal_flush_lsn() - '0/0'`)),
    );
    for (const stream of this.streams) this.schedule(stream);
  }

  respond(send: () => void): void {
    this.held.push({ position: this.cluster.wal.end, send });
    this.release();
  }

  /** Sends held responses in order: all of them without a synchronous standby, and none once it is fenced. */
  private release(): void {
    const { cluster, program, held } = this;
    if (cluster.isFenced(program.name)) return;
    // A standby that cannot follow would hold them forever.
    const synchronous = [...standbysOf(program, this.name)].filter(
      ([name, { isSynchronous }]) =>
        isSynchronous && name !== program.name && cluster.standbys.get(name)?.replay.isAheadOfFork !== true,
    );
    const safe = Math.min(...synchronous.map(([name]) => this.acknowledged.get(name) ?? 0));
    while (held[0] !== undefined && held[0].position <= safe) held.shift()?.send();
  }

  private acceptStandby(socket: Socket): void {
    let stream: StandbyStream | null = null;
    socket.setNoDelay(true);
    socket.on('error', () => {}).on('close', () => stream !== null && this.streams.delete(stream));
    onPositions(socket, (position, line) => {
      const name = line.slice(0, line.lastIndexOf(' has WAL'));
      const settings = standbysOf(this.program, this.name).get(name);
      if (settings === undefined || this.cluster.hasDiverged) return void socket.destroy();
      stream ??= { socket, settings, sent: position, scheduled: position, sendsAt: 0 };
      this.streams.add(stream);
      // The same position again is a heartbeat.
      if (position === this.acknowledged.get(name)) socket.write(`WAL up to ${stream.sent}\n`);
      this.acknowledged.set(name, position);
      this.schedule(stream);
      this.release();
    });
  }

  /**
   * Schedules the shipping of new WAL after a random lag. A synchronous standby gets it at once, and lags in
   * replaying it instead.
   */
  private schedule(stream: StandbyStream): void {
    const { end } = this.cluster.wal;
    const { kernel } = this.program;
    const { socket, settings } = stream;
    if (end <= stream.scheduled) return;
    const lag = settings.isSynchronous
      ? 0
      : kernel.random.int(MIN_LAG_MICROS, Math.max(MIN_LAG_MICROS, settings.maxLag));
    stream.scheduled = end;
    stream.sendsAt = Math.max(kernel.now + lag, stream.sendsAt + 1);
    kernel.after(stream.sendsAt - kernel.now, () => {
      stream.sent = end;
      if (socket.writable) socket.write(`WAL up to ${end}\n`);
    });
  }

  /** Fences the old primary: after a failover, its clients are disconnected. */
  private checkFence(): void {
    const { cluster, program } = this;
    if (cluster.promoted === null) program.kernel.after(FENCE_CHECK_MICROS, () => this.checkFence());
    else for (const socket of this.clients) socket.destroy();
  }
}
