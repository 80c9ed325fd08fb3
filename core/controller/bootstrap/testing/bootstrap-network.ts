import type { Contact, DiscoverySettings } from '../../discovery/discovery-port.ts';
import { onContactSeen, onBootstrapTimer, onBootstrapMessage, onInit, startBootstrap } from '../index.ts';
import type {
  BootstrapContext,
  BootstrapNote,
  BootstrapOutbox,
  BootstrapResponse,
  BootstrapState,
} from '../index.ts';
import { SeededRandom } from './seeded-random.ts';
import { BootstrapChecker } from './bootstrap-checker.ts';
import { newNode } from './test-node.ts';
import type { InFlight, TestNode } from './test-node.ts';

const MS = 1000;

/** Returns the discovery settings of a test deployment with this `bootstrapExpect`. */
export function settingsOf(bootstrapExpect: number): DiscoverySettings {
  const retry = { min: 500 * MS, max: 8000 * MS };
  return { deployment: 'test', seeds: [], services: [], bootstrapExpect, retry };
}

/**
 * A test harness with a few nodes that bootstrap a cluster, their disks, and a network whose deliveries the
 * test controls.
 */
export class BootstrapNetwork {
  readonly nodes: TestNode[] = [];
  readonly checker: BootstrapChecker;
  readonly responses: BootstrapResponse[] = [];
  readonly notes: BootstrapNote[] = [];
  inFlight: InFlight[] = [];
  now = 0;
  readonly settings: DiscoverySettings;
  private readonly random: SeededRandom;
  private nextIncarnation = 1000;

  constructor(count: number, bootstrapExpect: number, seed = 1) {
    this.settings = settingsOf(bootstrapExpect);
    this.random = new SeededRandom(seed);
    this.checker = new BootstrapChecker(bootstrapExpect);
    for (let id = 0; id < count; id += 1) this.nodes.push(newNode(id));
  }

  node(id: number): TestNode {
    const node = this.nodes[id];
    if (node === undefined) throw new Error(`no node ${String(id)}`);
    return node;
  }

  /** Starts a node, unless it is already running. */
  start(id: number): this {
    const node = this.node(id);
    if (node.state !== null) return this;
    this.nextIncarnation += 1;
    node.incarnation = node.disk.incarnation === 0 ? this.nextIncarnation : node.disk.incarnation;
    node.cluster = node.disk.cluster;
    node.contacts = [];
    node.state = startBootstrap(node.disk.bootstrap, this.contextOf(node), this.outboxOf(node));
    this.release(node);
    return this;
  }

  /** Crashes a node. Its unfinished save is lost, together with all effects that were waiting for it. */
  crash(id: number): this {
    const node = this.node(id);
    node.state = null;
    node.timerDue = Infinity;
    node.unsaved = [];
    node.saveDue = Infinity;
    node.reserved = false;
    return this;
  }

  /** Crashes a node and erases its disk, so that it starts as a new incarnation. */
  wipe(id: number): this {
    this.crash(id);
    this.node(id).disk = { incarnation: 0, bootstrap: null, cluster: 0 };
    return this;
  }

  /** Gives node `id` the current identity of node `other`, as discovery would. */
  introduce(id: number, other: number): this {
    const node = this.node(id);
    const seen = this.node(other);
    if (node.state === null || node.unsaved.length > 0 || id === other || seen.state === null) return this;
    const { incarnation, cluster } = seen;
    const contact: Contact = { node: other, address: addressOf(other), incarnation, cluster };
    node.contacts[other] = contact;
    this.step(node, (state, context, out) => onContactSeen(state, contact, context, out));
    return this;
  }

  introduceAll(): this {
    for (const { id } of this.nodes) for (const other of this.nodes) this.introduce(id, other.id);
    return this;
  }

  fire(id: number): this {
    const node = this.node(id);
    if (node.state === null || node.timerDue === Infinity || node.unsaved.length > 0) return this;
    node.timerDue = Infinity;
    this.step(node, onBootstrapTimer);
    return this;
  }

  init(id: number): this {
    this.checker.disableChecks();
    this.step(this.node(id), (state, context, out) => onInit(state, 0, { kind: 'init' }, context, out));
    return this;
  }

  /** Completes a node's pending save, and releases the effects that follow it up to the next save. */
  sync(id: number): this {
    const node = this.node(id);
    const first = node.unsaved.shift();
    if (first === undefined) return this;
    if (first.kind === 'save') {
      this.checker.onSave(id, node.incarnation, first.bootstrap);
      node.disk = { ...node.disk, incarnation: node.incarnation, bootstrap: first.bootstrap };
    } else if (first.kind === 'format') {
      this.checker.onInitialized(id, node.incarnation, first.initialConfig);
      node.disk = { ...node.disk, incarnation: node.incarnation, cluster: first.initialConfig.cluster };
    }
    this.release(node);
    return this;
  }

