import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { CHANGES } from './plan.ts';

const MODULE = /\.[cm]?[jt]sx?$/;

/** Returns the real paths of the modules that have been written in a view with other code than the disk has. */
export function rebuiltModules(root: string, overlays: readonly string[]): readonly string[] {
  const differing = (written: string, real: string): readonly string[] => {
    try {
      return readdirSync(written, { withFileTypes: true }).flatMap((entry) => {
        const [own, path] = [join(written, entry.name), join(real, entry.name)];
        if (entry.isDirectory()) return differing(own, path);
        if (!entry.isFile() || !MODULE.test(path)) return [];
        return existsSync(path) && readFileSync(path).equals(readFileSync(own)) ? [] : path;
      });
    } catch {
      // The folder is closed to the user, who then cannot load its modules either.
      return [];
    }
  };
  return overlays.flatMap((real, id) => differing(join(root, CHANGES, String(id)), real));
}
