import type { Outcome } from '../lab/experiment.ts';
import { evaluateFailures } from '../verdict/evaluate-failures.ts';
import type { ExperimentPlan } from '../verdict/evaluate-failures.ts';
import { DATA_KINDS } from '../verdict/finding.ts';
import type { CheckFinding } from '../verdict/finding.ts';
import type { ProbeRun } from './probe-run.ts';

interface Suspect {
  readonly plan: ExperimentPlan;
  readonly outcome: Outcome;
  repeat(): Promise<Outcome>;
}

/**
 * The experiments of a probe in which the service has crashed, or has violated a property of its system. Restoring the
 * data under a service that remembers them can cause either, so only a repetition counts, after a restart if the lab can do that.
 */
export class Suspects {
  /** Whether a failure has not appeared again. It may have been the late effect of an earlier experiment. */
  hasVanished = false;
  /** The violated properties that a finding about wrong data stands for. */
  readonly coveredProperties = new Set<string>();
  private readonly all = new Map<string, Suspect>();
  /** The experiments whose violations another finding covers. */
  private readonly covered = new Set<string>();

  /** Keeps an experiment if it has such a failure. `repeat` runs it again. */
  add(plan: ExperimentPlan, outcome: Outcome, repeat: Suspect['repeat']): void {
    if (outcome.crash !== null || outcome.violations.length > 0)
      this.all.set(JSON.stringify(plan), { plan, outcome, repeat });
  }

  /**
   * Lets a finding about wrong data stand for the violations of its experiment, if it is major in any case. It names their
   * cause, so that one entry of the accept file is enough.
   */
  cover({ kind, harm, minorIfLog = [], trigger }: CheckFinding): void {
    if (!DATA_KINDS.includes(kind) || harm === 0 || minorIfLog.length > 0) return;
    const key = JSON.stringify(trigger);
    this.covered.add(key);
    for (const { property } of this.all.get(key)?.outcome.violations ?? [])
      this.coveredProperties.add(property);
  }

  /** Repeats the experiments, and reports each failure once. Returns whether any has appeared again, or was known. */
  async confirm(run: ProbeRun, wantsSources: boolean): Promise<boolean> {
    const { lab, probe } = run;
    // The experiments that follow the first violation of a property usually contain it, and would blame other routes.
    const settled = new Set<string>();
    const keyOf = ({ property, id, harm }: CheckFinding): string => `${property ?? id} ${harm}`;
    const findingsOf = (plan: ExperimentPlan, outcome: Outcome): readonly CheckFinding[] =>
      run
        .evaluate((evidence) => evaluateFailures(evidence, plan, outcome))
        .filter(({ kind }) => kind !== 'violation' || !this.covered.has(JSON.stringify(plan)));
    for (const suspect of this.all.values()) {
      const suspected = findingsOf(suspect.plan, suspect.outcome);
      for (const finding of suspected) if (run.isKnown(finding)) settled.add(keyOf(finding));
      if (suspected.every((finding) => settled.has(keyOf(finding)))) continue;
      await lab.restartOn?.(probe.state);
      lab.findSources(wantsSources);
      const outcome = await suspect.repeat().finally(() => lab.findSources(false));
      this.hasVanished ||= outcome.crash === null && outcome.violations.length === 0;
      for (const finding of findingsOf(suspect.plan, outcome)) {
        if (!settled.has(keyOf(finding)) && !run.report(finding)) return true;
        settled.add(keyOf(finding));
      }
    }
    this.all.clear();
    return settled.size > 0;
  }
}
