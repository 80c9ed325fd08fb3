import type { ControllerNote } from '../../../../core/controller/index.ts';
import type { Micros, Narrator, StoryEntry } from '../../../../sim/index.ts';
import type { BalancerAction } from '../../../nodes/balancer/balancer-state.ts';
import type { NodeNames } from '../field-format.ts';
import { BalancerNarrator } from './balancer-narrator.ts';
import { noteEntryOf } from './note-entries.ts';

/** Writes the story of a cluster's run in an operator's words. */
export class ClusterNarrator implements Narrator {
  private readonly names: NodeNames;
  /** The nodes that have become a leader, and have neither stepped down nor gone down since. */
  private readonly leaders = new Set<string>();
  private readonly balancer: BalancerNarrator;

  constructor(names: NodeNames) {
    this.names = names;
    this.balancer = new BalancerNarrator(names, this.leaders);
  }

  entries(logged: ControllerNote | BalancerAction, node: string, at: Micros): readonly StoryEntry[] {
    const entries = [this.entryOf(logged, node, at), this.balancer.trackOutage(at)];
    return entries.filter((entry) => entry !== undefined);
  }

  onReset(node: string, at: Micros): void {
    this.leaders.delete(node);
    this.balancer.onReset(node);
    this.balancer.trackOutage(at);
  }

  roleOf(node: string): string | undefined {
    if (!this.leaders.has(node)) return undefined;
    return this.leaders.size === 1 ? 'the leader' : 'a leader';
  }

  unfinished(at: Micros): readonly StoryEntry[] {
    return this.balancer.unfinished(at);
  }

  private entryOf(logged: ControllerNote | BalancerAction, node: string, at: Micros): StoryEntry | undefined {
    if (
      logged.kind === 'balancer-started' ||
      logged.kind === 'check-counted' ||
      logged.kind === 'server-marked'
    )
      return this.balancer.entryOf(logged, node, at);
    if (logged.kind === 'leadership-gained') this.leaders.add(node);
    if (logged.kind === 'leadership-lost') this.leaders.delete(node);
    return noteEntryOf(logged, this.names);
  }
}
