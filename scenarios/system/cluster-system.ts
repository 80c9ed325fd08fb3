import { defineSystem } from '../../sim/index.ts';
import type { DefinedSystem, KnownBugs, PropertyFamily, ScenarioForm } from '../../sim/index.ts';
import type { Scenario } from '../input/file/scenario.ts';
import { clusterObserver } from '../observers/findings/cluster-observer.ts';
import type { GeneratedRun } from '../runs/generate/generated-run.ts';
import { clusterFormatters } from '../observers/labels/cluster-labels.ts';
import { clientTerms } from '../nodes/raft-cluster/client-terms.ts';
import type { ClusterTypes } from '../nodes/raft-cluster/types.ts';
import { variationsOf } from '../nodes/raft-cluster/variations.ts';
import type { ClusterRelease } from '../nodes/releases/release.ts';
import type { Candidate } from '../runs/shrink/candidate.ts';
import { clusterOf, familiesOf } from './prepare.ts';
import { upgradedClusterOf, withEarlierCodeAlone } from './upgrades.ts';

/** The parts in which the built-in system differs from a user's extension of it. */
interface ClusterParts {
  readonly form: ScenarioForm<Scenario, GeneratedRun, Candidate>;
  readonly scenarios?: string;
  readonly knownBugs?: KnownBugs;
  /** The earlier controllers with which a run starts if it has `upgradeFrom`. */
  readonly release?: ClusterRelease;
}

/** Defines the cluster as a system. It checks the families of `own` beside its built-in ones. */
export function clusterSystem(
  { release, ...parts }: ClusterParts,
  own: readonly PropertyFamily<ClusterTypes>[] = [],
): DefinedSystem {
  return defineSystem({
    ...parts,
    nodes: (run) => upgradedClusterOf(run, release),
    properties: (run) => [...familiesOf(run), ...own],
    words: (run) => clusterFormatters(clusterOf(run).nodes.map(({ name }) => name)),
    clients: ({ clients }) => clients,
    nodeNoun: ({ controller }) => (controller === undefined ? 'node' : 'controller'),
    clientTerms,
    variations: variationsOf,
    findings: (run, whole) => withEarlierCodeAlone(clusterObserver(run, whole), run, release),
  });
}
