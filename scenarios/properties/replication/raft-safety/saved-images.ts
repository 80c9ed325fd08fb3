// Detects what a save has changed on a member's disk, and notifies the checkers concerned.
import type { Image } from '../../cluster.ts';
import { entryOf, lastIndexOf, termOf } from '../../tracking/log-reading.ts';
import type { Checkers } from './checkers.ts';
import { compareLogs } from './logs/log-change.ts';

/** The maximum number of committed indices that are remembered, however far a disk lags. Older ones are not checked. */
const MAX_INDICES = 65_536;

/** Checks the image on a node's disk, if it is new. It is undefined if the disk is blank or corrupt. */
export function checkSave(checkers: Checkers, node: number, after: Image | undefined): void {
  const held = checkers.images[node];
  if (after === held) return;
  checkers.images[node] = after;
  // A controller that joins or leaves a cluster becomes a new member, as if it had a new disk.
  const before = held?.incarnation === after?.incarnation ? held : undefined;
  if (held !== undefined && before === undefined) checkers.durability.onDiskLost(node, held);
  if (after === undefined) return;
  if (checkers.committed.begin(after.snapshot)) checkers.reference.begin(after.snapshot);
  else if (after.snapshot.index > 0 && (before?.snapshot.index ?? 0) === 0)
    checkers.guarantees.writes.check();
  if (before?.term !== after.term || before.vote !== after.vote) checkers.votes.onSave(node, before, after);
  if (before?.log !== after.log) checkLog(checkers, node, before, after);
  if (before?.snapshot !== after.snapshot)
    checkers.replicas.checkSnapshot(node, before?.snapshot, after.snapshot);
}

/** Passes the entries that a save has added or removed to the checkers of logs and configurations. */
function checkLog(checkers: Checkers, node: number, before: Image | undefined, after: Image): void {
  const { log, snapshot } = after;
  const last = lastIndexOf(log);
  const { firstNew, cutFrom } = compareLogs(before?.log, log);
  const isRewritten = cutFrom > 0 || log.baseIndex !== before?.log.baseIndex;
  // The configurations on a new disk are its starting point, and those in a snapshot are committed.
  const uncheckedUpTo =
    before === undefined ? last : Math.max(firstNew - 1, isRewritten ? snapshot.index : 0);
  if (isRewritten) checkers.configurations.restartFrom(node, after, uncheckedUpTo);
  for (let index = firstNew; index <= last; index += 1) {
    const entry = entryOf(log, index);
    if (entry === undefined) continue;
    checkers.history.onEntry(node, index, entry, termOf(log, index - 1), after.term);
    if (entry.kind === 'configuration' && index > uncheckedUpTo)
      checkers.configurations.onAppend(node, after.incarnation, index, entry.members);
  }
  if (cutFrom > 0) {
    checkers.logs.onTruncation(node, cutFrom, after);
    checkers.replication.onTruncation(node);
    if (cutFrom <= checkers.committed.last) checkers.durability.checkStillDurable(node);
  } else if (last >= firstNew) checkers.logs.onAppend(node, after);
  if (isRewritten) forget(checkers);
}

/**
 * Discards the monitor's record of the log entries that every member has compacted, so that its memory
 * stays bounded. A follower may acknowledge a forwarded write after that, so pending requests keep their entries.
 */
function forget({ images, history, committed, reference, guarantees }: Checkers): void {
  let lowest = Math.min(committed.last, guarantees.oldestFloor());
  // A removed member needs no history, and one with an empty log gets everything from the others.
  for (const image of images)
    if (image?.removed === false && lastIndexOf(image.log) > 0)
      lowest = Math.min(lowest, image.log.baseIndex);
  lowest = Math.max(lowest, committed.last - MAX_INDICES);
  for (const record of [history, committed, reference]) record.forgetBelow(lowest);
}
