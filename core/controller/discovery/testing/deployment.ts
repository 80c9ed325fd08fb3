import { SeededRandom } from '../../bootstrap/testing/seeded-random.ts';
import { BootstrapChecker } from '../../bootstrap/testing/bootstrap-checker.ts';
import {
  onContactSeen,
  onBootstrapTimer,
  onBootstrapMessage,
  startBootstrap,
} from '../../bootstrap/index.ts';
import type {
  InitialConfiguration,
  BootstrapContext,
  BootstrapDurable,
  BootstrapMessage,
  BootstrapOutbox,
  BootstrapState,
} from '../../bootstrap/index.ts';
import {
  blankContacts,
  contactsOf,
  onDiscoveryTimer,
  onDiscoveryMessage,
  restartSearch,
  stopSearching,
  startDiscovery,
} from '../index.ts';
import type {
  Contact,
  DiscoveryContext,
  DiscoveryMessage,
  DiscoveryNote,
  DiscoveryOutbox,
  DiscoverySettings,
  DiscoveryState,
  Hint,
} from '../index.ts';

const MS = 1000;

type Message = DiscoveryMessage | BootstrapMessage;

/**
 * A test node that combines discovery and bootstrap as a controller does. Its saves are durable immediately.
 */
interface DeploymentNode {
  readonly id: number;
  readonly settings: DiscoverySettings;
  readonly address: string;
  incarnation: number;
  bootstrap: BootstrapDurable | null;
  cluster: number;
  running: { discovery: DiscoveryState; bootstrap: BootstrapState } | null;
  discoverDue: number;
  bootstrapDue: number;
  joined: Contact[];
  seen: Contact[];
}

interface InFlight {
  readonly from: number;
  readonly to: number;
  readonly message: Message;
  readonly due: number;
}

function isBootstrapMessage(message: Message): message is BootstrapMessage {
  return message.kind.startsWith('founding-');
}

/** The settings of a node under test. */
export function settings(part: Partial<DiscoverySettings>): DiscoverySettings {
  const retry = { min: 500 * MS, max: 16_000 * MS };
  return { deployment: 'test', seeds: [], services: [], bootstrapExpect: 0, retry, ...part };
}

/** The address of a test node. */
export function addressOf(node: number): string {
  return `tls:ctrl${String(node)}.example:1280`;
}

/**
 * A simulated deployment in virtual time, with nodes that run discovery and bootstrap, and lookup services
 * whose results the test controls.
 */
export class Deployment {
  readonly members: DeploymentNode[];
  readonly notes: (DiscoveryNote & { readonly by: number })[] = [];
  readonly sent: InFlight[] = [];
  readonly checker: BootstrapChecker;
  now = 0;
  /** The probability that a message is lost, in percent. */
  loss = 0;
  /** Selects further messages to drop, in addition to the random loss. */
  loses: (from: number, message: Message) => boolean = () => false;
  /** Returns the hints with which a lookup service responds to a requester. */
  lookup: (service: number, requester: number) => readonly Hint[] = () => [];
  private readonly inFlight: InFlight[] = [];
  private readonly random: SeededRandom;

  constructor(all: readonly DiscoverySettings[], seed = 1) {
    this.random = new SeededRandom(seed);
    this.checker = new BootstrapChecker(Math.max(...all.map(({ bootstrapExpect }) => bootstrapExpect)));
    this.members = all.map((each, id) => ({
      id,
      settings: each,
      address: addressOf(id),
      incarnation: 1000 + id,
      bootstrap: null,
      cluster: 0,
      running: null,
      discoverDue: Infinity,
      bootstrapDue: Infinity,
      joined: [],
      seen: [],
    }));
  }

  member(id: number): DeploymentNode {
    const member = this.members[id];
    if (member === undefined) throw new Error(`no node ${String(id)}`);
    return member;
  }

  start(id: number): this {
    const member = this.member(id);
    const discovery = startDiscovery(this.contextOf(member), this.outboxOf(member));
    member.running = {
      discovery,
      bootstrap: startBootstrap(
        member.bootstrap,
        this.bootstrapContextOf(member, discovery),
        this.bootstrapOutboxOf(member),
      ),
    };
    return this;
  }

  stop(id: number): this {
    const member = this.member(id);
    member.running = null;
    member.discoverDue = member.bootstrapDue = Infinity;
    return this;
  }

  rediscover(id: number, members: readonly number[] = []): this {
    return this.stepDiscovery(this.member(id), (state, context, out) =>
      restartSearch(state, members, context, out),
    );
  }

  stopSearch(id: number): this {
    return this.stepDiscovery(this.member(id), stopSearching);
  }

  contacts(id: number): readonly Contact[] {
    const { running } = this.member(id);
    return running === null ? [] : contactsOf(running.discovery);
  }

