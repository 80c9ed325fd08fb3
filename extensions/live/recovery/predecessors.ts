import { readFile } from 'node:fs/promises';
import { keptName } from '../storage/durable-folder.ts';
import type { StateFile } from '../storage/state-file.ts';
import { readIntactPart } from '../storage/state-format.ts';
import type { FoundState, StateFormat } from '../storage/state-format.ts';
import { replacedIds } from './generation.ts';
import type { Predecessors } from './generation.ts';

/** Finds the cluster of a node's persistent state. */
interface ClusterFinder<Image> {
  clusterIds(image: Image): readonly number[];
}

/** Returns the cluster that a recovery replaces because it has found this state in the data directory. */
export function predecessorsIn<Image>(
  found: FoundState<Image> | null,
  kind: ClusterFinder<Image>,
): Predecessors {
  const ids = found === null ? [] : kind.clusterIds(found.image);
  // The generation of a blank node is that of a cluster which it has only met.
  return { ids, generations: found === null || ids.length === 0 ? [] : [found.generation] };
}

/**
 * Completes the generation of a node that a release up to 0.3.0 has recovered. Such a recovery does not name the cluster
 * that it replaces, but it keeps the previous state file, which does.
 */
export async function nameReplacedClusters<Image>(
  state: StateFile<Image>,
  format: StateFormat<Image>,
  kind: ClusterFinder<Image>,
): Promise<void> {
  const { generation } = state;
  if (generation === null || generation.replaces !== undefined) return;
  // Only the recovered node has that file, and it can run without it.
  const kept = await readFile(keptName(format.path, generation.at))
    .then((content) => readIntactPart(content, format))
    .catch(() => null);
  if (kept !== null) state.adopt({ ...generation, replaces: replacedIds(predecessorsIn(kept, kind)) });
}
