import type { Fault, LinkRef, NodeRef } from '../../primitives/plan/fault-plan.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { Link, LinkEffect } from '../state/link.ts';
import type { Network } from '../network/network.ts';
import type { WorldState } from '../state/world-state.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { LinksEffect } from '../../faults/descriptor/fault-effect.ts';

interface ActiveLinkFault<T extends ProcessTypes> {
  readonly serial: number;
  readonly fault: Fault;
  readonly effect: LinksEffect;
  /** The links that the fault affects, except for those that have been healed. */
  links: Link<T>[];
}

/** The active link faults of a run, with the links that each affects. */
export class LinkFaults<T extends ProcessTypes> {
  private readonly world: WorldState<T>;
  private readonly network: Network<T>;
  private readonly indexOf: (name: string) => NodeIndex;
  private active: ActiveLinkFault<T>[] = [];

  constructor(world: WorldState<T>, network: Network<T>, indexOf: (name: string) => NodeIndex) {
    this.world = world;
    this.network = network;
    this.indexOf = indexOf;
  }

  /** Applies a resolved fault to its links. */
  impose(serial: number, fault: Fault, effect: LinksEffect): void {
    const links = this.linksOf(effect);
    this.active.push({ serial, fault, effect, links });
    const onLink = linkEffect(serial, effect);
    for (const link of links) this.applyTo(link, onLink);
  }

  /**
   * Applies the active faults to the links of a newly added node. A flap affects them from its next change
   * on.
   */
  include(node: NodeIndex): void {
    for (const { serial, effect, links } of this.active) {
      for (const link of this.linksOf(effect)) {
        if (link.from !== node && link.to !== node) continue;
        links.push(link);
        if (effect.cycle === undefined) this.applyTo(link, linkEffect(serial, effect));
      }
    }
  }

  /** Delivers to a node earlier messages of the other members again. Returns whether there were any. */
  redeliver(node: NodeIndex, messages: 'first' | 'last'): boolean {
    const senders = this.world.machines.filter(({ member, index }) => member && index !== node);
    const links = senders.map(({ index }) => this.network.link(index, node));
    return links.filter((link) => this.network.redeliver(link, link.remembered[messages])).length > 0;
  }

  /** Ends a fault. Returns it, or null if it had ended already. */
  end(serial: number): Fault | null {
    const found = this.active.find((active) => active.serial === serial);
    if (found === undefined) return null;
    this.active = this.active.filter((active) => active !== found);
    for (const link of found.links) this.lift(link, serial);
    return found.fault;
  }

  /**
   * Cuts or restores the links of a flap. Returns the fault and the time until its next change, or null if it
   * has ended.
   */
  flap(serial: number, down: boolean): { readonly fault: Fault; readonly next: Micros } | null {
    const found = this.active.find((active) => active.serial === serial);
    if (found?.effect.cycle === undefined) return null;
    for (const link of found.links) {
      if (down) {
        this.applyTo(link, linkEffect(serial, found.effect));
      } else {
        this.lift(link, serial);
      }
    }
    return { fault: found.fault, next: found.effect.cycle[down ? 'down' : 'up'] };
  }

  /** Heals all links of a node, one link, or all links. Returns the faults that no longer affect any link. */
  heal(target: 'all' | NodeRef | LinkRef): Fault[] {
    const ended: Fault[] = [];
    const touches = this.selector(target);
    for (const active of this.active) {
      const healed = active.links.filter(touches);
      if (healed.length === 0 && target !== 'all') continue;
      for (const link of healed) this.lift(link, active.serial);
      active.links = active.links.filter((link) => !touches(link));
      if (active.links.length === 0) ended.push(active.fault);
    }
    this.active = this.active.filter((active) => active.links.length > 0);
    return ended;
  }

  private selector(target: 'all' | NodeRef | LinkRef): (link: Link<T>) => boolean {
    if (target === 'all') return () => true;
    if (typeof target === 'string') {
      const node = this.indexOf(target);
      return (link) => link.from === node || link.to === node;
    }
    const from = this.indexOf(target.from);
    const to = this.indexOf(target.to);
    return (link) => link.from === from && link.to === to;
  }

  private applyTo(link: Link<T>, effect: LinkEffect): void {
    link.impose(effect);
    this.network.settle(link);
  }

  private lift(link: Link<T>, serial: number): void {
    if (link.lift(serial)) this.network.settle(link);
  }

  private linksOf(effect: LinksEffect): Link<T>[] {
    return effect
      .links(this.world.machines)
      .map(({ from, to }) => this.network.link(this.indexOf(from), this.indexOf(to)));
  }
}

function linkEffect(serial: number, { condition }: LinksEffect): LinkEffect {
  return {
    fault: serial,
    cut: condition.cut ?? false,
    clogged: condition.clogged ?? false,
    loss: condition.loss ?? 0,
    duplicate: condition.duplicate ?? 0,
    latency: condition.latency ?? null,
  };
}
