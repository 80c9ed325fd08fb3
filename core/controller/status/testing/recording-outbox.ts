import { initialDurable, raft } from '../../../raft/index.ts';
import type { Configuration, RaftState } from '../../../raft/index.ts';
import { replicatedMachine } from '../../replicated/replicated.ts';
import type { Replicated, StatusCommand, StatusRecord } from '../../replicated/replicated.ts';
import { settings } from '../../testing/settings.ts';
import { discardingOutbox } from '../../testing/discarding-outbox.ts';
import type { StatusMessage } from '../status-state.ts';
import type { StatusContext, StatusOutbox } from '../status.ts';

/** The members in the status tests. Node 0 is the one under test. */
export const MEMBERS: Configuration['members'] = [0, 1, 2].map((id) => {
  return { id, incarnation: id + 1, suffrage: 'voter' };
});

/** The effects of the status component, as recorded by a test. */
export interface RecordedEffects {
  readonly sent: { readonly to: number; readonly message: StatusMessage }[];
  readonly proposed: StatusCommand[];
  readonly statusChanges: { readonly node: number; readonly online: boolean; readonly age: number }[];
  beat: number;
  expire: number;
  repair: number;
}

/** Returns an outbox that records the status component's effects. */
export function recordingOutbox(): { readonly out: StatusOutbox; readonly effects: RecordedEffects } {
  const effects: RecordedEffects = {
    sent: [],
    proposed: [],
    statusChanges: [],
    beat: -1,
    expire: -1,
    repair: -1,
  };
  const out: StatusOutbox = {
    send: (to, message) => effects.sent.push({ to, message }),
    beatAfter: (delay) => (effects.beat = delay),
    expireAfter: (delay) => (effects.expire = delay),
    repairAfter: (delay) => (effects.repair = delay),
    propose: (command) => effects.proposed.push(command),
    localStatus: (node, online, age) => effects.statusChanges.push({ node, online, age }),
  };
  return { out, effects };
}

const process = raft(settings.raft, replicatedMachine);

/** Returns node 0's Raft state just after it has started as one of {@link MEMBERS}. */
export function follower(
  records: readonly (StatusRecord | undefined)[] = [],
  leader = -1,
): RaftState<Replicated> {
  const durable = initialDurable(MEMBERS, 1, replicatedMachine);
  const state = process.start(0, { kind: 'durable', durable }, 9, 0, discardingOutbox);
  return withRecords({ ...state, leader }, records);
}

/** Returns node 0's Raft state as leader, with a lease that started at local time `quorumSentAt`. */
export function leader(
  quorumSentAt: number,
  records: readonly (StatusRecord | undefined)[] = [],
): RaftState<Replicated> {
  const state = follower(records, 0);
  return {
    ...state,
    durable: { ...state.durable, term: 5 },
    role: {
      kind: 'leader',
      progress: [],
      firstIndex: 2,
      electedAt: 0,
      round: 1,
      quorumSentAt,
      transfer: null,
      leaseForfeited: false,
      proposals: [],
      reads: [],
    },
  };
}

function withRecords(
  state: RaftState<Replicated>,
  records: readonly (StatusRecord | undefined)[],
): RaftState<Replicated> {
  const { replica } = state;
  return { ...state, replica: { ...replica, machine: { ...replica.machine, status: records } } };
}

/** Returns the status component's context at local time `now`. */
export function at(now: number, state: RaftState<Replicated>): StatusContext {
  return { raft: state, settled: 0, settings, now };
}
