import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import { isSettling } from '../../world/spec/settling-process.ts';
import type { NodeSpec } from '../../world/spec/system.ts';

/** What the system and its kind of process show about the members, beyond the declaration. */
export interface MemberTraits {
  /** Whether a response counts as served. Null means that it does not count at all. */
  readonly isServed: (response: unknown) => boolean | null;
  /** See {@link SettlingProcess.peersInBackoff}. Undefined if the members have no connections. */
  readonly peersInBackoff: ((state: unknown) => readonly NodeIndex[]) | undefined;
}

/** Returns the traits of a system's members. `isServed` is the system's option. */
export function traitsOf(
  members: readonly NodeSpec<ProcessTypes>[],
  isServed: ((response: unknown) => boolean) | undefined,
): MemberTraits {
  const [program] = members.map(({ process }) => process).filter((process) => isSettling(process));
  const judge = isServed ?? program?.isServed ?? (() => true);
  return {
    isServed: (response) => (program?.isAbandoned?.(response) === true ? null : judge(response)),
    peersInBackoff: program?.peersInBackoff,
  };
}
