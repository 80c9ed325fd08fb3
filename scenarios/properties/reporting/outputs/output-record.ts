import type {
  ControllerNote,
  ControllerSettings,
  ControllerState,
} from '../../../../core/controller/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { asController } from '../../../nodes/raft-cluster/types.ts';
import { Checker } from '../../checker.ts';
import type { NodeState } from '../../cluster.ts';
import type { Step } from '../../tracking/steps/step.ts';

/** A step of a controller, and not of a plain Raft member. */
export type ControllerStep = Step & { readonly was: ControllerState; readonly is: ControllerState };

/** A line with the outcome of a join or of an operator's request. */
type OutcomeLine = Extract<ControllerNote, { readonly kind: 'join-ended' | 'operator-wish' }>;

/** What the checks of outputs know beyond one step. */
export class OutputRecord extends Checker {
  readonly stepsOf = ['raft'];
  /** By node: its settings, once it has run. */
  readonly settings: (ControllerSettings | undefined)[] = [];
  /** The log indices at which any member has had a configuration. */
  readonly configurations = new Set<number>();
  private readonly outcomes: { readonly at: Micros; readonly line: OutcomeLine }[] = [];

  onStep(node: number, _before: unknown, after: NodeState): void {
    const state = asController(after);
    if (state === undefined) return;
    this.settings[node] ??= state.fixed.settings;
    if (state.raft.role.kind === 'leader') this.configurations.add(state.raft.configuration.index);
  }

  onNote(_node: number, note: ControllerNote): void {
    const at = this.view.now;
    if (note.kind === 'join-ended' || note.kind === 'operator-wish') this.outcomes.push({ at, line: note });
    else if (note.kind === 'configuration' && !note.committed)
      this.configurations.add(note.configuration.index);
  }

  /** Returns the outcomes that any controller has logged since a true time. */
  outcomesSince(from: Micros): readonly OutcomeLine[] {
    return this.outcomes
      .slice(this.outcomes.findLastIndex(({ at }) => at < from) + 1)
      .map(({ line }) => line);
  }
}

/** Returns the name of the first fact that is false, or null. */
export function firstFalse(facts: Readonly<Record<string, boolean>>): string | null {
  return (
    Object.keys(facts)
      .sort()
      .find((name) => facts[name] === false) ?? null
  );
}

/** Returns whether a code says only that the outcome is unknown. */
export function isVague(code: string): boolean {
  return code === 'TIMEOUT' || code === 'NO_LEADER';
}

/** Returns whether a forwarded request is past its deadline, and the code says truly whether a leader was sent it. */
export function timesOutAs(
  code: string,
  { deadline, sentTerm }: { readonly deadline: Micros; readonly sentTerm: number },
  now: Micros,
): boolean {
  return deadline <= now && code === (sentTerm < 0 ? 'NO_LEADER' : 'TIMEOUT');
}
