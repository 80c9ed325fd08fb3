import type { Absence, DownServers, Micros, NodeIndex, RunFacts } from '../../../sim/index.ts';
import type { ClusterMonitor, Configuration, View } from '../../properties/cluster.ts';
import { clusterConfigurations, votersOf, memberNodes } from './members.ts';
import { areLinked } from '../../properties/availability/conditions.ts';

/** The ways in which a member can be unavailable: it is down, paused, or cut off from all other members. */
type AbsenceKind = 'down' | 'paused' | 'cutOff';

/**
 * Measures how long each member was down, paused or cut off while faults were being injected. The recovery
 * phase that follows restarts all nodes and repairs all links.
 */
export class Absences implements ClusterMonitor {
  private readonly view: View;
  private readonly present = new Map<NodeIndex, { readonly kind: AbsenceKind; readonly from: Micros }>();
  private readonly past: Readonly<Record<AbsenceKind, Map<NodeIndex, Absence>>> = {
    down: new Map(),
    paused: new Map(),
    cutOff: new Map(),
  };
  /** The members that were down when the plan ended, and the configurations at that time. Null until then. */
  private atPlanEnd: {
    readonly down: ReadonlySet<NodeIndex>;
    readonly configurations: readonly Configuration[];
  } | null = null;

  constructor(view: View) {
    this.view = view;
  }

  onConditions(): void {
    const { view } = this;
    if (this.atPlanEnd !== null) return;
    const members = memberNodes(view).filter((node) => view.starts(node) > 0);
    const isOver = view.now >= view.recoveryFrom;
    if (isOver)
      this.atPlanEnd = {
        down: new Set(members.filter((node) => !view.isUp(node))),
        configurations: [...clusterConfigurations(view).values()],
      };
    for (const node of members) {
      const kind = isOver ? null : this.kindOf(node, members);
      const before = this.present.get(node);
      if (before?.kind === kind) continue;
      if (before !== undefined) this.end(node);
      if (kind !== null) this.present.set(node, { kind, from: view.now });
    }
  }

  /**
   * The measured absences of the members, to be read after the run. Each list has the longest absence first.
   */
  get facts(): RunFacts {
    for (const node of [...this.present.keys()]) this.end(node);
    const [absences, paused, cutOff] = (['down', 'paused', 'cutOff'] as const).map((kind) =>
      [...this.past[kind].values()].sort((a, b) => b.length - a.length),
    );
    const down = this.downAtEnd();
    return {
      ...(down && { down }),
      ...(absences?.[0] && { absences }),
      ...(paused?.[0] && { paused }),
      ...(cutOff?.[0] && { cutOff }),
    };
  }

  /**
   * Returns whether the node was still down when the fault plan ended, so that the run's recovery phase
   * restarted it.
   */
  isStartedByRecovery(node: NodeIndex): boolean {
    return this.atPlanEnd?.down.has(node) === true;
  }

  /**
   * Returns the voters that were down when the plan ended, or null if there were none or the plan did not
   * end.
   */
  private downAtEnd(): DownServers | null {
    if (this.atPlanEnd === null) return null;
    const { down, configurations } = this.atPlanEnd;
    // If no member was running, use the configuration of the cluster that the recovery restarted.
    const known = configurations.some(({ members }) => members.length > 0)
      ? configurations
      : [...clusterConfigurations(this.view).values()];
    const voters = known.map(({ members }) => votersOf(members));
    const servers = voters
      .flat()
      .filter((node) => down.has(node))
      .map((node) => this.view.name(node));
    if (servers.length === 0) return null;
    const minority = voters
      .map((group) => ({ running: group.filter((node) => !down.has(node)).length, total: group.length }))
      .find(({ running, total }) => total > 0 && 2 * running <= total);
    return {
      servers: servers.sort(),
      hasMajority: minority === undefined,
      ...(minority && { counts: minority }),
    };
  }

  private kindOf(node: NodeIndex, members: readonly NodeIndex[]): AbsenceKind | null {
    const { view } = this;
    if (!view.isUp(node)) return 'down';
    if (view.isPaused(node)) return 'paused';
    const others = members.filter((other) => other !== node && view.isUp(other));
    return others.length > 0 && others.every((other) => !areLinked(view, node, other)) ? 'cutOff' : null;
  }

  private end(node: NodeIndex): void {
    const absence = this.present.get(node);
    if (absence === undefined) return;
    this.present.delete(node);
    const past = this.past[absence.kind];
    const { times, length } = past.get(node) ?? { times: 0, length: 0 };
    const lasted = Math.min(this.view.now, this.view.recoveryFrom) - absence.from;
    past.set(node, { server: this.view.name(node), times: times + 1, length: length + lasted });
  }
}
