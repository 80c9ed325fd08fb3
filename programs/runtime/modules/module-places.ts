import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

/**
 * What a module may ask for about itself, as it stands in a bundle, and what it is. Three digits take the place of the last three
 * letters, so that each module has values of its own and nothing in the text moves.
 */
const PARTS = {
  lockstep_meta_000: 'meta',
  lockstep_file_000: 'filename',
  lockstep_folder_000: 'dirname',
  __require: 'require',
  __dynamic: 'load',
} as const;

/** How esbuild is told to write the first three. */
export const DEFINED = {
  'import.meta': 'lockstep_meta_000',
  __filename: 'lockstep_file_000',
  __dirname: 'lockstep_folder_000',
};

/** The path that stands before each module; and what it asks for. */
const FOUND = new RegExp(String.raw`^// (\S.*)$|\b(${Object.keys(PARTS).join('|')})\b`, 'gm');

/** A bundle in which each module knows where it lies. */
export interface PlacedBundle {
  readonly text: string;
  /** Declares what the modules ask for, by calls of `lockstep_module` with their places on the machine. */
  readonly declarations: string;
}

/** `file`: the program; `placeOf`: where a file lies on the machine. */
export function withPlaces(bundle: string, file: string, placeOf: (file: string) => string): PlacedBundle {
  const end = bundle.lastIndexOf('\n//# sourceMappingURL=');
  let path = '';
  const numbers = new Map<string, string>();
  const declared = new Map<string, string>();
  const text = bundle
    .slice(0, end)
    .replace(FOUND, (whole, module: string | undefined, name: keyof typeof PARTS) => {
      if (module !== undefined) path = module;
      // What precedes all modules belongs to the bundler, and modules of Node are asked for as everywhere.
      if (module !== undefined || path === '' || path.startsWith('provided:')) return whole;
      const number = numbers.get(path) ?? numbers.size.toString(36).padStart(3, '0');
      numbers.set(path, number);
      const own = whole.slice(0, -number.length) + number;
      const place = JSON.stringify(placeOf(resolve(dirname(file), path)));
      declared.set(own, `${own} = lockstep_module(${place}).${PARTS[name]}`);
      return own;
    });
  const all = [...declared.values()];
  return {
    text: text + bundle.slice(end),
    declarations: all.length === 0 ? '' : `const ${all.join(', ')};`,
  };
}

/** The modules in a bundle that are neither of packages nor of Node. */
export function ownModules(bundle: string): readonly string[] {
  return bundle
    .split(/^\/\/ (?=\S)/m)
    .slice(1)
    .filter((module) => !/^provided:|^\S*node_modules\/|^# source/.test(module));
}

/** The files of the modules in a bundle, by their places on the machine. */
export function modulesIn(
  bundle: string,
  file: string,
  placeOf: (file: string) => string,
): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const [, path = ''] of bundle.matchAll(/^\/\/ (\S.*)$/gm)) {
    const module = resolve(dirname(file), path);
    const place = placeOf(module);
    // What comes later may have the same name: the program itself is the last.
    if (!found.has(place) && existsSync(module)) found.set(place, module);
  }
  return found;
}
