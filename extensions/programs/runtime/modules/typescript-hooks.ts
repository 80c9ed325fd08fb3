/** The packages that teach Node to load TypeScript. The simulator's loader does their work. */
const PACKAGES = String.raw`(?:tsx|ts-node(?:-maintained)?|esbuild-register|jiti|@esbuild-kit/[\w-]+|@swc(?:-node)?/register|@poppinss/ts-exec|@oxc-node/core)`;

const ANY_MODULE = new RegExp(`(?:^|/node_modules/)${PACKAGES}(?:/|$)`);

/** Matches the modules that only register a loader when they are imported, and whose exports programs do not use. */
const REGISTERS =
  /^(?:tsx(?:\/(?:esm|cjs))?|ts-node(?:-maintained)?\/register(?:\/[\w-]+)?|esbuild-register(?:\/register)?|jiti\/register|@swc\/register|@swc-node\/register(?:\/esm-register)?|@poppinss\/ts-exec|@oxc-node\/core\/register)$/;

/** Whether a specifier, path or URL belongs to a TypeScript loader. */
export function isTypeScriptLoader(location: string): boolean {
  return ANY_MODULE.test(location);
}

/** Whether importing a specifier does nothing but register a TypeScript loader. Such a module is replaced by an empty one. */
export function registersTypeScriptLoader(specifier: string): boolean {
  return REGISTERS.test(specifier);
}
