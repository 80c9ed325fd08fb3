import { note } from 'lockstep/assert';
import type { CHECKS, Observation } from './promises.ts';

/** Whether the wanted cluster serves, and if not, whether its lone founder has yielded to another one that does. */
export type ServiceState = 'serves' | 'yielded' | 'stopped';

/** Reports one check of a property. `problem` describes what has happened if it does not hold. */
export function check(id: keyof typeof CHECKS, holds: boolean, problem: string): void {
  note({ kind: 'checked', id, problem: holds ? null : problem } satisfies Observation);
}

/** Reports one check that a cluster serves. */
export function checkServes(id: keyof typeof CHECKS, state: ServiceState, problem: string): void {
  if (state === 'yielded') note({ kind: 'yielded', id } satisfies Observation);
  else check(id, state === 'serves', problem);
}
