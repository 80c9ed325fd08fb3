import {
  onContactSeen,
  onBootstrapTimer,
  onBootstrapMessage,
  startBootstrap,
} from '../../../core/controller/bootstrap/index.ts';
import type {
  InitialConfiguration,
  BootstrapContext,
  BootstrapMessage,
} from '../../../core/controller/bootstrap/index.ts';
import {
  APPLY,
  NO_REQUESTER,
  appendAsLeader,
  compact,
  initialDurable,
  isLeader,
  raft,
  wasRemoved,
} from '../../../core/raft/index.ts';
import type {
  Entry,
  Machine,
  MachineTypes,
  MembershipChange,
  RaftOptions,
  RaftProcess,
  RaftState,
} from '../../../core/raft/index.ts';
import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import type { Disk, Input, Micros, NodeIndex, Outbox, Process } from '../../../sim/index.ts';
import type { BatchRequest } from '../machines/outcomes/outcomes.ts';
import { MemberPort } from './member-port.ts';
import type { BlankMember, MemberState, MemberTypes, PeerContact } from './member-types.ts';
import { withQuorumTimeout } from './quorum-grace.ts';

/** The minimum and maximum delay between two bootstrap attempts. */
const RETRY = { min: 100 * MILLISECOND, max: 2 * SECOND };

/**
 * The minimum and maximum interval at which a member that belongs to no cluster announces itself to the
 * others.
 */
const PRESENCE = [200 * MILLISECOND, 400 * MILLISECOND] as const;

/** The settings on which all members must agree before a cluster exists. */
export interface Deployment {
  readonly name: string;
  /** The nodes that bootstrap the cluster together. */
  readonly initialMembers: readonly NodeIndex[];
  /** The nodes that join the cluster without a vote. Default: none. */
  readonly learners?: readonly NodeIndex[];
  /** Whether this node only joins an existing cluster. Unlike the other settings, it may differ. Default: false. */
  readonly mustJoin?: boolean;
}

/** Builds the entries of a leader that runs commands before it appends them. See `Outcomes`. */
export interface EntrySource<M extends MachineTypes> {
  decide(raft: RaftState<M>, request: BatchRequest): Entry<M> | 'busy' | null;
  statements(raft: RaftState<M>): readonly Entry<M>[];
}

type Out<M extends MachineTypes> = Outbox<MemberTypes<M>>;

/**
 * A Raft member whose cluster forms automatically. Once all initial members are present, they bootstrap the
 * cluster with the controllers' bootstrap protocol. After that, the leader adds each *blank* member, which is
 * one that belongs to no cluster and announces itself. A member whose disk was lost is blank too. Its earlier
 * incarnation is removed first, because it can never return.
 */
export class MemberProcess<M extends MachineTypes> implements Process<MemberTypes<M>> {
  readonly timers: readonly string[];
  private readonly raft: RaftProcess<M>;
  private readonly machine: Machine<M>;
  private readonly deployment: Deployment;
  private readonly entries: EntrySource<M> | undefined;
  private readonly bootstrapTimer: number;
  private readonly presenceTimer: number;

  constructor(options: RaftOptions, machine: Machine<M>, deployment: Deployment, entries?: EntrySource<M>) {
    this.entries = entries;
    this.raft = raft(options, machine);
    this.machine = machine;
    this.deployment = deployment;
    this.bootstrapTimer = this.raft.timers.length;
    this.presenceTimer = this.bootstrapTimer + 1;
    this.timers = [...this.raft.timers, 'founding', 'presence'];
  }

  start(
    self: NodeIndex,
    disk: Disk<MemberTypes<M>>,
    incarnation: number,
    now: Micros,
    out: Out<M>,
  ): MemberState<M> {
    const found = disk.kind === 'durable' ? disk.durable : null;
    const port = new MemberPort(out, this.bootstrapTimer, found);
    const own =
      found === null ? ({ kind: 'blank' } as const) : ({ kind: 'durable', durable: found.raft } as const);
    const started = this.raft.start(self, own, incarnation, now, port);
    const alone = { raft: started, blank: [], mustJoin: this.deployment.mustJoin ?? false, contacts: [] };
    const blank = {
      ...alone,
      bootstrap: startBootstrap(found?.founding ?? null, this.contextOf(alone), port),
    };
    if (isBlank(blank)) this.announceBlank(blank, out);
    return this.applyBootstrap(blank, port, now);
  }

