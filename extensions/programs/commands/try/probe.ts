import type { ProgramProcess } from '../../../../platform/programs/loadable-process.ts';
import { program } from '../../runtime/program.ts';
import type { ScriptWorld } from '../../script/script-world.ts';
import { simulate } from '../../script/simulate.ts';
import { IMPORTS, asFunctionBody } from './usage.ts';
import type { Usage } from './usage.ts';

/**
 * One export of a package, as found by the probe: a simulated program that loads the package and inspects it.
 */
export interface PackageExport {
  /** The expression that refers to the export, such as `pkg.default.Store`. */
  readonly path: string;
  readonly isFunction: boolean;
  /** The names of the export's own methods. `instanceMethods` has those of its instances if it is a class. */
  readonly methods: readonly string[];
  readonly instanceMethods: readonly string[];
}

/**
 * The observations of the probe (a simulated program that exercises a package): the jobs that it completed,
 * when it held the lock, and whether it wrote a file.
 */
export interface ProbeRecord {
  readonly done: readonly string[];
  /** The periods in which the process held the lock, by its machine's clock. */
  readonly owned: readonly (readonly [from: number, to: number])[];
  readonly hasWritten: boolean;
}

/**
 * One simulated process that runs the package under test in an experiment of `try`. All processes of one
 * experiment share a machine.
 */
export interface ProbeProcess {
  /** Calls one of the functions of the usage. */
  call(name: string, ...values: readonly unknown[]): Promise<unknown>;
  /** Calls one of the usage's functions, and kills the process as soon as the call returns. */
  callAndDie(name: string, ...values: readonly unknown[]): Promise<void>;
  recorded(): Promise<ProbeRecord>;
  /** Kills the process, and runs the setup again after its restart. */
  restart(): Promise<void>;
}

/** The operations that are available to an experiment. Any that fails or hangs ends the experiment. */
export interface ProbeHarness {
  /** Starts a process, and runs the setup in it. */
  start(this: void): Promise<ProbeProcess>;
  readonly sleep: ScriptWorld['sleep'];
}

/** The result of an experiment, or its error. */
export type ExperimentOutcome<R> = { readonly result: R } | { readonly error: unknown };

const HELPERS = Object.values(IMPORTS).flat();

/**
 * Returns the source of the probe, a program that lists the package's exports and runs the code that it is
 * given.
 */
export function probeText(specifier: string): string {
  return `import { readdirSync, writeFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { promisify } from 'node:util';
import * as pkg from '${specifier}';

const before = readdirSync('.').join();
const seen = { done: [], owned: [] };
const done = (job) => void seen.done.push(String(job));
const owning = (from = Date.now()) => ({ end: () => void seen.owned.push([from, Date.now()]) });
const isName = (name) => /^[a-z$][\\w$]*$/i.test(name) && name !== 'constructor';
const isObject = (value) => Object(value) === value;
const read = (object, name) => { try { return object[name]; } catch { return undefined; } };

function methodsOf(value) {
  const names = [];
  for (let each = value; isObject(each) && each !== Object.prototype && each !== Function.prototype; each = Object.getPrototypeOf(each))
    names.push(...Object.getOwnPropertyNames(each));
  return [...new Set(names)].filter((name) => isName(name) && typeof read(value, name) === 'function');
}

export function exported() {
  const within = (path, object) => (isObject(object) ? Object.keys(object).filter(isName).map((name) => [path + '.' + name, read(object, name)]) : []);
  const all = [['pkg.default', pkg.default], ['pkg', pkg], ...within('pkg', pkg), ...within('pkg.default', pkg.default)];
  return all
    .filter(([, value], at) => isObject(value) && all.findIndex(([, other]) => other === value) === at)
    .map(([path, value]) => ({ path, isFunction: typeof value === 'function', methods: methodsOf(value), instanceMethods: methodsOf(value.prototype) }));
}

let functions;
export async function open(code) {
  const run = new Function('pkg', 'methodsOf', ${HELPERS.map((name) => `'${name}'`).join(', ')}, 'return (async () => {' + code + '})()');
  functions = await run(pkg, methodsOf, ${HELPERS.join(', ')});
}
export const call = async (name, ...values) => JSON.stringify(await functions[name](...values));
export const callAndDie = (...given) => void call(...given).then(() => process.kill(process.pid, 'SIGKILL'), () => {});
export const recorded = () => ({ ...seen, hasWritten: readdirSync('.').join() !== before });
`;
}

/** The timeout of a call, on the virtual clock. */
const TIMEOUT = '20s';

/**
 * Finds out by experiment how a package is used. Everything is simulated, so the package touches nothing
 * real.
 */
export class PackageProbe {
  private readonly node: ProgramProcess;

  /** `file` is the path of the program that {@link probeText} returned. */
  constructor(file: string) {
    // With a restart delay, the program is allowed to exit with an error.
    this.node = program(file, { restart: '1s', machine: 'host' });
  }

  /**
   * Lists the package's exports.
   *
   * @throws {Error} if the package cannot be loaded
   */
  async exported(): Promise<readonly PackageExport[]> {
    const outcome = await this.script(async (world) => {
      await world.start('probe', this.node);
      const logged = world.logs('probe').find((line) => line.startsWith('Uncaught'));
      if (logged !== undefined) throw new Error(logged.split('\n', 1)[0]);
      return (await world.call('probe', 'exported')) as readonly PackageExport[];
    });
    if ('error' in outcome) throw outcome.error;
    return outcome.result;
  }

  /** Runs an experiment with a usage, and returns its result or its error. */
  runExperiment<R>(
    usage: Usage,
    experiment: (harness: ProbeHarness) => Promise<R>,
  ): Promise<ExperimentOutcome<R>> {
    return this.script((world) => {
      let started = 0;
      const start = async (): Promise<ProbeProcess> => {
        const name = `probe${(started += 1)}`;
        const call = (...given: readonly [string, ...unknown[]]): Promise<unknown> =>
          Promise.race([
            world.call(name, ...given),
            world.sleep(TIMEOUT).then(() => Promise.reject(new Error('no response'))),
          ]);
        await world.start(name, this.node);
        await call('open', asFunctionBody(usage));
        return {
          call: async (...given) =>
            JSON.parse(((await call('call', ...given)) as string | undefined) ?? 'null') as unknown,
          async callAndDie(...given) {
            await Promise.race([world.call(name, 'callAndDie', ...given), world.sleep(TIMEOUT)]);
            await world.sleep(TIMEOUT);
          },
          recorded: async () => (await call('recorded')) as ProbeRecord,
          async restart() {
            await world.kill(name, 'SIGKILL');
            await world.sleep('3s');
            await call('open', asFunctionBody(usage));
          },
        };
      };
      return experiment({ start, sleep: (time) => world.sleep(time) });
    });
  }

  private async script<R>(steps: (world: ScriptWorld) => Promise<R>): Promise<ExperimentOutcome<R>> {
    let outcome: ExperimentOutcome<R> = {
      error: new Error('the experiment did not finish'),
    };
    try {
      // Catch errors inside the script, because a failed script would write a trace to the disk.
      await simulate(1, async (world) => {
        outcome = await steps(world).then(
          (result) => ({ result }),
          (error: unknown) => ({ error }),
        );
      });
    } catch (error) {
      return { error };
    }
    return outcome;
  }
}
