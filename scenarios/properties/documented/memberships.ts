import type { Micros } from '../../../sim/index.ts';
import { isListedAs } from './list-rows.ts';
import type { Observation } from './observation.ts';

/** Which controllers know each other as members, by their lists. While a node joins or leaves, the lists disagree. */
export class Memberships {
  private readonly world: Observation;
  /** By node: the true time at which its disk got its cluster data. */
  private readonly joinedAt: Micros[] = [];
  /** The nodes that have joined, and have neither listed themselves nor learned of their removal since. */
  private readonly newcomers = new Set<number>();

  constructor(world: Observation) {
    this.world = world;
    world.listen({
      onDisk: (node) => {
        this.joinedAt[node] = world.now;
        this.newcomers.add(node);
      },
      onResponses: (node, before) => {
        const hasLeft = before?.isMember === true && world.responses(node)?.isMember === false;
        if (this.isMember(node) || (hasLeft && this.joinedAt[node] !== world.now))
          this.newcomers.delete(node);
      },
    });
  }

  /** Returns whether a controller lists a node as the incarnation that is on that node's disk. */
  lists(controller: number, node: number): boolean {
    return isListedAs(this.world.responses(controller), node, this.world.disk(node));
  }

  /** Returns whether a controller lists itself. */
  isMember(node: number): boolean {
    return this.world.responses(node)?.isMember === true && this.lists(node, node);
  }

  /** Returns whether a node has joined, and is still catching up with the log. */
  isNewcomer(node: number): boolean {
    return this.newcomers.has(node);
  }

  /** Returns whether a node must respond to another's heartbeats. A newcomer cannot know of those who joined after it. */
  respondsTo(node: number, sender: number): boolean {
    if (!this.isNewcomer(node)) return this.isMember(node) && this.lists(node, sender);
    return !this.isNewcomer(sender) && (this.joinedAt[sender] ?? Infinity) < (this.joinedAt[node] ?? 0);
  }
}
