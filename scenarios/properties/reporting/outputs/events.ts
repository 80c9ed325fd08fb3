import { dequal } from 'dequal';
import type { ClusterEvent } from '../../../../core/controller/index.ts';
import { isLocated } from '../operators-view/fields.ts';
import { settledConfiguration } from '../../tracking/log-reading.ts';
import { firstFalse } from './output-record.ts';
import type { ControllerStep, OutputRecord } from './output-record.ts';

type Peer = NonNullable<ClusterEvent['peers']>[number];

/** For events-are-true, returns the name of a field that an event has wrong, or null. Other properties check when events occur. */
export function wrongFieldOfEvent(
  event: ClusterEvent,
  step: ControllerStep,
  record: OutputRecord,
): string | null {
  const { eventType, source, at, peers = [] } = event;
  const ids = (list: readonly { readonly id: number }[]): number[] =>
    list.map(({ id }) => id).sort((a, b) => a - b);
  const wrong = firstFalse({
    source: source === step.node,
    time: at === step.now,
    'list of peers':
      eventType !== 'leadership.gained' || dequal(ids(peers), ids(settledConfiguration(step.is).members)),
  });
  return peers.reduce((found, peer) => found ?? wrongFieldOfPeer(peer, event, step, record), wrong);
}

function wrongFieldOfPeer(
  peer: Peer,
  { eventType }: ClusterEvent,
  step: ControllerStep,
  record: OutputRecord,
): string | null {
  const { id, addr, version, apiAddresses, isPreferredLeader } = peer;
  const truth = record.settings[id];
  if (truth === undefined) return null;
  // A peer that has gone is described as it was last known.
  const last =
    eventType === 'peer.disconnected' ? step.was.view?.connected.find((each) => each.id === id) : undefined;
  const knowsAddress = id === step.node || (last === undefined ? isLocated(step.is, id) : last.addr !== '');
  const hasHeard = id === step.node || (step.is.status.peers[id]?.heardSentAt ?? -1) >= 0;
  const url = `https://${truth.address.slice(truth.address.indexOf(':') + 1)}/health-checks`;
  const hasApis = eventType.startsWith('peer.') && knowsAddress;
  return firstFalse({
    address: addr === (knowsAddress ? truth.address : ''),
    version: version === truth.version,
    'API address': dequal(apiAddresses, hasApis ? { 'health-checks': [{ url, version: 'v1' }] } : null),
    preference: isPreferredLeader === (last?.isPreferredLeader ?? (hasHeard && truth.preferredLeader)),
  });
}
