import { formatCount } from '../../../../reports/index.ts';
import { NEVER_CHANGED, WRITES_LATE } from '../../check-report.ts';
import type { UncheckedRoute } from '../../check-report.ts';
import { NOT_FOUND, formatStatus, isMeantToChange, isSuccess } from '../../experiments/flow/step.ts';
import { neverSuccessful } from '../../experiments/plan/plan-probes.ts';
import type { RoutedStep } from '../../experiments/plan/plan-probes.ts';
import { routeNameOf } from '../../experiments/probes/probe.ts';

/**
 * Keeps account of the requests of the tests that have led to no experiments, and of the reasons.
 *
 * A route's *guessed* name comes from the path alone. Its *name* is the router's, if that is known. Nothing
 * is reset between passes, and a later request can close a gap, so `gaps` is final only after the last one.
 */
export class RouteCoverage {
  /** The most telling request of each route: one that has changed data, or else a successful one, or else one that was found. */
  private readonly outcomes = new Map<string, RoutedStep>();
  /** The names of the watched routes, by their guessed names. */
  private readonly names = new Map<string, string>();
  /** The last reason why a request could not be watched, by guessed name. */
  private readonly missed = new Map<string, string>();
  /**
   * For each kind of request, why none could be replayed so far, or null if one was replayed. Null is final.
   * The key is the explorer's label or, for requests in a transaction of the tests, the route's name.
   */
  private readonly obstacles = new Map<string, UncheckedRoute | null>();
  /** The route of each watched request, which may still write. */
  private readonly lateWrites = new Map<{ readonly isSeen: boolean }, string>();

  watched(step: RoutedStep, lateWrite = { isSeen: false }): void {
    const name = routeNameOf(step);
    this.lateWrites.set(lateWrite, name);
    const known = this.outcomes.get(name);
    this.names.set(step.route, name);
    if (
      known === undefined ||
      known.status === NOT_FOUND ||
      (isSuccess(step.status) && (step.changed.length > 0 || !isSuccess(known.status)))
    )
      this.outcomes.set(name, { ...step, before: {} });
  }

  /** Records a request that could not be watched. That is no gap if another request of its route is watched. */
  miss(guessedRoute: string, reason: string): void {
    this.missed.set(guessedRoute, reason);
  }

  /** Records why a request cannot be replayed. That is no gap if another one with the same label can. */
  obstruct(label: string, obstacle: UncheckedRoute): void {
    if (!this.obstacles.has(label)) this.obstacles.set(label, obstacle);
  }

  replayed(label: string): void {
    this.obstacles.set(label, null);
  }

  isObstructed(label: string): boolean {
    return (this.obstacles.get(label) ?? null) !== null;
  }

  /** The name of a route, and all that have been guessed for it. */
  namesOf(route: string): readonly string[] {
    return [route, ...[...this.names].flatMap(([guessed, name]) => (name === route ? guessed : []))];
  }

  get gaps(): readonly UncheckedRoute[] {
    const outcomes = [...this.outcomes.values()];
    // The route of a GraphQL request also names its operation, which only its body shows.
    const isWatched = (route: string): boolean =>
      [...this.names.keys()].some((each) => `${each} `.startsWith(`${route} `));
    const late = new Set([...this.lateWrites].flatMap(([{ isSeen }, route]) => (isSeen ? route : [])));
    return [
      ...[...late].map((route) => ({ route, reason: WRITES_LATE })),
      ...[...this.missed].flatMap(([route, reason]) => (isWatched(route) ? [] : { route, reason })),
      ...[...this.obstacles.values()].filter((obstacle) => obstacle !== null),
      ...this.refused
        .filter((step) => !this.isUnknownPath(step))
        .map((step) => ({
          route: routeNameOf(step),
          reason: `none of its requests succeeded (${formatStatus(step.status)})`,
        })),
      ...outcomes
        .filter(
          ({ request, status, changed }) =>
            isSuccess(status) && changed.length === 0 && isMeantToChange(request),
        )
        .map((step) => ({ route: routeNameOf(step), reason: NEVER_CHANGED })),
    ];
  }

  /** Names the paths that do not count as routes, because a wildcard could still hide one among them. */
  get notes(): readonly string[] {
    const paths = this.refused.filter((step) => this.isUnknownPath(step)).map(routeNameOf);
    if (paths.length === 0) return [];
    return [
      `${formatCount(paths.length, 'path')} with only 404s and no route in the router, such as ${paths[0]}`,
    ];
  }

  /** One request of each route that may change data, and has never succeeded. */
  private get refused(): readonly RoutedStep[] {
    const outcomes = [...this.outcomes.values()];
    // A middleware may refuse a request before the router has matched it.
    return neverSuccessful(outcomes).filter(
      ({ route, declaredRoute }) =>
        declaredRoute !== undefined || !outcomes.some((other) => isInstanceOf(route, other.declaredRoute)),
    );
  }

  /** Whether a test has asked for a path that does not exist. Only a router can tell that from a missing row. */
  private isUnknownPath({ status, declaredRoute }: RoutedStep): boolean {
    const hasRouter = [...this.outcomes.values()].some((other) => other.declaredRoute !== undefined);
    return hasRouter && status === NOT_FOUND && declaredRoute === undefined;
  }
}

function isInstanceOf(guessedRoute: string, declaredRoute = ''): boolean {
  const [segments, pattern] = [guessedRoute.split('/'), declaredRoute.split('/')];
  return (
    segments.length === pattern.length &&
    pattern.every((each, at) => each.startsWith(':') || each === segments[at])
  );
}
