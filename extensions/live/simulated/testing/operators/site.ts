import { setTimeout as sleep } from 'node:timers/promises';
import { check } from './checks.ts';
import type { SwapOutcome } from './machine/shell.ts';
import { run } from './remote-shell.ts';
import { FAILED_VALUE } from './service.ts';
import type { Service, Swap } from './service.ts';

/*
 * What the operator knows about the machines, and the clients that write through them. Each cluster has one counter.
 * The operator numbers the foundings, recoveries and restores, and the counter of the nth cluster begins at n * SPAN, so
 * each response shows from which cluster it comes. A cluster that nobody has intended has the number 0.
 */

const SPAN = 100_000;
const WRITE_MS = 1_000;

/** A data folder, as only the checks know it. */
export interface Folder {
  /** The number of its cluster, or null until a folder that began empty has served. */
  cluster: number | null;
  /** Counts the starts of all copies of the folder. */
  readonly family: { starts: number };
  /** It is below the family's count if another copy has run since this one. */
  starts: number;
}

/** A machine that has a service. */
export interface Host {
  readonly name: string;
  readonly service: Service;
  folder: Folder;
  /** The current run of its service, or null if that is stopped or has halted. */
  run: { readonly since: number; servedAt: number; refusal?: string | null } | null;
}

/** A cluster that the operator has founded, recovered or restored. */
export interface Cluster {
  readonly number: number;
  readonly origin: 'founded' | 'founded alone' | 'recovered';
  /** The numbers of the clusters that it replaces. */
  readonly replaces: ReadonlySet<number>;
  /** The id that its members log. */
  id: string | null;
  /** The highest value of its counter that has been acknowledged. */
  acknowledged: number;
  /** When the last request that it has served was sent. */
  servedAt: number;
  /** The name of its only member, if that has halted with the claim that another cluster lists it. */
  yielded: string | null;
  /** The members that it has reported since the founder of another cluster has yielded. */
  readonly listed: Set<string>;
}

/** Returns the time in seconds. */
export const now = (): number => performance.now() / 1000;

/** Returns a folder of which there is no copy. */
export const newFolder = (cluster: number | null): Folder => ({ cluster, family: { starts: 0 }, starts: 0 });

/** Returns whether another copy of a folder has run since this one. */
export const isOlderCopy = ({ family, starts }: Folder): boolean => starts < family.starts;

/** The machines and clusters of one run. */
export class Site {
  readonly hosts = new Map<string, Host>();
  readonly clusters: Cluster[] = [];
  /** Whether a service has been started that may bootstrap a cluster which nobody has intended. */
  maySplit = false;
  /** The `machineVersion` with which services start. */
  version = 1;

  constructor() {
    this.begin('founded alone', []);
  }

  /** The cluster of the latest founding, recovery or restore. The manual announces the end of all earlier ones. */
  get wanted(): Cluster {
    return this.clusters.at(-1) as Cluster;
  }

  running(): readonly Host[] {
    return [...this.hosts.values()].filter(({ run: current }) => current !== null);
  }

  /** Returns the machines through which a request to the wanted cluster, sent after `time`, has been served. */
  serving(time: number): readonly Host[] {
    return this.running().filter((host) => this.isWanted(host) && (host.run?.servedAt ?? 0) > time);
  }

  isWanted({ folder }: Host): boolean {
    return folder.cluster === this.wanted.number;
  }

  /** Records a new cluster, which replaces the given ones, and returns its number. */
  begin(origin: Cluster['origin'], replaced: readonly number[]): number {
    const number = this.clusters.length;
    const replaces = new Set(replaced);
    this.clusters.push({
      number,
      origin,
      replaces,
      id: null,
      acknowledged: 0,
      servedAt: 0,
      yielded: null,
      listed: new Set(),
    });
    return number;
  }

  /** Increments the counter through a machine once a second, for as long as the current run of its service lasts. */
  async writeThrough(host: Host): Promise<void> {
    const current = host.run;
    let seen: number | null = null;
    while (current !== null && host.run === current) {
      const [sentAt, { folder }] = [now(), host];
      const own = this.clusters[folder.cluster ?? 0] as Cluster;
      const known = this.clusters.map(({ acknowledged }) => acknowledged);
      // The other machines' clients have mostly written since, which this guess saves a request to learn.
      const expected: number | null =
        own.number > 0 && own.acknowledged > 0 ? Math.max(seen ?? 0, own.acknowledged) : seen;
      const value: number = Math.max((expected ?? 0) + 1, own.number * SPAN);
      const outcome: SwapOutcome | null = await run(host.name, 'swap', expected, value).catch(() => null);
      current.refusal = outcome?.refusal ?? null;
      if (outcome?.swap) {
        seen = outcome.swap.swapped ? value : outcome.swap.previous;
        const cluster = this.onResponse(host.name, folder, { ...outcome.swap, value }, known);
        cluster.id ??= outcome.cluster;
        cluster.servedAt = Math.max(cluster.servedAt, sentAt);
        current.servedAt = sentAt;
        if (this.wanted.yielded !== null && !cluster.listed.has(this.wanted.yielded))
          for (const name of await run(host.name, 'members').catch(() => [])) cluster.listed.add(name);
      }
      if (outcome?.halt && host.run === current) this.onHalt(host, outcome.halt);
      else await sleep(WRITE_MS);
    }
  }

  /** Checks a response against `known`, what each cluster had acknowledged before the request. Returns its cluster. */
  private onResponse(
    name: string,
    folder: Folder,
    { swapped, previous, value }: Swap & { readonly value: number },
    known: readonly number[],
  ): Cluster {
    const number = Math.max(folder.cluster ?? 0, Math.floor((swapped ? value : (previous ?? 0)) / SPAN));
    const cluster = this.clusters[number] as Cluster;
    folder.cluster = number;
    if (swapped) cluster.acknowledged = Math.max(cluster.acknowledged, value);
    check('failed-stays-failed', previous !== FAILED_VALUE, `${name} has applied a command that has failed`);
    const least = known[number] ?? 0;
    if (cluster === this.wanted)
      check(
        'acknowledged-is-kept',
        (previous ?? 0) >= least,
        `${name} reads ${previous} after ${least} was acknowledged`,
      );
    if (number === 0)
      check('second-cluster-stops', this.maySplit, `${name} has started a cluster, although it was to join`);
    return cluster;
  }

  private onHalt(host: Host, reason: string): void {
    host.run = null;
    if (!this.isWanted(host)) return;
    const { wanted } = this;
    const hasYielded = reason.includes('holds a second cluster') && wanted.origin === 'founded alone';
    if (hasYielded) {
      wanted.yielded = host.service.name;
      for (const { listed } of this.clusters) listed.clear();
    }
    const isCopy = reason.includes('lacks writes') && isOlderCopy(host.folder);
    const isExpected = hasYielded || isCopy || reason.includes('was removed');
    const history = this.clusters
      .slice(1)
      .map(({ origin }) => origin)
      .join(', ');
    check(
      'halts-only-with-cause',
      isExpected,
      `${host.name} has halted in the last of the clusters (${history}): ${reason}`,
    );
  }
}
