import { readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import type { SourceMapPayload } from 'node:module';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { ModuleText } from './compile/compile-module.ts';
import { inlineSourceMap } from './compile/transpile.ts';

/** A place in a real file. Lines and columns count from 1. */
export interface SourcePosition {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

const MAP_COMMENT = /\/\/# sourceMappingURL=(\S+)\s*$/;

/**
 * The source map of a real file, with `file:` URLs as sources: the one that compiling it has made, or else the one that it names, as the
 * files in `dist/` do. Null: it has none.
 */
export function sourceMapOf(
  file: string,
  text: string,
  generatedMap: string | null,
): SourceMapPayload | null {
  const url = pathToFileURL(file);
  if (generatedMap !== null)
    return { ...(JSON.parse(generatedMap) as SourceMapPayload), sources: [url.href] };
  const [, named] = MAP_COMMENT.exec(text.slice(text.lastIndexOf('//# sourceMappingURL='))) ?? [];
  if (named === undefined) return null;
  try {
    const isInline = named.startsWith('data:');
    const base = isInline ? url : new URL(named, url);
    const json = isInline ? Buffer.from(named.slice(named.indexOf(',') + 1), 'base64') : readFileSync(base);
    const map = JSON.parse(String(json)) as SourceMapPayload;
    const root = map.sourceRoot ? `${map.sourceRoot}/` : '';
    return { ...map, sourceRoot: '', sources: map.sources.map((each) => new URL(root + each, base).href) };
  } catch {
    return null;
  }
}

/** Where a 1-based position of generated code comes from; null if the map names no real file for it. */
export function originalPosition(map: SourceMap, line: number, column: number): SourcePosition | null {
  const entry = map.findEntry(line - 1, column - 1);
  if (!('originalSource' in entry) || !entry.originalSource?.startsWith('file:')) return null;
  return {
    file: fileURLToPath(entry.originalSource),
    line: entry.originalLine + 1,
    column: entry.originalColumn + 1,
  };
}

/** {@link sourceMapOf}, ready for lookups. */
export function loadSourceMap(file: string, text: string, generatedMap: string | null): SourceMap | null {
  const payload = sourceMapOf(file, text, generatedMap);
  return payload && new SourceMap(payload);
}

/** Whether a debugger can attach to this process. Node may be built without that. */
function isDebugged(): boolean {
  return process.features.inspector && process.getBuiltinModule('node:inspector').url() !== undefined;
}

/** Under a debugger, every module gets a source map: its script is named by a path of the simulated machine. */
export function debugCommentFor(file: string, text: string): ModuleText['debugComment'] {
  if (!isDebugged()) return undefined;
  return ({ sourceMap }, code) => {
    const sameLines = `AAAA${';AACA'.repeat(code.split('\n').length)}`;
    const identity = { version: 3, sources: [pathToFileURL(file).href], names: [], mappings: sameLines };
    return inlineSourceMap(JSON.stringify(sourceMapOf(file, text, sourceMap) ?? identity));
  };
}
