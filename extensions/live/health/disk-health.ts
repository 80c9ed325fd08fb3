import { hasVoter } from '../../../core/raft/index.ts';
import type { AppendRequest, AppendResponse, MachineTypes, RaftState } from '../../../core/raft/index.ts';
import type { NodeIndex } from '../../../sim/index.ts';
import type { Knowledge } from '../storage/knowledge.ts';
import type { HealthNotice } from './health-notice.ts';
import type { Landmarks, MarkedOffer } from './landmarks.ts';
import { lacksCommitted } from './lost-commit.ts';
import { LostEntryDetector, acknowledgesNewEntries } from './lost-entries.ts';
import { LostStateDetector } from './lost-state.ts';
import { SaveTimes } from './save-times.ts';

/** The minimum time between two attempts to hand over, in election timeouts. A failed one blocks writes for one. */
const HANDOVER_PAUSE = 3;

/** The services of a controller or member that {@link DiskHealth} uses. */
export interface HealthPort<M extends MachineTypes> {
  /** Returns Raft's state, or undefined before the start. */
  raft(): RaftState<M> | undefined;
  notify(to: NodeIndex, notice: HealthNotice): void;
  notifyDuplicates(of: NodeIndex, notice: HealthNotice): void;
  transferLeadership(to: NodeIndex): void;
  /** Called when this node has lost entries that it has acknowledged. It must take no further part. */
  onLostEntries(): void;
  /** Returns the commit index that this node has stored. */
  committed(): Knowledge['committed'];
  readonly landmarks: Landmarks;
  /** Called when the named leader lacks an entry that this node knows to be committed. It must halt at once. */
  onLostCommit(leader: string): void;
  nameOf(node: NodeIndex): string;
  log(level: 'INFO' | 'WARNING', line: string): void;
}

/**
 * Reacts to the faults of real disks that Raft does not handle, for controllers and members alike. It stops a follower
 * that has lost entries or whose leader has, and moves leadership away from a slow disk.
 */
export class DiskHealth<M extends MachineTypes> {
  readonly saves = new SaveTimes();
  private readonly port: HealthPort<M>;
  private readonly lost = new LostEntryDetector();
  private readonly lostState = new LostStateDetector();
  /** For each follower, the incarnation whose loss has been logged. */
  private readonly logged = new Map<NodeIndex, number>();
  private nextHandoverAt = 0;

  constructor(port: HealthPort<M>) {
    this.port = port;
  }

  /** Runs a save, and resolves with its duration in seconds. */
  async timeSave(save: () => Promise<void> | undefined): Promise<number> {
    const wasSlow = this.saves.staysSlow;
    await this.saves.measure(save);
    const { staysSlow, lastMs } = this.saves;
    if (staysSlow && !wasSlow)
      this.port.log('WARNING', `saves are slow, and the last took ${Math.round(lastMs)} ms: check the disk`);
    if (wasSlow && !staysSlow) this.port.log('INFO', 'saves are no longer slow');
    if (staysSlow) for (const node of this.successors()) this.port.notify(node, { kind: 'slow-saves' });
    return lastMs / 1000;
  }

  /** Returns whether Raft may get a leader's request. If not, the node has halted. */
  accepts(from: NodeIndex, request: AppendRequest<M> | MarkedOffer<M>): boolean {
    const raft = this.port.raft();
    if (raft === undefined) return true;
    const { landmarks } = this.port;
    const isRefused = lacksCommitted(request, raft, this.port.committed(), landmarks.all);
    if (isRefused) this.port.onLostCommit(this.port.nameOf(from));
    else if (request.kind === 'snapshot') landmarks.onOffer(request, raft);
    return !isRefused;
  }

  /** Warns a controller that has lost its whole state. A member of `lockstep/raft` replaces itself instead. */
  onAppend(from: NodeIndex, { to }: AppendRequest<M>): void {
    const raft = this.port.raft();
    if (raft === undefined || !this.lostState.recordRequest(to, raft)) return;
    const name = this.port.nameOf(raft.fixed.self);
    this.port.log(
      'WARNING',
      `${this.port.nameOf(from)} lists ${name} as a member, but the data directory lacks that member's state, so it takes no part: check \`dataDir\` and its disk; if the state is lost, run \`ctl remove ${name}\` and add it again (docs/real-machines/repair.md)`,
    );
  }

  onAppendResponse(from: NodeIndex, response: AppendResponse): void {
    const raft = this.port.raft();
    if (raft === undefined) return;
    const { incarnation } = response;
    // An ignored copy of the follower lacks these entries. No greeting tells it that before they are committed.
    if (acknowledgesNewEntries(from, response, raft))
      this.port.notifyDuplicates(from, { kind: 'lost-entries', incarnation });
    if (!this.lost.recordResponse(from, response, raft)) return;
    this.port.notify(from, { kind: 'lost-entries', incarnation });
    if (this.logged.get(from) === incarnation) return;
    this.logged.set(from, incarnation);
    this.port.log(
      'WARNING',
      `${this.port.nameOf(from)} lacks writes that it has acknowledged, as with an older copy of its folder, and gets no further ones: stop it, give its folder another name, and start it as a new member (docs/real-machines/repair.md)`,
    );
  }

  onNotice(from: NodeIndex, notice: HealthNotice): void {
    const raft = this.port.raft();
    if (raft === undefined) return;
    switch (notice.kind) {
      case 'lost-entries':
        if (notice.incarnation === raft.durable.incarnation) this.port.onLostEntries();
        return;
      // The member's check of outcomes handles these.
      case 'failures':
      case 'get-failures':
      case 'suspended':
        return;
      case 'slow-saves':
        if (this.saves.isFast) this.port.notify(from, { kind: 'fast-saves' });
        return;
      case 'fast-saves':
        if (!this.saves.staysSlow || !this.successors().includes(from)) return;
        this.nextHandoverAt =
          performance.now() + (HANDOVER_PAUSE * raft.fixed.options.electionTimeout) / 1000;
        this.port.log(
          'WARNING',
          `handing leadership over to ${this.port.nameOf(from)}, whose saves are fast`,
        );
        this.port.transferLeadership(from);
    }
  }

  /** Returns the voters to which this node could hand over now, because it leads and they have caught up. */
  private successors(): readonly NodeIndex[] {
    const raft = this.port.raft();
    if (raft === undefined || performance.now() < this.nextHandoverAt) return [];
    const { role, configuration, commit } = raft;
    if (role.kind !== 'leader' || role.transfer !== null) return [];
    return configuration.members
      .filter(({ id, incarnation }) => hasVoter(configuration, id, incarnation))
      .map(({ id }) => id)
      .filter((id) => role.progress[id]?.mode === 'replicate' && role.progress[id].match >= commit);
  }
}
