import { hasMember, termAt } from '../../../core/raft/index.ts';
import type { Durable, MachineTypes, RaftState } from '../../../core/raft/index.ts';
import type { NodeIndex } from '../../../sim/index.ts';
import { Landmarks } from '../health/landmarks.ts';
import { nodeNumber } from '../identity/node-number.ts';
import type { AddressBook } from '../peers/address-book.ts';
import { electionTime } from '../process/election-time.ts';
import type { Generation } from '../recovery/generation.ts';
import type { Knowledge } from '../storage/knowledge.ts';
import type { KnowledgeSource } from '../storage/state-saves.ts';
import { Acknowledgements } from './acknowledgements.ts';
import { admit } from './admit.ts';
import type { Verdict } from './admit.ts';
import { clusterIds, clusterText } from './cluster-identity.ts';
import type { Membership } from './cluster-identity.ts';
import { greetingFor } from './greeting.ts';
import type { Greeting, StoredStanding } from './greeting.ts';
import { Inquiry } from './inquiry.ts';
import type { Listing } from './listing.ts';
import { refusalText } from './refusal-text.ts';
import { checkNoSecondCluster, markSecondCluster, secondClusterText } from './second-cluster.ts';
import type { FounderFolder } from './second-cluster.ts';

/** How long a blank node keeps to a cluster from which it no longer hears, in milliseconds. It covers a reconnection. */
const JOINING_MS = 6_000;

/** The process that admission halts. */
interface Haltable {
  readonly isIdle: boolean;
  halt(reason: string): void;
}

/** The open data directory, as far as admission uses it. */
interface AdmissionFolder extends StoredStanding {
  readonly path: string;
  readonly addresses: AddressBook;
  readonly knowledge: Knowledge;
  remember(source: KnowledgeSource): void;
  adopt(generation: Generation | null): void;
  onReplaced(successor: Generation, process: Haltable): void;
  onLostEntries(process: Haltable): void;
}

/** The controller or member for which an {@link Admission} decides. */
export interface AdmittingNode extends Pick<FounderFolder, 'howToJoin'> {
  /** Returns the instruction to recover it in place of the clusters with these ids. */
  readonly howToRecover: (ids: string) => string;
  /** Returns its open data directory, or null before it has started. */
  folder(): AdmissionFolder | null;
  /** Returns its current membership, or undefined before it has started. */
  membership(): Membership | undefined;
  process(): Haltable;
  /** Sends its greeting to all peers again, and has each of theirs reviewed. */
  greetAgain(): void;
  /** Closes all connections to peers, and drops whatever it has begun to fetch from them. */
  disconnect(): void;
  /** Whether it joins only a cluster that has reserved it, so that it can listen to several. Default: false. */
  readonly joinsByReservation?: boolean;
  /** Reports a peer to a node that is a member of no cluster, and whether the peer's cluster has ever had its name. */
  onBlankContact?(peer: NodeIndex, knowsMember: boolean): void;
  log(level: 'INFO' | 'WARNING', line: string): void;
}

/** Greets the peers of a running node, and carries out what {@link admit} decides about theirs. */
export class Admission {
  /** Why a recovered node does not serve, or null. */
  refusal: string | null = null;
  /** Resolves when the marker of a second cluster or of a refusal, if there is one, has been written. */
  marked: Promise<void> = Promise.resolve();
  readonly landmarks = new Landmarks(() => (this.last ? this.acknowledgements.passedByAll(this.last) : 0));
  private readonly node: AdmittingNode;
  private readonly acknowledgements = new Acknowledgements();
  /** The Raft state of the last call of `onState`. */
  private last: RaftState<MachineTypes> | undefined;
  private joining: { readonly greeting: Greeting; readonly heardAt: number } | null = null;
  /** When this node, while blank, has last refused a member of a cluster. */
  private refusedAt = -Infinity;
  /** The members that this node, while blank, has found at the addresses in its settings, with their clusters and states. */
  private readonly listed = new Set<string>();
  /** The warnings that have been logged, so that none repeats. */
  private readonly warnings = new Set<string>();
  /** It is null unless the node is recovered, and has not led since. */
  private inquiry: Inquiry | null = null;
  private hasLoggedCluster = false;
  private hasHalted = false;

  constructor(node: AdmittingNode) {
    this.node = node;
  }

