import { firstRaceCost } from './costs.ts';
import type { ExpectedRoute } from './shares.ts';

/** Learns which routes change data, and how often one pass over the tests uses each. */
export class RouteCensus {
  /** The number of requests of each route in this pass, and the most in any pass. */
  private readonly requests = new Map<string, { current: number; max: number }>();
  /** For each route, the cost of the first race with each of its kinds of request. */
  private readonly costs = new Map<string, Map<string, number>>();

  /** The routes that experiments can be made with. */
  get routes(): readonly ExpectedRoute[] {
    return [...this.requests].flatMap(([name, { max }]) => {
      const costs = this.costs.get(name);
      return costs === undefined
        ? []
        : { name, requests: max, kinds: costs.size, firstCost: Math.max(...costs.values()) };
    });
  }

  beginPass(): void {
    for (const count of this.requests.values()) count.current = 0;
  }

  countRequest(route: string): void {
    const { current, max } = this.requests.get(route) ?? { current: 0, max: 0 };
    this.requests.set(route, { current: current + 1, max: Math.max(max, current + 1) });
  }

  /** Records a request that has changed data with this many calls. `label` tells the kinds of its route apart. */
  addKind(route: string, label: string, calls: number): void {
    const costs = this.costs.get(route) ?? new Map<string, number>();
    this.costs.set(route, costs.set(label, Math.min(firstRaceCost(calls), costs.get(label) ?? Infinity)));
  }
}
