import { defineSystem } from '../../sim/index.ts';
import type { DefinedSystem, KnownBugs, PropertyFamily, ScenarioForm } from '../../sim/index.ts';
import type { Scenario } from '../file/scenario.ts';
import { clusterObserver } from '../findings/cluster-observer.ts';
import type { GeneratedRun } from '../generate/generated-run.ts';
import { clusterFormatters } from '../labels/cluster-labels.ts';
import { clientTerms } from '../raft-cluster/client-terms.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import { variationsOf } from '../raft-cluster/variations.ts';
import type { Candidate } from '../shrink/candidate.ts';
import { clusterOf, familiesOf } from './prepare.ts';

/** The parts in which the built-in system differs from a user's extension of it. */
interface ClusterParts {
  readonly form: ScenarioForm<Scenario, GeneratedRun, Candidate>;
  readonly scenarios?: string;
  readonly knownBugs?: KnownBugs;
}

/** Defines the cluster as a system. It checks the families of `own` beside its built-in ones. */
export function clusterSystem(
  parts: ClusterParts,
  own: readonly PropertyFamily<ClusterTypes>[] = [],
): DefinedSystem {
  return defineSystem({
    ...parts,
    nodes: clusterOf,
    properties: (run) => [...familiesOf(run), ...own],
    words: (run) => clusterFormatters(clusterOf(run).nodes.map(({ name }) => name)),
    clients: ({ clients }) => clients,
    nodeNoun: ({ controller }) => (controller === undefined ? 'node' : 'controller'),
    clientTerms,
    variations: variationsOf,
    findings: clusterObserver,
  });
}
