import type { Node } from 'yaml';
import type { YamlLocation } from '../../../sim/format/yaml/yaml-location.ts';
import { keyIn } from './key-in.ts';

/** The keys of `cluster` that OpenZiti does not have, each with the intended key if that is known. */
const MISTAKEN: Readonly<Record<string, string | null>> = { peerDialer: 'dialer', restartSelf: null };

/**
 * The keys of `cluster` that Lockstep accepts as a controller's address, as older versions of OpenZiti did.
 */
const ADDRESSES = ['advertiseAddress', 'bindAddress'];

/** Records a warning for each key that Lockstep accepts but OpenZiti ignores. */
export function noteIgnoredKeys(root: Node, top: YamlLocation): void {
  const [raft, cluster] = [keyIn(root, 'raft'), keyIn(root, 'cluster')];
  if (raft !== undefined && cluster !== undefined)
    top.ignore(raft.key, 'raft is ignored in favour of cluster, which is its newer name');
  else if (raft !== undefined && keyIn(root, 'db') !== undefined)
    top.ignore(raft.key, 'OpenZiti ignores raft: since 1.4.0, it reads cluster instead');
  for (const name of ADDRESSES) {
    const found = keyIn(cluster?.value, name);
    if (found !== undefined)
      top
        .key('cluster')
        .ignore(found.key, `OpenZiti ignores ${name}: it reads ctrl.options.advertiseAddress`);
  }
  for (const name of ['dns', 'registries']) {
    const found = keyIn(keyIn(root, 'discovery')?.value, name);
    if (found !== undefined)
      top.key('discovery').ignore(found.key, `${name} has no effect: a controller contacts only its seeds`);
  }
  for (const section of ['cluster', 'raft']) {
    for (const [name, right] of Object.entries(MISTAKEN)) {
      const found = keyIn(keyIn(root, section)?.value, name);
      if (found === undefined) continue;
      const hint = right === null ? '' : `; did you mean ${right}?`;
      top.key(section).ignore(found.key, `the unknown key ${name} is ignored${hint}`);
    }
  }
}
