import { blankJoinDurable } from '../../../../core/controller/index.ts';
import type {
  ControllerDurable,
  ControllerState,
  JoinDurable,
  MembershipNote,
} from '../../../../core/controller/index.ts';
import type { Suffrage } from '../../../../core/raft/index.ts';
import { DEFAULTS } from '../../../input/file/defaults.ts';
import { diskOf } from '../../../nodes/raft-cluster/types.ts';
import type { Member } from '../../cluster.ts';
import { leaderReturnsWithin } from '../../bounds.ts';
import { ControllerFixture, documented } from '../../testing/controllers.ts';
import { joins } from '../joins.ts';
import type { JoinStep } from '../join-progress.ts';

type Settings = ControllerState['fixed']['settings'];
type Job = NonNullable<ControllerState['membership']['joining']['leading']['job']>;
type Audit = Extract<MembershipNote, { kind: 'join-audit' }>;
type Ended = Extract<MembershipNote, { kind: 'join-ended' }>;

/** The leader of the test cluster, whose initial members are nodes 0 to 2. */
export const LEADER = 0;
/** The node that the tests join to the cluster. */
export const NEWCOMER = 3;
/** The id of the test cluster. */
export const CLUSTER = 1;
/** The id of the join in the tests. */
export const JOIN = 70;
/** The incarnation of the joining node's disk. */
export const INCARNATION = 9000;
/** The ticket of the joining node's first reservation, which becomes its incarnation as a member. */
export const TICKET = INCARNATION + 2 ** 40;

/** The join timeouts in the tests. */
export const TIMES = DEFAULTS.controller.join;

/**
 * A test fixture with a fixed cluster of three controllers and one blank node, on which a test performs a
 * join step by step.
 */
export class JoinFixture extends ControllerFixture {
  /** Creates the fixture. `learners` lists the nodes that are configured to join as learners. */
  constructor(learners: readonly number[] = []) {
    super(joins({ ...documented, learners }), 4);
    for (const node of [0, 1, 2]) this.startController(node, 3);
    this.startBlank();
    this.makeLeader(LEADER);
  }

  private startBlank(): void {
    this.startController(NEWCOMER, 3);
    this.saveJoinState(blankJoinDurable(INCARNATION));
  }

  /** Writes this join state to the joining node's disk. */
  saveJoinState(joining: JoinDurable, raft?: Partial<ControllerDurable['raft']>): this {
    const disk = diskOf(this.world.durable(NEWCOMER));
    const blank = this.controller(NEWCOMER).raft.durable;
    const image = { ...(disk?.raft ?? blank), ...raft };
    return this.saveDisk(NEWCOMER, { raft: image, membership: { founding: null, joining }, settled: 0 });
  }

  /** Writes a promise for an undecided bootstrap to the joining node's disk. */
  promiseBootstrap(): this {
    const disk = diskOf(this.world.durable(NEWCOMER));
    if (disk === undefined) throw new Error('the newcomer has no disk');
    const promised = { round: 1, node: NEWCOMER, incarnation: INCARNATION };
    const founding = { promised, accepted: null, decided: null, untold: [] };
    return this.saveDisk(NEWCOMER, { ...disk, membership: { ...disk.membership, founding } });
  }

  /** Writes a reservation for a cluster to the joining node's disk. */
  reserve(ticket = TICKET, cluster = CLUSTER, join = JOIN): this {
    const expiresAt = this.world.localClock(NEWCOMER) + TIMES.reservationTime;
    return this.saveJoinState({
      ...blankJoinDurable(INCARNATION),
      serial: 1,
      reservation: { cluster, ticket, join, expiresAt },
    });
  }

  /** Writes to the joining node's disk that it belongs to a cluster. */
  bind(
    ticket = TICKET,
    cluster = CLUSTER,
    raft: Partial<ControllerDurable['raft']> = { incarnation: ticket },
  ): this {
    return this.saveJoinState(
      { ...blankJoinDurable(INCARNATION), serial: 1, cluster, ticket, index: 2, contacts: [0, 1, 2] },
      raft,
    );
  }

  /** Restarts the joining node with different settings. */
  restartWith(change: Partial<Settings>): this {
    const { fixed, ...rest } = this.controller(NEWCOMER);
    const settings = { ...fixed.settings, ...change };
    return this.stop(NEWCOMER).startWith(NEWCOMER, { ...rest, fixed: { ...fixed, settings } });
  }

  /** Puts the leader's join into the consistency step, for a node that is requested under this address. */
  enterConsistencyStep(address = 'tls:ctrl4.lockstep:1280', node = NEWCOMER): this {
    const state = this.controller(LEADER);
    const { membership } = state;
    const { joining } = membership;
    const job: Job = {
      join: JOIN,
      params: { node, address, suffrage: 'voter' },
      requesters: [],
      step: 'consistency',
      deadline: Infinity,
      retryAt: Infinity,
      ticket: -1,
      proposed: false,
    };
    const conducting = { ...joining, leading: { ...joining.leading, job } };
    const next = { ...state, membership: { ...membership, joining: conducting } };
    return this.release(LEADER, next, { kind: 'timer', timer: 0 });
  }

