import { BUILT_IN } from '../../sim/index.ts';
import type { RunSpec } from '../../sim/index.ts';
import type { GeneratedRun } from '../runs/generate/generated-run.ts';
import type { ClusterTypes } from '../nodes/raft-cluster/types.ts';
import { prepare } from '../system/prepare.ts';

/**
 * Prepares a run for a test whose subject is not conformance, so that an intended change of the controller does not
 * fail it. An explicit selection of properties stays as it is.
 */
export function prepareWithoutConformance(generated: GeneratedRun): RunSpec<ClusterTypes> {
  const spec = prepare(generated);
  if (spec.properties !== undefined) return spec;
  const declared = [BUILT_IN, ...spec.families.map(({ properties }) => properties)].flat();
  const checked = declared.filter(({ tier, onlyIfNamed }) => tier !== 'conformance' && onlyIfNamed !== true);
  return { ...spec, properties: checked.map(({ id }) => id) };
}
