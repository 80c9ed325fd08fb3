import { defineExcuse } from '../../../../sim/index.ts';
import type { Monitor, ProcessTypes, PropertyFamily, WorldView } from '../../../../sim/index.ts';
import { BUILT_IN } from '../../../../sim/checks/property/built-in.ts';
import { doubt } from '../../../../sim/checks/property/obligations.ts';
import { recordObligation } from '../../properties/audit/node-obligations.ts';
import { NO_LEAKS } from '../../properties/ready-made/no-leaks.ts';
import { NO_SERVER_ERRORS } from '../../properties/ready-made/no-server-errors.ts';
import { runningPrograms } from '../../properties/running-nodes.ts';
import { program } from '../../runtime/current.ts';

const REMEDY = 'Handle the operation in the option routes, where state.calls has the writes.';

/** A correct program acts on that response, for example by repeating its write, which the real API would not cause. */
export const AFTER_STALE_READ = defineExcuse({
  effect: 'undecided',
  cause: 'after a mock had responded without an earlier write',
  remedy: REMEDY,
});

/** No response of a third party justifies a crash, a leak or a server error. */
const NEVER_EXCUSED = [...BUILT_IN.map(({ id }) => id), NO_LEAKS, NO_SERVER_ERRORS];

/** The number of stale reads so far, by the node list of a world. */
const counts = new WeakMap<readonly string[], number>();

/** The file does not say what a write changes, so a read returns its example, whatever the real API would. */
export function recordStaleRead(operation: string): void {
  const { nodes } = program().kernel;
  counts.set(nodes, (counts.get(nodes) ?? 0) + 1);
  recordObligation((node) =>
    doubt(
      `the operation ${operation} of ${node}`,
      'because its response does not show the earlier write to that resource',
      REMEDY,
    ),
  );
}

/** Returns a monitor that leaves an invariant undecided if it is violated after a stale read in the monitor's time. */
export function staleReadMonitor(view: WorldView<ProcessTypes>): Monitor<ProcessTypes> {
  const count = (): number => counts.get(runningPrograms(view)[0]?.kernel.nodes ?? []) ?? 0;
  const before = count();
  return {
    excuseFor: ({ id, kind }) =>
      kind === 'always' && !NEVER_EXCUSED.includes(id) && count() > before ? AFTER_STALE_READ : null,
  };
}

/** Adds {@link staleReadMonitor} to each run of a system with an OpenAPI mock. It has no property of its own. */
export const staleReads: PropertyFamily<ProcessTypes> = {
  name: 'stale-reads',
  properties: [],
  isAlwaysOn: true,
  monitor: staleReadMonitor,
};
