import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type { Plugin } from 'esbuild';

type Settings = Readonly<Record<string, unknown>>;

/** What is used of the project's own `typescript`. */
interface Compiler {
  readonly ModuleKind: { readonly ESNext: number };
  readonly ScriptTarget: { readonly ES2022: number };
  readonly sys: object;
  readConfigFile(file: string, read: (path: string) => string): { readonly config?: unknown };
  parseJsonConfigFileContent(config: unknown, host: object, folder: string): { readonly options: Settings };
  transpileModule(
    text: string,
    options: { readonly fileName: string; readonly compilerOptions: Settings },
  ): { readonly outputText: string };
}

/** A decorator: of a class or a member, or of a parameter. */
const DECORATED = /(?:^|[(,]|\bexport|\bdefault)[^\S\n]*@[\w$(]/m;

/**
 * Has the compiler of the project translate files with decorators, if its `tsconfig.json` asks for their metadata: esbuild knows no
 * types. Frameworks such as NestJS find by them what a class needs.
 */
export function decoratorMetadata(file: string): readonly Plugin[] {
  const compile = metadataCompiler(file);
  if (compile === null) return [];
  const setup: Plugin['setup'] = (build) => {
    build.onLoad({ filter: /\.[cm]?tsx?$/ }, ({ path }) => {
      const contents = compile(path, readFileSync(path, 'utf8'));
      return contents === null ? undefined : { contents, loader: path.endsWith('x') ? 'jsx' : 'js' };
    });
  };
  return [{ name: 'decorator-metadata', setup }];
}

/** Null if the project of `file` wants no metadata. The function returns null for a file that needs none. */
export function metadataCompiler(file: string): ((path: string, text: string) => string | null) | null {
  const options = optionsFor(file);
  if (options === null) return null;
  const { compiler, settings } = options;
  const { ModuleKind, ScriptTarget } = compiler;
  const target = settings['target'] as number | undefined;
  const compilerOptions = {
    ...settings,
    module: ModuleKind.ESNext,
    target: ScriptTarget.ES2022,
    // What the compiler takes for granted depends on the version that the project translates to.
    useDefineForClassFields: settings['useDefineForClassFields'] ?? (target ?? 0) >= ScriptTarget.ES2022,
    inlineSourceMap: true,
    sourceMap: false,
    declaration: false,
    composite: false,
    incremental: false,
  };
  return (path, text) =>
    !/\.[cm]?tsx?$/.test(path) || path.includes('node_modules') || !DECORATED.test(text)
      ? null
      : compiler.transpileModule(text, { fileName: path, compilerOptions }).outputText;
}

/** Null: the project does not ask for metadata, or has no compiler. */
function optionsFor(file: string): { readonly compiler: Compiler; readonly settings: Settings } | null {
  const config = configAbove(dirname(file));
  if (config === null || !mentionsMetadata(config)) return null;
  let compiler: Compiler;
  try {
    compiler = createRequire(file)('typescript') as Compiler;
  } catch {
    return null;
  }
  const { config: content } = compiler.readConfigFile(config, (path) => readFileSync(path, 'utf8'));
  // The files of the project do not matter, and to look for them takes time.
  const host = { ...compiler.sys, readDirectory: () => [] };
  const { options: settings } = compiler.parseJsonConfigFileContent(content, host, dirname(config));
  return settings['emitDecoratorMetadata'] === true ? { compiler, settings } : null;
}

function configAbove(folder: string): string | null {
  const config = join(folder, 'tsconfig.json');
  if (existsSync(config)) return config;
  return dirname(folder) === folder ? null : configAbove(dirname(folder));
}

/** Whether a configuration names the option, or one that it extends does: to load the compiler takes time. */
function mentionsMetadata(config: string): boolean {
  const text = readFileSync(config, 'utf8');
  if (text.includes('emitDecoratorMetadata')) return true;
  const [, extended = ''] = /"extends"\s*:\s*\[?([^\]}]*?)(?:\]|,\s*"\w+"\s*:|\})/.exec(text) ?? [];
  return [...extended.matchAll(/"([^"]+)"/g)].some(([, name = '']) => {
    const path = name.startsWith('.') ? join(dirname(config), name) : name;
    for (const ending of ['', '.json', '/tsconfig.json']) {
      try {
        return mentionsMetadata(createRequire(config).resolve(path + ending));
      } catch {
        // It may have another ending.
      }
    }
    return false;
  });
}
