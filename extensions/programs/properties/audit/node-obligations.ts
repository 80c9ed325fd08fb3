import type { ObligationResult } from '../../../../sim/index.ts';
import type { Audit } from '../../../../sim/runs/results/audit.ts';
import { program } from '../../runtime/current.ts';
import { programOf } from '../../runtime/program-states.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';

/** What the nodes of each run have recorded, by id. The key is the node list of the run's world. */
const recorded = new WeakMap<readonly string[], Map<string, ObligationResult>>();

/**
 * Records that an option of the running node does not do what its user expects. `describe` gets the node's name. Unlike
 * a note, this leaves the trace unchanged.
 */
export function recordObligation(
  describe: (node: string) => ObligationResult,
  { kernel, name }: RunningProgram = program(),
): void {
  const obligation = describe(name);
  const all = recorded.get(kernel.nodes) ?? new Map<string, ObligationResult>();
  recorded.set(kernel.nodes, all.set(obligation.id, obligation));
}

/** Returns what {@link recordObligation} has recorded so far in the run of a program. */
export function recordedObligations({ kernel }: RunningProgram): readonly ObligationResult[] {
  return [...(recorded.get(kernel.nodes)?.values() ?? [])];
}

/** Collects what {@link recordObligation} has recorded in a run. */
export function nodeAudit(): Audit {
  let any: RunningProgram | undefined;
  return {
    watches: [
      (view) => ({
        onEnd() {
          for (let node = 0; node < view.nodeCount; node += 1) any = programOf(view.state(node)) ?? any;
        },
      }),
    ],
    results: () => (any === undefined ? [] : recordedObligations(any)),
  };
}
