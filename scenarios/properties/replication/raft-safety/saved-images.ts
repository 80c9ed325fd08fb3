import { missing } from '../../../../sim/primitives/values/missing.ts';
import type { Image } from '../../cluster.ts';
import { entryOf, lastIndexOf, termOf } from '../../tracking/log-reading.ts';
import { LogChange } from './logs/log-change.ts';

import type { Checkers } from './checkers.ts';
/**
 * The maximum number of committed indices that are remembered, however far a disk lags. Older ones are not
 * checked.
 */
const MAX_INDICES = 65_536;

/** Detects what a save has changed on a member's disk, and notifies the checkers concerned. */
export class SavedImages {
  private readonly checkers: Checkers;
  private readonly change = new LogChange();

  constructor(checkers: Checkers) {
    this.checkers = checkers;
  }

  /** Handles a new disk image of a node. `held` is its previous image. */
  onSave(node: number, held: Image | undefined, after: Image): void {
    const { checkers } = this;
    checkers.safety.images[node] = after;
    // A controller that joins or leaves a cluster becomes a new member, as if it had a new disk.
    const isNewMember = held !== undefined && held.incarnation !== after.incarnation;
    if (isNewMember) checkers.durability.onDiskLost(node, held);
    const before = isNewMember ? undefined : held;
    if (checkers.committed.begin(after.snapshot)) checkers.reference.begin(after.snapshot);
    else if (after.snapshot.index > 0 && (before?.snapshot.index ?? 0) === 0)
      checkers.guarantees.checkLostDisks();
    if (before === undefined || before.term !== after.term || before.vote !== after.vote) {
      checkers.votes.onSave(node, before, after);
    }
    if (before === undefined || before.log !== after.log) this.onLogSave(node, before, after);
    if (before === undefined || before.snapshot !== after.snapshot) {
      checkers.replicas.checkSnapshot(node, before?.snapshot, after.snapshot);
    }
  }

  /**
   * Finds the entries that a save has added or removed, and passes them to the checkers of logs and
   * configurations.
   */
  private onLogSave(node: number, before: Image | undefined, after: Image): void {
    const { checkers } = this;
    const { log } = after;
    let firstNew = log.baseIndex + 1;
    let cutFrom = 0;
    const isNewMember = before === undefined || before.incarnation !== after.incarnation;
    if (!isNewMember) {
      const change = this.change.compare(before.log, log);
      firstNew = change.firstNew;
      cutFrom = change.cutFrom;
    }
    // After a truncation or a snapshot, the latest configuration must be determined again.
    const isRewritten = isNewMember || cutFrom > 0 || log.baseIndex !== before.log.baseIndex;
    let configuredFrom = firstNew;
    if (isNewMember) checkers.configurations.onNewDisk(node, after);
    else if (isRewritten) configuredFrom = checkers.configurations.onLogRewrite(node, after, firstNew);
    const last = lastIndexOf(log);
    for (let index = firstNew; index <= last; index += 1) {
      const entry = entryOf(log, index);
      if (entry === undefined) continue;
      checkers.history.onEntry(node, index, entry, termOf(log, index - 1), after.term);
      if (entry.kind === 'configuration' && !isNewMember && index >= configuredFrom) {
        checkers.configurations.onAppend(node, after.incarnation, index, entry.members);
      }
    }
    if (cutFrom > 0) {
      checkers.logs.onTruncation(node, cutFrom, after);
      checkers.replication.onTruncation(node, after);
      if (cutFrom <= checkers.committed.last) checkers.durability.checkStillDurable(node);
    } else if (last >= firstNew) {
      checkers.logs.onAppend(node, after);
    }
    if (isRewritten) this.forget();
  }

  /**
   * Discards the monitor's record of the log entries that every member has compacted, so that its memory
   * stays bounded. A follower may acknowledge a forwarded write after that, so pending requests keep their entries.
   */
  private forget(): void {
    const { checkers } = this;
    const { images, nodes } = checkers.safety;
    let lowest = Math.min(checkers.committed.last, checkers.guarantees.oldestFloor());
    for (let i = 0; i < nodes.length; i += 1) {
      const image = images[nodes[i] ?? missing('node')];
      // A removed member needs no history, and one with an empty log gets everything from the others.
      if (image === undefined || image.removed || lastIndexOf(image.log) === 0) continue;
      if (image.log.baseIndex < lowest) lowest = image.log.baseIndex;
    }
    lowest = Math.max(lowest, checkers.committed.last - MAX_INDICES);
    checkers.history.forgetBelow(lowest);
    checkers.committed.forgetBelow(lowest);
    checkers.reference.forgetBelow(lowest);
  }
}
