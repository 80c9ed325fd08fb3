import type { Node } from 'yaml';
import { formatList } from '../../../sim/format/text/enumeration.ts';
import type { YamlLocation } from '../../../sim/format/yaml/yaml-location.ts';
import { DIFFERENCES, describeDifference } from '../settings/openziti-differences.ts';
import type { DifferenceId } from '../settings/openziti-differences.ts';
import type { ControllerConfiguration } from './configuration-schema.ts';
import { LEASE_ADVICE, findShortLease } from './contact-interval.ts';
import { keyIn, pathInFile, valueIn } from './key-in.ts';
import { serverKeys } from './server-keys.ts';

/**
 * Records a warning for each difference from OpenZiti that a key of the file touches, and for a lease that OpenZiti's
 * leader would lose although Lockstep's keeps it.
 */
export function noteDifferences(stated: ControllerConfiguration, root: Node, top: YamlLocation): void {
  for (const id of Object.keys(DIFFERENCES).sort()) {
    const { keys = [] } = DIFFERENCES[id as DifferenceId];
    const found = keys.flatMap((key) => {
      const path = pathInFile(root, key.split('.'));
      const entry = keyIn(valueIn(root, ...path.slice(0, -1)), path.at(-1) ?? '');
      return entry === undefined ? [] : [{ name: path.join('.'), node: entry.key }];
    });
    if (found[0] === undefined) continue;
    const names = formatList(found.map(({ name }) => name));
    top.ignore(found[0].node, `${names}: ${describeDifference(id as DifferenceId)}`);
  }
  const web = keyIn(root, 'web');
  if (web !== undefined && !serverKeys(root).web.some(({ apis }) => apis.includes('health-checks')))
    top.ignore(web.key, `web: ${describeDifference('endpoint-binding')}`);
  const lease = findShortLease(stated, root, top);
  lease?.location.ignore(
    lease.node,
    `${lease.why}, so its leader keeps stepping down; it needs ${LEASE_ADVICE}`,
  );
}
