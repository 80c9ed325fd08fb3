import { posix } from 'node:path';
import { program } from '../../runtime/current.ts';
import { toSignalName } from '../../runtime/signals.ts';
import {
  expectBoolean,
  expectObjectIfGiven,
  expectString,
  unknownSignal,
} from '../internal/argument-errors.ts';
import { sync } from '../fs/sync.ts';

const expectSignal = (name: string, value: unknown): void => {
  expectString(name, value);
  if (toSignalName(value) === undefined) throw unknownSignal(value);
};

/**
 * The settings of `process.report`. Each entry has the name, the default, the validator and, if it differs,
 * the name in Node's error messages.
 */
const SETTINGS = [
  ['compact', false, expectBoolean],
  ['directory', '', expectString],
  ['excludeNetwork', false, expectBoolean],
  ['filename', '', expectString],
  ['reportOnFatalError', false, expectBoolean, 'trigger'],
  ['reportOnSignal', false, expectBoolean, 'trigger'],
  ['reportOnUncaughtException', false, expectBoolean, 'trigger'],
  ['signal', 'SIGUSR2', expectSignal],
] as const;

/** The `javascriptStack` of a report. */
function stackOf(error: Error): object {
  const [message, ...stack] = String(error.stack).split('\n');
  return { message, stack: stack.map((line) => line.trim()), errorProperties: {} };
}

/** Builds a report, without any data of the real machine. */
function reportOf(
  trigger: string,
  filename: string | null,
  error = new Error('JavaScript Callstack'),
): object {
  const { process: own, kernel } = program();
  const { argv, pid, env } = own;
  const header = {
    reportVersion: 3,
    event: 'JavaScript API',
    trigger,
    filename,
    dumpEventTime: new Date(kernel.milliseconds).toISOString().replace(/\.\d+/, ''),
    dumpEventTimeStamp: String(Math.trunc(kernel.milliseconds)),
    processId: pid,
    threadId: 0,
    cwd: program().files.directory,
    commandLine: argv,
    nodejsVersion: process.version,
    // Packages with native addons read this to detect the C library.
    glibcVersionRuntime: '2.36',
    wordSize: 64,
    arch: 'x64',
    platform: 'linux',
    componentVersions: process.versions,
    release: process.release,
    osName: 'Linux',
    host: program().name,
  };
  return {
    header,
    javascriptStack: stackOf(error),
    javascriptHeap: {},
    nativeStack: [],
    resourceUsage: {},
    uvthreadResourceUsage: {},
    libuv: [],
    workers: [],
    environmentVariables: { ...env },
    userLimits: {},
    sharedObjects: [],
  };
}

/** Creates `process.report` for one start of a program. Reports are written only on explicit calls. */
export function processReport(): object {
  let written = 0;
  const settings = new Map<string, string | boolean>();
  const report = {
    getReport(error?: Error): object {
      expectObjectIfGiven('err', error);
      return reportOf('GetReport', null, error);
    },
    writeReport(file?: unknown, given?: Error): string {
      const isError = typeof file === 'object' && file !== null;
      const error = isError ? (file as Error) : given;
      if (!isError && file !== undefined) expectString('file', file);
      expectObjectIfGiven('err', error);
      written += 1;
      const { kernel, process: own } = program();
      const time = new Date(kernel.milliseconds)
        .toISOString()
        .replace(/[-:]|\..*/g, '')
        .replace('T', '.');
      const defaultName = `report.${time}.${own.pid}.0.${String(written).padStart(3, '0')}.json`;
      const name = (isError ? '' : file) || String(settings.get('filename')) || defaultName;
      try {
        const text = JSON.stringify(reportOf('API', name, error), null, 2);
        sync.writeFileSync(posix.join(String(settings.get('directory')), name), text);
        return name;
      } catch {
        return '';
      }
    },
  };
  for (const [name, first, expect, called = name] of SETTINGS) {
    settings.set(name, first);
    const set = (value: unknown): void => {
      expect(called, value);
      settings.set(name, value as string | boolean);
    };
    const get = (): unknown => settings.get(name);
    Object.defineProperty(report, name, { get, set, enumerable: true, configurable: true });
  }
  return report;
}
