import { moment, formatTimes } from '../../../sim/format/text/number-format.ts';
import type { Finding, Micros, NodeIndex } from '../../../sim/index.ts';
import type { FindingContext, FindingWatcher } from '../facts/facts.ts';
import { clusterConfigurations } from '../facts/members.ts';
import type { ClusterRequest } from '../../nodes/raft-cluster/system.ts';
import { asController, asMember } from '../../nodes/raft-cluster/types.ts';

/** Reports the members that stopped because their disks were full. */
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
        return { kind: 'disk-full', text, remedy: `Free space on the disk of ${name}.` };
      }),
  };
}

/** Reports separate clusters that do not know of each other, each with its own data. */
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
  const group = clusters.map((members, i) => `${facts.names(members)} in ${i === 0 ? 'one' : 'another'}`);
  const text = `${clusters.length} clusters exist, each with its own data: ${group.join(', ')}`;
  const hint = `Keep one of them. To keep the first, wipe and restart ${facts.names(clusters.slice(1).flat())}: a blank controller joins it.`;
  return [{ kind: 'several-clusters', text, remedy: hint }];
}

/**
 * Reports controllers that rejoined after an operator removed them without stopping them. A removed learner
 * becomes blank, and joins any cluster that it finds. One that was stopped in between is being replaced, and
 * is not reported.
 */
export function watchReturns(facts: FindingContext): FindingWatcher {
  const { view } = facts;
  let members: ReadonlySet<NodeIndex> = new Set();
  /** The log index of the configuration with these members. */
  let index = 0;
  /** The time of each node's removal. */
  const removed = new Map<NodeIndex, Micros>();
  const found: Finding[] = [];
  /** Whether the operators' latest request for this node was its removal. */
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
        const hint = `Stop ${name} before its removal, to keep it out.`;
        found.push({ kind: 'unasked-return', text, remedy: hint });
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
