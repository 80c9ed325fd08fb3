import { defineSystem } from '../sim/index.ts';
import { FAMILIES } from './mutants/families.ts';
import { clientTerms } from './raft-cluster/client-terms.ts';
import { variationsOf } from './raft-cluster/variations.ts';
import { clusterObserver } from './findings/cluster-observer.ts';
import { clusterOf, familiesOf } from './system/prepare.ts';
import { scenarioForm } from './system/scenario-form.ts';
import { clusterWords } from './labels/cluster-labels.ts';

/** The system that comes with Lockstep: a cluster of controllers, or of plain Raft members, with its clients. */
export default defineSystem({
  form: scenarioForm,
  nodes: clusterOf,
  properties: familiesOf,
  words: (run) => clusterWords(clusterOf(run).nodes.map(({ name }) => name)),
  clients: ({ clients }) => clients,
  nodeNoun: ({ controller }) => (controller === undefined ? 'node' : 'controller'),
  clientTerms,
  variations: variationsOf,
  findings: clusterObserver,
  scenarios: 'scenarios',
  knownBugs: { folder: 'scenarios/mutants', families: FAMILIES },
});
