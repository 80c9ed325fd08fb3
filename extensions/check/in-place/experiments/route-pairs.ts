import { conflicts } from '../../experiments/probes/footprint.ts';
import type { Footprint } from '../../experiments/probes/footprint.ts';
import type { UnracedPair } from '../../check-report.ts';

const SEPARATE_COPIES =
  'they had their experiments on separate copies of the databases: run the test files one at a time';
const SEPARATE_PASSES =
  'they had their experiments in different runs of the tests: add a test that calls both';
const SEPARATE_APPLICATIONS =
  'the application of one responds to the other as to an unknown path: add a test that calls both in one application';

/** The requests of a route that have one footprint, and where they were surveyed. */
interface Surveyed {
  readonly route: string;
  readonly footprint: Footprint;
  readonly workspaces: Set<number>;
  readonly passes: Set<number>;
}

const overlap = <T>(one: ReadonlySet<T>, other: ReadonlySet<T>): boolean =>
  [...one].some((each) => other.has(each));

/**
 * Finds the pairs of routes that conflict, and for which no race was planned. A state can be restored only in its own
 * workspace, so a race needs both requests there. Each pass has new workspaces.
 */
export class RoutePairs {
  private readonly surveyed = new Map<string, Surveyed>();
  /** The numbers of the workspaces, which stand for them so that their data can be freed after a pass. */
  private readonly numbers = new WeakMap<object, number>();
  /** For each pair whose race has begun, whether some application has had both routes. */
  private readonly hasBoth = new Map<string, boolean>();
  private workspaceCount = 0;
  private pass = 0;

  /** The pairs that have never shared a workspace, sorted. It is final only after the last pass. */
  get unraced(): readonly UnracedPair[] {
    const all = [...this.surveyed.values()];
    const raced = new Set<string>();
    const missing = new Map<string, UnracedPair>();
    for (const a of all)
      for (const b of all) {
        if (a.route >= b.route || conflicts(a.footprint, b.footprint).length === 0) continue;
        const routes = [a.route, b.route] as const;
        const key = routes.join('\n');
        if (this.hasBoth.get(key) === false) missing.set(key, { routes, reason: SEPARATE_APPLICATIONS });
        else if (overlap(a.workspaces, b.workspaces)) raced.add(key);
        else if (overlap(a.passes, b.passes)) missing.set(key, { routes, reason: SEPARATE_COPIES });
        else if (!missing.has(key)) missing.set(key, { routes, reason: SEPARATE_PASSES });
      }
    return [...missing]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .flatMap(([key, pair]) => (raced.has(key) ? [] : pair));
  }

  /** Notes that a race of these routes has run, or that its application lacked one of them. */
  tried(routes: readonly string[], lacksRoute: boolean): void {
    const key = routes.toSorted().join('\n');
    this.hasBoth.set(key, this.hasBoth.get(key) === true || !lacksRoute);
  }

  beginPass(): void {
    this.pass += 1;
  }

  /** Notes that a workspace has surveyed a request, which it will race against the others that it surveys. */
  add(workspace: object, route: string, { reads, writes, appends = [] }: Footprint): void {
    const footprint = { reads, writes, appends };
    const key = JSON.stringify([route, footprint]);
    const entry = this.surveyed.getOrInsertComputed(key, () => ({
      route,
      footprint,
      workspaces: new Set(),
      passes: new Set(),
    }));
    const number = this.numbers.getOrInsertComputed(workspace, () => (this.workspaceCount += 1));
    entry.workspaces.add(number);
    entry.passes.add(this.pass);
  }
}
