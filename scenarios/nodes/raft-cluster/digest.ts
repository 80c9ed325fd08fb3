import type { LeaderView, Replicated } from '../../../core/controller/index.ts';
import type { Entry, Member, RemovedMember } from '../../../core/raft/index.ts';
import { isMembershipPayload, MEMBERSHIP_KINDS } from './membership-kinds.ts';
import type { MembershipPayload } from './membership-kinds.ts';
import type { ClusterTypes } from './types.ts';

/** A message, request or response of the cluster. */
type Payload = ClusterTypes['Message'] | ClusterTypes['Request'] | ClusterTypes['Response'];

/** The kinds of payload, in the order of {@link kindOf}. */
export const payloadKinds = [
  'vote',
  'vote-response',
  'append',
  'append-response',
  'snapshot',
  'timeout-now',
  'open-session',
  'command',
  'read',
  'change',
  'transfer',
  'session',
  'result',
  'answer',
  'changed',
  'transferred',
  'refused',
  'operation',
  'outcome',
  'heartbeat',
  'sync-request',
  'sync-response',
  'http',
  'http-response',
  'list-controllers',
  'controllers',
  'list-members',
  'members',
  ...MEMBERSHIP_KINDS,
  'balancer-refusal',
  'lie',
  'connect',
  'connected',
  'api-outage',
  'list-episodes',
  'episodes',
  'connection-refused',
  'forward',
  'forward-response',
] as const satisfies readonly Payload['kind'][];

const kindIndex: ReadonlyMap<string, number> = new Map(payloadKinds.map((kind, index) => [kind, index]));

const HEARTBEAT = payloadKinds.indexOf('heartbeat');

/**
 * Returns the index of the payload's kind in {@link payloadKinds}. The most frequent kinds are checked first,
 * for speed.
 */
export function kindOf(payload: Payload): number {
  if (payload.kind === 'heartbeat') return HEARTBEAT;
  if (payload.kind === 'append') return 2;
  if (payload.kind === 'append-response') return 3;
  return kindIndex.get(payload.kind) ?? payloadKinds.length;
}

