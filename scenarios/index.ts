import { FAMILIES } from './mutants/families.ts';
import { clusterSystem } from './system/cluster-system.ts';
import { scenarioForm } from './system/scenario-form.ts';

/** The system that comes with Lockstep: a cluster of controllers, or of plain Raft members, with its clients. */
export default clusterSystem({
  form: scenarioForm,
  scenarios: 'scenarios',
  knownBugs: { folder: 'scenarios/mutants', families: FAMILIES },
});
