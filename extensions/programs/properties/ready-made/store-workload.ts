import type { TimedRequest, Workload } from '../../../../sim/index.ts';
import type { RequestTemplate } from './request-template.ts';
import { bursts } from './timing.ts';
import type { QuietPeriod } from './timing.ts';

/** The requests, target nodes and quiet period of a key-value store workload. */
export interface StoreWorkloadOptions {
  /** The write request, or null for a read-only workload. */
  readonly write: RequestTemplate | null;
  readonly read: RequestTemplate;
  readonly at: readonly string[] | undefined;
  readonly quiet: QuietPeriod;
}

/**
 * Returns a workload of writes with unique values, mixed with some reads. After the quiet period, it reads
 * each key at each node. Most keys are written only briefly, because a later write would hide the loss of an
 * earlier one.
 */
export function storeWorkload({ write, read, at, quiet }: StoreWorkloadOptions): Workload {
  return {
    key: JSON.stringify([write?.text, read.text, at, quiet.length]),
    requests(random, run) {
      const readers = read.targetNodes(run, at);
      const requests: TimedRequest[] = [];
      let keys = 0;
      if (write !== null) {
        const writers = write.targetNodes(run, at);
        const sameKeyChance = random.pick([0.2, 0.5, 0.9]);
        // Overlapping writes corrupt a file only if their lengths differ, and some bugs need more than one
        // disk block.
        const maxPadding = random.pick([0, 30, 30, 6000]);
        const padding = (): string => '-'.repeat(random.int(0, maxPadding));
        for (const burst of bursts(random, run)) {
          let key = keys > 0 && random.chance(0.25) ? random.int(1, keys) : (keys += 1);
          for (const [position, time] of burst.entries()) {
            const isRead = position > 0 && random.chance(0.2);
            if (position > 0 && !isRead && !random.chance(sameKeyChance)) key = keys += 1;
            // The offset keeps values distinct from those of other workloads.
            const fields = {
              key: `key${key}`,
              value: `value${run.planned.length + requests.length + 1}${padding()}`,
            };
            const node = random.pick(isRead ? readers : writers);
            requests.push({ at: time, node, body: (isRead ? read : write).with(fields) });
          }
        }
      }
      const last = Array.from({ length: read.has('key') ? Math.max(1, keys) : 1 }, (_, before) =>
        readers.map((node) => ({ node, body: read.with({ key: `key${before + 1}` }) })),
      );
      return [...requests, ...quiet.scheduleAfter(run, last.flat())];
    },
  };
}
