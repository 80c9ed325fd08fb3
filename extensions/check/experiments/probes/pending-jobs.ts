import type { Snapshot } from '../flow/step.ts';
import type { Claim } from '../../../../sim/checks/property/claim.ts';
import { leftOut } from '../lab/gap.ts';

/** Matches a Redis key in which BullMQ, Bull or Bee-Queue lists unfinished jobs, such as `0:bull:mails:delayed`. */
const JOB_LIST = /^(?<prefix>\d+:.+:(?<queue>[^:]+)):(?:wait|waiting|paused|delayed|prioritized|active)$/;

/** Returns a gap for each queue that has got a job between two snapshots, and has not finished it. */
export function pendingJobs(before: Snapshot, after: Snapshot): readonly Claim[] {
  return Object.entries(after).flatMap(([node, keys]) =>
    Object.keys(keys).flatMap((key) => {
      const { prefix, queue } = JOB_LIST.exec(key)?.groups ?? {};
      const hasChanged = (name: string): boolean => keys[name] !== before[node]?.[name];
      // Each new job raises this counter.
      if (queue === undefined || !hasChanged(key) || !hasChanged(`${prefix}:id`)) return [];
      const text = `a job in the queue ${queue} is still pending when Lockstep compares the data, so its effects are not checked`;
      return leftOut(text, `queue ${queue}`);
    }),
  );
}
