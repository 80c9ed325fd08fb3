import { run } from '../../sim/index.ts';
import type { Finding, RunObserver, System, TraceHeader, Violation } from '../../sim/index.ts';
import { missing } from '../../sim/primitives/values/missing.ts';
import type { Scenario } from '../input/file/scenario.ts';
import { runInputOf } from '../input/trace/run-input.ts';
import type { ClusterTypes } from '../nodes/raft-cluster/types.ts';
import { withEarlierMembers } from '../nodes/releases/earlier-members.ts';
import type { ClusterRelease } from '../nodes/releases/release.ts';
import type { GeneratedRun } from '../runs/generate/generated-run.ts';
import { ALL_PROPERTIES } from './known-properties.ts';
import { clusterOf, layoutOf, prepare } from './prepare.ts';
import { scenarioForm } from './scenario-form.ts';

/**
 * The properties of a run with two versions, besides the documented ones. They judge what clients and operators get. All
 * others know how the current code works, so they would raise false alarms for an earlier one.
 */
const ALSO_CHECKED = ['no-crash', 'linearizable', 'read-your-writes', 'serves', 'recovers', 'accepts-work'];

/** Returns a scenario whose controllers start with the code of a commit, and are upgraded, or else an error message. */
export function upgradedScenario(scenario: Scenario, commit: string): Scenario | string {
  if (scenario.system !== 'controllers')
    return `--upgrade-from needs controllers, but with these options, ${scenario.name} can have plain Raft members`;
  const { shrunkWith, ...rest } = scenario;
  if (scenario.upgradeFrom !== undefined && shrunkWith !== undefined)
    return { ...scenario, upgradeFrom: commit };
  const properties = ALL_PROPERTIES.filter(
    ({ id, tier }) => tier === 'documented' || ALSO_CHECKED.includes(id),
  ).map(({ id }) => id);
  const exercise = scenarioForm.required(scenario, null).filter((id) => properties.includes(id));
  return { ...rest, upgradeFrom: commit, properties, exercise };
}

/** Returns the commit from which the run of a trace was upgraded, if it was. */
export function releaseOf(header: TraceHeader): string | undefined {
  const found = runInputOf(header);
  return typeof found === 'string' ? undefined : found.generated.upgradeFrom;
}

/** Returns the system of a generated run. `release` is the code of its `upgradeFrom`. */
export function upgradedClusterOf(
  generated: GeneratedRun,
  release: ClusterRelease | undefined,
  staysEarlier = false,
): System<ClusterTypes> {
  const cluster = clusterOf(generated);
  if (generated.upgradeFrom === undefined) return cluster;
  const earlier = release ?? missing(`the code of ${generated.upgradeFrom}`);
  return withEarlierMembers(cluster, layoutOf(generated), earlier, staysEarlier);
}

/** Adds the finding that a failure needs no upgrade. The run is repeated with a plain restart in place of each. */
export function withEarlierCodeAlone(
  observer: RunObserver<ClusterTypes>,
  generated: GeneratedRun,
  release: ClusterRelease | undefined,
): RunObserver<ClusterTypes> {
  const { upgradeFrom } = generated;
  if (upgradeFrom === undefined) return observer;
  const findingsOf = ({ property }: Violation): readonly Finding[] => {
    const system = upgradedClusterOf(generated, release, true);
    if (run({ ...prepare(generated, [property]), system }).violation?.property !== property) return [];
    const text = `This run also violates ${property} with the code of ${upgradeFrom.slice(0, 7)} alone, without any upgrade.`;
    return [{ kind: 'earlier-code-alone', text }];
  };
  return {
    watches: observer.watches,
    findings(result) {
      const found = observer.findings(result);
      if (result.violation === null) return found;
      return { ...found, findings: [...findingsOf(result.violation), ...(found.findings ?? [])] };
    },
  };
}