  /**
   * Reads what a node's data directory says, before the node starts. `stored` is undefined for an empty one.
   *
   * @throws {StartError} if this incarnation has been stopped for its second cluster
   */
  async open(folder: AdmissionFolder, stored: Durable<MachineTypes> | undefined): Promise<void> {
    const { path, generation, knowledge } = folder;
    checkNoSecondCluster({ path, howToJoin: this.node.howToJoin }, stored?.incarnation);
    this.acknowledgements.merge(knowledge.acknowledged ?? []);
    this.landmarks.reset(knowledge.landmarks ?? []);
    folder.remember((isComplete) => this.knowledge(isComplete));
    if (stored === undefined || generation === null) return;
    this.inquiry = await Inquiry.in(path, generation, stored);
    this.reportInquiry();
  }

  /** Call it when the node begins to dial. If it is recovered, this returns the stored addresses of the old members. */
  beginInquiry(): readonly string[] {
    this.inquiry?.begin();
    const known = this.inquiry === null ? [] : (this.node.folder()?.addresses.all() ?? []);
    return known.map(({ address }) => address);
  }

  /** Returns whether the node's election timer may fire. */
  mayLead(): boolean {
    const mayServe = this.inquiry?.mayServe() ?? true;
    this.reportInquiry();
    return mayServe;
  }

  /** Call it with each durable state. It runs for every batch of steps, so it returns early if it can. */
  onState(raft: RaftState<MachineTypes>): void {
    const { last } = this;
    this.last = raft;
    this.landmarks.observe(raft);
    if (last?.leader === raft.leader && last.configuration === raft.configuration) return;
    if (this.inquiry !== null && raft.leader >= 0) {
      if (this.haltIfOvertaken(raft)) return;
      this.inquiry = null;
      // The generation in a greeting never changes on a connection.
      this.node.disconnect();
    }
    // A leader forgets its followers' progress when it steps down.
    if (last !== undefined) this.acknowledgements.observe(last);
    if (!this.hasLoggedCluster && raft.configuration.members.length > 0) {
      this.hasLoggedCluster = true;
      this.node.log('INFO', `the id of this cluster is ${clusterText(this.clusterIds())}`);
    }
    this.node.greetAgain();
  }

  /** Returns the id of this node's cluster, or several numbers of which one is that id. */
  clusterIds(): readonly number[] {
    const membership = this.node.membership();
    return membership === undefined ? [] : clusterIds(membership.raft.configuration, membership);
  }

  /** Returns whether this node's latest configuration has this incarnation of a peer. */
  isMember(peer: NodeIndex, incarnation: number): boolean {
    const raft = this.node.membership()?.raft;
    return raft !== undefined && hasMember(raft.configuration, peer, incarnation);
  }

  /** Returns this node's greeting for a peer, or null before it has started. */
  greetingFor(peer: NodeIndex): Greeting | null {
    const [folder, membership] = [this.node.folder(), this.node.membership()];
    if (folder === null || membership === undefined) return null;
    this.acknowledgements.observe(membership.raft);
    const acknowledged = this.acknowledgements.of(membership.raft.configuration);
    return greetingFor(peer, membership, folder, acknowledged, this.inquiry !== null);
  }

  /** Decides about the peer with this name, and acts on the verdict. Returns the verdict's kind. */
  review(name: string, peer: Greeting, listingOf?: () => Listing): Verdict['kind'] {
    const node = nodeNumber(name);
    const own = this.greetingFor(node);
    const raft = this.node.membership()?.raft;
    if (this.hasHalted || own === null || raft === undefined) return 'halt';
    const { durable, fixed } = raft;
    if (performance.now() - (this.joining?.heardAt ?? 0) > JOINING_MS) this.joining = null;
    const listing = own.isBlank ? listingOf?.() : undefined;
    const { joinsByReservation } = this.node;
    const verdict = admit(own, peer, {
      durable,
      joining: this.joining?.greeting ?? null,
      joinsByReservation,
      awaitsCluster: this.awaitsCluster,
      listing,
    });
    if (own.isBlank) this.onBlankVerdict(name, peer, verdict, listing?.hasPeer === true);
    switch (verdict.kind) {
      case 'admit':
        this.acknowledgements.merge(peer.standing.acknowledged);
        if (own.isBlank && (peer.standing.isServing || this.joining?.greeting.standing.isServing !== true))
          this.keepTo(peer);
        break;
      case 'follow':
        this.follow(peer);
        break;
      case 'refuse':
        this.warn(refusalText(verdict.reason, name, own, peer));
        this.inquiry?.record(name, verdict.reason, peer.standing.ids, electionTime(fixed.options) / 1000);
        this.reportInquiry();
        this.haltIfOvertaken(raft);
        break;
      case 'halt':
        this.halt(verdict, name, durable.incarnation);
    }
    if (!own.cluster) this.node.onBlankContact?.(node, (peer.cluster?.knowsReceiverAs.length ?? 0) > 0);
    return verdict.kind;
  }

