import type { ControllerState } from '../../../../core/controller/index.ts';
import { entryAt } from '../../../../core/raft/index.ts';
import type { Member } from '../../cluster.ts';
import { settledConfiguration } from '../../tracking/log-reading.ts';

/** An event about its members or its leadership that a controller must report. */
export type ExpectedEvent =
  | { readonly kind: 'members.changed'; readonly index: number; readonly ids: string }
  | { readonly kind: 'leadership.gained' | 'leadership.lost' };

/**
 * Returns the events that a controller must report, in any order, after a step of its Raft. `before` is
 * undefined at its start.
 */
export function expectedEventsOf(
  before: ControllerState | undefined,
  after: ControllerState,
): readonly ExpectedEvent[] {
  const expected: ExpectedEvent[] = [];
  const { raft } = after;
  const was = before?.raft;
  if (before === undefined || was === undefined) {
    const { index, members } = settledConfiguration(after);
    // A node that was removed before this start reports no members.
    if (members.length > 0 && !raft.durable.removed) expected.push(membersChangedEvent(index, members));
  } else if (was.configuration !== raft.configuration || was.commit !== raft.commit) {
    expectChanges(before, after, expected);
  }
  const termLedBefore = was?.role.kind === 'leader' ? was.durable.term : -1;
  const termLedNow = raft.role.kind === 'leader' ? raft.durable.term : -1;
  if (termLedBefore !== termLedNow) {
    if (termLedBefore >= 0) expected.push({ kind: 'leadership.lost' });
    if (termLedNow >= 0) expected.push({ kind: 'leadership.gained' });
  }
  return expected;
}

function expectChanges(before: ControllerState, after: ControllerState, expected: ExpectedEvent[]): void {
  const known = settledConfiguration(before);
  const { index, members } = settledConfiguration(after);
  if (index === known.index && known.members.length > 0) return;
  const { log } = after.raft.durable;
  for (let at = Math.max(known.index, log.baseIndex) + 1; at < index; at += 1) {
    const entry = entryAt(log, at);
    if (entry.kind === 'configuration') expected.push(membersChangedEvent(at, entry.members));
  }
  if (members.length > 0) expected.push(membersChangedEvent(index, members));
}

function membersChangedEvent(index: number, members: readonly Member[]): ExpectedEvent {
  return { kind: 'members.changed', index, ids: idsOf(members) };
}

/** Formats the members' ids in ascending order, as a string for comparisons. */
export function idsOf(members: readonly { readonly id: number }[]): string {
  return members
    .map(({ id }) => id)
    .sort((a, b) => a - b)
    .join(' ');
}
