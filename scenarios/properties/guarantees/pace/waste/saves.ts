// Properties: no-needless-saves and steps-waste-nothing.
import { asImage, diskOf, unwrapped } from '../../../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../../../nodes/raft-cluster/types.ts';
import type { ClusterEntry, Image } from '../../../cluster.ts';
import { entryOf, lastIndexOf, termOf } from '../../../tracking/log-reading.ts';
import type { Step } from '../../../tracking/steps/step.ts';
import type { Verdicts } from '../verdicts.ts';
import { dequal } from 'dequal';

type Durable = ClusterTypes['Durable'];

/** Checks the saves of a step, and the entries that a leader appends in it. */
export function checkSaves(step: Step, verdicts: Verdicts): void {
  verdicts.checks['no-needless-saves'].add();
  if (step.saves.some(isRedundant))
    verdicts.fail('no-needless-saves', step, 'saves what its disk already holds');
  if (discardsTrailingLog(step))
    verdicts.fail('no-needless-saves', step, 'discards entries that trailingLogs keeps for lagging members');
  const flaw = splitSave(step);
  if (flaw !== null) verdicts.fail('steps-waste-nothing', step, flaw);
  if (step.after.role.kind !== 'leader') return;
  const { log } = step.after.durable;
  const first = lastIndexOf(step.before.durable.log) + 1;
  for (let index = first; index <= lastIndexOf(log); index += 1) {
    const entry = entryOf(log, index);
    if (entry === undefined) continue;
    if (repeatsPending(step, entry))
      verdicts.fail('no-needless-saves', step, `appends entry ${index}, which repeats a pending one`);
    else if (!hasReason(step, entry, index === first))
      verdicts.fail('steps-waste-nothing', step, `appends entry ${index} without a reason`);
  }
}

function discardsTrailingLog({ cause, before, after: { durable, fixed } }: Step): boolean {
  const { baseIndex } = durable.log;
  const isCompacted = cause !== 'snapshot' && baseIndex > before.durable.log.baseIndex;
  return isCompacted && baseIndex > durable.snapshot.index - fixed.options.trailingLogs;
}

/** Returns whether an entry repeats a write that is still pending, or a status change of the last two heartbeats. */
function repeatsPending({ before, was, now, notes }: Step, entry: ClusterEntry): boolean {
  if (entry.kind !== 'command') return false;
  const { command, session, sequence } = entry;
  if (command.kind === 'status') {
    const earlier = was?.status.proposed[command.node];
    if (was === undefined || notes.length > 0 || earlier?.online !== command.online) return false;
    return now - earlier.at < 2 * was.fixed.settings.heartbeat.interval;
  }
  if (before.role.kind !== 'leader' || session <= 0) return false;
  return before.role.proposals.some(({ index }) => {
    const pending = entryOf(before.durable.log, index);
    return pending?.kind === 'command' && pending.session === session && pending.sequence === sequence;
  });
}

function isRedundant({ before, after }: Step['saves'][number]): boolean {
  return (
    before !== undefined && isSameImage(asImage(before), asImage(after)) && !changesController(before, after)
  );
}

function splitSave({ saves, after: state }: Step): string | null {
  let raftSaves = 0;
  for (const { before, after } of saves) {
    if (before === undefined) continue;
    const was = asImage(before);
    const is = asImage(after);
    if (isSameImage(was, is)) continue;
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
  return !dequal(was.membership, is.membership);
}

/** Returns whether a leader has a reason for an entry, which may be the first that it appends in a step. */
function hasReason(step: Step, entry: ClusterEntry, isFirst: boolean): boolean {
  const { input, before, after } = step;
  if (entry.kind === 'configuration') return true;
  if (entry.kind === 'noop') return isFirst && before.role.kind !== 'leader';
  const isRequested = isFirst && input !== null && unwrapped(input).kind === entry.kind;
  if (entry.kind === 'open-session') return isRequested;
  const { command } = entry;
  if (command.kind === 'bound')
    return before.replica.machine.bound[command.node]?.incarnation !== command.incarnation;
  if (command.kind === 'status') {
    // The only voter can apply an earlier change, and then undo it, in one step.
    if (after.replica.machine.audited > before.replica.machine.audited + 1) return true;
    return [before, after].some(({ replica }) => {
      const record = replica.machine.status[command.node];
      return record?.incarnation !== command.incarnation || record.online !== command.online;
    });
  }
  return isRequested;
}
