import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { RunSpec } from '../../world/spec/run-spec.ts';
import { signatureOf } from '../../checks/property/signature.ts';
import type { Violation } from '../../checks/property/violation.ts';

/**
 * Returns a signature of a violation that does not depend on node names. Each name is replaced by the node's
 * group, so that nodes such as `a` and `b` count as the same kind.
 */
export function kindOfFailure<T extends ProcessTypes>(violation: Violation, { system }: RunSpec<T>): string {
  const groups = new Map(system.nodes.map(({ name, group }) => [name, group]));
  const numbered = (word: string): string => {
    const group = groups.get(word);
    return group === undefined ? word : `${group}1`;
  };
  return signatureOf({
    property: violation.property,
    node: violation.node === null ? null : numbered(violation.node),
    message: violation.message.replace(/[\p{L}\p{N}_.:-]*[\p{L}\p{N}_]/gu, numbered),
  });
}
