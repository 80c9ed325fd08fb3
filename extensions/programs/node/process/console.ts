import { Console } from 'node:console';
import type { Writable } from 'node:stream';
import { program } from '../../runtime/current.ts';
import type { LogNote } from '../../runtime/labels/log-lines.ts';
import { writeAs } from '../../runtime/log.ts';
import { ProgramLocal } from '../../runtime/program-local.ts';

/** Log levels of these console methods. For the others, the stream decides the level. */
const LEVELS = { debug: 'debug', trace: 'debug', warn: 'warn' } as const;

/** Writes a warning to the program's stderr. */
export function logWarning(stderr: Writable, warning: Error): void {
  writeAs('warn', () => stderr.write(`${String(warning)}\n`));
}

const SECOND_MS = 1000;

/** A program's `console`: Node's own, on the program's streams and its clock. */
export const programConsole = new ProgramLocal<object>(({ process }) =>
  createConsole(process.stdout, process.stderr),
);

function createConsole(stdout: Writable, stderr: Writable): Console {
  const instance = new Console({ stdout, stderr });
  for (const [name, level] of Object.entries(LEVELS) as [keyof typeof LEVELS, LogNote['level']][]) {
    const write = Reflect.get(instance, name) as (...values: unknown[]) => void;
    const leveled = (...values: unknown[]): void => writeAs(level, () => write(...values));
    instance[name] = Object.defineProperty(leveled, 'name', { value: name });
  }
  return shapeLikeGlobalConsole(Object.assign(withProgramState(instance), { Console: SimulatedConsole }));
}

/** The `Console` class that programs see. */
const SimulatedConsole = new Proxy(Console, {
  apply: (real, _self, given) => withProgramState(Reflect.construct(real, given) as Console),
  construct(real, given, type) {
    const instance = Reflect.construct(real, given, type) as Console;
    return countsOrTimesItself(type.prototype as Console) ? instance : withProgramState(instance);
  },
});

const STATEFUL_METHODS = ['count', 'countReset', 'time', 'timeEnd', 'timeLog'] as const;

/** Whether a subclass overrides one of the methods that share the counters and timers. */
function countsOrTimesItself(prototype: Console): boolean {
  return STATEFUL_METHODS.some((name) => prototype[name] !== Console.prototype[name]);
}

/** Makes a console measure time on the program's clock, and send its warnings to the program. */
function withProgramState(instance: Console): Console {
  const started = new Map<string, number>();
  const counts = new Map<string, number>();
  const warn = (text: string): void => program().process.emitWarning(text);
  const logTime = (caller: string, label: unknown = 'default', values: unknown[] = []): void => {
    const from = started.get(`${label as string}`);
    if (from === undefined) {
      warn(`No such label '${String(label)}' for console.${caller}()`);
      return;
    }
    const ms = program().kernel.read() / 1000 - from;
    const text = ms < SECOND_MS ? `${Number(ms.toFixed(3))}ms` : `${(ms / SECOND_MS).toFixed(3)}s`;
    instance.log(`${String(label)}: ${text}`, ...values);
  };
  return Object.assign(instance, {
    count(given: unknown = 'default') {
      const label = `${given as string}`;
      counts.set(label, (counts.get(label) ?? 0) + 1);
      instance.log(`${label}: ${counts.get(label)}`);
    },
    countReset(given: unknown = 'default') {
      const label = `${given as string}`;
      if (!counts.delete(label)) warn(`Count for '${label}' does not exist`);
    },
    time(given: unknown = 'default') {
      const label = `${given as string}`;
      if (started.has(label)) warn(`Label '${label}' already exists for console.time()`);
      else started.set(label, program().kernel.read() / 1000);
    },
    timeLog: (label?: unknown, ...values: unknown[]) => logTime('timeLog', label, values),
    timeEnd(label: unknown = 'default') {
      logTime('timeEnd', label);
      started.delete(`${label as string}`);
    },
  });
}

/** No-op versions of the console methods that only have an effect in the inspector. */
const INSPECTOR_METHODS = {
  profile() {},
  profileEnd() {},
  timeStamp() {},
  context: (): object => ({ ...INSPECTOR_METHODS }),
  createTask: () => ({ run: <R>(action: () => R): R => action() }),
};

/** Like the global `console`, makes the class's symbol methods and the inspector methods own properties. */
function shapeLikeGlobalConsole(instance: Console): Console {
  for (const key of Object.getOwnPropertySymbols(Console.prototype))
    Object.defineProperty(instance, key, Object.getOwnPropertyDescriptor(Console.prototype, key) ?? {});
  return Object.assign(Object.setPrototypeOf(instance, {}) as Console, INSPECTOR_METHODS);
}