  step(state: MemberState<M>, input: Input<MemberTypes<M>>, now: Micros, out: Out<M>): MemberState<M> {
    const port = new MemberPort(out, this.bootstrapTimer, {
      raft: state.raft.durable,
      founding: state.bootstrap.durable,
    });
    if (input.kind === 'timer' && input.timer === this.bootstrapTimer) {
      const bootstrap = onBootstrapTimer(state.bootstrap, this.contextOf(state), port);
      return this.applyBootstrap({ ...state, bootstrap }, port, now);
    }
    if (input.kind === 'timer' && input.timer === this.presenceTimer) {
      if (isBlank(state)) this.announceBlank(state, out);
      return state;
    }
    if (input.kind === 'timer') return withRaft(state, this.raft.step(state.raft, input, now, port));
    if (input.kind === 'request') {
      const { id, body } = input;
      if (body.kind === 'contact') return withContact(state, body);
      if (body.kind === 'compact') return withRaft(state, compact(state.raft, body.base, port));
      if (body.kind === 'resume') return withRaft(state, this.resume(state.raft, now, port));
      if (body.kind === 'command') return withRaft(state, this.propose(state.raft, id, body, now, port));
      if (body.kind === 'quorum-timeout') return withRaft(state, withQuorumTimeout(state.raft, body.timeout));
      return withRaft(state, this.raft.step(state.raft, { kind: 'request', id, body }, now, port));
    }
    const { from, message } = input;
    if (message.kind === 'blank') return this.onBlank(state, message, from, now, port);
    if (isBootstrapMessage(message)) {
      const context = this.contextOf(state);
      const bootstrap = onBootstrapMessage(state.bootstrap, from, message, context, port);
      return this.applyBootstrap({ ...state, bootstrap }, port, now);
    }
    return withRaft(state, this.raft.step(state.raft, { kind: 'receive', from, message }, now, port));
  }

  private propose(
    raft: RaftState<M>,
    id: number,
    body: BatchRequest,
    now: Micros,
    port: MemberPort<M>,
  ): RaftState<M> {
    const entry = this.entries?.decide(raft, body) ?? null;
    const { tag } = body;
    if (entry === null || raft.role.kind !== 'leader')
      return this.raft.step(raft, { kind: 'request', id, body }, now, port);
    if (entry !== 'busy') return appendAsLeader(raft, raft.role, entry, { request: id, tag }, now, port);
    port.respond(id, { kind: 'refused', tag, reason: 'BUSY', leader: null });
    return raft;
  }

  private resume(before: RaftState<M>, now: Micros, port: MemberPort<M>): RaftState<M> {
    let raft = this.raft.step(before, { kind: 'timer', timer: APPLY }, now, port);
    for (const entry of this.entries?.statements(raft) ?? [])
      if (raft.role.kind === 'leader') raft = appendAsLeader(raft, raft.role, entry, NO_REQUESTER, now, port);
    return raft;
  }

  /**
   * Handles another member's announcement that it belongs to no cluster. The sender then either bootstraps a
   * cluster together with this member, or is to be added to this member's cluster.
   */
  private onBlank(
    state: MemberState<M>,
    message: BlankMember,
    from: NodeIndex,
    now: Micros,
    port: MemberPort<M>,
  ): MemberState<M> {
    const { node, incarnation } = message;
    const others = state.blank.filter((other) => other.node !== node);
    const blank = message.isLearner === true ? others : [...others, { node, incarnation, address: '' }];
    const heard = { ...state, blank };
    const contact = { node, incarnation, address: '', cluster: 0 };
    const context = this.contextOf(heard);
    const bootstrap = onContactSeen(heard.bootstrap, contact, context, port);
    const next = this.applyBootstrap({ ...heard, bootstrap }, port, now);
    if (!isLeader(next.raft)) {
      const { leader } = next.raft;
      // The announcement is forwarded because its sender may know only the initial members, none of which
      // need be the leader.
      if (leader >= 0 && from === node) port.forwardAnnouncement(leader, message);
      return next;
    }
    const change = changeFor(next, message);
    if (change === null) return next;
    // The response is ignored, because a member that is still blank announces itself again.
    const request = { kind: 'request', id: -1, body: { kind: 'change', tag: -1, change } } as const;
    return withRaft(next, this.raft.step(next.raft, request, now, port));
  }

