import type { ProbeEnd } from '../experiments/probes/probe.ts';
import type { Refusal } from '../experiments/probes/refusal.ts';
import type { UncheckedRoute } from '../check-report.ts';

/** These say who may send a request, or that what it names does not exist. */
const NO_LIMITS = [401, 403, 404];

/**
 * Keeps account of the limits that no race has tested. A route has a *limit* if it refuses a request after reading what
 * its successful requests write. Two requests *compete* for it if one succeeds alone, but is refused after the other.
 */
export class Limits {
  /** These two are keyed by the route and the key of the refusal. */
  private readonly refusals = new Map<string, Refusal & { readonly route: string }>();
  private readonly competed = new Set<string>();
  private readonly writes = new Map<string, string[]>();

  /** Notes a refusal that the tests have provoked. */
  addRefusal(route: string, refusal: Refusal): void {
    this.refusals.set(`${route} ${refusal.key}`, { ...refusal, route });
  }

  /** Notes the tables that a successful request writes. */
  addWrites(route: string, tables: readonly string[]): void {
    this.writes.getOrInsert(route, []).push(...tables);
  }

  learn({ competed = [] }: ProbeEnd): void {
    for (const { route, key } of competed) this.competed.add(`${route} ${key}`);
  }

  /**
   * The limits for which no requests have competed, each with the test that is missing. Of the uncertain ones, only those
   * of a POST count, since an update often loads its row before it checks the owner and the body.
   */
  get untested(): readonly (UncheckedRoute & Pick<Refusal, 'isCertain'>)[] {
    return [...this.refusals].flatMap(([id, { route, status, tables, isCertain }]) => {
      const limited = tables.filter((table) => this.writes.get(route)?.includes(table));
      const isLikely = isCertain || (route.startsWith('POST ') && !NO_LIMITS.includes(status));
      if (this.competed.has(id) || limited.length === 0 || !isLikely) return [];
      const reason = `it responds with ${status} after reading ${tables.join(', ')}, but no two requests competed for that: add a test in which one request succeeds, and the next gets ${status} because of it`;
      return { route, reason, isCertain };
    });
  }
}
