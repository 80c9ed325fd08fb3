import type { ControllerMessage } from '../../../../core/controller/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { isFreeToChange, isFromLeader } from '../../tracking/steps/step.ts';
import type { MessageOf, Step } from '../../tracking/steps/step.ts';

/** The true times at which one member last did, or learned, the things that restart its deadlines. */
export class Activity {
  /** The member's start, or the last change of its role, term, leader or configuration. */
  changedAt: Micros;
  /** The last message of a current leader. */
  heardAt: Micros;
  /** The last change of its role, or vote for another member. Both restart its election timer. */
  yieldedAt: Micros = 0;
  /** The last pre-vote that it has denied, while campaigning, to a voter whose vote it still needs. */
  deniedAt: Micros = 0;
  /** The last step after which it led, but could not have started a change of the membership. */
  busyAt: Micros = 0;
  /** The last time at which it applied entries, or had none to apply. */
  appliedAt: Micros;
  /** The last hello of another node, or response to one of its own. */
  greetedAt: Micros = 0;
  /** The last expiry of the timer of the repair task. */
  repairedAt: Micros;
  /** By peer: the last append or snapshot, and the last status heartbeat. */
  readonly replicatedAt: Micros[] = [];
  readonly beatAt: Micros[] = [];
  private readonly startedAt: Micros;
  private readonly others = new Map<ControllerMessage['kind'], Micros>();

  constructor(startedAt: Micros) {
    this.startedAt = startedAt;
    this.changedAt = startedAt;
    this.heardAt = startedAt;
    this.appliedAt = startedAt;
    this.repairedAt = startedAt;
  }

  /** Returns when the member last sent a message of a kind other than those of replication and status, or started. */
  sentAt(kind: ControllerMessage['kind']): Micros {
    return this.others.get(kind) ?? this.startedAt;
  }

  /** Records a step. */
  add(step: Step): void {
    const { at, before, after } = step;
    if (before !== after) {
      const { applied } = before.replica;
      if (applied >= before.commit || applied !== after.replica.applied) this.appliedAt = at;
      const isSame =
        before.role.kind === after.role.kind &&
        before.durable.term === after.durable.term &&
        before.leader === after.leader &&
        before.configuration === after.configuration;
      if (!isSame) this.changedAt = at;
      if (after.role.kind === 'leader' && !isFreeToChange(after)) this.busyAt = at;
      if (before.role.kind !== after.role.kind) this.yieldedAt = at;
      if (isFromLeader(step)) this.heardAt = at;
    }
    if (step.cause === 'repair timer') this.repairedAt = at;
    else if (step.cause === 'hello' || step.cause === 'hello-answer') this.greetedAt = at;
    for (const { to, kind, message } of step.sent) {
      if (kind === 'heartbeat') this.beatAt[to] = at;
      else if (kind === 'append' || kind === 'snapshot') this.replicatedAt[to] = at;
      else if (kind === 'vote-response') this.addVote(step, message);
      else if (kind !== 'append-response') this.others.set(kind, at);
    }
  }

  private addVote({ at, from, input, before: { role } }: Step, response: MessageOf<'vote-response'>): void {
    if (response.granted && !response.preVote) this.yieldedAt = at;
    if (response.granted || !response.preVote || response.removedAt > 0) return;
    // A voter that has kept to its leader until now has rejected the earlier requests, which are not repeated.
    if (input?.kind !== 'vote' || input.keptToLeader === true) return;
    if ('granted' in role && !role.granted.includes(from)) this.deniedAt = at;
  }
}
