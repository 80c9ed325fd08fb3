import type { Input } from '../../../sim/index.ts';
import { unwrapped } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { MemberState } from '../cluster.ts';
import { lastIndexOf } from '../tracking/log-reading.ts';
import { BIT } from './step.ts';

const HEARTBEATS = 0;
const STATUS = 1;
const WRITES = 2;
const SNAPSHOTS = 3;
const REQUESTS = 4;
const PRE_VOTES = 5;

/**
 * The number of kinds of routine step, such as heartbeats and writes, that {@link routineOf} distinguishes.
 */
export const ROUTINES = 6;

/**
 * Classifies a step that changed neither role nor leader as one kind of routine step, such as a heartbeat or
 * a write, and returns that kind's index. Nine in ten steps are routine, and differ only in clocks and
 * indices. Returns -1 for any unusual step, such as a refusal, a different term, a duplicated or reordered
 * message, another incarnation, or a membership change.
 *
 * The result decides which steps the step rules SKIP: `step-monitor.ts` checks only the first few steps of each
 * kind after a change, and every step with -1. A step that is wrongly called routine can hide a bug.
 */
export function routineOf(was: MemberState, is: MemberState, input: Input<ClusterTypes>): number {
  const { role, durable } = was;
  if (was.configuration !== is.configuration || durable.term !== is.durable.term) return -1;
  if (was.commit !== is.commit && was.configuration.index > was.commit) return -1;
  const writes = durable.snapshot === is.durable.snapshot ? WRITES : SNAPSHOTS;
  if (input.kind === 'timer') {
    const timer = 1 << input.timer;
    if (timer === BIT.heartbeat) return HEARTBEATS;
    if (timer === BIT.election) return was.leader < 0 ? PRE_VOTES : HEARTBEATS;
    return timer === BIT.beat ? STATUS : timer === BIT.apply ? WRITES : -1;
  }
  const { kind } = input.kind === 'request' ? input.body : unwrapped(input.message);
  if (kind === 'command' || kind === 'read' || kind === 'forward-response') {
    if (role.kind === 'leader' && role.transfer !== null) return -1;
    return writes === SNAPSHOTS ? SNAPSHOTS : REQUESTS;
  }
  if (input.kind === 'request') return -1;
  const { from, message } = input;
  if ('to' in message && message.to !== durable.incarnation) return -1;
  if (message.kind === 'append') {
    if (message.term !== durable.term || message.prevIndex !== lastIndexOf(durable.log)) return -1;
    if (message.entries.length > 0 || message.commit > was.commit) return writes;
    return message.commit === was.commit && durable === is.durable ? HEARTBEATS : -1;
  }
  if (message.kind === 'append-response') {
    const peer = role.kind === 'leader' ? role.progress[from] : undefined;
    if (peer === undefined || !message.success || message.term !== durable.term) return -1;
    if (message.incarnation !== peer.incarnation) return -1;
    if (message.sentAt < peer.ackedSentAt || peer.mode !== 'replicate') return -1;
    if (message.index > peer.match) return WRITES;
    return peer.inflight.length === 0 ? HEARTBEATS : -1;
  }
  if (message.kind === 'heartbeat') return STATUS;
  return (message.kind === 'vote' || message.kind === 'vote-response') && message.preVote && was === is
    ? PRE_VOTES
    : -1;
}
