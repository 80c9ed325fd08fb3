import { isMap, isScalar, isSeq } from 'yaml';
import type { YamlLocation } from '../../sim/format/yaml/place.ts';

const INSTEAD =
  'no list of members: who belongs to the cluster is agreed on at run time. Write where this controller is and where to ' +
  'look for the others, as in ctrl: { options: { advertiseAddress: tls:ctrl1.example:1280 } } and ' +
  'discovery: { seeds: [tls:ctrl2.example:1280], bootstrapExpect: 3 }';

/** The keys that there no longer are, in lower case (requirement S0.1). */
const GONE = ['initialmembers', 'bootstrapmembers'];

/** Complains of every list of members, wherever it stands below the node, and of nothing else at the same spot. */
export function refuseMemberLists(node: unknown, place: YamlLocation): void {
  if (isSeq(node)) {
    node.items.forEach((item, index) => {
      refuseMemberLists(item, place.item(index));
    });
  }
  if (!isMap(node)) return;
  for (const { key, value } of node.items) {
    if (!isScalar(key)) continue;
    const name = String(key.value);
    if (GONE.includes(name.toLowerCase())) {
      place.retract(key);
      place.report(key, { found: `${name}, which no longer exists`, expected: INSTEAD });
    }
    refuseMemberLists(value, place.key(name));
  }
}
