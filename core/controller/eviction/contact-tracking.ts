import type { Micros, NodeId } from '../../process/process.ts';
import { diskOf } from '../joining/incarnation.ts';
import type { ControllerMessage } from '../message.ts';
import type { LastContact } from './last-contact.ts';
import { CONTACT_RESOLUTION } from './last-contact.ts';

interface MemberIdentity {
  readonly id: NodeId;
  readonly incarnation: number;
}

/**
 * Updates a leader's last-contact records for a received message. A node whose disk was wiped returns as another
 * incarnation and does not count as the missing member. Incarnations are unordered, so a delayed message from the old
 * disk is indistinguishable from one from a newer disk. A message therefore counts for the disk that it identifies,
 * or else for the disk identified last, initially the member's.
 */
export function recordContact(
  lastContacts: readonly (LastContact | undefined)[],
  from: NodeId,
  message: ControllerMessage,
  member: number,
  now: Micros,
): readonly (LastContact | undefined)[] {
  const senderDisk = senderDiskOf(message, from);
  const known = lastContacts[from];
  if (
    known !== undefined &&
    (senderDisk < 0 || senderDisk === known.disk) &&
    now - known.at < CONTACT_RESOLUTION
  ) {
    return lastContacts;
  }
  const next = lastContacts.slice();
  while (next.length <= from) next.push(undefined);
  next[from] = updateLastContact(known, senderDisk, diskOf(member), now);
  return next;
}

function updateLastContact(
  known: LastContact | undefined,
  senderDisk: number,
  membersDisk: number,
  now: Micros,
): LastContact {
  if (known === undefined) return makeLastContact(senderDisk >= 0 ? senderDisk : membersDisk, now, -1, -1);
  const { disk, at, formerDisk, formerAt } = known;
  if (senderDisk < 0 || senderDisk === disk) return makeLastContact(disk, now, formerDisk, formerAt);
  // When a node has had three disks, the record of the member's disk is kept.
  const keepsFormer = formerDisk === membersDisk && formerDisk !== senderDisk;
  return keepsFormer
    ? makeLastContact(senderDisk, now, formerDisk, formerAt)
    : makeLastContact(senderDisk, now, disk, at);
}

function makeLastContact(disk: number, at: Micros, formerDisk: number, formerAt: Micros): LastContact {
  return { disk, at, formerDisk, formerAt };
}

/** Records a contact now for each new member, which could not have sent anything as a member before. */
export function recordNewMembers(
  lastContacts: readonly (LastContact | undefined)[],
  before: readonly MemberIdentity[],
  after: readonly MemberIdentity[],
  now: Micros,
): readonly (LastContact | undefined)[] {
  let next: (LastContact | undefined)[] | null = null;
  for (const { id, incarnation } of after) {
    if (before.some((each) => each.id === id && each.incarnation === incarnation)) continue;
    next ??= lastContacts.slice();
    while (next.length <= id) next.push(undefined);
    next[id] = makeLastContact(diskOf(incarnation), now, -1, -1);
  }
  return next ?? lastContacts;
}

/**
 * Returns the local time of the last message from the member with this incarnation, or -1 if there was none.
 * Messages that the same node sent with another disk do not count.
 */
export function lastContactTime(lastContact: LastContact | undefined, incarnation: number): Micros {
  if (lastContact === undefined) return -1;
  const disk = diskOf(incarnation);
  if (lastContact.disk === disk) return lastContact.at;
  return lastContact.formerDisk === disk ? lastContact.formerAt : -1;
}

/**
 * Returns the incarnation of the sender's disk that a message identifies, or -1 if it identifies none. If the
 * message carries a member incarnation, the disk's is derived from that.
 */
function senderDiskOf(message: ControllerMessage, from: NodeId): number {
  switch (message.kind) {
    case 'heartbeat':
    case 'append-response':
    case 'vote':
    case 'vote-response':
      return diskOf(message.incarnation);
    case 'founding-accepted':
    case 'founding-chosen-ack':
    case 'founding-promise':
    case 'hello':
    case 'hello-answer':
      return message.incarnation;
    case 'join-ask':
    case 'join-finding':
    case 'join-not-bound':
    case 'join-not-reserved':
      return message.disk;
    case 'join-bound':
    case 'join-reserved':
      return diskOf(message.ticket);
    case 'gossip-ping':
    case 'gossip-ack':
    case 'gossip-ping-request':
      return message.rumours.find(({ node }) => node === from)?.incarnation ?? -1;
    case 'append':
    case 'forward':
    case 'forward-response':
    case 'founding-accept':
    case 'founding-chosen':
    case 'founding-outbid':
    case 'founding-prepare':
    case 'join-bind':
    case 'join-check':
    case 'join-done':
    case 'join-redirect':
    case 'join-refused':
    case 'join-release':
    case 'join-removed':
    case 'join-reserve':
    case 'join-standing':
    case 'lookup-answer':
    case 'lookup':
    case 'operate-ask':
    case 'operate-done':
    case 'operate-redirect':
    case 'operate-refused':
    case 'register':
    case 'snapshot':
    case 'sync-request':
    case 'sync-response':
    case 'timeout-now':
      return -1;
  }
}
