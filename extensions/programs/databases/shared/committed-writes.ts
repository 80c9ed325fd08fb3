import type { RunningProgram } from '../../runtime/running-program.ts';

/** The databases in which a client has committed a write, by the node list of their world. */
const worlds = new WeakMap<readonly string[], Set<string>>();

/** Records that a client has committed a write to this database. The record outlasts a restart. */
export function recordCommittedWrite({ kernel, name }: RunningProgram): void {
  worlds.getOrInsert(kernel.nodes, new Set<string>()).add(name);
}

/** Whether a client has committed a write to this database since the run began. */
export function hasCommittedWrite({ kernel, name }: RunningProgram): boolean {
  return worlds.get(kernel.nodes)?.has(name) === true;
}
