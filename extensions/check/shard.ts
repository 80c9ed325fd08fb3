import { createHash } from 'node:crypto';
import { routeNameOf } from './experiments/probes/probe.ts';
import type { Probe } from './experiments/probes/probe.ts';
import type { Shard } from '../../runner/backend/shard.ts';

/** One of several machines that share a check. */
export type CheckShard = Pick<Shard, 'number' | 'of'>;

/**
 * Whether a probe belongs to a shard. Only its kind and its routes decide, because each machine may have its
 * own recording, with other ids and another order of the requests.
 */
export function isInShard(probe: Pick<Probe, 'kind' | 'subjects'>, shard: CheckShard): boolean {
  return isAssigned(probe.kind, routesOf(probe), shard);
}

/** Whether a shard runs the races of these sorted routes. A whole check, whose shard is null, runs all. */
export function ownsRaces(routes: readonly string[], shard: CheckShard | null): boolean {
  return shard === null || isAssigned('race', routes, shard);
}

/** Whether a shard reports the limits of a route. That is the shard which races the route against itself. */
export function ownsLimits(route: string, shard: CheckShard | null): boolean {
  return ownsRaces([route], shard);
}

/**
 * Returns the sequential part of another shard's probe, if that is a race of a route whose limits are in question.
 * Shards exchange no results, so this is how one learns whether the requests of that race compete.
 */
export function sequentialPartOf<Planned extends { readonly probe: Probe }>(
  planned: Planned,
  isInQuestion: (route: string) => boolean,
): readonly Planned[] {
  const { probe } = planned;
  if (probe.kind !== 'race' || !routesOf(probe).some(isInQuestion)) return [];
  return [{ ...planned, probe: { ...probe, part: 'sequential' } }];
}

function isAssigned(kind: Probe['kind'], routes: readonly string[], { number, of }: CheckShard): boolean {
  const digest = createHash('sha256')
    .update(JSON.stringify([kind, routes]))
    .digest();
  return digest.readUInt32BE() % of === number - 1;
}

/** Returns the distinct routes of a probe's requests, sorted. */
export function routesOf({ subjects }: Pick<Probe, 'subjects'>): readonly string[] {
  return [
    ...new Set(subjects.flatMap((subject) => (subject === undefined ? [] : routeNameOf(subject)))),
  ].sort();
}
