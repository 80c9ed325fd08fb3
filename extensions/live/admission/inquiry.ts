import { join } from 'node:path';
import { configurationAt } from '../../../core/raft/index.ts';
import type { Durable, MachineTypes } from '../../../core/raft/index.ts';
import type { Generation } from '../recovery/generation.ts';
import { replaceFile } from '../storage/durable-folder.ts';
import { StateFile } from '../storage/state-file.ts';
import type { Refusal } from './admit.ts';
import { clusterText } from './cluster-identity.ts';

/** How long a recovered node waits for the old members to connect, in milliseconds. Any reachable peer does by then. */
const ASK_MS = 3_000;

/** Returns whether a state is that of a recovery or restore, and has never led since. */
export function hasNotServed(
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
 * that was only tried out begin to serve, and halt that cluster.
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

  private constructor(marker: string, generation: Generation, obstacles: readonly number[]) {
    this.marker = marker;
    this.generation = generation;
    this.obstacles = new Set(obstacles);
  }

  /** Begins the inquiry of the node with this data directory, or resumes one that has ended in a refusal. */
  static async in(folder: string, generation: Generation): Promise<Inquiry> {
    const marker = join(folder, `refused-${generation.id}`);
    const ids = (await StateFile.contentOf(marker))?.toString().match(/\d+/g) ?? [];
    return new Inquiry(marker, generation, ids.map(Number));
  }

  /** Call it when the node begins to dial. */
  begin(): void {
    this.notBefore = performance.now() + ASK_MS;
  }

  get mayServe(): boolean {
    return this.obstacles.size === 0 && performance.now() >= this.notBefore;
  }

  /**
   * Records a refused peer whose cluster has these ids. In `electionMs`, a working cluster elects a leader, and one that has
   * lost its quorum forgets its own.
   */
  record(reason: Refusal, ids: readonly number[], electionMs: number): void {
    const now = performance.now();
    const isFirstContact = reason === 'old-cluster' && !this.hasMetOldMember;
    if (isFirstContact || reason === 'old-cluster-serves') {
      this.hasMetOldMember = true;
      this.notBefore = Math.max(this.notBefore, now + Math.max(electionMs, ASK_MS));
    }
    if (reason === 'old-cluster-serves') this.servingSince ??= now;
    const isWorking = reason === 'old-cluster-serves' && now - (this.servingSince ?? now) > electionMs;
    if ((!isWorking && reason !== 'rival') || ids.some((id) => this.obstacles.has(id))) return;
    for (const id of ids) this.obstacles.add(id);
    const text = `${clusterText([...this.obstacles])}\n`;
    // A failure is ignored, because the node then asks again at its next start.
    this.marked = this.marked.then(() => replaceFile(this.marker, text)).catch(() => undefined);
  }

  /** Returns why the node refuses to serve, or null if it does not. `howToRecover` returns an instruction for some ids. */
  refusal(howToRecover: (ids: string) => string): string | null {
    if (this.obstacles.size === 0) return null;
    const all = clusterText([...(this.generation.named ?? []), ...this.obstacles]);
    return `this member was recovered or restored, but does not serve, because it has reached the cluster ${clusterText([...this.obstacles])}, which is its old one and has a leader, or is another recovery of that. To keep that cluster, stop this member. To replace it, and lose the writes that only it has, stop this member, ${howToRecover(all)}, and start it again (docs/real-machines/live.md#replace-a-further-cluster)`;
  }
}
