import {
  onContactSeen,
  onBootstrapTimer,
  onBootstrapMessage,
  startBootstrap,
} from '../../core/controller/bootstrap/index.ts';
import type {
  InitialConfiguration,
  BootstrapContext,
  BootstrapMessage,
} from '../../core/controller/bootstrap/index.ts';
import { compact, initialDurable, isLeader, raft, wasRemoved } from '../../core/raft/index.ts';
import type {
  Machine,
  MachineTypes,
  MembershipChange,
  RaftOptions,
  RaftProcess,
} from '../../core/raft/index.ts';
import { MILLISECOND, SECOND } from '../../sim/index.ts';
import type { Disk, Input, Micros, NodeIndex, Outbox, Process } from '../../sim/index.ts';
import { MemberPort } from './member-port.ts';
import type { BlankMember, MemberState, MemberTypes } from './member-types.ts';

/** Waits between two attempts to found a cluster. */
const RETRY = { min: 100 * MILLISECOND, max: 2 * SECOND };

/** A blank member says so at intervals from this range. */
const PRESENCE = [200 * MILLISECOND, 400 * MILLISECOND] as const;

/** What all members have to agree on before there is a cluster. */
export interface Deployment {
  readonly name: string;
  /** The nodes that found it together. */
  readonly founders: readonly NodeIndex[];
  /** The nodes that join it without a vote. Absent: none. */
  readonly learners?: readonly NodeIndex[];
}

type Out<M extends MachineTypes> = Outbox<MemberTypes<M>>;

/**
 * A member of a Raft cluster that comes about by itself. Blank members found a cluster when all founders are there, by
 * the founding of controllers. Later the leader adds each blank member that it hears of. One whose disk was lost is blank as
 * well: its former self is removed before, as it will never come back.
 */
export class MemberProcess<M extends MachineTypes> implements Process<MemberTypes<M>> {
  readonly timers: readonly string[];
  private readonly raft: RaftProcess<M>;
  private readonly machine: Machine<M>;
  private readonly deployment: Deployment;
  private readonly foundingTimer: number;
  private readonly presenceTimer: number;

  constructor(options: RaftOptions, machine: Machine<M>, deployment: Deployment) {
    this.raft = raft(options, machine);
    this.machine = machine;
    this.deployment = deployment;
    this.foundingTimer = this.raft.timers.length;
    this.presenceTimer = this.foundingTimer + 1;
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
    const port = new MemberPort(out, this.foundingTimer, found);
    const own =
      found === null ? ({ kind: 'blank' } as const) : ({ kind: 'durable', durable: found.raft } as const);
    const started = this.raft.start(self, own, incarnation, now, port);
    const blank: MemberState<M> = {
      raft: started,
      founding: startBootstrap(found?.founding ?? null, this.contextOf(started, []), port),
      blank: [],
    };
    if (isBlank(blank)) this.saysThatItIsBlank(blank, out);
    return this.founded(blank, port, now);
  }

  step(state: MemberState<M>, input: Input<MemberTypes<M>>, now: Micros, out: Out<M>): MemberState<M> {
    const port = new MemberPort(out, this.foundingTimer, {
      raft: state.raft.durable,
      founding: state.founding.durable,
    });
    if (input.kind === 'timer' && input.timer === this.foundingTimer) {
      const founding = onBootstrapTimer(state.founding, this.contextOf(state.raft, state.blank), port);
      return this.founded({ ...state, founding }, port, now);
    }
    if (input.kind === 'timer' && input.timer === this.presenceTimer) {
      if (isBlank(state)) this.saysThatItIsBlank(state, out);
      return state;
    }
    if (input.kind === 'timer') return withRaft(state, this.raft.step(state.raft, input, now, port));
    if (input.kind === 'request') {
      const { id, body } = input;
      if (body.kind === 'compact') return withRaft(state, compact(state.raft, body.base, port));
      return withRaft(state, this.raft.step(state.raft, { kind: 'request', id, body }, now, port));
    }
    const { from, message } = input;
    if (message.kind === 'blank') return this.onBlank(state, message, from, now, port);
    if (isOfFounding(message)) {
      const context = this.contextOf(state.raft, state.blank);
      const founding = onBootstrapMessage(state.founding, from, message, context, port);
      return this.founded({ ...state, founding }, port, now);
    }
    return withRaft(state, this.raft.step(state.raft, { kind: 'receive', from, message }, now, port));
  }

