import type { ExpectedCondition } from '../fault-tracker.ts';
import { LinkRecord } from '../link-record.ts';

/** The condition of a link without faults. */
export const HEALTHY: ExpectedCondition = {
  cut: false,
  clogged: false,
  loss: 0,
  duplicate: 0,
  latency: null,
};

/** A link's condition from a given time on. */
export type LinkChange = readonly [at: number, condition: Partial<ExpectedCondition>];

/** Returns the record of a link whose usual latency is 10 to 20 µs, after the given changes. */
export function linkWith(...changes: readonly LinkChange[]): LinkRecord {
  const link = new LinkRecord([10, 20], 0, 0);
  for (const [at, condition] of changes) link.update({ ...HEALTHY, ...condition }, at);
  return link;
}