  /** Halts a node whose leader, which has this name, lacks an entry that the node knows to be committed. */
  onLostCommit(leader: string): void {
    const recovery = this.node.howToRecover(clusterText(this.clusterIds()));
    this.node
      .process()
      .halt(
        `the leader ${leader} lacks committed writes that this member has, as if a majority had started from older copies of its disks. Keep the folder. To return to this member's data, and lose what was written since those started, ${recovery}. To give up its data instead, replace this member (docs/real-machines/repair.md)`,
      );
  }

  private knowledge(isComplete: boolean): Knowledge {
    const raft = this.node.membership()?.raft;
    if (raft === undefined) return {};
    const committed = [raft.commit, termAt(raft.durable.log, raft.commit)] as const;
    const landmarks = this.landmarks.all;
    if (!isComplete) return { committed, landmarks };
    this.acknowledgements.observe(raft);
    return { committed, landmarks, acknowledged: this.acknowledgements.of(raft.configuration) };
  }

  private reportInquiry(): void {
    if (this.inquiry === null) return;
    this.marked = this.inquiry.marked;
    this.refusal = this.inquiry.refusal(this.node.howToRecover);
    this.warn(this.refusal);
  }

  /**
   * Halts a recovered node that has met an obstacle after its election timer fired, and returns whether it has. It has
   * served nobody yet, but cannot stop leading in another way.
   */
  private haltIfOvertaken({ leader }: RaftState<MachineTypes>): boolean {
    if (this.inquiry === null || leader < 0) return false;
    this.inquiry.conclude();
    this.reportInquiry();
    if (this.refusal === null) return false;
    this.hasHalted = true;
    this.node.process().halt(this.refusal);
    return true;
  }

  /** Has all peers reviewed again if a blank node has learned something that may change its verdicts on them. */
  private onBlankVerdict(
    name: string,
    { cluster, standing }: Greeting,
    { kind }: Verdict,
    isListed: boolean,
  ): void {
    if (!cluster) return;
    const known = this.listed.size;
    if (isListed) this.listed.add(`${name} ${clusterText(standing.ids)} ${standing.isServing}`);
    if (this.listed.size > known || (kind === 'refuse' && !this.awaitsCluster))
      queueMicrotask(() => this.node.greetAgain());
    if (kind === 'refuse') this.refusedAt = performance.now();
  }

  private get awaitsCluster(): boolean {
    return performance.now() - this.refusedAt < JOINING_MS;
  }

  private keepTo(greeting: Greeting): void {
    if (greeting.cluster) this.joining = { greeting, heardAt: performance.now() };
  }

  private follow(peer: Greeting): void {
    // Messages of the previous generation may still wait for the process. The next review tries again.
    if (!this.node.process().isIdle) return;
    this.keepTo(peer);
    this.node.folder()?.adopt(peer.generation);
    this.node.disconnect();
  }

  private halt(verdict: Extract<Verdict, { kind: 'halt' }>, peer: string, incarnation: number): void {
    const [folder, process] = [this.node.folder(), this.node.process()];
    if (folder === null) return;
    this.hasHalted = true;
    if (verdict.reason === 'replaced') folder.onReplaced(verdict.by, process);
    else if (verdict.reason === 'lost-entries') folder.onLostEntries(process);
    else {
      const founder = { path: folder.path, howToJoin: this.node.howToJoin };
      const reason = secondClusterText(founder, `the older cluster of ${peer}`);
      this.marked = markSecondCluster(founder, incarnation, reason);
      process.halt(reason);
    }
  }

  private warn(line: string | null): void {
    if (line === null || this.warnings.has(line)) return;
    this.warnings.add(line);
    this.node.log('WARNING', line);
  }
}
