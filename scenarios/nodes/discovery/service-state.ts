import type { Hint } from '../../../core/controller/index.ts';
import type { Micros, NodeIndex } from '../../../sim/index.ts';

/**
 * The kind of a discovery service. A `dns` returns a fixed list of nodes that an operator maintains. A
 * `registry` returns the nodes that have registered recently.
 */
export type ServiceKind = 'dns' | 'registry';

/**
 * The ways in which a discovery service can respond wrongly. `stale`: nodes that no longer exist, or never
 * did. `partial`: only some of the nodes. `missing`: an empty list. `silent`: no response. `wrong`: nodes of
 * another deployment, invalid addresses, and nodes that are not controllers.
 */
export const LIES = ['stale', 'partial', 'missing', 'silent', 'wrong'] as const;

/** One of {@link LIES}. */
export type Lie = (typeof LIES)[number];

/** A request of the plan that makes a discovery service respond wrongly for some time. */
export interface LieRequest {
  readonly kind: 'lie';
  readonly lie: Lie;
  /** For `stale`, the nodes that the service returns. For `partial`, the nodes that it does not omit. */
  readonly nodes: readonly NodeIndex[];
  readonly for: Micros;
}

/** The constant configuration of a discovery service. */
export interface ServiceFixed {
  readonly kind: ServiceKind;
  readonly deployment: string;
  /** The address of each node of the deployment, by index. */
  readonly addresses: readonly string[];
  /** The number of nodes that a DNS service returns. They are the nodes with the lowest indices. */
  readonly named: number;
  /** The time to live of a registry entry. */
  readonly lifetime: Micros;
}

/** An entry of a registry. */
export interface Registration {
  readonly node: NodeIndex;
  /** The time of the node's last registration, on the service's clock. */
  readonly at: Micros;
}

/** The state of a discovery service. */
export interface ServiceState {
  readonly service: ServiceFixed;
  /** The registry's entries, sorted by node. */
  readonly registered: readonly Registration[];
  /** The wrong behaviour that is currently active, or null if the service responds correctly. */
  readonly lying: Pick<LieRequest, 'lie' | 'nodes'> | null;
  /** The time, on the service's clock, at which its latest period of correct responses began. */
  readonly truthSince: Micros;
}

/** The response to a lookup. */
export type LookupResult = readonly Hint[];
