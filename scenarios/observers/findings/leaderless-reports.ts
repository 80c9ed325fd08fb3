import type { ControllerState } from '../../../core/controller/index.ts';
import { durationOfMicros } from '../../../sim/format/text/number-format.ts';
import type { Micros, NodeIndex } from '../../../sim/index.ts';
import type { FindingContext, FindingWatcher } from '../facts/facts.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';

/** A controller that has logged that it has no leader. */
interface Logged {
  /** The most severe level that it logged. */
  level: 'warning' | 'critical';
  /** The length of its longest episode without a leader, apart from `current`. */
  longest: Micros;
  /** Its latest leaderless state, or undefined while it is down. */
  current: ControllerState['leaderless'] | undefined;
}

/** Reports the controllers that logged that they had no leader, with the whole length of the longest episode. */
export function watchLeaderlessReports(facts: FindingContext): FindingWatcher {
  const logged = new Map<NodeIndex, Logged>();

  /** An episode ends with a stable leader, and also when its controller stops or is removed, or the run ends. */
  function update(node: NodeIndex, next: Logged['current']): void {
    const entry = logged.get(node);
    if (entry === undefined) return;
    const { current } = entry;
    entry.current = next;
    if (current === undefined || current.since < 0 || current.since === next?.since) return;
    const end = current.leaderSeenAt >= 0 ? current.leaderSeenAt : facts.view.localClock(node);
    entry.longest = Math.max(entry.longest, end - current.since);
  }

  return {
    onNote(node, note) {
      if (note.kind !== 'leaderless') return;
      const entry = logged.get(node) ?? { level: note.level, longest: 0, current: undefined };
      if (note.level === 'critical') entry.level = note.level;
      entry.longest = Math.max(entry.longest, note.timeSinceLeader);
      logged.set(node, entry);
    },
    onStep(node, _before, after) {
      if (logged.has(node)) update(node, asController(after)?.leaderless);
    },
    onStop(node) {
      update(node, undefined);
    },
    findings() {
      for (const node of logged.keys()) update(node, undefined);
      const texts = (['critical', 'warning'] as const).flatMap((level) => {
        const group = [...logged].filter(([, each]) => each.level === level).sort(([a], [b]) => a - b);
        if (group.length === 0) return [];
        const longest = durationOfMicros(Math.max(...group.map(([, each]) => each.longest)));
        const label = level === 'critical' ? 'CRITICAL' : 'a warning';
        return [
          `${facts.names(group.map(([node]) => node))} logged ${label}: no leader for ${group.length > 1 ? 'up to ' : ''}${longest}`,
        ];
      });
      return texts.length === 0 ? [] : [{ kind: 'leaderless', text: texts.join('; ') }];
    },
  };
}
