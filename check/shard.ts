import { createHash } from 'node:crypto';
import { routeNameOf } from '../experiments/probes/probe.ts';
import type { Probe } from '../experiments/probes/probe.ts';
import type { Shard } from '../runner/backend/shard.ts';

/** One of several machines that share a check. */
export type CheckShard = Pick<Shard, 'number' | 'of'>;

/**
 * Whether a probe belongs to a shard. Only its kind and its routes decide, because each machine may have its
 * own recording, with other ids and another order of the requests.
 */
export function isInShard(probe: Pick<Probe, 'kind' | 'subjects'>, { number, of }: CheckShard): boolean {
  const digest = createHash('sha256')
    .update(JSON.stringify([probe.kind, routesOf(probe)]))
    .digest();
  return digest.readUInt32BE() % of === number - 1;
}

/** Returns the distinct routes of a probe's requests, sorted. */
export function routesOf({ subjects }: Pick<Probe, 'subjects'>): readonly string[] {
  return [
    ...new Set(subjects.flatMap((subject) => (subject === undefined ? [] : routeNameOf(subject)))),
  ].sort();
}
