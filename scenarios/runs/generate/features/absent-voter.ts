import { PEER, SECOND } from '../../../../sim/index.ts';
import type { Micros, Stream } from '../../../../sim/index.ts';
import type { OperatorAction } from '../../../nodes/raft-cluster/operator-action.ts';
import { roundTrip } from '../trials/disturbances.ts';
import { drawMultiple } from '../random-values.ts';
import type { Opening } from './feature.ts';

/** The time within which the first election has usually begun. */
const FIRST_ELECTION: Micros = 7 * SECOND;

/** The length of the absence. A request can take an election timeout to fail, and the deadlines of the statuses follow. */
const ABSENCE: Micros = 14 * SECOND;

/**
 * A voter goes away during the first election, so it lacks the leader's entries. Before the leader has noticed, the
 * operator makes a request that needs this voter, and that must therefore fail. This is an opening, because only a leader
 * that nothing else disturbs shows whether it makes up for what it has put off meanwhile.
 */
export const ABSENT_VOTER: Opening = {
  length: FIRST_ELECTION + ABSENCE,
  actions(context, stream) {
    const after = { state: 'vote-request', within: FIRST_ELECTION };
    const kind = stream.pick(['crash', 'isolate', 'pause'] as const);
    // The election takes one more round trip.
    const delay = drawMultiple(stream, roundTrip(context), 1, 3);
    return [
      { at: 0, after, fault: { kind, node: PEER, for: ABSENCE } },
      { at: 0, after: { ...after, delay }, operator: requestAboutPeer(stream) },
    ];
  },
};

function requestAboutPeer(stream: Stream): OperatorAction {
  const via = stream.pick(['@leader', '@leader', '@follower']);
  return stream.chance(0.8) ? { kind: 'transfer', to: PEER, via } : { kind: 'join', node: PEER, via };
}
