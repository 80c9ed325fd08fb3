import { setTimeout as sleep } from 'node:timers/promises';
import { note } from 'lockstep/assert';
import type { Role } from '../deployment.ts';
import type { Observation } from './promises.ts';
import { Operator } from './operator.ts';
import type { Step } from './steps.ts';

/* The operator's program. A run's plan calls `plan` for each step, and its monitor then calls `operate`. */

const steps: Step[] = [];

/** Adds a step. */
export function plan(step: Step): void {
  steps.push(step);
}

/** Performs the steps in order. */
export async function operate(): Promise<void> {
  const operator = new Operator(process.env['ROLE'] as Role);
  for (const step of steps) {
    console.log(JSON.stringify(step));
    await operator.perform(step);
    await sleep(1000 * step.pause);
  }
  await operator.audit();
  note({ kind: 'finished' } satisfies Observation);
}
