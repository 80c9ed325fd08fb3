import type { Micros } from '../../../sim/index.ts';
import type { ClientRequest } from '../tracking/open-requests.ts';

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
  private readonly reads: OperationCount = { total: 0, served: 0, reasons: new Map() };
  private readonly writes: OperationCount = { total: 0, served: 0, reasons: new Map() };

  /**
   * Counts an operation that has ended; `reason` is null if it was served. It is ignored if it started before
   * `clearSince`, or if its overloaded client refused it at once, which says nothing about the cluster.
   */
  onOutcome({ op, at }: ClientRequest, reason: string | null, now: Micros, clearSince: Micros): void {
    if (at < clearSince || (reason === 'OVERLOADED' && at === now)) return;
    const count = op === 'get' ? this.reads : this.writes;
    count.total += 1;
    if (reason === null) count.served += 1;
    else count.reasons.set(reason, (count.reasons.get(reason) ?? 0) + 1);
  }

  /** Returns the kind of operation of which too few were served, or null if there is none. */
  findPoorService(): PoorService | null {
    for (const what of ['writes', 'reads'] as const) {
      const { total, served, reasons } = this[what];
      if (total < MIN_OPERATIONS || served >= MIN_SHARE * total) continue;
      return { what, total, served, reasons: [...reasons].sort((a, b) => b[1] - a[1]) };
    }
    return null;
  }
}
