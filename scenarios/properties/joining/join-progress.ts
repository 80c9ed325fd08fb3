import type { MembershipNote } from '../../../core/controller/index.ts';

/** The log record in which a leader reports the result of one step of a join. */
export type JoinAudit = Extract<MembershipNote, { kind: 'join-audit' }>;

/** The steps of a join, in order. */
export const STEPS = ['network', 'state', 'consistency', 'reservation', 'entry', 'binding'] as const;

/** The name of a step of a join. */
export type JoinStep = (typeof STEPS)[number];

/** The number of {@link STEPS} that must pass before the leader proposes the configuration entry. */
export const STEPS_BEFORE_ENTRY = 4;

/** The monitor's record of one join at the leader that carries it out. */
export class JoinProgress {
  readonly join: number;
  readonly target: number;
  /** The number of {@link STEPS} that have passed. */
  passed = 0;
  /** Whether a step has failed or the join has ended, so that no further step may follow. */
  hasEnded = false;
  /** The steps for which the node's response has arrived. */
  private readonly responses = new Set<JoinStep>();
  /**
   * The member incarnation (ticket) that the joining node issued in its first reservation response to arrive,
   * or -1.
   */
  ticket = -1;

  constructor(join: number, target: number) {
    this.join = join;
    this.target = target;
  }

  /** Records that the node's response to a step has arrived. */
  recordResponse(step: JoinStep): void {
    this.responses.add(step);
  }

  /** Returns whether the node's response to a step has arrived. */
  hasResponse(step: JoinStep): boolean {
    return this.responses.has(step);
  }

  /** The first step that passed without a response, or undefined if there is none. */
  get stepWithoutResponse(): JoinStep | undefined {
    return STEPS.slice(0, Math.min(this.passed, STEPS_BEFORE_ENTRY)).find(
      (step) => !this.responses.has(step),
    );
  }
}
