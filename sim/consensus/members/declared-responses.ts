import type { Micros } from '../../primitives/clock/micros.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import { met, missedByChance } from '../../checks/property/claim.ts';
import type { Claim } from '../../checks/property/claim.ts';
import type { Monitor } from '../../checks/property/property.ts';
import { declaringOptionOf } from '../plans/declared-requests.ts';
import { formatResponse } from '../story/format-response.ts';
import type { ObservedCluster } from './observed-cluster.ts';

/** A request that the declaration has created. */
export interface DeclaredRequest {
  readonly option: string;
  readonly at: Micros;
  /** Whether its receiver led a connected majority. Any other member may refuse it. */
  readonly isToLeader: boolean;
  outcome: 'open' | 'served' | 'refused';
  response?: unknown;
}

/** Records the responses to operations, and to the declared writes of the acceptance phase. */
export class DeclaredResponses implements Monitor<ProcessTypes> {
  readonly parts: readonly Monitor<ProcessTypes>[];
  private readonly cluster: ObservedCluster;
  private readonly requests = new Map<number, DeclaredRequest>();

  constructor(cluster: ObservedCluster) {
    this.cluster = cluster;
    this.parts = [cluster];
  }

  onRequest(node: NodeIndex, id: number, body: unknown): void {
    const option = declaringOptionOf(body);
    if (option === undefined) return;
    const { cluster } = this;
    const isToLeader = cluster.isCertain && cluster.leader()?.node === node;
    this.requests.set(id, { option, at: cluster.view.now, isToLeader, outcome: 'open' });
  }

  onRespond(_node: NodeIndex, id: number, response: unknown): void {
    const request = this.requests.get(id);
    if (request === undefined) return;
    const isServed = this.isServed(response);
    if (isServed === null) return;
    request.outcome = isServed ? 'served' : 'refused';
    request.response = response;
  }

  /** Returns the requests of an option that have arrived since a time, in their order. */
  since(option: string, since: Micros): readonly DeclaredRequest[] {
    return [...this.requests.values()].filter((each) => each.option === option && each.at >= since);
  }

  /** An option whose requests a leader has refused must be served in some run. */
  claims(): readonly Claim[] {
    const remedy = "Check the request that it returns and the system's isServed, or run more seeds.";
    return [...this.requests.values()].flatMap(({ option, outcome, isToLeader, response }) => {
      if (outcome === 'served') return met(option);
      if (outcome === 'open' || !isToLeader) return [];
      const reason = `because none of its requests was served; one response is ${formatResponse(response)}`;
      return missedByChance(option, reason, remedy);
    });
  }

  /** A system's function may have been written for the responses to its clients alone. */
  private isServed(response: unknown): boolean | null {
    try {
      return this.cluster.traits.isServed(response);
    } catch {
      return false;
    }
  }
}
