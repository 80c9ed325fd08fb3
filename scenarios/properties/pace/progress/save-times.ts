import type { Micros } from '../../../../sim/index.ts';
import type { ClusterMonitor, View } from '../../cluster.ts';

/** Records when each member has waited for its disk, so that a deadline can allow for the saves that took place. */
export class SaveTimes implements ClusterMonitor {
  private readonly view: View;
  /** By node: the true times at which its saves began and ended, in turn. */
  private readonly times: Micros[][];
  private readonly beganAt: Micros[];

  constructor(view: View) {
    this.view = view;
    this.times = Array.from({ length: view.nodeCount }, () => []);
    this.beganAt = this.times.map(() => 0);
  }

  onSaving(node: number): void {
    this.beganAt[node] = this.view.now;
  }

  onDurable(node: number): void {
    const { now } = this.view;
    this.times[node]?.push(this.beganAt[node] ?? now, now);
  }

  /** Returns for how long a node has waited for its disk since the true time `from`. */
  since(node: number, from: Micros): Micros {
    const times = this.times[node] ?? [];
    const current = this.view.savingSince(node);
    let total = current < 0 ? 0 : this.view.now - Math.max(current, from);
    for (let end = times.length - 1; (times[end] ?? -Infinity) > from; end -= 2)
      total += (times[end] ?? from) - Math.max(times[end - 1] ?? from, from);
    return total;
  }
}
