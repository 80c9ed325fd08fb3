import { concurrently } from '../../../sim/checks/acceptance/bounded-steps.ts';
import type { Micros, NodeIndex } from '../../../sim/index.ts';
import type { Goal, Obstacle } from '../../../sim/checks/property/acceptance-result.ts';
import type { Routine } from '../../../sim/world/spec/acceptance.ts';
import type { ClusterMonitor } from '../../properties/cluster.ts';
import { isServerUp } from '../../properties/leader-endpoint/balancer-routing.ts';
import { balancerNode, balancerOf } from '../../properties/tracking/balancer-of.ts';
import type { ClientOperation } from '../../nodes/raft-cluster/client-state.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { Phase } from './phase.ts';

/** A change of leader that a client must get over. */
export interface LeaderChange {
  readonly cause: 'handover' | 'failover';
  /** The time until there is a new leader. */
  readonly within: Micros;
  readonly routine: Routine<unknown>;
}

/** Directs the client that starts after the faults. It has a key of its own, so it knows what each read must return. */
export class NewClient implements ClusterMonitor {
  readonly deliversOf = ['refused', 'balancer-refusal'];
  readonly node: NodeIndex;
  private readonly phase: Phase;
  private readonly key: number;
  /** The value of the latest write. */
  private value = 0;
  /** The latest refusal of the current operation, which the client retries by itself. */
  private refusal: string | null = null;

  constructor(phase: Phase, node: NodeIndex, key: number) {
    this.phase = phase;
    this.node = node;
    this.key = key;
  }

  onDeliver(_from: NodeIndex, to: NodeIndex, payload: ClusterTypes['Message']): void {
    if (to === this.node && (payload.kind === 'refused' || payload.kind === 'balancer-refusal'))
      this.refusal = payload.reason;
  }

  /** Writes a new value through a member. One that does not forward must name the leader instead. */
  *write(via: NodeIndex): Routine {
    yield* this.complete(this.goalOf('write', via), via, () => this.nextWrite());
  }

  *read(via: NodeIndex): Routine {
    yield* this.complete(this.goalOf('read', via), via, () => ({
      kind: 'operation',
      op: 'get',
      key: this.key,
    }));
  }

  /**
   * Runs a change of leader. If there is a balancer, the client connects through it first, and keeps writing until a
   * write has succeeded after the balancer's switch to the new leader.
   */
  *during({ cause, within, routine }: LeaderChange): Routine {
    const { bounds, view } = this.phase;
    if (bounds.balancerSwitch === null) return void (yield* routine);
    const balancer = balancerNode(view);
    const switchTime = bounds.balancerSwitch + bounds.interruption;
    // The client may lose one attempt at a server that is down, and have another refused by the old leader.
    const time = within + switchTime + (2 + this.attemptsNeeded()) * bounds.attempt;
    const write = (name: string, when: string): Routine => {
      const description = `a write through the balancer ${when} a ${cause}`;
      return this.complete({ name, description, within: time }, balancer, () => this.nextWrite());
    };
    const awaitSwitch = (): Routine =>
      this.phase.steps.reach(
        // An interruption can begin just before the balancer has switched.
        { name: 'switch', description: "the balancer's switch to the leader", within: 2 * switchTime },
        () => this.whyNotSwitched(),
      );
    const progress = { hasSwitched: false };
    function* change(): Routine {
      yield* routine;
      yield* awaitSwitch();
      progress.hasSwitched = true;
    }
    function* traffic(): Routine {
      while (!progress.hasSwitched) yield* write(`${cause}-write`, 'during');
      yield* write(`${cause}-write`, 'after');
    }
    yield* awaitSwitch();
    yield* write('write', 'before');
    yield* concurrently(change(), traffic());
  }

  private whyNotSwitched(): Obstacle | null {
    const { view, cluster } = this.phase;
    const balancer = balancerOf(view);
    const leader = cluster.currentLeader();
    if (balancer === undefined || leader < 0) return { nodes: [], what: 'there is no leader' };
    const wrong = cluster.nodes.find((node) => isServerUp(balancer, node) !== (node === leader));
    if (wrong === undefined) return null;
    const state = wrong === leader ? 'leads, but is marked down' : 'does not lead, but is marked up';
    return { nodes: [wrong], what: `${view.name(wrong)} ${state}` };
  }

  private nextWrite(): ClientOperation {
    this.value += 1;
    return { kind: 'operation', op: 'put', key: this.key, value: this.value };
  }

  private goalOf(name: 'write' | 'read', via: NodeIndex): Goal {
    const { bounds, view } = this.phase;
    return {
      name,
      description: `a ${name} through ${view.name(via)}`,
      within: this.attemptsNeeded() * bounds.attempt + bounds.interruption,
    };
  }

  /** Returns the number of requests that the next operation may need on a settled cluster. */
  private attemptsNeeded(): number {
    const { cluster, settings, context } = this.phase;
    const needsSession = this.value === 0 || context.options.maxSessions === 1;
    // The leader's own entries, one for the status of each node, can use up its limit of pending ones.
    const hasRoom = (node: NodeIndex): boolean =>
      (cluster.state(node)?.raft.fixed.options.maxPending ?? Infinity) > cluster.nodes.length;
    const mayBeRefused = settings.forwarding !== true || !cluster.nodes.every(hasRoom);
    return (needsSession ? 2 : 1) * (mayBeRefused ? 2 : 1);
  }

  private *complete(goal: Goal, via: NodeIndex, operationOf: () => ClientOperation): Routine {
    const { controls, view, steps, settings, context } = this.phase;
    const route = { via, followsHints: settings.forwarding !== true && view.isMember(via) };
    const send = (): ReturnType<typeof controls.request> =>
      controls.request(this.node, { ...operationOf(), route });
    const nodes = [via, this.node];
    this.refusal = null;
    let response = send();
    yield* steps.reach(goal, () => {
      const outcome = response();
      if (outcome?.kind !== 'outcome') {
        const reaction = this.refusal === null ? 'does not respond' : `refuses it with ${this.refusal}`;
        return { nodes, what: `${view.name(via)} ${reaction}` };
      }
      if (outcome.status === 'read' && outcome.value !== this.value)
        return { nodes, what: `it returns ${outcome.value} instead of ${this.value}`, isFinal: true };
      if (!('reason' in outcome)) return null;
      // A duplicate of the client's own request for a session can evict the only one.
      const isFinal = outcome.reason !== 'SESSION_EXPIRED' || context.options.maxSessions > 1;
      if (!isFinal) response = send();
      return { nodes, what: `${view.name(via)} refuses it with ${outcome.reason}`, isFinal };
    });
  }
}