  /**
   * Initializes the Raft state if bootstrap has just chosen this member as an initial member of a cluster.
   */
  private applyBootstrap(state: MemberState<M>, port: MemberPort<M>, now: Micros): MemberState<M> {
    const initialConfig = port.takeInitialConfiguration();
    const { durable } = state.raft;
    if (initialConfig === null || !isBlank(state)) return state;
    const first = initialDurable(votersOf(initialConfig), durable.incarnation, this.machine);
    // The term and vote are kept, because this member may already have voted for another initial member.
    const voted = durable.term >= first.term ? { ...first, term: durable.term, vote: durable.vote } : first;
    port.save(voted);
    const { self } = state.raft.fixed;
    const disk = { kind: 'durable', durable: voted } as const;
    return withRaft(state, this.raft.start(self, disk, durable.incarnation, now, port));
  }

  private announceBlank({ raft: { fixed, durable }, mustJoin, contacts }: MemberState<M>, out: Out<M>): void {
    const { initialMembers, learners = [] } = this.deployment;
    const isLearner = learners.includes(fixed.self);
    for (const node of new Set([...initialMembers, ...learners, ...(mustJoin ? contacts : [])]))
      if (node !== fixed.self)
        out.send(node, { kind: 'blank', node: fixed.self, incarnation: durable.incarnation, isLearner });
    out.setTimer(this.presenceTimer, ...PRESENCE);
  }

  private contextOf(state: Omit<MemberState<M>, 'bootstrap'>): BootstrapContext {
    const {
      fixed: { self },
      durable: { incarnation },
      configuration,
    } = state.raft;
    const { name, initialMembers, learners = [] } = this.deployment;
    const bootstrapExpect = learners.includes(self) ? 0 : initialMembers.length;
    return {
      self: { node: self, incarnation, address: '' },
      cluster: configuration.members.length > 0 ? 1 : 0,
      reserved: false,
      connected: state.mustJoin,
      contacts: state.blank,
      settings: { deployment: name, seeds: [], services: [], bootstrapExpect, retry: RETRY },
    };
  }
}

/** Returns whether a member waits for a bootstrap or to be added to a cluster, or null if it belongs to one. */
export function waitsFor<M extends MachineTypes>(
  state: MemberState<M> | undefined,
): 'bootstrap' | 'join' | null {
  if (state === undefined || !isBlank(state)) return null;
  return state.mustJoin || state.bootstrap.durable.decided !== null ? 'join' : 'bootstrap';
}

/** Returns whether a member belongs to no cluster yet. */
function isBlank<M extends MachineTypes>({ raft: { configuration, durable } }: MemberState<M>): boolean {
  return configuration.members.length === 0 && !durable.removed;
}

function isBootstrapMessage(message: MemberTypes<MachineTypes>['Message']): message is BootstrapMessage {
  return message.kind.startsWith('founding-');
}

function withRaft<M extends MachineTypes>(
  state: MemberState<M>,
  raft: MemberState<M>['raft'],
): MemberState<M> {
  if (raft === state.raft) return state;
  // This runs for every step, and a spread takes several times as long as a literal.
  const { bootstrap, blank, mustJoin, contacts } = state;
  return { raft, bootstrap, blank, mustJoin, contacts };
}

function withContact<M extends MachineTypes>(
  state: MemberState<M>,
  { node, knowsMember }: PeerContact,
): MemberState<M> {
  return {
    ...state,
    mustJoin: state.mustJoin || knowsMember,
    contacts: [...new Set([...state.contacts, node])],
  };
}

function votersOf({ founders: initialMembers }: InitialConfiguration): Parameters<typeof initialDurable>[0] {
  return initialMembers.map(({ node, incarnation }) => ({ id: node, incarnation, suffrage: 'voter' }));
}

/**
 * Returns the next membership change needed to add a blank member to the cluster, or null if none is needed.
 */
function changeFor<M extends MachineTypes>(
  { raft: { configuration } }: MemberState<M>,
  { node: id, incarnation, isLearner }: BlankMember,
): MembershipChange | null {
  const known = configuration.members.find((member) => member.id === id);
  // An announcement from before the member's removal may arrive late.
  if (known?.incarnation === incarnation || wasRemoved(configuration, id, incarnation)) return null;
  return known === undefined
    ? { kind: 'add', id, incarnation, as: isLearner === true ? 'learner' : 'staging' }
    : { kind: 'remove', id };
}
