import type { ProgramProcess } from '../../../../../platform/programs/loadable-process.ts';
import { ConfigurationError } from '../../../../../platform/programs/program-error.ts';
import type { RunningProgram } from '../../../runtime/running-program.ts';
import type { WatchedQueries } from '../../shared/invariants.ts';
import { addressOfNode } from '../../shared/server/server-nodes.ts';
import type { DataDirectory, Server } from '../server.ts';
import type { Template } from '../template.ts';
import type { LogReplay } from './log-replay.ts';
import type { StandbySettings } from './options.ts';
import { WalArchive } from './wal-archive.ts';

/*
 * Replication runs without walsender and walreceiver, whose timing the real machine would decide. Only
 * positions in the write-ahead log cross the simulated network, as lines of text. The log's bytes are copied
 * outside the simulation, because their padding differs between runs.
 */

/** The port on which a primary accepts its standbys. */
export const REPLICATION_PORT = 5433;

/** What a standby keeps through crashes. */
export interface StandbyProgress {
  /** The WAL position that it has received. */
  received: number;
  readonly replay: LogReplay;
}

/** The interface that a `postgres` node exposes to the other nodes of its cluster. */
export interface ClusterMember {
  readonly standby: StandbySettings | null;
  /**
   * Returns the primary's template and watched queries. Returns undefined for a standby, and before the node
   * is loaded.
   */
  origin(): { readonly template: Template; readonly watched: WatchedQueries } | undefined;
}

function memberAt({ kernel }: RunningProgram, node: number): Partial<ClusterMember> {
  return kernel.out.peer?.(node).process as ProgramProcess & Partial<ClusterMember>;
}

/** Returns the settings of a primary's standbys, by node name. */
export function standbysOf(program: RunningProgram, primary: string): ReadonlyMap<string, StandbySettings> {
  return new Map(
    program.kernel.nodes.flatMap((name, at) => {
      const { standby } = memberAt(program, at);
      return standby?.replicaOf === primary ? [[name, standby]] : [];
    }),
  );
}

/** The clusters, keyed by a run's node list and then by the primary's name. */
const clusters = new WeakMap<readonly string[], Map<string, Cluster>>();

/** A primary and its standbys, throughout a run. */
export class Cluster {
  readonly wal = new WalArchive();
  /** The primary's `state` and `invariants` queries, which a promoted standby takes over. */
  readonly watched: WatchedQueries;
  /**
   * The name of the standby that has replaced the primary, or null. That standby sets it, and it is never
   * reset. The other nodes read it directly, even across a partition.
   */
  promoted: string | null = null;
  /** The progress of each standby that has started, by node name. */
  readonly standbys = new Map<string, StandbyProgress>();
  /** Whether the primary's disk was wiped, so that its log no longer continues that of the standbys. */
  hasDiverged = false;
  private readonly template: Template;
  /**
   * The base data from which all servers start. The first client of any server determines its user and
   * database.
   */
  private base: DataDirectory | null = null;
  /** Whether `startPrimary` has run. A crash keeps the server, so a second call follows a wiped disk. */
  private hasPrimary = false;

  private constructor(template: Template, watched: WatchedQueries) {
    this.template = template;
    this.watched = watched;
  }

  /**
   * Returns the cluster of the named primary in the current run, creating it on first use.
   *
   * @throws {ConfigurationError} unless `primary` is a primary PostgreSQL node
   */
  static of(program: RunningProgram, primary: string): Cluster {
    const { nodes } = program.kernel;
    if (primary !== program.name) addressOfNode(program, 'replicaOf', primary);
    const origin = memberAt(program, nodes.indexOf(primary)).origin?.();
    if (origin === undefined)
      throw new ConfigurationError(
        `${program.name}: replicaOf must name a postgres() node that is not a replica`,
      );
    const ofRun = clusters.get(nodes) ?? new Map<string, Cluster>();
    const cluster = ofRun.get(primary) ?? new Cluster(origin.template, origin.watched);
    clusters.set(nodes, ofRun.set(primary, cluster));
    return cluster;
  }

  get hasData(): boolean {
    return this.base !== null;
  }

  /** Whether a standby has replaced the primary on this node. */
  isFenced(node: string): boolean {
    return this.promoted !== null && this.promoted !== node;
  }

  /** Continues the log on a standby that has been promoted. `server` is null if the cluster has no data yet. */
  continueOn(server: Server | null): void {
    this.hasDiverged = false;
    this.hasPrimary = server !== null;
    if (server === null) return;
    server.usesAsyncCommit = true;
    this.wal.switchTimeline(server.folder);
  }

  async startPrimary(node: string, user: string, database: string): Promise<Server> {
    const server = await this.start('primary', user, database);
    // With this flag, background processes write to the log only on request.
    server.usesAsyncCommit = true;
    if (this.isFenced(node)) return server;
    this.hasDiverged = this.hasPrimary;
    if (!this.hasPrimary)
      this.wal.begin(
        Number(await server.query(`select checkpoint_lsn - '0/0' from pg_control_checkpoint()`)),
      );
    this.hasPrimary = true;
    return server;
  }

  startStandby(user: string, database: string): Promise<Server> {
    return this.start('standby', user, database);
  }

  private async start(role: 'primary' | 'standby', user: string, database: string): Promise<Server> {
    this.base ??= await this.template.replicatedData(user, database);
    return this.template.startReplicated(role, this.base);
  }
}

/**
 * Splits the data of a replication connection into lines, each of which ends in a write-ahead log position.
 * Calls `receive` with that number and the whole line.
 */
export function onPositions(
  socket: { on(event: 'data', listener: (data: Buffer) => void): unknown },
  receive: (position: number, line: string) => void,
): void {
  let unread = '';
  socket.on('data', (data) => {
    const lines = (unread + String(data)).split('\n');
    unread = lines.pop() ?? '';
    for (const line of lines) receive(Number(line.slice(line.lastIndexOf(' '))), line);
  });
}