  /** Another member belongs to no cluster: it founds one with this one, or is to join that of this one. */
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
    const context = this.contextOf(heard.raft, heard.blank);
    const founding = onContactSeen(heard.founding, contact, context, port);
    const next = this.founded({ ...heard, founding }, port, now);
    if (!isLeader(next.raft)) {
      const { leader } = next.raft;
      // It may know none but the first members, which do not have to lead any more.
      if (leader >= 0 && from === node) port.tell(leader, message);
      return next;
    }
    const change = changeFor(next, message);
    if (change === null) return next;
    // Nothing waits for the answer: a member that is still blank is heard of again.
    const request = { kind: 'request', id: -1, body: { kind: 'change', tag: -1, change } } as const;
    return withRaft(next, this.raft.step(next.raft, request, now, port));
  }

  /** The founding may have decided that this member is one of the first of a cluster: then its disk is made for that. */
  private founded(state: MemberState<M>, port: MemberPort<M>, now: Micros): MemberState<M> {
    const charter = port.takeCharter();
    const { durable } = state.raft;
    if (charter === null || !isBlank(state)) return state;
    const first = initialDurable(votersOf(charter), durable.incarnation, this.machine);
    // As another founder may have got its vote already, it must not vote a second time.
    const voted = durable.term >= first.term ? { ...first, term: durable.term, vote: durable.vote } : first;
    port.save(voted);
    const { self } = state.raft.fixed;
    const disk = { kind: 'durable', durable: voted } as const;
    return withRaft(state, this.raft.start(self, disk, durable.incarnation, now, port));
  }

  private saysThatItIsBlank({ raft: { fixed, durable } }: MemberState<M>, out: Out<M>): void {
    const { founders, learners = [] } = this.deployment;
    const isLearner = learners.includes(fixed.self);
    for (const node of [...founders, ...learners])
      if (node !== fixed.self)
        out.send(node, { kind: 'blank', node: fixed.self, incarnation: durable.incarnation, isLearner });
    out.setTimer(this.presenceTimer, ...PRESENCE);
  }

  private contextOf(
    { fixed: { self }, durable: { incarnation }, configuration }: MemberState<M>['raft'],
    contacts: MemberState<M>['blank'],
  ): BootstrapContext {
    const { name, founders, learners = [] } = this.deployment;
    const bootstrapExpect = learners.includes(self) ? 0 : founders.length;
    return {
      self: { node: self, incarnation, address: '' },
      cluster: configuration.members.length > 0 ? 1 : 0,
      reserved: false,
      connected: false,
      contacts,
      settings: { deployment: name, seeds: [], services: [], bootstrapExpect, retry: RETRY },
    };
  }
}

/** Whether a member belongs to no cluster yet. */
function isBlank<M extends MachineTypes>({ raft: { configuration, durable } }: MemberState<M>): boolean {
  return configuration.members.length === 0 && !durable.removed;
}

function isOfFounding(message: MemberTypes<MachineTypes>['Message']): message is BootstrapMessage {
  return message.kind.startsWith('founding-');
}

function withRaft<M extends MachineTypes>(
  state: MemberState<M>,
  raft: MemberState<M>['raft'],
): MemberState<M> {
  return raft === state.raft ? state : { raft, founding: state.founding, blank: state.blank };
}

function votersOf({ founders }: InitialConfiguration): Parameters<typeof initialDurable>[0] {
  return founders.map(({ node, incarnation }) => ({ id: node, incarnation, suffrage: 'voter' }));
}

/** What has to be changed so that a blank member becomes one of the cluster; null if nothing. */
function changeFor<M extends MachineTypes>(
  { raft: { configuration } }: MemberState<M>,
  { node: id, incarnation, isLearner }: BlankMember,
): MembershipChange | null {
  const known = configuration.members.find((member) => member.id === id);
  // What it had said before it was removed may arrive late.
  if (known?.incarnation === incarnation || wasRemoved(configuration, id, incarnation)) return null;
  return known === undefined
    ? { kind: 'add', id, incarnation, as: isLearner === true ? 'learner' : 'staging' }
    : { kind: 'remove', id };
}