  /** Passes the network and state checks, and exchanges the messages of the consistency check. */
  exchangeConsistency(clusterInView = 0): this {
    for (const layer of ['network', 'state'] as const) this.exchangeCheck(layer).logAudit(layer);
    return this.sendCheck('consistency').respondToCheck('consistency', clusterInView);
  }

  /** Sends a check request to the joining node, and delivers its response. */
  exchangeCheck(layer: 'network' | 'state' | 'consistency'): this {
    return this.sendCheck(layer).respondToCheck(layer);
  }

  /** Sends a check request from the leader to the joining node. */
  sendCheck(layer: 'network' | 'state' | 'consistency'): this {
    return this.send(LEADER, NEWCOMER, { kind: 'join-check', cluster: CLUSTER, join: JOIN, layer });
  }

  /** Sends the joining node's response to a check, and delivers it to the leader. */
  respondToCheck(layer: 'network' | 'state' | 'consistency', clusterInView = 0): this {
    const finding =
      layer === 'network'
        ? { layer, api: true }
        : layer === 'state'
          ? { layer, cluster: 0, incarnation: INCARNATION }
          : {
              layer,
              address: 'tls:ctrl4.lockstep:1280',
              version: 'v2',
              deployment: 'lockstep',
              founding: false,
              clusterInView,
            };
    const message = { kind: 'join-finding' as const, join: JOIN, finding, disk: INCARNATION };
    return this.send(NEWCOMER, LEADER, message).deliver(NEWCOMER, LEADER, message);
  }

  /** Sends the joining node's confirmation of its reservation, and delivers it to the leader. */
  confirmReservation(ticket = TICKET, cluster = CLUSTER): this {
    const message = { kind: 'join-reserved' as const, cluster, join: JOIN, ticket };
    return this.send(NEWCOMER, LEADER, message).deliver(NEWCOMER, LEADER, message);
  }

  /** Makes the leader log the result of a step. */
  logAudit(layer: JoinStep, change: Partial<Audit> = {}): this {
    return this.note(LEADER, {
      kind: 'join-audit',
      cluster: CLUSTER,
      join: JOIN,
      node: NEWCOMER,
      layer,
      outcome: 'passed',
      found: 'something',
      remedy: '',
      ...change,
    });
  }

  /** Makes the leader log the outcome of the join. */
  logEnd(outcome: Ended['outcome'], change: Partial<Ended> = {}): this {
    const refused = outcome !== 'joined' && outcome !== 'repeated';
    return this.note(LEADER, {
      kind: 'join-ended',
      cluster: CLUSTER,
      join: JOIN,
      node: NEWCOMER,
      outcome,
      found: refused ? 'something' : '',
      remedy: refused ? 'Do something.' : '',
      ...change,
    });
  }

  /** Performs all steps that precede the configuration entry. */
  validate(): this {
    for (const layer of ['network', 'state', 'consistency'] as const)
      this.exchangeCheck(layer).logAudit(layer);
    return this.reserve().confirmReservation().logAudit('reservation');
  }

  /** Adds the joining node to the leader's configuration, and commits that unless `committed` is false. */
  addMember(suffrage: Suffrage = 'staging', incarnation = TICKET, committed = true): this {
    const { members } = this.controller(LEADER).raft.configuration;
    const others = members.filter(({ id }) => id !== NEWCOMER);
    return this.setMembers([...others, { id: NEWCOMER, incarnation, suffrage }], committed);
  }

  /** Gives the leader a configuration with these members, and commits it unless `committed` is false. */
  setMembers(members: readonly Member[], committed = true): this {
    const { raft } = this.controller(LEADER);
    const index = raft.configuration.index + 1;
    const configuration = { index, members, removed: raft.configuration.removed };
    return this.raft(LEADER, { configuration, commit: committed ? index : raft.commit });
  }

  /**
   * Records in the leader's state machine that the joining node has persisted the cluster id and started
   * Raft.
   */
  recordBinding(incarnation = TICKET): this {
    const { replica } = this.controller(LEADER).raft;
    const bound = replica.machine.bound.slice();
    bound[NEWCOMER] = { incarnation, address: 'tls:ctrl4.lockstep:1280' };
    return this.raft(LEADER, { replica: { ...replica, machine: { ...replica.machine, bound } } });
  }

  /** Performs a complete, successful join. */
  completeJoin(): this {
    this.validate().addMember().logAudit('entry');
    return this.bind().recordBinding().logAudit('binding').logEnd('joined');
  }
}

/** A time that exceeds every deadline of a join, in microseconds. */
export const LONG = leaderReturnsWithin(documented) + 200_000_000;
