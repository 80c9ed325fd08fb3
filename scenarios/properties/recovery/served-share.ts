import type { Micros } from '../../../sim/index.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';

type Operation = Extract<ClusterTypes['Request'], { readonly kind: 'operation' }>;

/** A share of fewer operations may be chance. */
const ENOUGH = 40;

/** A cluster that fails more than three of four operations is out of service for its clients. */
const MIN_SHARE = 0.25;

/** Operations of one kind that were asked for and ended while nothing was in the way. */
interface Count {
  asked: number;
  served: number;
  readonly reasons: Map<string, number>;
}

/** Fewer reads, or writes, were served than a cluster in service would serve. */
interface PoorService {
  readonly what: 'reads' | 'writes';
  readonly asked: number;
  readonly served: number;
  /** Why the others ended in vain, the most frequent first. */
  readonly reasons: readonly (readonly [reason: string, times: number])[];
}

/** Counts how many of the reads and of the writes are served. */
export class ServedShare {
  private readonly open = new Map<number, { readonly count: Count; readonly at: Micros }>();
  private readonly reads: Count = { asked: 0, served: 0, reasons: new Map() };
  private readonly writes: Count = { asked: 0, served: 0, reasons: new Map() };

  asked(id: number, { op }: Operation, at: Micros): void {
    this.open.set(id, { count: op === 'get' ? this.reads : this.writes, at });
  }

  /**
   * An operation has ended, for this reason if in vain. It counts if it was asked for since nothing was in the way, unless
   * its client refused it at once: that client has more to do than it can, however well it is served.
   */
  ended(id: number, reason: string | null, now: Micros, clearSince: Micros): void {
    const operation = this.open.get(id);
    this.open.delete(id);
    if (operation === undefined || operation.at < clearSince) return;
    if (reason === 'OVERLOADED' && operation.at === now) return;
    const { count } = operation;
    count.asked += 1;
    if (reason === null) count.served += 1;
    else count.reasons.set(reason, (count.reasons.get(reason) ?? 0) + 1);
  }

  /** What was served too seldom, if anything. */
  poor(): PoorService | null {
    for (const what of ['writes', 'reads'] as const) {
      const { asked, served, reasons } = this[what];
      if (asked < ENOUGH || served >= MIN_SHARE * asked) continue;
      return { what, asked, served, reasons: [...reasons].sort((a, b) => b[1] - a[1]) };
    }
    return null;
  }
}
