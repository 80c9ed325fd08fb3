import { duration, moment, formatTimes } from '../../sim/format/text/number-format.ts';
import type { Finding, Micros, NodeIndex } from '../../sim/index.ts';
import type { FindingContext, FindingWatcher } from '../facts/facts.ts';
import { clusterConfigurations } from '../facts/members.ts';
import type { ClusterRequest } from '../raft-cluster/system.ts';
import { asController, asMember } from '../raft-cluster/types.ts';

/** Tells which members stopped because their disks were full. */
export function watchFullDisks(facts: FindingContext): FindingWatcher {
  const stops = new Map<NodeIndex, number>();
  return {
    onStop(node, reason) {
      if (reason === 'disk full' && facts.view.isMember(node)) stops.set(node, (stops.get(node) ?? 0) + 1);
    },
    findings: () =>
      [...stops].map(([node, times]) => {
        const name = facts.name(node);
        const text = `${name} stopped ${formatTimes(times)}: its disk was full`;
        return facts.finding('disk-full', [node], text, `Free space on the disk of ${name}.`);
      }),
  };
}

/** Tells which controllers have logged that they had no leader. */
export function watchLeaderlessReports(facts: FindingContext): FindingWatcher {
  /** What each has logged: its most severe level, and the longest time without a leader. */
  const logged = new Map<NodeIndex, { readonly level: 'warning' | 'critical'; readonly longest: Micros }>();
  return {
    onNote(node, note) {
      const before = logged.get(node);
      if (note.kind === 'leaderless') {
        const level = before?.level === 'critical' ? before.level : note.level;
        logged.set(node, { level, longest: Math.max(before?.longest ?? 0, note.timeSinceLeader) });
      } else if (note.kind === 'leaderless-ended' && before !== undefined)
        logged.set(node, { ...before, longest: Math.max(before.longest, note.episode.length) });
    },
    findings() {
      const texts = (['critical', 'warning'] as const).flatMap((level) => {
        const those = [...logged].filter(([, each]) => each.level === level).sort(([a], [b]) => a - b);
        if (those.length === 0) return [];
        const longest = duration(Math.max(...those.map(([, each]) => each.longest)) / 1000);
        const word = level === 'critical' ? 'CRITICAL' : 'a warning';
        return [
          `${facts.names(those.map(([node]) => node))} logged ${word}: no leader for ${those.length > 1 ? 'up to ' : ''}${longest}`,
        ];
      });
      return texts.length === 0 ? [] : [facts.finding('leaderless', [...logged.keys()], texts.join('; '))];
    },
  };
}

/** Tells of clusters that know nothing of each other, each with data of its own. */
export function severalClusters(facts: FindingContext): readonly Finding[] {
  const { view } = facts;
  const clusters = [...clusterConfigurations(view)]
    .map(([cluster, { members }]) =>
      members
        .map(({ id }) => id)
        .filter((id) => asMember(view.state(id)) !== undefined)
        .filter((id) => (asController(view.state(id))?.cluster ?? 0) === cluster),
    )
    .filter(({ length }) => length > 0)
    .sort((a, b) => b.length - a.length);
  if (clusters.length < 2) return [];
  const those = clusters.map((members, i) => `${facts.names(members)} in ${i === 0 ? 'one' : 'another'}`);
  const text = `${clusters.length} clusters exist, each with its own data: ${those.join(', ')}`;
  const remedy = `Keep one of them. To keep the first, wipe and restart ${facts.names(clusters.slice(1).flat())}: a blank controller joins it.`;
  return [facts.finding('several-clusters', clusters.flat(), text, remedy)];
}

/**
 * Tells of controllers that an operator removed and did not stop: a removed learner is blank again, and joins the cluster that it
 * finds. One that was stopped meanwhile is being replaced.
 */
export function watchReturns(facts: FindingContext): FindingWatcher {
  const { view } = facts;
  let members: ReadonlySet<NodeIndex> = new Set();
  /** Index of the configuration with these members. */
  let index = 0;
  /** By node: when it was removed. */
  const removed = new Map<NodeIndex, Micros>();
  const found: Finding[] = [];
  /** Whether operators have last asked for the removal of this node. */
  const isUnwanted = (node: NodeIndex): boolean => {
    const requests = facts.generated.plan.requests.filter(({ at }) => at <= view.now);
    const last = requests
      .map(({ body }) => body as ClusterRequest)
      .findLast((body) => (body.kind === 'remove' || body.kind === 'join') && body.node === view.name(node));
    return last?.kind === 'remove';
  };
  return {
    onNote(_node, note) {
      if (note.kind !== 'configuration' || !note.committed || note.configuration.index <= index) return;
      const now = new Set(note.configuration.members.map(({ id }) => id));
      for (const node of members)
        if (view.isUp(node) && !now.has(node) && isUnwanted(node)) removed.set(node, view.now);
      for (const node of now) {
        const removedAt = removed.get(node);
        removed.delete(node);
        if (removedAt === undefined || !isUnwanted(node)) continue;
        const name = view.name(node);
        const text = `${name} was removed at ${moment(removedAt)}, and joined again by itself at ${moment(view.now)}`;
        const remedy = `Stop ${name} before its removal, to keep it out.`;
        found.push(facts.finding('unasked-return', [node], text, remedy));
      }
      members = now;
      index = note.configuration.index;
    },
    onStop(node) {
      removed.delete(node);
    },
    findings: () => found.slice(0, 1),
  };
}
