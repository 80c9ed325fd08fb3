import type { NodeRef } from '../../primitives/plan/fault-plan.ts';
import type { NodeIndex } from '../../primitives/process/process.ts';
import { findNonJson } from '../../primitives/values/plain-json.ts';
import { fromPortable, toPortable } from '../../primitives/values/portable-json.ts';
import { thrownText } from '../../primitives/values/thrown-text.ts';
import { SpecError } from '../../world/spec/spec-check.ts';
import type { ObservedCluster } from '../members/observed-cluster.ts';
import { isPlannedOperation } from '../operations.ts';
import type { OperationKind, PlannedOperation } from '../operations.ts';
import { SPARE, SYMBOLS, resolveSymbol } from './symbols.ts';

/** Where a request of Lockstep's own comes from. A probe that the declaration has not created has neither field. */
interface Origin {
  /** The option that has created it, such as `consensus.operations.remove`. */
  readonly option?: string;
  /** The label of an operation. */
  readonly label?: string;
}

/** The option that creates declared writes. */
export const WRITE_OPTION = 'consensus.write';

/** The bodies that Lockstep has sent on its own behalf. Each is a new object, so no run sees those of another. */
const OWN_BODIES = new WeakMap<object, Origin>();

/** Whether a request is an operation or a probe of the acceptance phase, and so counts as no client's. */
export function isOwnRequest(body: unknown): boolean {
  return isPlannedOperation(body) || OWN_BODIES.has(body as object);
}

/** Returns the label of a request that is an operation, such as `remove b`. */
export function operationLabelOf(body: unknown): string | undefined {
  return OWN_BODIES.get(body as object)?.label;
}

/** Returns the option that has created an operation or a probe, such as `consensus.operations.remove`. */
export function declaringOptionOf(body: unknown): string | undefined {
  return OWN_BODIES.get(body as object)?.option;
}

/** Returns a copy of a body that {@link isOwnRequest} recognizes. Its keys are in the order in which a trace has them. */
export function ownRequest(body: unknown, origin: Origin = {}): unknown {
  const copy = fromPortable(toPortable(body));
  if (typeof copy === 'object' && copy !== null) OWN_BODIES.set(copy, origin);
  return copy;
}

/**
 * Calls a function of the declaration that creates a request.
 *
 * @throws {SpecError} that names the field, if the function throws or returns no JSON object
 */
export function declaredRequest(field: string, create: () => unknown): object {
  let body: unknown;
  try {
    body = create();
  } catch (error) {
    throw new SpecError(`consensus.${field}`, `throws ${thrownText(error)}`);
  }
  const flaw = findNonJson(body, 'body');
  if (typeof body === 'object' && body !== null && flaw === null) return body;
  const detail = flaw === null ? '' : `, but ${flaw.path} is ${flaw.found}`;
  throw new SpecError(
    `consensus.${field}`,
    `must return the body of a request, as an object of plain JSON${detail}`,
  );
}

/** Returns the system's request for an operation. `nodes` are its arguments. */
export function operationRequest(
  { reader, view }: ObservedCluster,
  kind: OperationKind,
  nodes: readonly NodeIndex[],
): unknown {
  const names = nodes.map((node) => view.name(node));
  const create: ((...members: string[]) => object) | undefined = reader.declared.operations?.[kind];
  return ownRequest(
    declaredRequest(`operations.${kind}`, () => create?.(...names)),
    { option: `consensus.operations.${kind}`, label: formatOperation(kind, names) },
  );
}

/** Formats an operation with the names of its arguments: `replace a with d`. */
export function formatOperation(kind: OperationKind, names: readonly string[]): string {
  return `${kind === 'transfer' ? 'transfer to' : kind} ${names.join(' with ')}`.trimEnd();
}

/** Resolves the arguments of an operation as its receiver sees the cluster. Returns null if no node fits. */
export function argumentsOf(
  cluster: ObservedCluster,
  { '@operation': kind, member }: PlannedOperation,
  receiver: NodeIndex,
): readonly NodeIndex[] | null {
  if (member === undefined) return [];
  const find = (ref: NodeRef): NodeIndex | undefined =>
    SYMBOLS.includes(ref)
      ? resolveSymbol(cluster, ref, receiver)[0]
      : cluster.reader.members.find((node) => cluster.view.name(node) === ref);
  const nodes = (kind === 'replace' ? [member, SPARE] : [member]).map(find);
  const { voters } = cluster.membership.seenBy(receiver);
  // No operator does this, and some libraries leave the check to their caller.
  const takesLastVote = (kind === 'remove' || kind === 'demote') && voters.every((node) => node === nodes[0]);
  return !takesLastVote && nodes.every((node) => node !== undefined) ? nodes : null;
}
