import { nativeModule } from '../../node/modules.ts';

/** A `.node` file that a program loads. */
export interface Addon {
  /** On the simulated machine. */
  readonly path: string;
  /** Null: the file exists only on the simulated disk. */
  readonly realPath: string | null;
  /** The machine paths of the modules through which it was reached, nearest first. */
  readonly importers: readonly string[];
}

/** Returns `module.exports` of a native addon, or refuses it. */
export function loadAddon({ path }: Addon): unknown {
  return nativeModule(path);
}
