import type { RunSpec } from '../../../../sim/index.ts';
import { generateRun } from '../../generate/generate-run.ts';
import { prepare } from '../../../system/prepare.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import type { Candidate } from '../candidate.ts';

/** Returns the run specification of a candidate. */
export function specOf({ scenario, seed }: Candidate): RunSpec<ClusterTypes> {
  return prepare(generateRun(scenario, seed));
}
