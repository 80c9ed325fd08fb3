import { existsSync, readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import type { SourceMapPayload } from 'node:module';
import { basename, dirname, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ImpureProcessError, LocatedError } from '../../../sim/index.ts';
import { hintFor } from '../hints.ts';

/** A function in a stack trace, with the place where it was. */
const FRAME = /^(\s*at (?:.* )?\(?)(lockstep-program:|file:\/\/)(.*):(\d+):(\d+)(\)?)$/;

/** The same within a text, where details of the error may follow. */
const LOGGED_FRAME = /\n\s+at [^\n]*:\d+:\d+\)?(?=\n| \{|$)/g;

/** What precedes the source map in a bundle. */
const MAP = /\n\/\/# sourceMappingURL=data:application\/json;base64,([\w+/=]+)\s*$/;

/** So many functions are named. */
const MAX_LOCATIONS = 4;

/** The text of the file in which an error was made, a package's too. */
function sourceOf({ stack = '' }: Error): string | undefined {
  const file = /^\s*at (?:.* \()?(\/.*):\d+:\d+\)?$/m.exec(stack)?.[1];
  return file === undefined || !existsSync(file) ? undefined : readFileSync(file, 'utf8');
}

/** Finds the places of a program's bundle in the files that it was made from. */
export class SourceLocations {
  /** What stack traces call the bundle. */
  readonly script: string;
  private readonly directory: string;
  private readonly bundle: string;
  private map: SourceMap | null = null;

  private readonly placeOf: (file: string) => string;
  /** The files of the program, by their places on its machine. */
  private readonly files = new Map<string, string>();

  /** `bundle`: its text, which ends with its source map. `placeOf`: where a file lies on the machine. */
  constructor(file: string, bundle: string, placeOf = (each: string): string => `/${basename(each)}`) {
    this.placeOf = placeOf;
    this.script = `lockstep-program:${file}`;
    this.directory = dirname(file);
    this.bundle = bundle;
  }

  /**
   * What has to follow the bundle for a debugger to stop in the files. It names them by whole addresses: the bundle lies in no folder.
   */
  forDebugger(): string {
    const map = this.payload();
    const sources = map.sources.map((each) => pathToFileURL(resolve(this.directory, each)).href);
    const text = Buffer.from(JSON.stringify({ ...map, sources })).toString('base64');
    return `\n//# sourceMappingURL=data:application/json;base64,${text}`;
  }

  private payload(): SourceMapPayload {
    return JSON.parse(Buffer.from(MAP.exec(this.bundle)?.[1] ?? '', 'base64').toString()) as SourceMapPayload;
  }

  /** A place in the bundle as the program sees it: in a file of its machine. Null: it is in what surrounds the bundle. */
  onMachine(line: number, column: number): string | null {
    const [, file = '', position = ''] = /^(.*)(:\d+:\d+)$/.exec(this.original(line, column) ?? '') ?? [];
    if (file === '') return null;
    const place = this.placeOf(file);
    this.files.set(place, file);
    return `file://${place}${position}`;
  }

  /** Has the error's stack name the program's own functions, in the files that their author knows. */
  restore(error: unknown): void {
    if (!(error instanceof Error)) return;
    const { stack = '' } = error;
    if (!/ \(?(?:lockstep-program|file):/.test(stack)) return;
    const [first = ''] = stack.split(/\n\s+at /, 1);
    const frames = stack.slice(first.length).split('\n');
    const own = frames.flatMap((frame) => {
      const found = this.inFile(frame);
      return found === null ? [] : [`${found.before}${found.place}${found.after}`];
    });
    error.stack = [first, ...own].join('\n');
  }

  /**
   * A text that a program logs. Stack traces in it name the program's files as seen from its folder, and nothing of the machine, so
   * that it is the same everywhere.
   */
  inLog(text: string): string {
    return text.replace(LOGGED_FRAME, (logged) => {
      const found = this.inFile(logged.slice(1));
      return found === null ? '' : `\n${found.before}${relative(this.directory, found.place)}${found.after}`;
    });
  }

  /** The innermost line of the program's own files that an error has passed through, without packages; null if there is none. */
  firstOwn({ stack = '' }: Error): string | null {
    for (const frame of stack.split('\n')) {
      const found = this.inFile(frame);
      if (found === null) continue;
      const place = relative(this.directory, found.place);
      if (!place.includes('node_modules')) return place;
    }
    return null;
  }

  /** An error that the program has thrown, such that reports can say where. */
  located(error: unknown): unknown {
    this.restore(error instanceof ImpureProcessError ? error.cause : error);
    if (error instanceof ImpureProcessError || !(error instanceof Error)) return error;
    const places = this.passedBy(error);
    return places === null ? error : new LocatedError(places, error, hintFor(error), sourceOf(error));
  }

  /** The functions of the program that an error has passed through, the innermost first; null for none. */
  private passedBy(error: Error): string | null {
    const found = (error.stack ?? '').split('\n').flatMap((frame) => {
      const [, name, file, line, column] =
        /^\s*at (?:async )?(?:(.*) \()?(\/.*):(\d+):(\d+)\)?$/.exec(frame) ?? [];
      if (file === undefined) return [];
      const place = `${relative(this.directory, file)}:${line}:${column}`;
      return [name === undefined ? place : `${name} (${place})`];
    });
    return found.length === 0 ? null : found.slice(0, MAX_LOCATIONS).join(', called by ');
  }

  /** A line of a stack with the file that its author knows; null if it is none of the program. */
  private inFile(frame: string): { before: string; place: string; after: string } | null {
    const [, before = '', script = '', path = '', line = '', column = '', after = ''] =
      FRAME.exec(frame) ?? [];
    const file = this.files.get(path);
    const place =
      script === 'lockstep-program:'
        ? this.original(Number(line), Number(column))
        : file === undefined
          ? null
          : `${file}:${line}:${column}`;
    return place === null ? null : { before, place, after };
  }

  /** Null: the place is in what surrounds the bundle as it is called, and not in a file. */
  private original(line: number, column: number): string | null {
    this.map ??= new SourceMap(this.payload());
    const found = this.map.findEntry(line - 1, column - 1);
    // What follows the last line of the files would be taken for a part of it.
    const last = this.map.findEntry(Number.MAX_SAFE_INTEGER, 0);
    if (!('originalSource' in found) || !('generatedLine' in last) || line - 1 > last.generatedLine)
      return null;
    const { originalSource, originalLine, originalColumn } = found;
    return `${resolve(this.directory, originalSource)}:${originalLine + 1}:${originalColumn + 1}`;
  }
}
