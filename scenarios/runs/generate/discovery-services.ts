import { SECOND } from '../../../sim/index.ts';
import type { Micros, NodeIndex, Stream, Streams, TimedRequest } from '../../../sim/index.ts';
import { LIES } from '../../nodes/discovery/service-state.ts';
import type { LieRequest, ServiceKind } from '../../nodes/discovery/service-state.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import type { SeedMode } from '../../input/file/scenario-keywords.ts';
import { serviceNames } from '../../nodes/raft-cluster/system.ts';
import type { DiscoveryLayout } from '../../nodes/raft-cluster/system.ts';
import { statedOr, intIn, shareIn } from './random-values.ts';
import type { ClusterSize } from './cluster-size.ts';

/** The range for the duration of one period of a discovery service's behaviour. */
const PERIOD_LENGTH = [5 * SECOND, 60 * SECOND] as const;

/**
 * The generated seeds and services for discovery, and the requests that make the services respond wrongly.
 */
interface GeneratedDiscovery {
  readonly layout: DiscoveryLayout;
  readonly lies: readonly TimedRequest[];
}

/**
 * Draws each node's seeds, the discovery services, and their periods of wrong responses. Returns undefined if
 * the scenario has no `discovery`.
 */
export function generateDiscovery(
  scenario: Scenario,
  streams: Streams,
  { voters, spares }: ClusterSize,
  end: Micros,
): GeneratedDiscovery | undefined {
  const { discovery } = scenario;
  if (discovery === undefined) return undefined;
  const nodes = voters + spares;
  const stream = streams.stream('draw/discovery');
  const dns = statedOr(stream, discovery.dns, () => 0);
  const registries = statedOr(stream, discovery.registries, () => 0);
  const services = [...many('dns', dns), ...many('registry', registries)];
  const seeds = generateSeeds(discovery.seeds ?? 'all', services.length, nodes, streams);
  const truth = discovery.truth === undefined ? end : Math.min(end, intIn(stream, discovery.truth));
  const lies = serviceNames(services).flatMap((name) => {
    return generateLies(name, nodes, shareIn(stream, discovery.lies ?? [0, 0]), truth, streams);
  });
  return { layout: { seeds, services }, lies };
}

function many(kind: ServiceKind, count: number): readonly ServiceKind[] {
  return Array.from({ length: count }, () => kind);
}

function generateSeeds(
  mode: SeedMode,
  services: number,
  nodes: number,
  streams: Streams,
): readonly (readonly NodeIndex[])[] {
  const stream = streams.stream('draw/discovery/seeds');
  const drawn = stream.pick(['all', 'some', 'none'] as const);
  // Without a service there must be seeds.
  const settled = mode !== 'any' ? mode : services === 0 && drawn === 'none' ? 'some' : drawn;
  // For `some`, the seeds form either a star around one node, or the previous node plus random others.
  const center = services === 0 && stream.chance(0.5) ? stream.int(0, nodes - 1) : -1;
  return Array.from({ length: nodes }, (_, node) => {
    const others = Array.from({ length: nodes }, (__, other) => other).filter((other) => other !== node);
    switch (settled) {
      case 'all':
        return others;
      case 'none':
        return [];
      case 'some':
        if (center >= 0) return others.filter((other) => other === center);
        return others.filter((other) => {
          const known = stream.chance(0.3);
          return known || (services === 0 && other === (node + nodes - 1) % nodes);
        });
    }
  });
}

/**
 * Draws the periods in which a discovery service responds wrongly. They cover about the fraction `share` of
 * the time before `truth`, from which on it always responds correctly.
 */
function generateLies(
  name: string,
  nodes: number,
  share: number,
  truth: Micros,
  streams: Streams,
): readonly TimedRequest[] {
  const stream = streams.stream(`draw/discovery/${name}`);
  const lies: TimedRequest[] = [];
  let at = 0;
  while (at < truth) {
    const lasts = Math.min(intIn(stream, PERIOD_LENGTH), truth - at);
    const lie = stream.pick(LIES);
    const named = someOf(nodes, stream);
    if (stream.chance(share)) {
      const body: LieRequest = { kind: 'lie', lie, nodes: named, for: lasts };
      lies.push({ at, node: name, body });
    }
    at += lasts;
  }
  return lies;
}

function someOf(nodes: number, stream: Stream): readonly NodeIndex[] {
  const share = stream.pick([0.2, 0.5, 0.8]);
  return Array.from({ length: nodes }, (_, node) => node).filter(() => stream.chance(share));
}
