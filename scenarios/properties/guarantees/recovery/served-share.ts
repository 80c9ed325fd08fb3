import type { Micros } from '../../../../sim/index.ts';
import type { ClusterTypes } from '../../../raft-cluster/types.ts';

type Operation = Extract<ClusterTypes['Request'], { readonly kind: 'operation' }>;

/** The number of operations below which a low share may be due to chance. */
const MIN_OPERATIONS = 40;

/** The share of served operations below which a cluster is out of service for its clients. */
const MIN_SHARE = 0.25;

/** The counts of reads or of writes that started and ended while the cluster was undisturbed. */
interface OperationCount {
  total: number;
  served: number;
  readonly reasons: Map<string, number>;
}

/** The finding that too few reads or writes were served. */
interface PoorService {
  readonly what: 'reads' | 'writes';
  readonly total: number;
  readonly served: number;
  /** The reasons why the other operations failed, the most frequent first. */
  readonly reasons: readonly (readonly [reason: string, times: number])[];
}

/** Counts the shares of reads and of writes that are served. */
export class ServedShare {
  private readonly open = new Map<number, { readonly count: OperationCount; readonly at: Micros }>();
  private readonly reads: OperationCount = { total: 0, served: 0, reasons: new Map() };
  private readonly writes: OperationCount = { total: 0, served: 0, reasons: new Map() };

  onRequest(id: number, { op }: Operation, at: Micros): void {
    this.open.set(id, { count: op === 'get' ? this.reads : this.writes, at });
  }

  /**
   * Counts an operation that has ended; `reason` is null if it was served. It is ignored if it started before
   * `clearSince`, or if its overloaded client refused it at once, which says nothing about the cluster.
   */
  onOutcome(id: number, reason: string | null, now: Micros, clearSince: Micros): void {
    const operation = this.open.get(id);
    this.open.delete(id);
    if (operation === undefined || operation.at < clearSince) return;
    if (reason === 'OVERLOADED' && operation.at === now) return;
    const { count } = operation;
    count.total += 1;
    if (reason === null) count.served += 1;
    else count.reasons.set(reason, (count.reasons.get(reason) ?? 0) + 1);
  }

  /** Returns the kind of operation of which too few were served, or null if there is none. */
  findPoorService(): PoorService | null {
    for (const what of ['writes', 'reads'] as const) {
      const { total: onRequest, served, reasons } = this[what];
      if (onRequest < MIN_OPERATIONS || served >= MIN_SHARE * onRequest) continue;
      return { what, total: onRequest, served, reasons: [...reasons].sort((a, b) => b[1] - a[1]) };
    }
    return null;
  }
}
