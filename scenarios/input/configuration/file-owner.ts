import { loadYaml } from '../../../sim/format/yaml/load-yaml.ts';
import { keyIn, valueIn } from './key-in.ts';

/** The program of OpenZiti that reads a file. */
export type Owner = 'controller' | 'router';

/** The keys that mark a file as OpenZiti's. Other programs have those of the second list too. */
const OWN_KEYS = ['v', 'ctrl'];
const COMMON_KEYS = ['identity', 'cluster', 'raft', 'db'];

/** The paths of keys that only one of the two programs reads. */
const CONTROLLER_KEYS = ['cluster', 'raft', 'db', 'ctrl.listener'];
const ROUTER_KEYS = ['link', 'listeners', 'dialers', 'forwarder', 'ctrl.endpoint', 'ctrl.endpoints'];

/**
 * Returns the program that a text configures, or null if it is none of OpenZiti's. A file counts although it lacks a
 * required key or has a syntax error, so that this mistake is reported.
 */
export function ownerOf(text: string): Owner | null {
  const loaded = loadYaml(text, 'configuration', { allowsDuplicates: true });
  const has = (path: string): boolean => {
    if (!('document' in loaded)) return text.split('\n').some((line) => line.startsWith(`${path}:`));
    const [name = '', ...parents] = path.split('.').reverse();
    return keyIn(valueIn(loaded.document.contents ?? undefined, ...parents), name) !== undefined;
  };
  if (!OWN_KEYS.some(has) || [...OWN_KEYS, ...COMMON_KEYS].filter(has).length < 2) return null;
  return ROUTER_KEYS.some(has) && !CONTROLLER_KEYS.some(has) ? 'router' : 'controller';
}
