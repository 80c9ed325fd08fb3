import { defineSystem } from '../../sim/index.ts';
import type { DefinedSystem, KnownBugs, PropertyFamily, ScenarioForm } from '../../sim/index.ts';
import type { Scenario } from '../input/file/scenario.ts';
import { clusterObserver } from '../observers/findings/cluster-observer.ts';
import type { GeneratedRun } from '../runs/generate/generated-run.ts';
import { clusterFormatters } from '../observers/labels/cluster-labels.ts';
import { clientTerms } from '../nodes/raft-cluster/client-terms.ts';
import type { ClusterTypes } from '../nodes/raft-cluster/types.ts';
import { variationsOf } from '../nodes/raft-cluster/variations.ts';
import type { Candidate } from '../runs/shrink/candidate.ts';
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
