import { SourceMap } from 'node:module';
import type { SourceMapPayload } from 'node:module';
import { dirname, resolve } from 'node:path';
import { unescape } from 'node:querystring';
import { pathToFileURL } from 'node:url';
import { functionOf } from '../host/stack-locations.ts';
import type { StackLocation } from '../host/stack-locations.ts';
import { inlineSourceMap } from '../../platform/source/inline-source-map.ts';

/** A module that was bundled in memory. */
interface BundledModule {
  /** The module's absolute path. */
  readonly file: string;
  /** The module's path as the user gave it. */
  readonly path: string;
  /** The bundle's source map, as JSON. */
  readonly map: string;
}

/** Maps positions in a system's bundled code back to its source files. */
export class ModuleSourceMap {
  /** The file name of the bundled code in stack traces. */
  readonly script: string;
  private readonly module: BundledModule;
  private readonly map: SourceMap;

  constructor(module: BundledModule) {
    this.module = module;
    this.script = `lockstep-system:${module.file}`;
    this.map = new SourceMap(JSON.parse(module.map) as SourceMapPayload);
  }

  /** Returns the comment through which a debugger finds the source files. */
  debugComment(): string {
    const map = JSON.parse(this.module.map) as SourceMapPayload;
    const module = pathToFileURL(this.module.file);
    const sources = map.sources.map((source) => source && new URL(source, module).href);
    return inlineSourceMap(JSON.stringify({ ...map, sources }));
  }

  /** The functions of the module that an error has passed through, the innermost first. */
  stackOf(error: unknown): readonly StackLocation[] {
    if (!(error instanceof Error) || error.stack === undefined) return [];
    return error.stack.split('\n').flatMap((frame) => {
      const at = frame.indexOf(this.script);
      if (at < 0) return [];
      const [, line, column] = /^:(\d+):(\d+)/.exec(frame.slice(at + this.script.length)) ?? [];
      return [{ name: functionOf(frame), ...this.locationOf(Number(line), Number(column)) }];
    });
  }

  /** Whether the innermost function of the module that an error has passed through is the user's, and not of a package. */
  isOwnCode(error: Error): boolean {
    const [innermost] = this.stackOf(error);
    return innermost !== undefined && !/[\\/]node_modules[\\/]/.test(innermost.position.file);
  }

  private locationOf(line: number, column: number): Pick<StackLocation, 'position' | 'path'> {
    const { file, path } = this.module;
    const found = this.map.findEntry(line - 1, column - 1);
    if (!('originalSource' in found)) return { position: { file: path }, path: file };
    // The sources of a map are relative URLs.
    const source = resolve(dirname(file), unescape(found.originalSource));
    const position = { line: found.originalLine + 1, column: found.originalColumn + 1 };
    return { position: { file: source === file ? path : source, ...position }, path: source };
  }
}
