import { asMember } from '../../nodes/raft-cluster/types.ts';
import type { ClusterFamily, ClusterMonitor, Payload, Reporter, View } from '../cluster.ts';
import { sometimes } from '../declaration.ts';
import { memberNodes } from '../../observers/facts/members.ts';

const RACED = sometimes(
  'changes-raced',
  'A request for a membership change reaches a leader whose last change is not committed yet.',
  ['S0.3'],
);
const RIVALS = sometimes(
  'configurations-raced',
  'Two leaders, one of them already superseded, each have an uncommitted configuration of their own.',
  ['S0.3'],
);

/** Returns the family of coverage properties for concurrent membership changes. */
export function changeCoverage(): ClusterFamily {
  return { name: 'changes-seen', properties: [RACED, RIVALS], monitor: countRaces };
}

/** Counts membership changes that overlap with an uncommitted one. */
function countRaces(view: View, report: Reporter): ClusterMonitor {
  function hasOpenChange(node: number): boolean {
    const state = asMember(view.state(node));
    return state?.role.kind === 'leader' && state.configuration.index > state.commit;
  }

  function onInput(node: number, payload: Payload): void {
    const isChange =
      'wish' in payload
        ? payload.wish.verb !== 'transfer-leadership'
        : ['change', 'join', 'join-ask'].includes(payload.kind);
    if (isChange && hasOpenChange(node)) report.exercise(RACED.id);
  }

  return {
    // The requests that a controller forwards to the leader.
    deliversOf: ['operate-ask', 'join-ask'],
    onDeliver: (_from, to, payload) => onInput(to, payload),
    onRequest: (node, _id, body) => onInput(node, body),
    onNote(node, note) {
      if (
        note.kind !== 'configuration' ||
        note.committed ||
        asMember(view.state(node))?.role.kind !== 'leader'
      )
        return;
      if (memberNodes(view).some((other) => other !== node && hasOpenChange(other)))
        report.exercise(RIVALS.id);
    },
  };
}