  syncAll(): this {
    for (const node of this.nodes) while (node.unsaved.length > 0) this.sync(node.id);
    return this;
  }

  /**
   * Delivers a message in flight. The message is lost if its receiver is down, and stays in flight while the
   * receiver is saving.
   */
  deliver(index: number, keep = false): this {
    const message = this.inFlight[index];
    if (message === undefined) return this;
    const node = this.node(message.to);
    if (node.state !== null && node.unsaved.length > 0) return this;
    if (!keep) this.inFlight.splice(index, 1);
    if (node.state === null) return this;
    this.step(node, (state, context, out) =>
      onBootstrapMessage(state, message.from, message.message, context, out),
    );
    return this;
  }

  /**
   * Delivers all messages in order, including those sent in response, and completes every save immediately.
   */
  deliverAll(): this {
    for (let budget = 10_000; budget > 0; budget -= 1) {
      this.syncAll();
      if (this.inFlight.length === 0) return this;
      this.deliver(0);
    }
    throw new Error('the messages never end');
  }

  /**
   * Advances time until `done` returns true, for at most `duration`, and returns whether `done` was reached.
   * The only fault is message loss of `loss` percent. Discovery runs every second.
   */
  advance(duration: number, loss: number, done: () => boolean): boolean {
    const end = this.now + duration;
    let introduction = this.now;
    while (!done()) {
      const { due, act } = this.next(introduction, loss);
      if (due > end) return false;
      this.now = Math.max(this.now, due);
      if (act === null) {
        introduction += 1000 * MS;
        this.introduceAll();
      } else act();
    }
    return true;
  }

  contextOf(node: TestNode): BootstrapContext {
    const contacts = [];
    let connected = false;
    for (const contact of node.contacts) {
      if (contact === undefined) continue;
      if (contact.cluster === 0) contacts.push(contact);
      else connected = true;
    }
    return {
      self: { node: node.id, incarnation: node.incarnation, address: addressOf(node.id) },
      cluster: node.cluster,
      reserved: node.reserved,
      connected,
      contacts,
      settings: this.settings,
    };
  }

  private next(
    introduction: number,
    loss: number,
  ): { readonly due: number; readonly act: (() => void) | null } {
    let due = introduction;
    let act: (() => void) | null = null;
    for (const node of this.nodes) {
      if (node.unsaved.length > 0) {
        if (node.saveDue < due) [due, act] = [node.saveDue, () => this.sync(node.id)];
      } else if (node.timerDue < due) [due, act] = [node.timerDue, () => this.fire(node.id)];
    }
    for (const [index, message] of this.inFlight.entries()) {
      const node = this.node(message.to);
      if (node.unsaved.length > 0 && node.state !== null) continue;
      if (message.due < due) [due, act] = [message.due, () => this.arrive(index, loss)];
    }
    return { due, act };
  }

  private arrive(index: number, loss: number): void {
    if (this.random.below(100) < loss) this.inFlight.splice(index, 1);
    else this.deliver(index);
  }

  private step(
    node: TestNode,
    change: (state: BootstrapState, context: BootstrapContext, out: BootstrapOutbox) => BootstrapState,
  ): void {
    if (node.state === null) return;
    node.state = change(node.state, this.contextOf(node), this.outboxOf(node));
    this.release(node);
  }

  private release(node: TestNode): void {
    for (;;) {
      const effect = node.unsaved[0];
      if (effect === undefined) return;
      switch (effect.kind) {
        case 'save':
        case 'format':
          node.saveDue = this.now + this.random.between(0, 10 * MS);
          return;
        case 'send':
          this.inFlight.push({
            from: node.id,
            to: effect.to,
            message: effect.message,
            due: this.now + this.random.between(50 * MS, 200 * MS),
          });
          break;
        case 'respond':
          this.responses.push(effect.body);
          break;
        case 'note':
          this.notes.push(effect.note);
          break;
      }
      node.unsaved.shift();
    }
  }

  private outboxOf(node: TestNode): BootstrapOutbox {
    return {
      send: (to, message) => node.unsaved.push({ kind: 'send', to, message }),
      saveBootstrap: (bootstrap) => node.unsaved.push({ kind: 'save', bootstrap }),
      bootstrapAfter: (min, max) => {
        node.timerDue = this.now + this.random.between(min, max);
      },
      initializeCluster: (initialConfig) => {
        node.cluster = initialConfig.cluster;
        node.unsaved.push({ kind: 'format', initialConfig });
      },
      joinBootstrappedCluster: (initialConfig) => node.joined.push(initialConfig),
      respond: (request, body) => node.unsaved.push({ kind: 'respond', request, body }),
      note: (note) => node.unsaved.push({ kind: 'note', note }),
    };
  }
}

/** The address of a test node. */
export function addressOf(node: number): string {
  return `tls:ctrl${String(node)}.example:1280`;
}
