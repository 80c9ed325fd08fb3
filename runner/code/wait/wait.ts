import { isDeepStrictEqual } from 'node:util';
import type { Micros, Subsystem } from '../../../sim/index.ts';
import type { ExecutedLine } from '../executed-lines.ts';
import { isEffectOf } from '../logged-effect.ts';
import type { LoggedStep, StepLog } from './step-log.ts';

/** A wait that has ended in a violation, with all that its clues are made from. */
export interface Wait extends StepLog {
  /** The true times at which it began and ended. */
  readonly since: Micros;
  readonly until: Micros;
  /** The nodes that the violation names. Empty if it concerns all. */
  readonly nodes: readonly string[];
  /** The part of the system that the property reads. Undefined for the whole system. */
  readonly subsystem: Subsystem | undefined;
  /** Executes a step again, and returns its lines. */
  readonly linesOf: (step: LoggedStep) => readonly ExecutedLine[];
}

/** Whether the violation concerns a node. */
export function isInvolved({ nodes }: Wait, node: string): boolean {
  return nodes.length === 0 || nodes.includes(node);
}

/** Whether the input of a step belongs to the subsystem of a wait. */
export function isInputInScope({ subsystem }: Wait, { input, cause }: LoggedStep): boolean {
  if (subsystem === undefined || input === null) return true;
  const { kind, message, body } = input as Readonly<Record<string, unknown>>;
  if (kind === 'timer') return subsystem.timers.some((timer) => cause === `${timer} timer`);
  return subsystem.includes(kind === 'request' ? body : message);
}

/** Whether the input of a step, one of its effects or a field that it has changed belongs to the subsystem of a wait. */
export function isInScope(wait: Wait, step: LoggedStep): boolean {
  if (isInputInScope(wait, step) || step.effects.some((effect) => isEffectOf(wait.subsystem, effect)))
    return true;
  const [before, after] = [step.state, step.after].map((state) => wait.subsystem?.state?.(state, String));
  return !isDeepStrictEqual(before, after);
}
