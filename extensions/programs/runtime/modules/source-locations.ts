import { existsSync, readFileSync } from 'node:fs';
import type { SourceMap } from 'node:module';
import { join } from 'node:path';
import { relativePath } from '../../../../reports/paths.ts';
import { ImpureProcessError, LocatedError } from '../../../../sim/index.ts';
import { originOfError } from '../error-origins.ts';
import { hintFor, isUnhandledEvent } from '../hints.ts';
import { parseRealFrame } from '../real-frame.ts';
import type { RealFrame } from '../real-frame.ts';
import type { CompiledModule } from './compile/compile-module.ts';
import { columnBefore } from './compile/text-edits.ts';
import type { ProjectModules } from './project-modules.ts';
import { originalPosition, loadSourceMap } from './source-maps.ts';
import type { SourcePosition } from './source-maps.ts';

/** A frame of a stack trace. A `file:` URL has the position in the source, and a bare path that in the compiled code. */
const FRAME = /^(\s*at (?:.*? \(|async )?)(file:\/\/)?(\/.*):(\d+):(\d+)(\)?)$/;

/** Matches a stack frame within logged text, where details of the error may follow. */
const LOGGED_FRAME = /\n\s+at [^\n]*:\d+:\d+\)?(?=\n| \{|$)/g;

/** The maximum number of functions that an error's location names. */
const MAX_LOCATIONS = 4;

/** Returns the frames of a stack that name a path of the host, as those of a restored stack do. */
function framesWithPaths(stack: string): readonly RealFrame[] {
  return stack
    .split('\n')
    .flatMap((text) => parseRealFrame(text) ?? [])
    .filter(({ isUrl }) => !isUrl);
}

/** Returns the source text of the file in which an error was created, even if it belongs to a package. */
function sourceOf({ stack = '' }: Error): string | undefined {
  const file = framesWithPaths(stack)[0]?.file;
  return file === undefined || !existsSync(file) ? undefined : readFileSync(file, 'utf8');
}

/**
 * Names the innermost frame and a few callers, or returns null if there are no frames. The program's own functions
 * come before those of packages, such as loggers and frameworks.
 */
export function formatCallChain(frames: readonly string[]): string | null {
  const isPreferred = (at: number): boolean => at === 0 || frames[at]?.includes('node_modules/') !== true;
  const shown = [...frames.keys()]
    .sort((a, b) => Number(isPreferred(b)) - Number(isPreferred(a)))
    .slice(0, MAX_LOCATIONS)
    .sort((a, b) => a - b);
  const linkTo = (at: number): string =>
    shown.includes(at - 1) ? ', called by ' : ', called indirectly by ';
  return shown.length === 0 ? null : shown.map((at) => `${at === 0 ? '' : linkTo(at)}${frames[at]}`).join('');
}

/** Maps the stack frames of a program's modules to their source files. */
export class SourceLocations {
  private readonly modules: ProjectModules;
  /** The real folder to which the file names in reports are relative. */
  private readonly directory: string;
  private readonly maps = new WeakMap<CompiledModule, SourceMap | null>();
  /** The real file behind each simulated path that has appeared in a stack trace. */
  private readonly files = new Map<string, string>();
  private readonly restored = new WeakSet<Error>();

  constructor(modules: ProjectModules, directory: string) {
    this.modules = modules;
    this.directory = directory;
  }

  /**
   * Maps a position in compiled code to the location that the program sees: a `file:` URL of the source on
   * its simulated machine. Returns null if the position is not in one of the program's modules.
   */
  machineLocation(script: string, line: number, column: number): string | null {
    const position = this.toSourcePosition(script, line, column);
    if (position === null) return null;
    const isReal = this.modules.realPath(script) !== null;
    const path = isReal ? this.modules.layout.machinePath(position.file) : script;
    this.files.set(path, position.file);
    return `file://${path}:${position.line}:${position.column}`;
  }

  /** Rewrites an error's stack to only the program's own frames, with their source locations. */
  restore(error: unknown): void {
    if (!(error instanceof Error) || this.restored.has(error)) return;
    const { stack = '' } = error;
    const [first = ''] = stack.split(/\n\s+at /, 1);
    const frames = stack.slice(first.length).split('\n');
    const own = frames.flatMap((frame) => {
      const found = this.mapFrame(frame);
      return found === null ? [] : [`${found.before}${found.place}${found.after}`];
    });
    if (own.length === 0) return;
    this.restored.add(error);
    // The stack may be read-only.
    Reflect.set(error, 'stack', [first, ...own].join('\n'));
  }

  /**
   * Rewrites the stack traces in a program's log text. They keep only the program's frames, with paths
   * relative to its folder, so that the text is the same on every machine.
   */
  mapLoggedStacks(text: string): string {
    return text.replace(LOGGED_FRAME, (logged) => {
      const found = this.mapFrame(logged.slice(1));
      return found === null
        ? ''
        : `\n${found.before}${relativePath(this.directory, found.place)}${found.after}`;
    });
  }

  /** Whether a script is one of the program's modules. */
  isModule(script: string): boolean {
    return this.modules.compiledAt(script) !== null;
  }

  /** Whether a position is in code that a build has added to a script, such as a helper of TypeScript. */
  isGenerated(script: string, line: number, column: number): boolean {
    const module = this.modules.compiledAt(script);
    if (module?.sourceMap !== null) return false;
    const entry = this.mapOf(script, module)?.findEntry(line - 1, column - 1);
    return entry !== undefined && !('originalSource' in entry);
  }

  /**
   * Returns the innermost location in an error's stack that lies in the project's own files rather than in a
   * package, or null.
   */
  firstOwnLocation(error: Error): string | null {
    return this.locationsIn(error).find((place) => !place.includes('node_modules')) ?? null;
  }

  /** Returns a location relative to the program's folder. */
  relative(place: string): string {
    return relativePath(this.directory, place);
  }

  /** Returns the locations of the program's frames in an error's stack, innermost first. */
  locationsIn({ stack = '' }: Error): readonly string[] {
    return stack.split('\n').flatMap((frame) => {
      const found = this.mapFrame(frame);
      return found === null ? [] : this.relative(found.place);
    });
  }

  /**
   * Wraps a program's error with its source location, for reports. `fallbackHint` is used if no hint applies
   * to the error itself.
   */
  withLocation(error: unknown, fallbackHint: string | null = null): unknown {
    this.restore(error instanceof ImpureProcessError ? error.cause : error);
    if (error instanceof ImpureProcessError || !(error instanceof Error)) return error;
    const frames = this.framesOf(error);
    const places = this.syntaxErrorLocation(error) ?? formatCallChain(frames);
    const hint = hintFor(error) ?? fallbackHint ?? undefined;
    const emitter = this.emitterOf(error);
    if (places === null && emitter === undefined) return error;
    const source = places === null ? undefined : sourceOf(error);
    const located = new LocatedError(
      places ?? '',
      error,
      hint,
      source,
      frames.length > MAX_LOCATIONS ? frames : [],
    );
    return Object.assign(located, { emitter });
  }

  /** Describes the request or socket whose event `error` had no listener, if the project's code has made it. */
  private emitterOf(error: Error): LocatedError['emitter'] {
    const origin = isUnhandledEvent(error) ? originOfError(error) : undefined;
    if (origin === undefined) return undefined;
    const [opener, user] = [origin.stack, origin.lastUse].map((stack) => {
      if (stack === undefined) return undefined;
      this.restore(stack);
      const frames = this.framesOf(stack);
      const own = frames.findIndex((each) => !each.includes('node_modules/'));
      return { frame: frames[own]?.replace(/ \[as .*?\]/, ''), isThroughPackage: own > 0 };
    });
    if (user?.frame !== undefined && user.isThroughPackage)
      return { kind: origin.kind, frame: user.frame, isLastUse: true };
    return opener?.frame === undefined ? undefined : { kind: origin.kind, frame: opener.frame };
  }

  /** Returns the file and line of a module's syntax error, which V8 puts above the message in the stack, or null. */
  private syntaxErrorLocation({ name, stack = '' }: Error): string | null {
    const [, path, line] = (name === 'SyntaxError' && /^(\/.*):(\d+)\n/.exec(stack)) || [];
    if (path === undefined) return null;
    return `${relativePath(this.directory, this.modules.realPath(path) ?? join(this.directory, path))}:${line}`;
  }

  /** Formats the program's functions in an error's stack, innermost first. */
  private framesOf(error: Error): readonly string[] {
    return framesWithPaths(error.stack ?? '').map(({ name, file, line, column }) => {
      const place = `${relativePath(this.directory, file)}:${line}:${column}`;
      return name === undefined ? place : `${name} (${place})`;
    });
  }

  /** A frame with its source location; null if it is not the program's. */
  /** A module that the program has written counts as a neighbor of its entry file. */
  private fileOf(script: string): string {
    return this.modules.realPath(script) ?? join(this.directory, script);
  }

  private mapOf(script: string, module: CompiledModule): SourceMap | null {
    let map = this.maps.get(module);
    if (map === undefined) {
      map = loadSourceMap(this.fileOf(script), this.modules.ownTexts.get(script) ?? '', module.sourceMap);
      this.maps.set(module, map);
    }
    return map;
  }

  private mapFrame(frame: string): { before: string; place: string; after: string } | null {
    const [, before = '', scheme, path = '', line = '', column = '', after = ''] = FRAME.exec(frame) ?? [];
    const position =
      scheme === undefined
        ? this.toSourcePosition(path, Number(line), Number(column))
        : { file: this.files.get(path), line, column };
    if (position?.file === undefined) return null;
    return { before, place: `${position.file}:${position.line}:${position.column}`, after };
  }

  /**
   * Maps a position in compiled code to its source. Returns null if it is outside all modules, or in the
   * wrapper function around one.
   */
  private toSourcePosition(script: string, line: number, rewrittenColumn: number): SourcePosition | null {
    const module = this.modules.compiledAt(script);
    if (module === null || line < 1) return null;
    const file = this.fileOf(script);
    const column = columnBefore(module.shifts, line - 1, rewrittenColumn - 1) + 1;
    const map = this.mapOf(script, module);
    // Probes are added before the module is compiled, but after the build that has written its own source map.
    const { shifts = [] } = this.modules.instrumented.get(script) ?? {};
    const withoutProbes = (at: SourcePosition): SourcePosition => ({
      ...at,
      column: columnBefore(shifts, at.line - 1, at.column - 1) + 1,
    });
    if (module.sourceMap !== null)
      return withoutProbes((map && originalPosition(map, line, column)) ?? { file, line, column });
    const built = withoutProbes({ file, line, column });
    return (map && originalPosition(map, built.line, built.column)) ?? built;
  }
}
