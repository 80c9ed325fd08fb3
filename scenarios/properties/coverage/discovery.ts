import type { ClusterFamily, ClusterMonitor, Reporter, View } from '../cluster.ts';
import { sometimes } from '../declaration.ts';

const CONTESTED = sometimes(
  'founding-contested',
  'Two nodes propose to bootstrap a cluster before one exists.',
  ['S0.5'],
);
const RIVAL = sometimes('rival-cluster-met', 'A member meets a node of another cluster.', ['S0.5']);
const REFUTED = sometimes(
  'suspicion-refuted',
  'A node that another considers suspect or dead refutes this.',
  ['S0.1'],
);
const EVICTED = sometimes('member-evicted', 'A leader removes a member that has been silent for too long.', [
  'S0.4',
]);
const WARNED = sometimes(
  'leaderless-warning-over',
  'A controller that has warned of having no leader finds one without a restart.',
  ['S4.5'],
);
const PREFERRED = sometimes(
  'handed-to-preferred',
  'A leader transfers leadership to a preferred controller.',
  ['S0.8'],
);

/** Returns the family of coverage properties for how controllers find and lose each other. */
export function discoveryCoverage(): ClusterFamily {
  return {
    name: 'gathering-seen',
    properties: [CONTESTED, RIVAL, REFUTED, EVICTED, WARNED, PREFERRED],
    monitor: countRareEvents,
  };
}

function countRareEvents(_view: View, report: Reporter): ClusterMonitor {
  /** The node that last proposed a bootstrap, or -1. */
  let proposer = -1;
  let isBootstrapped = false;
  /** By observer and node: whether the observer lists the node as suspect or dead. */
  const suspected: boolean[][] = [];
  return {
    sendsOf: ['founding-prepare'],
    onSend(from) {
      if (!isBootstrapped && proposer >= 0 && from !== proposer) report.exercise(CONTESTED.id);
      proposer = from;
    },
    onNote(node, note) {
      const { kind } = note;
      if (kind === 'founding-chosen') isBootstrapped = true;
      else if (kind === 'rival-cluster') report.exercise(RIVAL.id);
      else if (kind === 'evicted') report.exercise(EVICTED.id);
      else if (kind === 'preferred-handover') report.exercise(PREFERRED.id);
      else if (kind === 'leaderless-ended' && note.episode.level !== 'none') report.exercise(WARNED.id);
      else if (kind === 'gossip') {
        const held = (suspected[node] ??= []);
        if (held[note.node] === true && note.standing === 'alive') report.exercise(REFUTED.id);
        held[note.node] = note.standing === 'suspect' || note.standing === 'dead';
      }
    },
    onStop: (node) => void (suspected[node] = []),
  };
}
