import { memberWithId } from '../../core/raft/index.ts';
import type { NodeIndex } from '../../sim/index.ts';
import type { FindingContext, FindingWatcher } from '../facts/facts.ts';
import { DIFFERENCES } from '../openziti/differences.ts';
import type { DifferenceId } from '../openziti/differences.ts';
import { addressIn } from '../raft-cluster/system.ts';
import { asMember } from '../raft-cluster/types.ts';

/**
 * Reports each difference from OpenZiti that a run of controllers has touched, because the run's result does not
 * carry over to OpenZiti there.
 */
export function watchDifferences({ view, generated }: FindingContext): FindingWatcher {
  const { options, controller } = generated;
  if (controller === undefined) return { findings: () => [] };
  const touched = new Set<DifferenceId>(options.voteGuard === 'known-leader' ? [] : ['vote-guard']);
  const leads = (node: NodeIndex): boolean => asMember(view.state(node))?.role.kind === 'leader';

  /** Whether a leader has waited for its disk until its followers have timed out. */
  function hasHungLeader(): boolean {
    for (let node = 0; node < view.nodeCount; node += 1) {
      const since = view.savingSince(node);
      if (since >= 0 && view.now - since >= options.heartbeatTimeout && leads(node)) return true;
    }
    return false;
  }

  /** Whether some running node has the node of this name in its configuration. */
  function isListed(name: string): boolean {
    for (let node = 0; node < view.nodeCount; node += 1) {
      const member = asMember(view.state(node));
      if (member?.durable.removed !== false) continue;
      if (member.configuration.members.some(({ id }) => view.name(id) === name)) return true;
    }
    return false;
  }

  return {
    onFault(fault, ended) {
      if (!ended && fault.kind === 'diskWipe' && isListed(fault.node)) touched.add('lost-disk');
    },
    onNote(_node, note) {
      if (note.kind === 'leadership-gained' && hasHungLeader()) touched.add('hung-disk');
      if (note.kind === 'cluster-event' && note.event.eventType === 'peer.not_member')
        touched.add('non-members');
    },
    onRequest(node, _id, body) {
      if (body.kind !== 'join') return;
      if (body.address !== addressIn(generated, body.node)) touched.add('join-address');
      const configuration = asMember(view.state(node))?.configuration;
      const member = configuration && memberWithId(configuration, body.node);
      if (member !== undefined && (member.suffrage === 'learner') !== (body.suffrage === 'learner'))
        touched.add('join-suffrage');
    },
    onRespond(node, _id, body) {
      if (body.kind === 'http-response' && body.status === 429 && leads(node)) touched.add('endpoint-lease');
    },
    findings: () =>
      [...touched].map((id) => {
        const { subject, openziti, lockstep } = DIFFERENCES[id];
        return { kind: `openziti-${id}`, subjects: [], text: `${subject}: ${openziti} ${lockstep}` };
      }),
  };
}
