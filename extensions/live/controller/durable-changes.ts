import type { ControllerDurable } from '../../../core/controller/index.ts';
import { changedParts, applyRaftChange, raftChange } from '../storage/raft-change.ts';
import type { RaftChange } from '../storage/raft-change.ts';
import type { ImageChanges } from '../storage/state-format.ts';

/** The difference between two persistent states of a controller. Omitted fields are unchanged. */
interface DurableChange extends RaftChange {
  readonly membership?: Partial<ControllerDurable['membership']>;
  readonly settled?: number;
}

/** Computes and applies the differences between consecutive persistent states of a controller. */
export const durableChanges: ImageChanges<ControllerDurable> = {
  between(before, after): DurableChange {
    const membership = changedParts(before?.membership, after.membership);
    return {
      ...raftChange(before?.raft, after.raft),
      ...(membership === undefined ? {} : { membership }),
      ...(after.settled === before?.settled ? {} : { settled: after.settled }),
    };
  },
  applyChange(before, change) {
    const { membership, settled, ...raft } = change as DurableChange;
    const image = {
      raft: applyRaftChange(before?.raft, raft),
      membership: { ...before?.membership, ...membership },
      settled: settled ?? before?.settled,
    };
    if (!isComplete(image)) throw new TypeError('an image lacks some of its parts');
    return image;
  },
};

function isComplete(image: object): image is ControllerDurable {
  const { membership, settled } = image as ControllerDurable;
  return (
    membership.founding !== undefined &&
    typeof membership.joining === 'object' &&
    Number.isSafeInteger(settled)
  );
}
