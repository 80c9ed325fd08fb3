import type { Outcome } from '../lab/experiment.ts';
import type { Lab } from '../lab/lab.ts';
import type { ExperimentPlan } from '../verdict/evaluate-failures.ts';
import { interrupt } from './interruption.ts';
import type { ProbeRun } from './probe-run.ts';
import type { ProbeEnd } from './probe.ts';
import { interleave } from './race.ts';

/** Repeats an experiment that has left timers pending, and waits for them. Only a failure in that time is reported. */
export async function probeAftermath(run: ProbeRun, plan: ExperimentPlan): Promise<ProbeEnd> {
  const attempt = async (): Promise<Outcome> => aftermathOf(run.lab, await perform(run, plan));
  run.suspects.add(plan, await attempt(), attempt);
  await run.reportFailures();
  return { skipped: null, isInapplicable: true };
}

/** Leaves the service idle after an experiment. Returns its outcome with the failures of that time instead of its own. */
async function aftermathOf(lab: Lab, outcome: Outcome): Promise<Outcome> {
  // The search for source lines is too slow for minutes of background work.
  lab.findSources(false);
  await lab.idle?.(0);
  const violations = (lab.violations ?? []).slice(outcome.violations.length);
  return { ...outcome, crash: lab.takeCrash(), violations };
}

async function perform(run: ProbeRun, plan: ExperimentPlan): Promise<Outcome> {
  if ('schedule' in plan) return interleave(run, plan.schedule);
  if ('sequence' in plan) return run.inSequence(plan.sequence.map((name) => [name, run.subject(name)]));
  const { outcome, retried } = await interrupt(run, { fault: plan.fault, times: plan.times ?? 1 });
  return retried ?? outcome;
}
