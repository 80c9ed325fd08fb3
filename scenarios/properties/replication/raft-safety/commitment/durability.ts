// Properties: durable-quorum, message-term, durable-before-send.
import { isMembershipPayload } from '../../../../nodes/raft-cluster/membership-kinds.ts';
import type { Image, Member, MemberState, Payload } from '../../../cluster.ts';
import {
  configurationsIn,
  describeMembers,
  hasEntry,
  lastIndexOf,
  majorityOf,
  termOf,
} from '../../../tracking/log-reading.ts';
import type { VoteLedger } from '../elections/vote-ledger.ts';
import type { CommittedLog } from './committed-log.ts';
import type { Voting } from '../elections/voting.ts';
import type { SafetyContext } from '../safety-context.ts';

/** The number of lost disks per node whose contents are remembered. */
const MAX_LOST_DISKS = 4;

/** Checks that committed entries, and the state that a message reports, are on the required disks. */
export class Durability {
  private readonly safety: SafetyContext;
  private readonly committed: CommittedLog;
  private readonly votes: VoteLedger;
  private readonly voting: Voting;
  /** By node: the contents of the disks that it has lost, oldest first. */
  private readonly lostDisks: Image[][] = [];

  constructor(safety: SafetyContext, committed: CommittedLog, votes: VoteLedger, voting: Voting) {
    this.safety = safety;
    this.committed = committed;
    this.votes = votes;
    this.voting = voting;
  }

  /** Remembers the contents of a disk that a node has lost. */
  onDiskLost(node: number, image: Image): void {
    if (lastIndexOf(image.log) === 0) return;
    const lost = (this.lostDisks[node] ??= []);
    lost.push(image);
    if (lost.length > MAX_LOST_DISKS) lost.shift();
  }

  /**
   * Checks that a majority of the voters has a leader's newly committed entry on disk, or had it when the
   * disk was lost. A step that commits and then appends a configuration has counted by the previous
   * configuration.
   */
  checkCommit(node: number, was: MemberState | undefined, now: MemberState): void {
    const { commit, configuration } = now;
    const term = termOf(now.durable.log, commit);
    const { members } = configuration;
    this.safety.exercised['durable-quorum'].add();
    const holders = this.countHolders(members, commit, term);
    const needed = majorityOf(members);
    if (holders >= needed) return;
    if (was !== undefined && was.configuration.index < configuration.index && configuration.index > commit) {
      const before = was.configuration.members;
      if (this.countHolders(before, commit, term) >= majorityOf(before)) return;
    }
    this.safety.violate(
      'durable-quorum',
      node,
      `${this.safety.name(node)} commits up to ${commit} (term ${term}), which is on too few disks of {${describeMembers(members, this.safety)}}.`,
      `at least ${needed} voters that hold it`,
      `${holders} voters that hold it`,
    );
  }

  /**
   * Returns the lowest index that a leader must have committed to take the snapshot in its image, or null if the disks
   * do not allow that commit. It needs an entry of the leader's own term that a majority has.
   */
  commitBehindSnapshot(node: number, image: Image): number | null {
    const { log, snapshot, term, vote } = image;
    let index = snapshot.index;
    while (index < lastIndexOf(log) && termOf(log, index) < term) index += 1;
    if (vote !== node || termOf(log, index) !== term) return null;
    // The step may have appended a configuration after its commit.
    const configurations = configurationsIn(image);
    const hasMajority = configurations
      .slice(configurations.some((each) => each.index > index) ? -2 : -1)
      .some(({ members }) => this.countHolders(members, index, term) >= majorityOf(members));
    return hasMajority ? index : null;
  }

  private countHolders(members: readonly Member[], index: number, term: number): number {
    let holders = 0;
    for (let i = 0; i < members.length; i += 1) {
      const member = members[i];
      if (member === undefined || member.suffrage !== 'voter') continue;
      const image = this.imageOf(member);
      if (image !== undefined && hasEntry(image, index, term)) holders += 1;
    }
    return holders;
  }

