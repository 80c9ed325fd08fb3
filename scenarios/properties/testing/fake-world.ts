import type { ControllerDurable } from '../../../core/controller/index.ts';
import type { Fault, LinkView, Micros } from '../../../sim/index.ts';
import type { Image, MemberState, View } from '../cluster.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';

/** The condition and the state of one node in a fake world. */
interface FakeNode {
  up: boolean;
  paused: boolean;
  savingSince: Micros;
  state: ClusterTypes['State'] | undefined;
  durable: Image | undefined;
  /** A controller's whole disk, for tests that need more than its Raft image. */
  disk: ControllerDurable | undefined;
  /** The offset of the node's clock from true time. */
  offset: Micros;
  ppm: number;
  starts: number;
}

const HEALTHY_LINK: LinkView = { cut: false, clogged: false, loss: 0, latency: [1_000, 5_000] };

/**
 * A view of a world in which a test sets everything by hand, including time. Members have the lowest indices,
 * followed by the other nodes.
 */
export class FakeWorld implements View {
  now: Micros = 0;
  events = 0;
  conditionVersion = 0;
  recoveryFrom: Micros = Infinity;
  readonly nodes: FakeNode[] = [];
  private readonly members: number;
  /** The names of the nodes that are not members. */
  private readonly others: readonly string[];
  private readonly links = new Map<string, LinkView>();
  private readonly heldUp = new Map<string, Micros>();

  /**
   * Creates the world. `others` lists the names of the nodes that are not members, or gives the number of
   * clients.
   */
  constructor(members: number, others: number | readonly string[] = 0) {
    this.members = members;
    this.others =
      typeof others === 'number' ? Array.from({ length: others }, (_, at) => `client${at + 1}`) : others;
    for (let i = 0; i < members + this.others.length; i += 1) {
      this.nodes.push({
        up: false,
        paused: false,
        savingSince: -1,
        state: undefined,
        durable: undefined,
        disk: undefined,
        offset: 0,
        ppm: 0,
        starts: 0,
      });
    }
  }

  get nodeCount(): number {
    return this.nodes.length;
  }

  node(index: number): FakeNode {
    const node = this.nodes[index];
    if (node === undefined) throw new Error(`no node ${index}`);
    return node;
  }

  name(node: number): string {
    return node < this.members ? `ctrl${node + 1}` : (this.others[node - this.members] ?? '');
  }

  isMember(node: number): boolean {
    return node < this.members;
  }

  isUp(node: number): boolean {
    return this.node(node).up;
  }

  isPaused(node: number): boolean {
    return this.node(node).paused;
  }

  savingSince(node: number): Micros {
    return this.node(node).savingSince;
  }

  state(node: number): MemberState | ClusterTypes['State'] | undefined {
    return this.node(node).state;
  }

  durable(node: number): ClusterTypes['Durable'] | undefined {
    const { disk, durable } = this.node(node);
    return disk ?? durable;
  }

  localClock(node: number): Micros {
    return this.now + this.node(node).offset;
  }

  trueTimeOf(node: number, local: Micros): Micros {
    return local - this.node(node).offset;
  }

  driftPpm(node: number): number {
    return this.node(node).ppm;
  }

  starts(node: number): number {
    return this.node(node).starts;
  }

  link(from: number, to: number): LinkView {
    return this.links.get(`${from}→${to}`) ?? HEALTHY_LINK;
  }

  heldUpUntil(from: number, to: number): Micros {
    return this.heldUp.get(`${from}→${to}`) ?? 0;
  }

  /** Holds up all messages on a link until the given time. */
  holdUp(from: number, to: number, until: Micros): void {
    this.heldUp.set(`${from}→${to}`, until);
  }

  /** Sets the condition of a link in both directions. */
  setLink(a: number, b: number, change: Partial<LinkView>): void {
    this.setOneWay(a, b, change);
    this.setOneWay(b, a, change);
  }

  /** Sets the condition of a link in one direction. */
  setOneWay(from: number, to: number, change: Partial<LinkView>): void {
    this.links.set(`${from}→${to}`, { ...HEALTHY_LINK, ...change });
  }

  /** Sets the condition of all links between a node and the other members. */
  setLinks(node: number, change: Partial<LinkView>): void {
    for (let other = 0; other < this.members; other += 1)
      if (other !== node) this.setLink(node, other, change);
  }
}

export type { Fault };
