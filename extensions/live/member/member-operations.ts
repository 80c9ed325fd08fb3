import type { MachineTypes, RaftState } from '../../../core/raft/index.ts';
import { nodeNumber } from '../identity/node-number.ts';
import type { LeaderRequests } from './leader-requests.ts';
import { unknownOutcomeError } from './proposals.ts';
import { RaftError } from './raft-error.ts';

const DONE = { remove: 'removed', promote: 'promoted', demote: 'demoted' } as const;

const AWAITED =
  'it may have acknowledged a command for which the others throw, while it led with Lockstep 0.5.0 or older. Start it again. If it is lost, or has run no other version of the service, call remove with { force: true }, and the command fails';

/** The services of a member that one request of an operator uses. */
export interface OperationPort<M extends MachineTypes> {
  readonly requests: LeaderRequests<M>;
  /** Returns whether the request has timed out, or the member has stopped. */
  readonly isLate: () => boolean;
  raft(): RaftState<M>;
  voters(): readonly string[];
  /** Resolves when a leader has confirmed its leadership, and rejects on a timeout. */
  confirmLeader(): Promise<unknown>;
  /** Resolves when a condition holds, or after the member's timeout. */
  when(holds: (raft: RaftState<M>) => boolean): Promise<unknown>;
}

/** Transfers leadership to the named voter, or to any other one. */
export async function transferLeadership<M extends MachineTypes>(
  port: OperationPort<M>,
  name?: string,
): Promise<void> {
  await port.confirmLeader();
  const first = port.raft().leader;
  const target = name === undefined ? null : nodeNumber(name);
  const isDone = ({ leader }: RaftState<M>): boolean =>
    target === null ? leader >= 0 && leader !== first : leader === target;
  // Retries stop once leadership has moved, so that the new leader does not transfer it again.
  const isOver = (): boolean => isDone(port.raft()) || port.isLate();
  const response = await port.requests.request({ kind: 'transfer', tag: 0, target }, { isOver, sent() {} });
  if (response?.kind === 'transferred') await port.when(isDone);
  if (isDone(port.raft())) return;
  if (response?.kind !== 'refused') throw unknownOutcomeError();
  const invalid =
    name === undefined ? 'there is no other voter that can lead' : 'it is not a voter, or is suspended';
  const why = response.reason === 'INVALID_CHANGE' ? invalid : 'it has not taken over in time';
  throw new RaftError('COMMAND_FAILED', `${name ?? 'another member'} cannot become the leader: ${why}`);
}

/** Removes, promotes or demotes the named member. */
export async function changeMember<M extends MachineTypes>(
  port: OperationPort<M>,
  kind: keyof typeof DONE,
  name: string,
  isForced = false,
): Promise<void> {
  const change = { kind, id: nodeNumber(name) };
  const response = await port.requests.request(
    { kind: 'change', tag: 0, change, isForced },
    { isOver: port.isLate, sent() {} },
  );
  if (response === null) throw unknownOutcomeError();
  if (response.kind === 'changed') return;
  const voters = port.voters();
  const needed = voters.length > 1 ? AWAITED : 'it is the last voter';
  const invalid = kind === 'remove' || voters.includes(name) ? needed : 'it is not a member';
  const lagging =
    kind === 'promote'
      ? 'it has not caught up yet, and gets its vote when it has'
      : 'no majority of the remaining voters responds: start them, or remove a lost one first';
  const why = response.kind === 'refused' && response.reason === 'NOT_CAUGHT_UP' ? lagging : invalid;
  throw new RaftError('COMMAND_FAILED', `${name} cannot be ${DONE[kind]}: ${why}`);
}