/** Returns a 32-bit digest of a payload's content. */
export function digestOf(payload: Payload): number {
  const { kind } = payload;
  const hot = kind === 'append' || kind === 'append-response' || kind === 'heartbeat';
  if (!hot && isMembershipPayload(payload)) return digestOfMembership(payload);
  switch (payload.kind) {
    case 'heartbeat': {
      const digest = mix(mix(mix(mix(22, payload.sentAt), payload.echo), payload.latest), payload.held);
      const withPreference = payload.preferred ? mix(digest, 1) : digest;
      if (payload.view === null) return withPreference;
      return (payload.validFor ?? []).reduce(mix, mixView(withPreference, payload.view));
    }
    case 'append': {
      let digest = mix(mix(mix(2, payload.term), payload.prevIndex), payload.prevTerm);
      digest = mix(mix(mix(digest, payload.commit), payload.round), payload.sentAt);
      for (let i = 0; i < payload.entries.length; i++) {
        const entry = payload.entries[i];
        if (entry !== undefined) digest = mixEntry(digest, entry);
      }
      return digest;
    }
    case 'append-response': {
      const digest = mix(mix(mix(3, payload.term), payload.index), payload.round);
      return mix(mix(mix(digest, payload.sentAt), payload.success ? 1 : 0), payload.conflictIndex);
    }
    case 'vote': {
      const flags = (payload.preVote ? 1 : 0) + (payload.transfer ? 2 : 0);
      return mix(mix(mix(mix(1, payload.term), payload.lastIndex), payload.lastTerm), flags);
    }
    case 'vote-response': {
      const flags = (payload.preVote ? 1 : 0) + (payload.granted ? 2 : 0);
      return mix(mix(mix(4, payload.term), flags), payload.removedAt);
    }
    case 'snapshot':
      return mix(mix(mix(5, payload.term), payload.snapshot.index), payload.round);
    case 'timeout-now':
      return mix(6, payload.term);
    case 'command':
      return mixCommand(mix(mix(mix(7, payload.tag), payload.session), payload.sequence), payload.command);
    case 'read':
      return mix(mix(8, payload.tag), payload.query.key);
    case 'change':
      return mix(mix(9, payload.tag), payload.change.id);
    case 'transfer':
      return mix(mix(10, payload.tag), payload.target ?? -1);
    case 'open-session':
      return mix(mix(11, payload.tag), payload.client ?? -1);
    case 'session':
      return mix(mix(12, payload.tag), payload.session);
    case 'result':
      return mix(mix(13, payload.tag), payload.index);
    case 'answer':
      return mix(mix(mix(14, payload.tag), payload.index), payload.answer ?? -1);
    case 'changed':
      return mix(mix(15, payload.tag), payload.index);
    case 'transferred':
      return mix(16, payload.tag);
    case 'refused':
      return mix(mixValue(mix(17, payload.tag), payload.reason), payload.leader ?? -1);
    case 'sync-request': {
      let digest = mix(23, payload.periodic ? 1 : 0);
      for (const node of payload.nodes) digest = mix(digest, node);
      for (const age of payload.ages) digest = mix(digest, age);
      return digest;
    }
    case 'sync-response':
      return mixView(mix(24, payload.sentAt), payload.view);
    case 'forward':
      return mix(mix(38, payload.cluster), digestOf(payload.request));
    case 'forward-response':
      return mix(37, digestOf(payload.response));
    case 'http':
      return mixValue(mixValue(mix(25, payload.tag), payload.method), payload.target);
    case 'http-response':
      return mix(mix(26, payload.tag), payload.status);
    case 'connect':
      return mix(34, payload.tag);
    case 'connected':
      return mix(35, payload.tag);
    case 'connection-refused':
      return mix(36, payload.tag);
    case 'list-controllers':
      return mix(27, payload.tag);
    case 'controllers': {
      let digest = mix(28, payload.tag);
      for (const listed of payload.controllers) digest = mix(digest, listed.id * 2 + (listed.online ? 1 : 0));
      return digest;
    }
    case 'list-episodes':
    case 'episodes':
      return mixValue(40, payload);
    case 'list-members':
      return mix(32, payload.tag);
    case 'members':
      return mixValue(mix(33, payload.tag), payload.members);
    case 'balancer-refusal':
      return mixValue(mix(30, payload.tag), payload.reason);
    case 'api-outage':
      return mixValue(34, payload);
    case 'lie':
      return mixValue(32, payload);
    case 'operation':
      if (payload.op === 'verb') return mixValue(30, payload);
      return payload.op === 'change' || payload.op === 'transfer'
        ? mixValue(18, payload.op)
        : mix(mix(19, payload.key), payload.op === 'get' ? -1 : payload.value);
    case 'outcome':
      return mix(
        mixValue(20, payload.status),
        payload.status === 'written' || payload.status === 'read' ? payload.index : -1,
      );
  }
}

/** Returns a digest that assumes nothing about a payload's fields, for those of another version. */
export function digestOfAnyVersion(payload: Payload): number {
  return mixValue(39, payload);
}

/**
 * Returns the digest of a membership payload. Gossip is frequent, and has a fast path; all other kinds are
 * rare.
 */
function digestOfMembership(payload: MembershipPayload): number {
  const { kind } = payload;
  if (kind !== 'gossip-ping' && kind !== 'gossip-ack' && kind !== 'gossip-ping-request') {
    return mixValue(29, payload);
  }
  const about = payload.kind === 'gossip-ping-request' ? payload.target : (payload.relay?.sequence ?? -1);
  let digest = mix(mix(mix(31, kind.length), payload.sequence), about);
  for (const update of payload.rumours) {
    digest = mixValue(mix(mix(digest, update.node), update.refutation), update.standing);
    digest = mix(mix(digest, update.incarnation), update.cluster);
  }
  return digest;
}