  receive(to: number, from: number, message: Message): this {
    const member = this.member(to);
    return isBootstrapMessage(message)
      ? this.stepBootstrap(member, (state, context, out) =>
          onBootstrapMessage(state, from, message, context, out),
        )
      : this.stepDiscovery(member, (state, context, out) =>
          onDiscoveryMessage(state, from, message, context, out),
        );
  }

  /**
   * Advances virtual time until `done` returns true, for at most `duration`. Returns whether `done` was
   * reached.
   */
  advance(duration: number, done: () => boolean = () => false): boolean {
    const end = this.now + duration;
    while (!done()) {
      let due = Infinity;
      let act = (): unknown => undefined;
      for (const member of this.members) {
        if (member.discoverDue < due)
          [due, act] = [member.discoverDue, () => this.fireDiscoveryTimer(member)];
        if (member.bootstrapDue < due)
          [due, act] = [member.bootstrapDue, () => this.fireBootstrapTimer(member)];
      }
      for (const [index, message] of this.inFlight.entries()) {
        if (message.due < due) [due, act] = [message.due, () => this.deliver(index)];
      }
      if (due > end) {
        this.now = end;
        return false;
      }
      this.now = due;
      act();
    }
    return true;
  }

  private fireDiscoveryTimer(member: DeploymentNode): void {
    member.discoverDue = Infinity;
    this.stepDiscovery(member, onDiscoveryTimer);
  }

  private fireBootstrapTimer(member: DeploymentNode): void {
    member.bootstrapDue = Infinity;
    this.stepBootstrap(member, onBootstrapTimer);
  }

  private deliver(index: number): void {
    const [message] = this.inFlight.splice(index, 1);
    if (message === undefined || this.random.below(100) < this.loss) return;
    if (this.loses(message.from, message.message)) return;
    if (message.to < this.members.length) this.receive(message.to, message.from, message.message);
    else if (message.message.kind === 'lookup') {
      const contacts = this.lookup(message.to, message.from);
      this.send(message.to, message.from, { kind: 'lookup-answer', contacts });
    }
  }

  private stepDiscovery(
    member: DeploymentNode,
    change: (state: DiscoveryState, context: DiscoveryContext, out: DiscoveryOutbox) => DiscoveryState,
  ): this {
    const { running } = member;
    if (running === null) return this;
    member.seen = [];
    running.discovery = change(running.discovery, this.contextOf(member), this.outboxOf(member));
    for (const contact of member.seen) {
      this.stepBootstrap(member, (state, context, out) => onContactSeen(state, contact, context, out));
    }
    return this;
  }

  private stepBootstrap(
    member: DeploymentNode,
    change: (state: BootstrapState, context: BootstrapContext, out: BootstrapOutbox) => BootstrapState,
  ): this {
    const { running } = member;
    if (running === null) return this;
    const context = this.bootstrapContextOf(member, running.discovery);
    running.bootstrap = change(running.bootstrap, context, this.bootstrapOutboxOf(member));
    return this;
  }

  private send(from: number, to: number, message: Message): void {
    const sent = { from, to, message, due: this.now + this.random.between(50 * MS, 200 * MS) };
    this.sent.push(sent);
    this.inFlight.push(sent);
  }

  private contextOf({ id, address, incarnation, cluster, settings: own }: DeploymentNode): DiscoveryContext {
    return { self: { node: id, address, incarnation, cluster }, settings: own };
  }

  private bootstrapContextOf(member: DeploymentNode, discovery: DiscoveryState): BootstrapContext {
    const { id, address, incarnation, cluster } = member;
    return {
      self: { node: id, incarnation, address },
      cluster,
      reserved: false,
      connected: contactsOf(discovery).some(({ cluster }) => cluster !== 0),
      contacts: blankContacts(discovery),
      settings: member.settings,
    };
  }

  private outboxOf(member: DeploymentNode): DiscoveryOutbox {
    return {
      send: (to, message) => {
        this.send(member.id, to, message);
      },
      discoverAfter: (min, max) => {
        member.discoverDue = this.now + this.random.between(min, max);
      },
      contacted: (contact) => member.seen.push(contact),
      joinThrough: (contact) => member.joined.push(contact),
      note: (note) => this.notes.push({ ...note, by: member.id }),
    };
  }

  private bootstrapOutboxOf(member: DeploymentNode): BootstrapOutbox {
    return {
      send: (to, message) => {
        this.send(member.id, to, message);
      },
      saveBootstrap: (durable) => {
        this.checker.onSave(member.id, member.incarnation, durable);
        member.bootstrap = durable;
      },
      bootstrapAfter: (min, max) => {
        member.bootstrapDue = this.now + this.random.between(min, max);
      },
      initializeCluster: (initialConfig: InitialConfiguration) => {
        member.cluster = initialConfig.cluster;
        this.checker.onInitialized(member.id, member.incarnation, initialConfig);
      },
      joinBootstrappedCluster: () => undefined,
      respond: () => undefined,
      note: () => undefined,
    };
  }
}
