import { join } from 'node:path';
import { configurationAt } from '../../../core/raft/index.ts';
import type { Durable, MachineTypes } from '../../../core/raft/index.ts';
import type { Generation } from '../recovery/generation.ts';
import { replaceFile } from '../storage/durable-folder.ts';
import { StateFile } from '../storage/state-file.ts';
import type { Refusal } from './admit.ts';
import { clusterText } from './cluster-identity.ts';
import { ASK_MS } from './listing.ts';

/** Returns whether a state is that of a recovery or restore, and has never led since. */
function hasNotServed(
  { incarnation, vote, log, snapshot }: Durable<MachineTypes>,
  generation: Generation,
): boolean {
  const { members, removed } = configurationAt(log, snapshot, log.baseIndex + log.length);
  return generation.id === incarnation && vote < 0 && members.length === 1 && removed.length === 0;
}

/**
 * Decides when a recovered node may begin to serve, from what `admit` has said about the peers that it reaches.
 *
 * A refusal lasts until the node is recovered again. Otherwise, the next outage of a healthy cluster would let a restore
 * that was only tried out begin to serve, and halt that cluster. For the same reason, a peer that has known a leader counts
 * until it says that it has none, also if its connection is lost, or this node restarts.
 */
export class Inquiry {
  /** Resolves when the marker of a refusal, if there is one, has been written. */
  marked: Promise<void> = Promise.resolve();
  private readonly marker: string;
  private readonly generation: Generation;
  /** The ids of the clusters beside which the node must not serve. */
  private readonly obstacles: Set<number>;
  private notBefore = Infinity;
  private hasMetOldMember = false;
  /** When an old member has first said that it knows a leader. */
  private servingSince: number | null = null;
  /** For each old member that has last said so, the ids of its cluster. */
  private readonly serving = new Map<string, readonly number[]>();
  /** The text that the marker has or is about to get, or null if a write has failed. */
  private stored: string | null;
  /** The number of writes of the marker that have not ended. */
  private writes = 0;

  private constructor(marker: string, generation: Generation, obstacles: readonly number[]) {
    this.marker = marker;
    this.generation = generation;
    this.obstacles = new Set(obstacles);
    this.stored = clusterText(obstacles);
  }

  /** Begins the inquiry of the node with this data directory, or resumes a refusal. Resolves with null if the node has served. */
  static async in(
    folder: string,
    generation: Generation,
    stored: Durable<MachineTypes>,
  ): Promise<Inquiry | null> {
    const marker = join(folder, `refused-${generation.id}`);
    const ids = (await StateFile.contentOf(marker))?.toString().match(/\d+/g) ?? [];
    if (ids.length === 0 && !hasNotServed(stored, generation)) return null;
    return new Inquiry(marker, generation, ids.map(Number));
  }

  /** Call it when the node begins to dial. */
  begin(): void {
    this.notBefore = performance.now() + ASK_MS;
  }

  /** Returns whether the node may begin to serve. If the time for asking is over, this concludes the inquiry. */
  mayServe(): boolean {
    if (performance.now() < this.notBefore) return false;
    this.conclude();
    // A marker that outlasted the inquiry would refuse a cluster that has served.
    this.store();
    return this.obstacles.size === 0 && this.writes === 0;
  }

  /** Takes each old member that has last known a leader for one whose cluster works. */
  conclude(): void {
    for (const ids of this.serving.values()) this.addObstacle(ids);
  }

  /**
   * Records a refused peer whose cluster has these ids. In `electionMs`, a working cluster elects a leader, and one that has
   * lost its quorum forgets its own.
   */
  record(peer: string, reason: Refusal, ids: readonly number[], electionMs: number): void {
    const now = performance.now();
    const isFirstContact = reason === 'old-cluster' && !this.hasMetOldMember;
    if (isFirstContact || reason === 'old-cluster-serves') {
      this.hasMetOldMember = true;
      this.notBefore = Math.max(this.notBefore, now + Math.max(electionMs, ASK_MS));
    }
    if (reason === 'old-cluster-serves') {
      this.servingSince ??= now;
      this.serving.set(peer, ids);
    } else if (reason === 'old-cluster') this.serving.delete(peer);
    const isWorking = reason === 'old-cluster-serves' && now - (this.servingSince ?? now) > electionMs;
    if (isWorking || reason === 'rival') this.addObstacle(ids);
    this.store();
  }

  /** Returns why the node refuses to serve, or null if it does not. `howToRecover` returns an instruction for some ids. */
  refusal(howToRecover: (ids: string) => string): string | null {
    if (this.obstacles.size === 0) return null;
    const all = clusterText([...(this.generation.named ?? []), ...this.obstacles]);
    return `this member was recovered or restored, but does not serve, because it has reached the cluster ${clusterText([...this.obstacles])}, which is its old one and has a leader, or is another recovery of that. To keep that cluster, stop this member. To replace it, and lose the writes that only it has, stop this member, ${howToRecover(all)}, and start it again (docs/real-machines/live.md#replace-a-further-cluster)`;
  }

  private addObstacle(ids: readonly number[]): void {
    if (!ids.some((id) => this.obstacles.has(id))) for (const id of ids) this.obstacles.add(id);
  }

  private store(): void {
    const text = clusterText([...new Set([...this.obstacles, ...[...this.serving.values()].flat()])]);
    if (text === this.stored) return;
    this.stored = text;
    this.writes += 1;
    this.marked = this.marked
      .then(() => replaceFile(this.marker, `${text}\n`))
      .catch(() => void (this.stored = null))
      .finally(() => void (this.writes -= 1));
  }
}
