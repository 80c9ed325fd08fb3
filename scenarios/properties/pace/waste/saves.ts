import { asImage, diskOf } from '../../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import type { ClusterEntry, Image } from '../../cluster.ts';
import { entryOf, lastIndexOf, termOf } from '../../tracking/log-reading.ts';
import type { Step } from '../../tracking/steps/step.ts';
import type { Verdicts } from '../verdicts.ts';
import { dequal } from 'dequal';

type Durable = ClusterTypes['Durable'];

/**
 * Checks no-needless-saves: every save changes the disk, a member's own snapshot leaves `trailingLogs` entries in the
 * log, and a leader appends no second entry for a pending write or a recent status change. No fault exempts a step, but
 * a write without a session may be repeated, and so may a status change in a step that logs something.
 */
export function checkSaves(step: Step, verdicts: Verdicts): void {
  verdicts.checks['no-needless-saves'].add();
  if (step.saves.some(isRedundant))
    verdicts.fail('no-needless-saves', step, 'saves what its disk already holds');
  if (discardsTrailingLog(step))
    verdicts.fail('no-needless-saves', step, 'discards entries that trailingLogs keeps for lagging members');
  if (step.after.role.kind !== 'leader') return;
  const { log } = step.after.durable;
  for (let index = lastIndexOf(step.before.durable.log) + 1; index <= lastIndexOf(log); index += 1) {
    const entry = entryOf(log, index);
    if (entry !== undefined && repeatsPending(step, entry))
      verdicts.fail('no-needless-saves', step, `appends entry ${index}, which repeats a pending one`);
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
