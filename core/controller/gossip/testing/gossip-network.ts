import type { Contact, DiscoverySettings } from '../../discovery/discovery-port.ts';
import { SeededRandom } from '../../bootstrap/testing/seeded-random.ts';
import {
  GOSSIP_DEFAULTS,
  gossipContacts,
  onGossipTimer,
  onGossipMessage,
  onIntroduction,
  startGossip,
} from '../index.ts';
import type {
  GossipContext,
  GossipMessage,
  GossipNote,
  GossipOutbox,
  GossipState,
  SwimState,
} from '../index.ts';

const MS = 1000;

interface GossipNode {
  readonly id: number;
  self: Contact;
  state: GossipState | null;
  timerDue: number;
}

interface InFlight {
  readonly from: number;
  readonly to: number;
  readonly message: GossipMessage;
  readonly due: number;
}

/**
 * A simulated network of gossiping nodes, with the documented message delays and with configurable loss and
 * partitions.
 */
export class GossipNetwork {
  /** The members in every node's log. */
  logged: readonly { readonly id: number }[] = [];
  readonly nodes: GossipNode[] = [];
  readonly notes: (GossipNote & { readonly by: number; readonly at: number })[] = [];
  /** Every message that has been sent, in order. */
  sent: InFlight[] = [];
  now = 0;
  /** The probability that a message is lost, in percent. */
  loss = 0;
  /** Returns whether messages from `from` reach `to`. */
  isLinkUp: (from: number, to: number) => boolean = () => true;
  private readonly inFlight: InFlight[] = [];
  private readonly discovery: DiscoverySettings;
  private readonly random: SeededRandom;
  private nextIncarnation = 1000;

  constructor(count: number, seeds: readonly number[], seed = 1) {
    this.random = new SeededRandom(seed);
    this.discovery = {
      deployment: 'test',
      seeds,
      services: [],
      bootstrapExpect: 0,
      retry: { min: 500 * MS, max: 8000 * MS },
    };
    for (let id = 0; id < count; id += 1) {
      this.nodes.push({ id, self: this.contact(id), state: null, timerDue: Infinity });
    }
  }

  node(id: number): GossipNode {
    const node = this.nodes[id];
    if (node === undefined) throw new Error(`no node ${String(id)}`);
    return node;
  }

  start(id: number): this {
    const node = this.node(id);
    if (node.state === null) node.state = startGossip(this.contextOf(node), this.outboxOf(node));
    return this;
  }

  startAll(): this {
    for (const { id } of this.nodes) this.start(id);
    return this;
  }

  crash(id: number): this {
    this.node(id).state = null;
    this.node(id).timerDue = Infinity;
    return this;
  }

  /** Crashes a node and erases its disk. It restarts as another incarnation, with the same id and address. */
  wipe(id: number): this {
    this.crash(id).node(id).self = this.contact(id);
    return this;
  }

  bind(id: number, cluster: number): this {
    const { node, address, incarnation } = this.node(id).self;
    this.node(id).self = { node, address, incarnation, cluster };
    return this;
  }

  introduce(id: number, other: number): this {
    const node = this.node(id);
    if (node.state === null) return this;
    const { self } = this.node(other);
    node.state = onIntroduction(node.state, self, this.contextOf(node), this.outboxOf(node));
    return this;
  }

  /** Delivers a message to a node immediately. */
  receive(id: number, from: number, message: GossipMessage): this {
    const node = this.node(id);
    if (node.state === null) return this;
    node.state = onGossipMessage(node.state, from, message, this.contextOf(node), this.outboxOf(node));
    return this;
  }

  advance(duration: number): this {
    const end = this.now + duration;
    for (;;) {
      let due = Infinity;
      let act = (): void => undefined;
      for (const node of this.nodes) {
        if (node.timerDue < due) [due, act] = [node.timerDue, (): void => this.fire(node)];
      }
      for (const [index, message] of this.inFlight.entries()) {
        if (message.due < due) [due, act] = [message.due, (): void => this.deliver(index)];
      }
      if (due > end) break;
      this.now = due;
      act();
    }
    this.now = end;
    return this;
  }

  /** Returns the SWIM state that node `id` holds for node `other`. */
  standing(id: number, other: number): SwimState | undefined {
    return this.view(id).find(({ node }) => node === other)?.standing;
  }

  view(id: number): ReturnType<typeof gossipContacts> {
    const { state } = this.node(id);
    return state === null ? [] : gossipContacts(state, this.now);
  }

  /** Describes each wrong gossip entry in the network. The list is empty once gossip has converged. */
  wrongEntries(): string[] {
    const wrongEntries: string[] = [];
    for (const { id, state } of this.nodes) {
      if (state === null) continue;
      for (const other of this.nodes) {
        if (other.id === id) continue;
        const held = this.view(id).find(({ node }) => node === other.id);
        const { incarnation, cluster } = other.self;
        const right =
          other.state === null
            ? held === undefined || held.standing === 'dead'
            : held?.standing === 'alive' && held.incarnation === incarnation && held.cluster === cluster;
        if (!right) wrongEntries.push(`${String(id)} of ${String(other.id)}: ${JSON.stringify(held)}`);
      }
    }
    return wrongEntries;
  }

  private contact(node: number): Contact {
    this.nextIncarnation += 1;
    const address = `tls:ctrl${String(node)}.example:1280`;
    return { node, address, incarnation: this.nextIncarnation, cluster: 0 };
  }

  private fire(node: GossipNode): void {
    node.timerDue = Infinity;
    if (node.state !== null)
      node.state = onGossipTimer(node.state, this.contextOf(node), this.outboxOf(node));
  }

  private deliver(index: number): void {
    const [message] = this.inFlight.splice(index, 1);
    if (message === undefined || !this.isLinkUp(message.from, message.to)) return;
    if (this.random.below(100) >= this.loss) this.receive(message.to, message.from, message.message);
  }

  private contextOf(node: GossipNode): GossipContext {
    return {
      self: node.self,
      discovery: this.discovery,
      settings: GOSSIP_DEFAULTS,
      members: this.logged,
      now: this.now,
    };
  }

  private outboxOf(node: GossipNode): GossipOutbox {
    return {
      send: (to, message) => {
        const due = this.now + this.random.between(50 * MS, 200 * MS);
        const sent = { from: node.id, to, message, due };
        this.sent.push(sent);
        this.inFlight.push(sent);
      },
      gossipAfter: (min, max) => {
        node.timerDue = this.now + this.random.between(min, max);
      },
      note: ({ kind, node: about, standing }) =>
        this.notes.push({ kind, node: about, standing, by: node.id, at: this.now }),
    };
  }
}