function mixView(digest: number, view: LeaderView): number {
  let mixed = mix(digest, view.term);
  for (let i = 0; i < view.online.length; i++) {
    const online = view.online[i];
    mixed = mix(mixed, online === undefined ? 2 : online ? 1 : 0);
  }
  return mixed;
}

function mixEntry(digest: number, entry: Entry<Replicated>): number {
  switch (entry.kind) {
    case 'noop':
      return mix(mix(digest, 1), entry.term);
    case 'command':
      return mixCommand(mix(mix(mix(digest, entry.term), entry.session), entry.sequence), entry.command);
    case 'open-session':
      return mix(mix(digest, 3), entry.term);
    case 'configuration':
      return mixMembers(mix(mix(digest, 4), entry.term), entry.members, entry.removed);
  }
}

function mixCommand(digest: number, command: Replicated['Command']): number {
  if (command.kind === 'bound') return mixValue(digest, command);
  if (command.kind !== 'status') return mix(mix(digest, command.key), command.value);
  return mix(mix(mix(digest, command.node), command.online ? 1 : 0), command.evidenceAge);
}

function mixMembers(digest: number, members: readonly Member[], removed: readonly RemovedMember[]): number {
  let mixed = digest;
  for (const member of members) mixed = mixValue(mix(mixed, member.id), member.suffrage);
  for (const member of removed) mixed = mix(mix(mixed, member.id), member.incarnation);
  return mixed;
}

/**
 * Mixes one integer into a 32-bit digest, so that different values give different digests. It uses a single
 * FNV multiplication, because each delivery needs half a dozen in sequence. The world's hash does the
 * avalanche.
 */
function mix(digest: number, value: number): number {
  return Math.imul(digest ^ (value | 0), 0x01000193);
}

/**
 * Mixes any plain value into a digest, with object keys in sorted order. It is for rare messages; frequent
 * ones have faster digests. Advice is left out, so that its wording does not change the hash of a run.
 */
function mixValue(digest: number, value: unknown): number {
  switch (typeof value) {
    case 'number':
      return mix(mix(digest, value | 0), Math.floor(value / 2 ** 32) | 0);
    case 'boolean':
      return mix(digest, value ? 1 : 2);
    case 'string': {
      let mixed = mix(digest, value.length);
      for (let i = 0; i < value.length; i++) mixed = mix(mixed, value.charCodeAt(i));
      return mixed;
    }
    case 'object': {
      if (value === null) return mix(digest, 3);
      let mixed = mix(digest, 4);
      if (Array.isArray(value)) {
        for (const item of value as readonly unknown[]) mixed = mixValue(mixed, item);
        return mix(mixed, value.length);
      }
      for (const key of Object.keys(value).sort())
        if (key !== 'message' && key !== 'remedy')
          mixed = mixValue(mixValue(mixed, key), Reflect.get(value, key));
      return mixed;
    }
    case 'undefined':
    case 'bigint':
    case 'symbol':
    case 'function':
      return mix(digest, 5);
  }
}

/** The approximate encoded size of the header of a message, request or response, in bytes. */
const ENVELOPE_BYTES = 64;
const ENTRY_BYTES = 40;
const VALUE_BYTES = 12;

/** Returns the size of a payload in bytes with a compact encoding, for links with limited bandwidth. */
export function sizeOf(payload: Payload): number {
  if (payload.kind === 'append') return ENVELOPE_BYTES + payload.entries.length * ENTRY_BYTES;
  if (payload.kind !== 'snapshot') return ENVELOPE_BYTES;
  const { machine, sessions, configuration } = payload.snapshot;
  const parts = sessions.length + configuration.members.length;
  return ENVELOPE_BYTES + parts * ENTRY_BYTES + machine.store.length * VALUE_BYTES;
}
