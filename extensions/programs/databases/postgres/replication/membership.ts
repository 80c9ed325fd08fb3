import type { RunningProgram } from '../../../runtime/running-program.ts';
import type { DatabaseData, ServerSource } from '../database-data.ts';
import type { DatabaseMachine } from '../machine.ts';
import type { Server } from '../server.ts';
import { WatchedState } from '../watched-state.ts';
import { Cluster, standbysOf } from './cluster.ts';
import type { StandbyProgress } from './cluster.ts';
import { LogReplay } from './log-replay.ts';
import type { StandbySettings } from './options.ts';
import { Primary } from './primary.ts';
import { Standby } from './standby.ts';

/** A node's membership in a replication cluster. It lasts until the node's disk is wiped. */
export class Membership implements ServerSource {
  private readonly cluster: Cluster;
  private readonly name: string;
  /** The standby's settings, or null for the primary. */
  private readonly settings: StandbySettings | null;
  private readonly progress: StandbyProgress;
  private isPromoted: boolean;
  /** The invariants of the primary, for a standby that has replaced it. */
  private readonly inherited: WatchedState;

  private constructor(cluster: Cluster, name: string, settings: StandbySettings | null) {
    this.cluster = cluster;
    this.name = name;
    this.settings = settings;
    this.progress = { received: 0, replay: new LogReplay(cluster.wal) };
    if (settings !== null) cluster.standbys.set(name, this.progress);
    this.isPromoted = cluster.promoted === name;
    this.inherited = new WatchedState({ ...cluster.watched, state: null });
  }

  /** Creates a node's membership, or returns null for a standalone server. */
  static of(
    program: RunningProgram,
    settings: StandbySettings | null,
    hasReplicas: boolean,
  ): Membership | null {
    const { name } = program;
    if (settings === null && !hasReplicas && standbysOf(program, name).size === 0) return null;
    return new Membership(Cluster.of(program, settings?.replicaOf ?? name), name, settings);
  }

  start(user: string, database: string): Promise<Server> {
    const { cluster } = this;
    return this.settings === null || this.isPromoted
      ? cluster.startPrimary(this.name, user, database)
      : cluster.startStandby(user, database);
  }

  /** Takes up the node's role in the cluster, after it has started or recovered from a crash. */
  join(program: RunningProgram, machine: DatabaseMachine, data: DatabaseData): void {
    const { cluster, settings, progress } = this;
    const onPromotion = (): void => {
      this.isPromoted = true;
      const primary = new Primary(cluster, program, settings?.replicaOf);
      machine.role = {
        respond: (send) => primary.respond(send),
        afterRound: async (server) => {
          await primary.afterRound(server);
          for (const note of await this.inherited.check(server)) program.kernel.note(note);
          this.inherited.emptyTables.record(program);
          this.inherited.results.record(program);
        },
      };
    };
    if (settings === null) machine.role = new Primary(cluster, program);
    else if (cluster.promoted === this.name) onPromotion();
    else new Standby({ cluster, settings, program, machine, data, progress, onPromotion }).follow();
  }
}
