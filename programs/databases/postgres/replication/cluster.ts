import type { ProgramProcess } from '../../../runtime/loadable-process.ts';
import { ConfigurationError } from '../../../runtime/program-error.ts';
import type { RunningProgram } from '../../../runtime/running-program.ts';
import type { Watched } from '../../shared/invariants.ts';
import { addressOfNode } from '../../shared/server/server-nodes.ts';
import type { Data, Server } from '../server.ts';
import type { Template } from '../template.ts';
import type { StandbySettings } from './options.ts';
import { WalArchive } from './wal-archive.ts';

/*
 * There is no walsender and no walreceiver, whose timing the real machine would decide. Only positions in the write-ahead log cross
 * the simulated network, as lines of text; the bytes up to a position are copied aside, since their padding differs between runs.
 */

/** The port on which a primary talks to its standbys. */
export const REPLICATION_PORT = 5433;

/** What a `postgres` node shows to the others of its cluster. */
export interface ClusterMember {
  readonly standby: StandbySettings | null;
  /** Undefined for a standby, and until it is loaded. */
  origin(): { readonly template: Template; readonly watched: Watched } | undefined;
}

function memberAt({ kernel }: RunningProgram, node: number): Partial<ClusterMember> {
  return kernel.out.peer?.(node).process as ProgramProcess & Partial<ClusterMember>;
}

/** The standbys of a node, by name. */
export function standbysOf(program: RunningProgram, primary: string): ReadonlyMap<string, StandbySettings> {
  return new Map(
    program.kernel.nodes.flatMap((name, at) => {
      const { standby } = memberAt(program, at);
      return standby?.replicaOf === primary ? [[name, standby]] : [];
    }),
  );
}

/** By the node list of a run, and the name of the primary. */
const clusters = new WeakMap<readonly string[], Map<string, Cluster>>();

/** A primary and its standbys, throughout a run. */
export class Cluster {
  readonly wal = new WalArchive();
  /** The queries of the primary, which a promoted standby takes over. */
  readonly watched: Watched;
  /** The standby that has taken the primary's place. */
  promoted: string | null = null;
  /** Whether the primary's disk was wiped, so that its log no longer continues that of the standbys. */
  hasDiverged = false;
  private readonly template: Template;
  /** What all servers start from. The first client of any of them names its user and database. */
  private base: Data | null = null;
  private hasPrimary = false;

  private constructor(template: Template, watched: Watched) {
    this.template = template;
    this.watched = watched;
  }

  /** @throws {ConfigurationError} unless `primary` is a primary PostgreSQL node */
  static of(program: RunningProgram, primary: string): Cluster {
    const { nodes } = program.kernel;
    if (primary !== program.name) addressOfNode(program, 'replicaOf', primary);
    const origin = memberAt(program, nodes.indexOf(primary)).origin?.();
    if (origin === undefined)
      throw new ConfigurationError(
        `${program.name}: replicaOf must name a postgres() node that is no replica`,
      );
    const ofRun = clusters.get(nodes) ?? new Map<string, Cluster>();
    const cluster = ofRun.get(primary) ?? new Cluster(origin.template, origin.watched);
    clusters.set(nodes, ofRun.set(primary, cluster));
    return cluster;
  }

  get hasData(): boolean {
    return this.base !== null;
  }

  async startPrimary(user: string, database: string): Promise<Server> {
    const server = await this.start('primary', user, database);
    // Its background processes then write to the log only when they are told to.
    server.confirmsEarly = true;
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

/** Calls back with the number at the end of each line that a socket receives, and with the line. */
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