  /**
   * Checks that every quorum that can still form includes a member that has all committed entries. Members
   * that have lost their disks or know of their removal belong to no quorum.
   */
  checkStillDurable(node: number): void {
    const { configuration } = this.committed;
    if (configuration === undefined) return;
    const { last, lastTerm } = this.committed;
    const { members } = configuration;
    this.safety.exercised['durable-quorum'].add();
    let lacking = 0;
    for (let i = 0; i < members.length; i += 1) {
      const member = members[i];
      if (member === undefined || member.suffrage !== 'voter') continue;
      const image: Image | undefined = this.safety.images[member.id];
      if (image === undefined || image.incarnation !== member.incarnation || image.removed) continue;
      if (!hasEntry(image, last, lastTerm)) lacking += 1;
    }
    const limit = majorityOf(members) - 1;
    if (lacking <= limit) return;
    this.safety.violate(
      'durable-quorum',
      node,
      `The entries committed up to ${last} (term ${lastTerm}) are on too few disks of {${describeMembers(members, this.safety)}}.`,
      `at most ${limit} voters without it`,
      `${lacking} voters without it`,
    );
  }

  /** Checks that the state that a member's outgoing message reports is durable. */
  onSend(node: number, to: number, payload: Payload): void {
    const isReplication = payload.kind === 'append' || payload.kind === 'append-response';
    if (!isReplication && isMembershipPayload(payload)) return;
    switch (payload.kind) {
      case 'append':
      case 'snapshot':
      case 'timeout-now':
        this.checkTerm(node, payload.term, payload.kind);
        return;
      case 'append-response':
        this.checkTerm(node, payload.term, payload.kind);
        if (payload.success) this.checkAcknowledgement(node, to, payload.index, payload.term);
        return;
      case 'vote':
        this.voting.onRequestSent(node, to, payload);
        if (payload.preVote) return;
        this.checkTerm(node, payload.term, payload.kind);
        this.checkOwnVote(node, payload.term);
        return;
      case 'vote-response':
        this.voting.onResponseSent(node, to, payload);
        if (payload.preVote && payload.granted) return;
        this.checkTerm(node, payload.term, payload.kind);
        if (payload.granted) this.votes.onVoteSent(node, to, payload.term);
        return;
      case 'heartbeat':
      case 'sync-request':
      case 'sync-response':
      case 'forward':
      case 'forward-response':
      case 'connect':
      case 'connected':
      case 'http':
      case 'http-response':
      case 'list-controllers':
      case 'controllers':
      case 'list-members':
      case 'members':
      case 'list-episodes':
      case 'episodes':
      case 'lie':
      case 'api-outage':
      case 'open-session':
      case 'command':
      case 'read':
      case 'change':
      case 'transfer':
      case 'session':
      case 'result':
      case 'answer':
      case 'changed':
      case 'transferred':
      case 'refused':
      case 'operation':
      case 'outcome':
      case 'balancer-refusal':
      case 'connection-refused':
        return;
    }
  }

  private checkTerm(node: number, term: number, kind: string): void {
    this.safety.exercised['message-term'].add();
    const image = this.safety.images[node];
    if (image !== undefined && term <= image.term) return;
    this.safety.violate(
      'message-term',
      node,
      `${this.safety.name(node)} sends a message (${kind}) with a term that is not yet on its disk.`,
      image === undefined ? 'nothing from a blank disk' : `a term of at most ${image.term}`,
      `term ${term}`,
    );
  }

  private checkOwnVote(node: number, term: number): void {
    this.safety.exercised['durable-before-send'].add();
    const image = this.safety.images[node];
    if (image !== undefined && image.term === term && image.vote === node) return;
    this.safety.violate(
      'durable-before-send',
      node,
      `${this.safety.name(node)} requests votes in term ${term} before its vote for itself is durable.`,
      `term ${term} and its own vote on disk`,
      image === undefined ? 'a blank disk' : `term ${image.term} and vote ${image.vote} on disk`,
    );
  }

  private checkAcknowledgement(node: number, to: number, index: number, term: number): void {
    this.safety.exercised['durable-before-send'].add();
    const image = this.safety.images[node];
    if (image !== undefined && lastIndexOf(image.log) >= index && image.term >= term) return;
    this.safety.violate(
      'durable-before-send',
      node,
      `${this.safety.name(node)} acknowledges entries up to ${index} to ${this.safety.name(to)} before they are durable.`,
      `a log on disk up to ${index}, in term ${term}`,
      image === undefined ? 'a blank disk' : `a log up to ${lastIndexOf(image.log)}, in term ${image.term}`,
      to,
    );
  }

  /** Returns the disk image of this incarnation of a member, even if the disk has since been lost. */
  private imageOf(member: Member): Image | undefined {
    const image = this.safety.images[member.id];
    if (image?.incarnation === member.incarnation) return image;
    return this.lostDisks[member.id]?.find((lost) => lost.incarnation === member.incarnation);
  }
}
