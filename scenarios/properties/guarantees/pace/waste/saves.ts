// Property: no-needless-saves.
import type { StatusCommand } from '../../../../../core/controller/index.ts';
import { asImage, diskOf, unwrapped } from '../../../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../../../raft-cluster/types.ts';
import type { ClusterEntry, Image } from '../../../cluster.ts';
import { entryOf, lastIndexOf, termOf } from '../../../tracking/log-reading.ts';
import { BEATS_FOR_COMMIT } from '../record/status-entries.ts';
import type { Step } from '../record/step.ts';
import type { Verdicts } from '../verdicts.ts';

type Durable = ClusterTypes['Durable'];

/** Checks the saves of a step, and the entries that a leader appends in it. */
export function checkSaves(step: Step, verdicts: Verdicts): void {
  verdicts.checks['no-needless-saves'].add();
  const flaw = needlessSave(step) ?? needlessSnapshot(step) ?? needlessEntry(step);
  if (flaw !== null) verdicts.fail('no-needless-saves', step, flaw);
}

function needlessSave({ saves, after: state }: Step): string | null {
  let raftSaves = 0;
  for (const { before, after } of saves) {
    if (before === undefined) continue;
    const was = asImage(before);
    const is = asImage(after);
    if (isSameImage(was, is)) {
      if (!changesController(before, after)) return 'saves what its disk already holds';
      continue;
    }
    raftSaves += 1;
    // A leader's step can have several reasons to append an entry, each with a save of its own.
    const hasAppended = state.role.kind === 'leader' && lastIndexOf(is.log) > lastIndexOf(was.log);
    if (state.role.kind === 'leader' ? !hasAppended : raftSaves > 1) return 'splits one save into several';
  }
  return null;
}

function isSameImage(a: Image, b: Image): boolean {
  const last = lastIndexOf(a.log);
  return (
    last === lastIndexOf(b.log) &&
    termOf(a.log, last) === termOf(b.log, last) &&
    a.term === b.term &&
    a.vote === b.vote &&
    a.snapshot.index === b.snapshot.index &&
    a.removed === b.removed
  );
}

/** Returns whether a save changes the state of a join or bootstrap, or records the commit of a configuration. */
function changesController(before: Durable, after: Durable): boolean {
  const was = diskOf(before);
  const is = diskOf(after);
  if (was === undefined || is === undefined) return false;
  if (is.settled > was.settled && entryOf(is.raft.log, is.settled)?.kind === 'configuration') return true;
  return JSON.stringify(was.membership) !== JSON.stringify(is.membership);
}

function needlessSnapshot({ cause, before, after }: Step): string | null {
  const { snapshotThreshold, trailingLogs } = after.fixed.options;
  const { log, snapshot } = after.durable;
  const last = before.durable.snapshot.index;
  if (cause === 'snapshot' || log === before.durable.log) return null;
  if (snapshot.index === last)
    return before.replica.applied - last < snapshotThreshold
      ? null
      : 'keeps entries that a snapshot should replace';
  if (snapshot.index - last < snapshotThreshold)
    return `takes a snapshot after only ${snapshot.index - last} entries`;
  const base = Math.max(before.durable.log.baseIndex, snapshot.index - trailingLogs);
  return log.baseIndex === base
    ? null
    : `keeps the entries after ${log.baseIndex} instead of those after ${base}`;
}

function needlessEntry(step: Step): string | null {
  const { log } = step.after.durable;
  if (step.after.role.kind !== 'leader') return null;
  const first = lastIndexOf(step.before.durable.log) + 1;
  for (let index = first; index <= lastIndexOf(log); index += 1) {
    const entry = entryOf(log, index);
    if (entry !== undefined && !hasReason(step, entry, index === first))
      return `appends entry ${index} without a reason`;
  }
  return null;
}

/** Returns whether a leader has a reason for an entry, which may be the first that it appends in a step. */
function hasReason(step: Step, entry: ClusterEntry, isFirst: boolean): boolean {
  const { input, before, after } = step;
  if (entry.kind === 'configuration') return true;
  if (entry.kind === 'noop') return isFirst && before.role.kind !== 'leader';
  const isRequested = isFirst && input !== null && unwrapped(input).kind === entry.kind;
  if (entry.kind === 'open-session') return isRequested;
  const { command, session, sequence } = entry;
  if (command.kind === 'bound')
    return before.replica.machine.bound[command.node]?.incarnation !== command.incarnation;
  if (command.kind === 'status') {
    if (isProposedAgain(step, command)) return false;
    // The only voter can apply an earlier change, and then undo it, in one step.
    if (after.replica.machine.audited > before.replica.machine.audited + 1) return true;
    return [before, after].some(({ replica }) => {
      const record = replica.machine.status[command.node];
      return record?.incarnation !== command.incarnation || record.online !== command.online;
    });
  }
  // The retry of a write that is still pending waits for the same entry.
  const isRetry = (index: number): boolean => {
    const pending = entryOf(before.durable.log, index);
    return pending?.kind === 'command' && pending.session === session && pending.sequence === sequence;
  };
  const proposals = before.role.kind === 'leader' && session > 0 ? before.role.proposals : [];
  return isRequested && !proposals.some(({ index }) => isRetry(index));
}

/** Returns whether a status change was proposed a moment ago, and nothing has happened since that the member logs. */
function isProposedAgain({ was, now, hasNotes }: Step, { node, online }: StatusCommand): boolean {
  const earlier = was?.status.proposed[node];
  if (was === undefined || hasNotes || earlier?.online !== online) return false;
  return now - earlier.at < BEATS_FOR_COMMIT * was.fixed.settings.heartbeat.interval;
}
