import { isSuccess } from '../../../experiments/flow/step.ts';
import { Routes } from '../../../experiments/plan/routes.ts';
import { isIgnored } from '../../../experiments/verdict/effects.ts';
import type { Observation, RequestListener } from '../experiments/observation.ts';
import { firstRaceCost } from './costs.ts';
import type { ExpectedRoute } from './shares.ts';

/** Learns, in a pass without experiments, which routes change data, and how often the tests use each. */
export class RouteCensus implements RequestListener {
  requests = 0;
  private readonly ignored: readonly string[];
  private readonly names = new Routes();
  /** For each route, `kinds` has the fewest calls of a request, by the tables that it has changed. */
  private readonly seen = new Map<
    string,
    { requests: number; readonly isDeclared: boolean; readonly kinds: Map<string, number> }
  >();

  constructor(ignored: readonly string[]) {
    this.ignored = ignored;
  }

  /** The routes that experiments can be made with. The name of a declared route comes from its router. */
  get routes(): readonly (ExpectedRoute & { readonly isDeclared: boolean })[] {
    return [...this.seen]
      .filter(([, { kinds }]) => kinds.size > 0)
      .map(([name, { requests, isDeclared, kinds }]) => ({
        name,
        isDeclared,
        requests,
        kinds: kinds.size,
        firstCost: Math.max(...Array.from(kinds.values(), firstRaceCost)),
      }));
  }

  observe(_workspace: object, observation: Observation): null {
    const { declaredRoute, status, obstacle, calls } = observation;
    const name = declaredRoute ?? this.names.of(observation);
    const route = this.seen.get(name) ?? {
      requests: 0,
      isDeclared: declaredRoute !== undefined,
      kinds: new Map<string, number>(),
    };
    const changed = observation.changed
      .filter((table) => !isIgnored(this.ignored, table))
      .sort()
      .join();
    this.seen.set(name, route);
    this.requests += 1;
    route.requests += 1;
    if (isSuccess(status) && obstacle === null && changed !== '')
      route.kinds.set(changed, Math.min(calls, route.kinds.get(changed) ?? calls));
    return null;
  }

  miss(): void {
    this.requests += 1;
  }
}
