import { createWorld } from '../../../../sim/index.ts';
import type { RunFacts, RunResult } from '../../../../sim/index.ts';
import type { OperatorView } from '../../operator/operator-view.ts';
import { VOCABULARY } from '../../../system/known-properties.ts';
import { generateRun } from '../../../runs/generate/generate-run.ts';
import { parseScenario } from '../../../input/file/parse-scenario.ts';
import { prepare } from '../../../system/prepare.ts';
import { describeProblem } from '../../../../sim/format/yaml/problem.ts';
import { operatorWatch } from '../../operator/operator-watch.ts';
import { findingsWatch } from '../cluster-observer.ts';
import type { ClusterFindings } from '../account.ts';
import type { Attention } from '../attention.ts';

/** A run's result, with its findings and its operator view. */
interface WatchedRun {
  readonly result: RunResult;
  /** The operator view, or null for plain Raft members. */
  readonly view: OperatorView | null;
  readonly attention: Attention | null;
  readonly facts: RunFacts;
}

/** Runs a scenario's text with a seed, and collects its findings. */
export function watchedScenario(text: string, seed: number): WatchedRun {
  const parsed = parseScenario('scenario.yaml', text, VOCABULARY);
  if (!parsed.ok) throw new Error(parsed.problems.map(describeProblem).join('\n'));
  const generated = generateRun(parsed.scenario, seed);
  const watching = generated.controller === undefined ? null : operatorWatch(generated);
  const attending = findingsWatch(generated);
  const watches = watching === null ? [attending.watch] : [attending.watch, watching.watch];
  const world = createWorld({ ...prepare(generated), watch: watches });
  while (world.step());
  const result = world.result();
  const seen = attending.result(result);
  return {
    result,
    view: watching?.result(result) ?? null,
    attention: attentionIn(seen?.found ?? null),
    facts: seen?.facts ?? {},
  };
}

/** Returns the non-empty findings, or null if there are none. */
function attentionIn(found: ClusterFindings | null): Attention | null {
  if (found === null) return null;
  const { refused, nonMembers, findings: remarks } = found;
  if (refused.length + nonMembers.length + remarks.length === 0) return null;
  return { refused, nonMembers, ...(remarks.length > 0 && { remarks }) };
}
