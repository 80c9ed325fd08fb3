import type { Member } from '../../cluster.ts';
import { describeMembers } from '../../tracking/log-reading.ts';
import { CommittedLog } from './commitment/committed-log.ts';
import { LogHistory } from './logs/log-history.ts';
import { ReferenceStateMachine } from './replicas/reference-state-machine.ts';
import { SafetyContext } from './safety-context.ts';

/** The model of a run that all safety checkers share: the disks, the committed log, and the result of applying it. */
export class SafetyModel extends SafetyContext {
  readonly history = new LogHistory(this);
  readonly committed = new CommittedLog(this, this.history);
  readonly reference = new ReferenceStateMachine(this.context.options.maxSessions);
}

/** The base of a class that compares the members with the {@link SafetyModel}. */
export class SafetyChecker {
  protected readonly safety: SafetyModel;
  protected readonly committed: CommittedLog;
  protected readonly images: SafetyModel['images'];
  protected readonly exercised: SafetyModel['exercised'];

  constructor(safety: SafetyModel) {
    this.safety = safety;
    this.committed = safety.committed;
    this.images = safety.images;
    this.exercised = safety.exercised;
  }

  protected name(node: number): string {
    return this.safety.name(node);
  }

  /** Formats members as a set, such as `{a, b, c learner}`. */
  protected setOf(members: readonly Member[]): string {
    return `{${describeMembers(members, this.safety)}}`;
  }

  protected violate(...violation: Parameters<SafetyModel['violate']>): void {
    this.safety.violate(...violation);
  }
}
