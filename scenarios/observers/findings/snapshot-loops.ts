import { count } from '../../../sim/format/text/number-format.ts';
import type { FindingContext, FindingWatcher } from '../facts/facts.ts';
import { FollowerLag } from '../../properties/measures/follower-lag.ts';

/** The shortest series of snapshots that is a loop. A second one is common if the leader compacts during the first. */
const MIN_LOOP = 3;

/** Reports a follower that needs snapshot after snapshot, because the leader compacts its log faster than it installs them. */
export function watchSnapshotLoops(facts: FindingContext): FindingWatcher {
  const lag = FollowerLag.of(facts.view);
  return {
    parts: [lag],
    findings() {
      if (lag.longest === null || lag.longest.snapshots < MIN_LOOP) return [];
      const { node, snapshots, trailingLogs } = lag.longest;
      const value = trailingLogs === undefined ? '' : `: ${count(trailingLogs)}`;
      const text = `${facts.name(node)} installed ${count(snapshots)} snapshots in a row without catching up: the leader had already discarded the next entries (\`trailingLogs\`${value})`;
      const hint = 'Raise `trailingLogs`; `--vary trailingLogs=…` compares values.';
      return [{ kind: 'snapshot-loop', text, remedy: hint, times: snapshots }];
    },
  };
}
