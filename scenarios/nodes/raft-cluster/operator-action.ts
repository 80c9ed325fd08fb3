import type { ControllerRequest, OperatorVerb } from '../../../core/controller/index.ts';
import type { ClientOperation } from './client-state.ts';
import { asImage } from './types.ts';
import type { ClusterTypes } from './types.ts';
import type { Micros, NodeIndex, NodeRef, WorldView } from '../../../sim/index.ts';

/** A request that an operator makes directly at a controller, without a client. */
interface DirectRequest {
  readonly node: NodeIndex;
  readonly body: ControllerRequest;
}

/** An operator's action in a plan, as JSON. Nodes are given by name, or by a symbol such as `@leader`. */
export type OperatorAction =
  /**
   * Adds a running node: as a voter once it has caught up, or with `as: learner` as a permanent learner. For
   * controllers, `via` selects the one that receives the request, which may be the joining node, and
   * `address` overrides the node's real address.
   */
  | {
      readonly kind: 'join';
      readonly node: NodeRef;
      readonly as?: 'learner';
      readonly via?: NodeRef;
      readonly address?: string;
    }
  /** Bootstraps a cluster with this controller alone. */
  | { readonly kind: 'init'; readonly node: NodeRef }
  /** Takes a controller's API down while its Raft port stays up. */
  | { readonly kind: 'apiDown'; readonly node: NodeRef; readonly for: Micros }
  | { readonly kind: 'remove'; readonly node: NodeRef; readonly via?: NodeRef }
  | { readonly kind: 'promote'; readonly node: NodeRef; readonly via?: NodeRef }
  | { readonly kind: 'demote'; readonly node: NodeRef; readonly via?: NodeRef }
  | { readonly kind: 'transfer'; readonly to?: NodeRef; readonly via?: NodeRef };

/**
 * Converts an operator's action to a client operation for plain Raft members. Returns null if it cannot be
 * performed now.
 */
export function operationOf(
  action: OperatorAction,
  find: (ref: NodeRef) => NodeIndex | undefined,
  view: WorldView<ClusterTypes>,
): ClientOperation | null {
  if (action.kind === 'transfer') {
    if (action.to === undefined) return { kind: 'operation', op: 'transfer', target: null };
    const target = find(action.to);
    return target === undefined ? null : { kind: 'operation', op: 'transfer', target };
  }
  const id = find(action.node);
  if (id === undefined) return null;
  switch (action.kind) {
    case 'join': {
      // The operator reads the incarnation from the node itself, as a real one would from its log.
      const incarnation = asImage(view.durable(id))?.incarnation;
      if (incarnation === undefined) return null;
      const as = action.as ?? 'staging';
      return { kind: 'operation', op: 'change', change: { kind: 'add', id, incarnation, as } };
    }
    case 'remove':
    case 'promote':
    case 'demote':
      return { kind: 'operation', op: 'change', change: { kind: action.kind, id } };
    case 'init':
    case 'apiDown':
      // A cluster of plain members exists from the start, and they have no API.
      return null;
  }
}

/** Whether the operator performs an action directly at one controller, without a client. */
export function isDirectRequest(action: OperatorAction): boolean {
  return action.kind === 'init' || action.kind === 'apiDown' || action.via !== undefined;
}

/** Converts an action to a direct request at one controller. Returns null if it cannot be performed now. */
export function directRequest(
  action: OperatorAction,
  find: (ref: NodeRef) => NodeIndex | undefined,
  addressOf: (node: NodeIndex) => string,
  { now, recoveryFrom }: WorldView<ClusterTypes>,
): DirectRequest | null {
  if (action.kind === 'init') {
    const node = find(action.node);
    return node === undefined ? null : { node, body: { kind: 'init' } };
  }
  if (action.kind === 'apiDown') {
    const node = find(action.node);
    // Like a fault, the outage ends when the recovery begins, however long it has waited for a state.
    const length = now < recoveryFrom ? Math.min(action.for, recoveryFrom - now) : action.for;
    return node === undefined ? null : { node, body: { kind: 'api-outage', for: length } };
  }
  const via = action.via === undefined ? undefined : find(action.via);
  const command = commandOf(action, find, addressOf);
  if (via === undefined || command?.op !== 'verb') return null;
  return { node: via, body: { ...command.verb, tag: 0 } };
}

/**
 * Converts an operator's action to a command for controllers, which identifies a node by its address and not
 * by its incarnation. Returns null if it cannot be performed now.
 */
export function commandOf(
  action: OperatorAction,
  find: (ref: NodeRef) => NodeIndex | undefined,
  addressOf: (node: NodeIndex) => string,
): ClientOperation | null {
  const operate = (operation: OperatorVerb): ClientOperation => {
    return { kind: 'operation', op: 'verb', verb: { kind: 'operate', wish: operation } };
  };
  if (action.kind === 'transfer') {
    if (action.to === undefined) return operate({ verb: 'transfer-leadership', to: null });
    const to = find(action.to);
    return to === undefined ? null : operate({ verb: 'transfer-leadership', to });
  }
  const node = find(action.node);
  if (node === undefined) return null;
  switch (action.kind) {
    case 'join': {
      const suffrage = action.as === 'learner' ? 'learner' : 'voter';
      const address = action.address ?? addressOf(node);
      const verb = { kind: 'join', node, address, suffrage } as const;
      return { kind: 'operation', op: 'verb', verb };
    }
    case 'remove':
      return operate({ verb: 'remove', node });
    case 'promote':
      return operate({ verb: 'set-suffrage', node, suffrage: 'voter' });
    case 'demote':
      return operate({ verb: 'set-suffrage', node, suffrage: 'learner' });
    case 'init':
    case 'apiDown':
      return null;
  }
}
