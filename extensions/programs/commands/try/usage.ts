/** One way to use a package, as JavaScript. The probe runs it, and the program that is written for the user has the same lines. */
export interface Usage {
  /** Statements at the top of the module. `pkg` is all that the package exports. */
  readonly setup: readonly string[];
  /** The source of each function that the module exports, by name. */
  readonly functions: Readonly<Record<string, string>>;
}

/** The helpers that a usage's code may call, by the module that exports them. */
export const IMPORTS: Readonly<Record<string, readonly string[]>> = {
  'node:fs': ['writeFileSync'],
  'node:timers/promises': ['setTimeout'],
  'node:util': ['promisify'],
  'lockstep/assert': ['done', 'owning'],
};

/** The body of a function that runs the setup, and returns the functions. */
export function asFunctionBody({ setup, functions }: Usage): string {
  const named = Object.entries(functions).map(([name, code]) => `${name}: ${code}`);
  return [...setup, `return { ${named.join(', ')} };`].join('\n');
}

/** Converts a usage to the source of a module that runs its setup and exports its functions. */
export function asModule({ setup, functions }: Usage, specifier: string): string {
  const body = [
    ...setup,
    '',
    ...Object.entries(functions).map(([name, code]) => `export const ${name} = ${code};`),
  ].join('\n');
  const imports = Object.entries(IMPORTS).flatMap(([module, names]) => {
    const used = names.filter((name) => new RegExp(`(?<![.\\w])${name}\\(`).test(body));
    return used.length === 0 ? [] : [`import { ${used.join(', ')} } from '${module}';`];
  });
  return [...imports, `import * as pkg from '${specifier}';`, '', body, ''].join('\n');
}
