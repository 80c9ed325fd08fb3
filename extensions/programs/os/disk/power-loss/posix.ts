import type { Stream } from '../../../../../sim/index.ts';
import { SECTOR } from './file-content.ts';
import { creationOf, isContentChange, syncedPositions } from './history.ts';
import type { History, PlacedChange, Step } from './history.ts';
import type { Survival } from './survival.ts';

/**
 * Draws what survives on a file system that promises no more than POSIX. A sync covers only its own inode: a file's
 * content and attributes, or a folder's entries. Any other change survives on its own, with those that it builds on.
 */
export function posixSurvival(history: History, random: Stream): Survival {
  const syncs = syncedPositions(history);
  const share = random.pick([0, 0.5, 0.9]);
  const needed = new Set<string>();
  const changes: PlacedChange[] = [];
  for (const step of history.steps.toReversed()) {
    if (isContentChange(step.change)) continue;
    const { owners, subjects } = partsOf(step);
    const isSynced = owners.some((owner) => step.position <= (syncs.get(owner) ?? 0));
    if (isSynced || subjects.some((subject) => needed.has(subject)) || random.chance(share)) {
      for (const subject of subjects) needed.add(subject);
      changes.push(step);
    } else changes.push(...creationOf(step));
  }
  return {
    changes: changes.reverse(),
    boundsOf(file) {
      const synced = syncs.get(file) ?? history.first;
      const committed = random.int(synced, history.last);
      return { synced, committed, sized: synced, written: history.last, unit: SECTOR, growsAfterData: false };
    },
  };
}

/** The inodes whose sync makes a step durable, and the keys that it shares with the earlier steps that it builds on. */
function partsOf({ change, node }: Step): {
  readonly owners: readonly number[];
  readonly subjects: readonly string[];
} {
  if (change.kind !== 'rename' && !('folder' in change))
    return { owners: [node], subjects: [`attributes of ${node}`] };
  const entries = change.kind === 'rename' ? [change.from, change.to] : [change];
  return {
    owners: entries.map(({ folder }) => folder),
    subjects: entries.map(({ folder, name }) => `${folder}/${name}`),
  };
}
