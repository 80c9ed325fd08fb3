import { isMap, isScalar, isSeq } from 'yaml';
import type { YamlLocation } from '../../../sim/format/yaml/yaml-location.ts';

const INSTEAD =
  'no list of members: who belongs to the cluster is agreed on at run time. Write where this controller is and where to ' +
  'look for the others, as in ctrl: { options: { advertiseAddress: tls:ctrl1.example:1280 } } and ' +
  'discovery: { seeds: [tls:ctrl2.example:1280], bootstrapExpect: 3 }';

/** The removed keys for static member lists, in lower case (requirement S0.1). */
const REMOVED_KEYS = ['initialmembers', 'bootstrapmembers'];

/**
 * Reports every static member list anywhere below the node, replacing any other problem at the same position.
 */
export function rejectMemberLists(node: unknown, location: YamlLocation): void {
  if (isSeq(node)) {
    node.items.forEach((item, index) => {
      rejectMemberLists(item, location.item(index));
    });
  }
  if (!isMap(node)) return;
  for (const { key, value } of node.items) {
    if (!isScalar(key)) continue;
    const name = String(key.value);
    if (REMOVED_KEYS.includes(name.toLowerCase())) {
      location.retract(key);
      location.report(key, { found: `${name}, which no longer exists`, expected: INSTEAD });
    }
    rejectMemberLists(value, location.key(name));
  }
}
