import { note } from 'lockstep/assert';
import type { CHECKS } from './properties.ts';

/** What the programs report to the system's monitors. */
export type Observation =
  | { readonly kind: 'checked'; readonly id: keyof typeof CHECKS; readonly problem: string | null }
  /** The machine's data has been damaged. `isCertain`: the product has the means to notice that by itself. */
  | { readonly kind: 'damaged'; readonly isCertain: boolean }
  /** The product has halted, or has refused to start. */
  | { readonly kind: 'halted'; readonly reason: string }
  /** The machine's data folder has been moved aside. */
  | { readonly kind: 'emptied' }
  /** A step of the final audit has not succeeded yet. */
  | { readonly kind: 'waiting'; readonly reason: string }
  | { readonly kind: 'audited' };

/** Reports an observation to the monitors. */
export const observe = (observation: Observation): void => note(observation);

/** Reports one check of a property. `problem` describes what has happened if it does not hold. */
export function check(id: keyof typeof CHECKS, holds: boolean, problem: string): void {
  observe({ kind: 'checked', id, problem: holds ? null : problem });
}
