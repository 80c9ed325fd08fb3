import { compileFunction } from 'node:vm';
import type { BuildFailure, TransformOptions } from 'esbuild';

/** Makes CommonJS of a module in TypeScript, or with `import` and `export`. */
type Transform = (text: string, options: TransformOptions) => { readonly code: string };

/** A module as a function of what it is given, by these names. */
export type Compile = (
  place: string,
  text: string,
  names: readonly string[],
) => (...given: unknown[]) => void;

/** What stack traces call such files: this, and the place on the machine. */
const LOADED = 'lockstep-file:';

/** What only modules of ECMAScript have. */
const IS_MODULE = /^\s*(?:import|export)\b/m;
const TYPED = /\.[cm]?tsx?$/;

/** Compiles modules that are no part of a bundle. All starts of a program share what was compiled. */
export function moduleCompiler(transform: Transform): Compile {
  const known = new Map<string, ReturnType<Compile>>();
  return (place, text, names) => {
    const key = `${place}\n${text}`;
    const compile = (code: string): ReturnType<Compile> =>
      compileFunction(code.replace(/^#!/, '//'), names, { filename: LOADED + place }) as ReturnType<Compile>;
    let found = known.get(key) ?? null;
    let refusal: SyntaxError | null = null;
    try {
      found ??= TYPED.test(place) ? null : compile(text);
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      refusal = error;
    }
    // In a function of its own, it may declare what it is given, such as `crypto`.
    found ??= compile(`return (function () {${transformed(transform, place, text, refusal)}\n}).call(this);`);
    known.set(key, found);
    return found;
  };
}

/** `refusal`: what Node says of it as a module of CommonJS; null: nothing. */
function transformed(transform: Transform, place: string, text: string, refusal: SyntaxError | null): string {
  const loader = TYPED.test(place) ? (place.endsWith('x') ? 'tsx' : 'ts') : 'jsx';
  const define = { 'import.meta': 'lockstep_meta' };
  try {
    return transform(text, { loader, format: 'cjs', target: 'node20.19', platform: 'node', define }).code;
  } catch (failure) {
    if (refusal !== null && !IS_MODULE.test(text)) throw refusal;
    const [first] = (failure as Partial<BuildFailure>).errors ?? [];
    const location = first?.location ?? null;
    if (first === undefined || location === null) throw failure;
    const { line, column } = location;
    throw new SyntaxError(`${first.text} (${place}:${line}:${column + 1})`, { cause: failure });
  }
}
