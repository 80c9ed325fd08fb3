import {
  count,
  durationOfMicros,
  formatCount,
  minuteAndSecond,
} from '../../../sim/format/text/number-format.ts';
import type { Fault, Finding, Micros, Objectives } from '../../../sim/index.ts';
import type { ClientWait } from '../../../sim/runs/results/client-wait.ts';
import { ClientWaits } from '../../../sim/checks/service/client-waits.ts';
import type { ClusterMonitor, View } from '../../properties/cluster.ts';
import { clientTerms } from '../../nodes/raft-cluster/client-terms.ts';
import type { Regions } from './region-schemas.ts';
import { nodesNamed, regionNames } from './regions.ts';

/** The numbers of requests that a region's clients made, and of those that were served. */
interface Served {
  readonly requests: number;
  readonly served: number;
}

/** How the clients of one region were served. It is part of the JSON output. */
export interface ServedRegion extends Served {
  readonly region: string;
  /** The median latency of the served requests, or null if there was none. */
  readonly p50Ms: number | null;
  /** The requests of each partition between regions. They count as served only if the response came before its end. */
  readonly partitions: readonly (Served & { readonly atMs: number })[];
}

/** The maximum number of partitions that the summary lists. */
const LISTED_PARTITIONS = 3;

/** Records how the clients of each region are served, in all and while a partition separates whole regions. */
export class RegionService implements ClusterMonitor {
  readonly parts: readonly ClusterMonitor[];
  private readonly view: View;
  private readonly regions: Regions;
  private readonly waits: ClientWaits;
  private readonly partitions: { readonly fault: Fault; readonly from: Micros; until: Micros }[] = [];

  constructor(regions: Regions, view: View) {
    this.view = view;
    this.regions = regions;
    this.waits = new ClientWaits(view, clientTerms, true);
    this.parts = [this.waits];
  }

  onFault(fault: Fault, ended: boolean): void {
    if (fault.kind !== 'partition') return;
    const { now, recoveryFrom } = this.view;
    const known = this.partitions.findLast((each) => each.fault === fault);
    if (ended && known !== undefined) known.until = now;
    else if (!ended && this.separatesRegions(fault.groups))
      this.partitions.push({ fault, from: now, until: recoveryFrom });
  }

  /** Returns the regions whose clients have made requests. */
  result(): readonly ServedRegion[] {
    const { regions, view } = this;
    return regionNames({ regions }).flatMap((region) => {
      const waits = this.waits.all.filter(({ client }) =>
        nodesNamed(region, regions).includes(view.name(client)),
      );
      if (waits.length === 0) return [];
      const latencies = waits
        .filter(({ isServed }) => isServed)
        .map(({ from, until }) => (until - from) / 1000)
        .toSorted((a, b) => a - b);
      return {
        region,
        ...servedWithin(waits, 0, Infinity),
        p50Ms: latencies[Math.floor((latencies.length - 1) / 2)] ?? null,
        partitions: this.partitions.map(({ from, until }) => ({
          atMs: from / 1000,
          ...servedWithin(waits, from, until),
        })),
      };
    });
  }

  /** Whether each side of a partition consists of whole regions, with their clients. */
  private separatesRegions(sides: readonly (readonly string[])[]): boolean {
    const { regions, view } = this;
    const present = Array.from({ length: view.nodeCount }, (_, node) => view.name(node));
    return regionNames({ regions }).every((region) => {
      const nodes = nodesNamed(region, regions).filter((node) => present.includes(node));
      return new Set(nodes.map((node) => sides.findIndex((side) => side.includes(node)))).size <= 1;
    });
  }
}

function servedWithin(waits: readonly ClientWait[], start: Micros, end: Micros): Served {
  const made = waits.filter(({ from }) => from >= start && from < end);
  return {
    requests: made.length,
    served: made.filter(({ isServed, until }) => isServed && until <= end).length,
  };
}

/** Formats the service of each region, and then that in each partition. */
export function regionLines(regions: readonly ServedRegion[]): readonly (readonly string[])[] {
  const share = ({ served, requests }: Served): string => `${count(served)} of ${count(requests)}`;
  const partitions = regions[0]?.partitions ?? [];
  const more = partitions.length - LISTED_PARTITIONS;
  return [
    ...regions.map((each) => {
      const latency = each.p50Ms === null ? '' : `, latency p50 ${durationOfMicros(each.p50Ms * 1000)}`;
      return [`${each.region}: ${share(each)} requests served${latency}`];
    }),
    ...partitions.slice(0, LISTED_PARTITIONS).map(({ atMs }, index) => {
      const shares = regions.flatMap(({ region, partitions: { [index]: own } }) =>
        own ? `${region} ${share(own)}` : [],
      );
      return [`served during the partition at ${minuteAndSecond(atMs * 1000)}: ${shares.join(', ')}`];
    }),
    ...(more > 0 ? [[`--json has ${formatCount(more, 'more partition')}`]] : []),
  ];
}

/** Returns a finding for each region whose clients were not served at all during a partition. */
export function unservedRegions(
  regions: readonly ServedRegion[],
  { outage, served }: Objectives = {},
): readonly Finding[] {
  const hint = outage !== undefined &&
    served === undefined && {
      remedy: 'The objective `outage` is met while any region is served. Add `served` to cover all clients.',
    };
  return regions.flatMap(({ region, partitions }) => {
    const first = partitions.find(({ requests, served }) => requests > 0 && served === 0);
    if (first === undefined) return [];
    const text = `no client in ${region} was served during the partition at ${minuteAndSecond(first.atMs * 1000)}`;
    return { kind: 'unserved-region', key: region, text, ...hint };
  });
}
