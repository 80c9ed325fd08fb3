import { formatList } from '../../../sim/format/text/enumeration.ts';
import type { Scenario } from '../file/scenario.ts';
import { NODE_PATTERN } from './region-schemas.ts';
import type { Regions } from './region-schemas.ts';
import { nodesNamed, regionNames } from './regions.ts';

type Report = (path: readonly (string | number)[], found: string, expected: string) => void;

/** Checks that each member is in exactly one region, and that each pair of regions has a distance. */
export function checkRegions(scenario: Scenario, members: readonly string[], report: Report): void {
  const { regions, distances = [] } = scenario.network ?? {};
  const names = regionNames(scenario.network);
  const seen = new Set<string>();
  for (const name of names) {
    if (new RegExp(`^(?:${NODE_PATTERN})$`).test(name))
      report(['network', 'regions', name], `a region named ${name}`, "a name that is no node's name");
    nodesNamed(name, regions).forEach((node, index) => {
      if (seen.has(node))
        report(['network', 'regions', name, index], `${node} a second time`, 'each node in one region');
      seen.add(node);
    });
  }
  const missing = withoutRegion(scenario, members);
  if (missing.length > 0)
    report(
      ['network', 'regions'],
      `no region for ${formatList(missing)}`,
      'every member and spare in a region',
    );
  distances.forEach(({ between }, index) => {
    const expected =
      names.length === 0 ? 'a region that network.regions defines' : `one of ${names.join(', ')}`;
    between.forEach((name, at) => {
      if (!names.includes(name))
        report(['network', 'distances', index, 'between', at], `the unknown region ${name}`, expected);
    });
  });
  const unconnected = names
    .flatMap((one, index) => names.slice(index + 1).map((other) => [one, other]))
    .find((pair) => !distances.some(({ between }) => pair.every((name) => between.includes(name))));
  if (unconnected === undefined) return;
  report(
    ['network', 'distances'],
    `no distance between ${formatList(unconnected)}`,
    `an item such as { between: [${unconnected.join(', ')}], latency: 40ms }`,
  );
}

/** Returns those of the nodes that are in no region, although the network has regions. */
export function withoutRegion(
  { network }: { readonly network?: { readonly regions?: Regions } },
  nodes: readonly string[],
): readonly string[] {
  if (network?.regions === undefined) return [];
  const located = regionNames(network).flatMap((name) => nodesNamed(name, network.regions));
  return nodes.filter((node) => !located.includes(node));
}
