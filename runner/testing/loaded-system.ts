import type { DefinedSystem } from '../../sim/index.ts';
import type { LoadedSystem } from '../backend/loaded-system.ts';

/** A system as if it had been loaded from `./NAME.ts`. */
export function asLoaded(system: DefinedSystem, name = 'own', digest = 'd1'): LoadedSystem {
  return {
    system,
    name,
    path: `./${name}.ts`,
    digest,
    programSupport: null,
    stackOf: () => [],
    reload: () => system,
  };
}
