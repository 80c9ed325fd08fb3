import type { Claim } from '../../../../sim/index.ts';
import type { Audit } from '../../../../sim/system/audit/audited-run.ts';
import { program } from '../../runtime/current.ts';
import { programOf } from '../../runtime/program-states.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';

/** What the nodes of each run have claimed, by key. A run is identified by the node list of its world. */
const recorded = new WeakMap<readonly string[], Map<string | undefined, Claim>>();

/**
 * Records that an option of the running node does not do what its user expects. `describe` gets the node's name. Unlike
 * a note, this leaves the trace unchanged.
 */
export function recordClaim(describe: (node: string) => Claim, { kernel, name } = program()): void {
  const claim = describe(name);
  recorded.getOrInsert(kernel.nodes, new Map()).set(claim.key, claim);
}

/** Returns what {@link recordClaim} has recorded so far in the run of a program. */
export function recordedClaims({ kernel }: RunningProgram): readonly Claim[] {
  return [...(recorded.get(kernel.nodes)?.values() ?? [])];
}

/** Collects what {@link recordClaim} has recorded in a run. */
export const nodeAudit: Audit = ({ view, claim }) => ({
  onEnd() {
    const programs = Array.from({ length: view.nodeCount }, (_, node) => programOf(view.state(node)) ?? []);
    for (const each of programs.flat().slice(0, 1).flatMap(recordedClaims)) claim(each);
  },
});
