import type { ControllerState, StatusAudit, StatusRecord } from '../../../core/controller/index.ts';
import type { Input, Micros } from '../../../sim/index.ts';
import { DEFAULTS } from '../../input/file/defaults.ts';
import { raftCluster } from '../../nodes/raft-cluster/system.ts';
import { asController, diskOf } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ClusterFamily, ClusterContext } from '../cluster.ts';
import { MonitorFixture } from './monitor-fixture.ts';
import { asLeader } from './builders.ts';

/** The context with OpenZiti's Raft settings and the documented network conditions. */
export const documented: ClusterContext = {
  options: DEFAULTS.raft,
  profile: {
    network: { latency: [50_000, 200_000], loss: 0, duplicate: 0, order: 'any' },
    disk: { latency: [0, 10_000] },
    clocks: { driftPpm: 0 },
  },
  controller: DEFAULTS.controller,
};

type Peer = NonNullable<ControllerState['status']['peers'][number]>;

function nothing(): void {
  return;
}

const silent = {
  send: nothing,
  save: nothing,
  setTimer: nothing,
  clearTimer: nothing,
  respond: nothing,
  note: nothing,
  halt: nothing,
};

/** A timer input that tests use as the cause of a step when the cause does not matter. */
const SOME_TIMER: Input<ClusterTypes> = { kind: 'timer', timer: 0 };

/** A monitor fixture whose members are controllers. They start with real states, which a test then alters. */
export class ControllerFixture extends MonitorFixture {
  private readonly count: number;

  constructor(family: ClusterFamily, count = 3) {
    super(family, count, 0);
    this.count = count;
    for (let node = 0; node < count; node += 1) this.world.setLinks(node, { latency: [50_000, 200_000] });
  }

  /** Starts all controllers as followers without a leader. */
  startControllers(): this {
    for (let node = 0; node < this.count; node += 1) this.startController(node);
    return this;
  }

  /**
   * Starts one controller without contacts. It has a prepared disk if it is among the first `voters` nodes,
   * and is blank otherwise.
   */
  startController(node: number, voters: number = this.count): this {
    const cluster = raftCluster({
      voters,
      spares: this.count - voters,
      clients: 0,
      options: DEFAULTS.raft,
      controller: DEFAULTS.controller,
      client: { attemptTimeout: 1, backoff: [1, 1], patience: 1, maxQueue: 1 },
    });
    const spec = cluster.nodes[node];
    if (spec === undefined) throw new Error(`no controller ${node}`);
    const disk = spec.disk.kind === 'durable' ? spec.disk : { kind: 'blank' as const };
    this.world.node(node).disk = diskOf(disk.kind === 'durable' ? disk.durable : undefined);
    return this.startWith(
      node,
      spec.process.start(node, disk, 1000 + node, this.world.localClock(node), silent),
    );
  }

  /** Returns the current state of a running controller. */
  controller(node: number): ControllerState {
    const state = asController(this.world.state(node));
    if (state === undefined) throw new Error(`node ${node} is no controller that is up`);
    return state;
  }

  /** Simulates a completed step that makes these changes to a controller's status state. */
  status(
    node: number,
    change: Partial<ControllerState['status']>,
    input: Input<ClusterTypes> = SOME_TIMER,
  ): this {
    const state = this.controller(node);
    return this.release(node, { ...state, status: { ...state.status, ...change } }, input);
  }

  /** Simulates a completed step that makes these changes to a controller's Raft state. */
  raft(node: number, change: Partial<ControllerState['raft']>): this {
    const state = this.controller(node);
    return this.release(node, { ...state, raft: { ...state.raft, ...change } }, SOME_TIMER);
  }

  /** Simulates a completed step that makes these changes to a controller's record of one peer. */
  peer(node: number, about: number, change: Partial<Peer>, input: Input<ClusterTypes> = SOME_TIMER): this {
    const { peers } = this.controller(node).status;
    const peer = peers[about];
    if (peer === undefined) throw new Error(`controller ${node} knows no controller ${about}`);
    return this.status(node, { peers: peers.with(about, { ...peer, ...change }) }, input);
  }

  /** Makes a controller see another as online or offline. */
  setOnline(node: number, about: number, online: boolean): this {
    return this.peer(node, about, { online, ...(online ? { provenAt: this.world.localClock(node) } : {}) });
  }

  /** Makes all controllers see each other as online, or as offline. */
  setAllOnline(online = true): this {
    for (let a = 0; a < this.count; a += 1) {
      for (let b = 0; b < this.count; b += 1) if (a !== b) this.setOnline(a, b, online);
    }
    return this;
  }

  /**
   * Makes a controller the leader, with a lease that starts now, and makes all running controllers know it.
   */
  makeLeader(node: number): this {
    this.raft(node, { ...asLeader(this.controller(node).raft, []), leader: node });
    this.renewLease(node);
    for (let other = 0; other < this.count; other += 1) {
      if (other !== node && this.world.isUp(other)) this.raft(other, { leader: node });
    }
    return this;
  }

  /** Renews a leader's lease, as if a quorum had acknowledged a heartbeat sent now. */
  renewLease(node: number): this {
    const { role } = this.controller(node).raft;
    if (role.kind !== 'leader') throw new Error(`controller ${node} does not lead`);
    return this.raft(node, { role: { ...role, quorumSentAt: this.world.localClock(node) } });
  }

  /** Advances time while a leader keeps renewing its lease. */
  passAsLeader(node: number, micros: Micros): this {
    for (let left = micros; left > 0; left -= 1_000_000) {
      this.renewLease(node);
      this.pass(Math.min(left, 1_000_000));
    }
    return this;
  }

  /** Makes a controller apply these status records, with these audit records for the changes. */
  applyRecords(
    node: number,
    status: readonly (StatusRecord | undefined)[],
    audit: readonly StatusAudit[] = [],
  ): this {
    const { replica } = this.controller(node).raft;
    const { machine } = replica;
    const next = { ...machine, status, audit, audited: machine.audited + audit.length };
    return this.raft(node, { replica: { ...replica, machine: next } });
  }
}
