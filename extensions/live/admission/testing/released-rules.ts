import { compareGenerations } from '../../recovery/generation.ts';
import type { Verdict } from '../admit.ts';
import type { Greeting } from '../greeting.ts';

/** The rules of release 0.3.0, whose faults the search must find. */
export function releasedRules(own: Greeting, peer: Greeting): Verdict {
  const order = compareGenerations(peer.generation, own.generation);
  if (order < 0) return { kind: 'refuse', reason: 'replaced-peer' };
  if (order > 0 && peer.generation !== null)
    return own.isBlank ? { kind: 'follow' } : { kind: 'halt', reason: 'replaced', by: peer.generation };
  if (!own.cluster || !peer.cluster) return { kind: 'admit' };
  const { isInitialMember, id, incarnation, knowsReceiverAs } = own.cluster;
  const listed = peer.cluster.knowsReceiverAs;
  const hasBootstrappedAgain =
    isInitialMember && id !== peer.cluster.id && listed.length > 0 && !listed.includes(incarnation);
  return hasBootstrappedAgain && knowsReceiverAs.length === 0
    ? { kind: 'halt', reason: 'second-cluster' }
    : { kind: 'admit' };
}
