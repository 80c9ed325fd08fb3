import { note } from 'lockstep/assert';
import type { CHECKS, Observation } from './promises.ts';

/** Reports one check of a property. `problem` describes what has happened if it does not hold. */
export function check(id: keyof typeof CHECKS, holds: boolean, problem: string): void {
  note({ kind: 'checked', id, problem: holds ? null : problem } satisfies Observation);
}
