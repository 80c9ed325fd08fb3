import type { BuildFailure, Loader } from 'esbuild';
import { library } from '../../../../../platform/source/libraries.ts';

/** The `tsconfig.json` options that affect how a source file is compiled. */
export interface CompilerOptions {
  readonly module?: string;
  readonly target?: string;
  readonly experimentalDecorators?: boolean;
  readonly emitDecoratorMetadata?: boolean;
  readonly strict?: boolean;
  readonly strictNullChecks?: boolean;
  readonly useDefineForClassFields?: boolean;
  readonly verbatimModuleSyntax?: boolean;
  readonly jsx?: string;
  readonly jsxFactory?: string;
  readonly jsxFragmentFactory?: string;
  readonly jsxImportSource?: string;
}

/** The syntax of a source file. */
export type Language = 'js' | 'jsx' | 'ts' | 'tsx';

/** The JavaScript that a compiler produced, with its source map as JSON. */
export interface Transpiled {
  readonly code: string;
  readonly sourceMap: string | null;
}

/** The error for a source file that does not compile. Lines and columns count from 1. */
export class CompileError extends Error {
  readonly line: number;
  readonly column: number;

  constructor(message: string, line: number, column: number) {
    super(message);
    this.name = 'CompileError';
    this.line = line;
    this.column = column;
  }
}

function definesClassFields({
  useDefineForClassFields,
  target,
  emitDecoratorMetadata,
}: CompilerOptions): boolean {
  if (useDefineForClassFields !== undefined) return useDefineForClassFields;
  return target === undefined ? emitDecoratorMetadata !== true : !/^es(?:[356]|201\d|202[01])$/i.test(target);
}

/**
 * Removes types and JSX, and turns legacy decorators into calls with their metadata. Names and all other
 * syntax stay unchanged. Returns null if the file needs {@link lower} instead.
 */
export function stripTypes(text: string, lang: Language, options: CompilerOptions): Transpiled | null {
  const assignsFields = lang.startsWith('ts') && !definesClassFields(options);
  const { jsx, jsxFactory, jsxFragmentFactory, jsxImportSource } = options;
  const strictNullChecks = options.strictNullChecks ?? options.strict ?? false;
  const hasMetadata = options.experimentalDecorators === true && options.emitDecoratorMetadata === true;
  const { code, map, errors } = library('oxc-transform').transformSync(`module.${lang}`, text, {
    lang,
    sourceType: 'unambiguous',
    sourcemap: true,
    helpers: { mode: 'External' as never },
    assumptions: { setPublicClassFields: assignsFields },
    typescript: {
      removeClassFieldsWithoutInitializer: assignsFields,
      onlyRemoveTypeImports: options.verbatimModuleSyntax === true,
    },
    decorator: {
      legacy: options.experimentalDecorators === true,
      emitDecoratorMetadata: hasMetadata,
      strictNullChecks,
    },
    jsx: /^react-jsx/i.test(jsx ?? '')
      ? { runtime: 'automatic', ...(jsxImportSource !== undefined && { importSource: jsxImportSource }) }
      : {
          runtime: 'classic',
          ...(jsxFactory !== undefined && { pragma: jsxFactory }),
          ...(jsxFragmentFactory !== undefined && { pragmaFrag: jsxFragmentFactory }),
        },
  });
  if (errors.length > 0) return null;
  return { code, sourceMap: JSON.stringify({ ...map, sourcesContent: undefined }) };
}

/**
 * Compiles standard decorators and namespaces with variables down to what Node runs.
 * It is slower than {@link stripTypes}, and emits no decorator metadata.
 *
 * @throws {CompileError}
 */
export function lower(text: string, loader: Loader, options: CompilerOptions): Transpiled {
  const compilerOptions = { ...options, useDefineForClassFields: definesClassFields(options) };
  try {
    const { code, map } = library('esbuild').transformSync(text, {
      loader,
      target: 'node26',
      keepNames: true,
      sourcemap: 'external',
      sourcesContent: false,
      tsconfigRaw: JSON.stringify({ compilerOptions }),
    });
    return { code, sourceMap: map };
  } catch (failure) {
    const [first] = (failure as Partial<BuildFailure>).errors ?? [];
    if (!first?.location) throw failure;
    throw new CompileError(first.text, first.location.line, first.location.column + 1);
  }
}
