import { program } from '../../runtime/current.ts';
import { expectInteger } from './argument-errors.ts';

/** The original `Reflect.defineProperty`, which the isolation does not take for a program's change. */
const { defineProperty } = Reflect;

const SETTINGS = ['prepareStackTrace', 'stackTraceLimit'] as const;

/** The innermost frames outside `callee`, whatever stack trace settings a program has chosen. */
export function framesOutside(
  callee: (...given: never[]) => unknown,
  limit: number,
): readonly NodeJS.CallSite[] {
  const saved = SETTINGS.map((name) => Reflect.get(Error, name) as unknown);
  const install = (values: readonly unknown[]): void => {
    for (const [at, name] of SETTINGS.entries())
      defineProperty(Error, name, { value: values[at], writable: true, configurable: true });
  };
  install([(_error: Error, frames: unknown) => frames, limit]);
  const captured = { stack: [] as NodeJS.CallSite[] };
  Error.captureStackTrace(captured, callee);
  // V8 formats a stack when it is first read.
  const { stack } = captured;
  install(saved);
  return stack;
}

const MAX_FRAMES = 200;

/** Implements `util.getCallSites`. Like a program's stack traces, it has only the program's own frames. */
export function getCallSites(given?: unknown): object[] {
  const count = given === undefined || typeof given === 'object' ? 10 : given;
  expectInteger('frameCount', count, 1, MAX_FRAMES);
  const { sourceLocations, loader } = program();
  const sites = framesOutside(getCallSites, MAX_FRAMES).flatMap((frame) => {
    const location = sourceLocations?.machineLocation(
      frame.getFileName() ?? '',
      frame.getLineNumber() ?? 0,
      frame.getColumnNumber() ?? 0,
    );
    const [, url, line, column] = /^(.*):(\d+):(\d+)$/.exec(location ?? '') ?? [];
    if (url === undefined) return [];
    const path = url.replace(/^file:\/\//, '');
    const scriptName = loader?.project.compiledAt(path)?.format === 'module' ? url : path;
    const position = { lineNumber: Number(line), column: Number(column), columnNumber: Number(column) };
    return [{ functionName: frame.getFunctionName() ?? '', scriptId: '0', scriptName, ...position }];
  });
  return sites.slice(0, count);
}
