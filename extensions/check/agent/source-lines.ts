import { readFileSync } from 'node:fs';
import { Session } from 'node:inspector';
import type { Debugger } from 'node:inspector';
import { SourceMap } from 'node:module';
import type { SourceMapPayload, SourceMapping } from 'node:module';
import { dirname, resolve } from 'node:path';
import { unescape } from 'node:querystring';
import { fileURLToPath } from 'node:url';

/** A position in the code that runs, as a stack trace shows it. Lines and columns count from 1. */
export interface Position {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** The relation of one script to its sources. */
interface Mapper {
  /** The files from which it was compiled. */
  readonly files: readonly string[];
  /** Returns the source line of a position, or null if it has none. */
  lineAt(position: Position): string | null;
}

const UNMAPPED: Mapper = { files: [], lineAt: () => null };

/** Converts a `file:` URL to a path, and leaves a path as it is. */
export const pathOf = (file: string): string =>
  file.startsWith('file:') ? fileURLToPath(file) : resolve(file);

/**
 * Maps positions in transpiled or instrumented code to the user's source lines. It gets the code and its source maps
 * from V8, as a debugger does, so it does not depend on the loader.
 */
export class SourceLines {
  private readonly isWanted: (file: string) => boolean;
  /** The mapper of each script, by its path. */
  private readonly mappers = new Map<string, () => Mapper>();

  /** `isWanted` selects the files whose positions may be asked for. */
  constructor(isWanted: (file: string) => boolean) {
    this.isWanted = isWanted;
  }

  /** Reads the scripts for the first time. That is slow, so it should not happen in the middle of an experiment. */
  prepare(): void {
    if (this.mappers.size === 0) this.readScripts();
  }

  /** Returns a line such as `/shop/src/store.ts:41`, or null for code that a compiler has added, or that has no map. */
  lineAt(position: Position): string | null {
    return this.mapperOf(pathOf(position.file)).lineAt(position);
  }

  /** Returns the path of a script, and those of its sources. */
  filesOf(script: string): readonly string[] {
    return [pathOf(script), ...this.mapperOf(pathOf(script)).files];
  }

  private mapperOf(path: string): Mapper {
    if (!this.mappers.has(path)) this.readScripts();
    let mapper = UNMAPPED;
    try {
      mapper = this.mappers.get(path)?.() ?? UNMAPPED;
    } catch {
      // The file or its source map is missing or invalid.
    }
    this.mappers.set(path, () => mapper);
    return mapper;
  }

  /** Registers the scripts that have been loaded so far. A session in the same thread responds synchronously. */
  private readScripts(): void {
    const scripts = new Map<string, Debugger.ScriptParsedEventDataType>();
    const session = new Session();
    session.connect();
    session.on('Debugger.scriptParsed', ({ params }) => {
      if (this.isWanted(params.url)) scripts.set(pathOf(params.url), params);
    });
    session.post('Debugger.enable');
    for (const [path, { scriptId, sourceMapURL = '' }] of scripts) {
      if (this.mappers.has(path)) continue;
      const ofVitest = vitestMapOf(path);
      if (ofVitest !== undefined) this.mappers.set(path, () => throughMap(path, ofVitest));
      else if (sourceMapURL !== '') this.mappers.set(path, () => throughUrl(path, sourceMapURL));
      else
        session.post('Debugger.getScriptSource', { scriptId }, (error, result) => {
          if (error === null) this.mappers.set(path, () => ifUnchanged(path, result.scriptSource));
        });
    }
    session.disconnect();
  }
}

/** The part of a vitest worker's state that has the modules which it has compiled. */
interface VitestWorker {
  readonly evaluatedModules?: {
    readonly fileToModulesMap: ReadonlyMap<
      string,
      Iterable<{ readonly meta?: { readonly sourceMap?: string } }>
    >;
  };
}

/** Returns a file's source map as JSON, if vitest keeps it apart from the code, as version 5 does. */
function vitestMapOf(path: string): string | undefined {
  const worker = Reflect.get(globalThis, '__vitest_worker__') as VitestWorker | undefined;
  const [module] = worker?.evaluatedModules?.fileToModulesMap.get(path) ?? [];
  return module?.meta?.sourceMap;
}

function throughUrl(path: string, url: string): Mapper {
  const [, inline] = /^data:[^,]*;base64,(.*)$/s.exec(url) ?? [];
  const mapFile = inline === undefined ? resolve(dirname(path), decodeURIComponent(url)) : path;
  const bytes = inline === undefined ? readFileSync(mapFile) : Buffer.from(inline, 'base64');
  return throughMap(mapFile, bytes.toString());
}

function throughMap(mapFile: string, text: string): Mapper {
  const payload = JSON.parse(text) as Partial<SourceMapPayload>;
  const map = new SourceMap(payload as SourceMapPayload);
  const fileOf = (source: string): string =>
    source.startsWith('file:')
      ? pathOf(source)
      : resolve(dirname(mapFile), payload.sourceRoot ?? '', unescape(source));
  const lineAt: Mapper['lineAt'] = ({ line, column }) => {
    const entry: Partial<SourceMapping> = map.findEntry(line - 1, column - 1);
    const { generatedLine, originalSource: source, originalLine } = entry;
    // For a line without mappings, the entry is the last one of an earlier line.
    if (generatedLine !== line - 1 || source === undefined || originalLine === undefined) return null;
    return `${fileOf(source)}:${originalLine + 1}`;
  };
  return { files: (payload.sources ?? []).filter((source) => source !== null).map(fileOf), lineAt };
}

/** Without a source map, a line counts only if it is the same as in the file. A loader may have wrapped it. */
function ifUnchanged(path: string, code: string): Mapper {
  const [running, stored] = [code.split('\n'), readFileSync(path, 'utf8').split('\n')];
  const lineAt: Mapper['lineAt'] = ({ line }) => {
    const [own = '', original = ''] = [running[line - 1], stored[line - 1]?.trim()];
    // Node replaces the types of TypeScript with spaces.
    const isStripped = own.length === stored[line - 1]?.length && running.length - stored.length <= 3;
    const isSame =
      original !== '' && (line === 1 ? own.includes(original) : own.trim() === original || isStripped);
    return isSame ? `${path}:${line}` : null;
  };
  return { files: [], lineAt };
}
