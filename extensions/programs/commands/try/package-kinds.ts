import type { ProbeHarness } from './probe.ts';
import type { Usage } from './usage.ts';

/**
 * Where a package stores its data. Only `files` survive a kill and are shared between processes. `later`
 * means that it responds first, and writes its files afterwards.
 */
export type Persistence = 'memory' | 'files' | 'later';

/** A category of package, such as a store or a lock, with the means to test it. */
export interface PackageKind {
  /** The category's name, for messages. */
  readonly name: string;
  /** The ready-made properties for this kind of package, with their options. The first is the default. */
  readonly properties: Readonly<Record<string, string>>;
  /** The placeholder for the methods that `--call` names. `usualCalls` lists their usual names. */
  readonly calls: string;
  readonly usualCalls: readonly (readonly string[])[];
  /** How many processes use a package that keeps files. */
  readonly processes: number;
  /** Returns the plausible ways to call these methods of `subject`. */
  usages(calls: readonly string[]): readonly Usage[];
  /**
   * Uses the package without faults, and returns where it stores its data. Rejects if the package does not
   * work that way.
   */
  experiment(bench: ProbeHarness): Promise<Persistence>;
}

/** Returns the code for calling a method directly, and for calling it with a promisified callback. */
function forms(method: string): readonly string[] {
  return [`subject.${method}`, `promisify(subject.${method}.bind(subject))`];
}

const STORE: PackageKind = {
  name: 'store',
  properties: {
    confirmedIsKept: "{ write: 'set', read: 'get' }",
  },
  calls: 'WRITE,READ',
  usualCalls: [
    ['set', 'get'],
    ['setItem', 'getItem'],
    ['put', 'get'],
    ['write', 'read'],
    ['save', 'load'],
  ],
  processes: 1,
  usages: ([write = '', read = '']) =>
    forms(write).map((set, at) => ({
      setup: [],
      functions: {
        set: `async (key, value) => void (await ${set}(key, value))`,
        get: `(key) => ${forms(read)[at] ?? ''}(key)`,
      },
    })),
  async experiment({ start, sleep }) {
    const process = await start();
    const has = async (key: string, value: string): Promise<boolean> =>
      JSON.stringify(await process.call('get', key)).includes(value);
    await process.call('set', 'key1', 'value1');
    await process.call('set', 'key2', 'value2');
    if (!(await has('key1', 'value1')) || !(await has('key2', 'value2')))
      throw new Error(`a read after a write returns ${JSON.stringify(await process.call('get', 'key1'))}`);
    const outlives = async (key: string, value: string): Promise<boolean> => {
      await process.restart();
      return has(key, value).catch(() => false);
    };
    await sleep('10s');
    if (!(await outlives('key1', 'value1'))) return 'memory';
    await process.callAndDie('set', 'key3', 'value3');
    return (await outlives('key3', 'value3')) ? 'files' : 'later';
  },
};

const HOLD = ['const owned = owning();', 'await setTimeout(10 + Math.random() * 200);', 'owned.end();'];

/** The code that retries a refused attempt, so that callers contend for the lock when it becomes free. */
const RETRYING = `const retrying = (attempt) => async () => {
  for (let left = 150; left > 0; left -= 1) {
    try {
      return await attempt();
    } catch {
      await setTimeout(100);
    }
  }
  return attempt();
};`;

/** Returns the source of an async arrow function with these statements. */
function block(statements: readonly string[], indent = ''): string {
  return ['async () => {', ...statements.map((line) => `  ${indent}${line}`), `${indent}}`].join('\n');
}

const LOCK: PackageKind = {
  name: 'lock',
  properties: { oneOwner: "{ ask: 'work' }", answersInTheEnd: "{ ask: 'work' }" },
  calls: 'LOCK[,UNLOCK]',
  usualCalls: [['lock', 'unlock'], ['acquire', 'release'], ['lock'], ['acquire'], ['runExclusive']],
  processes: 3,
  usages: ([lock = '', unlock]) =>
    ['', "'resource'"].flatMap((name) => {
      const bodies = [
        ...forms(lock).map((take) => [
          `const release = await ${take}(${name});`,
          ...HOLD,
          'await release();',
        ]),
        [`const held = await subject.${lock}(${name});`, ...HOLD, 'await held.release();'],
        ...(unlock === undefined
          ? []
          : forms(lock).map((take, at) => [
              `await ${take}(${name});`,
              ...HOLD,
              `await ${forms(unlock)[at] ?? ''}(${name});`,
            ])),
        [`await subject.${lock}(${name === '' ? '' : `${name}, `}${block(HOLD, '  ')});`],
      ];
      // Some packages lock a file, which must exist.
      const setups = name === '' ? [[]] : [[], [`writeFileSync(${name}, '');`]];
      return setups.flatMap((setup) =>
        bodies.map((body) => ({
          setup: [...setup, RETRYING],
          functions: { work: `retrying(${block(body)})` },
        })),
      );
    }),
  async experiment({ start }) {
    const [one, other] = [await start(), await start()];
    /** Whether only one caller at a time holds the lock. */
    const excludes = async (...processes: readonly (typeof one)[]): Promise<boolean> => {
      await Promise.allSettled(processes.map((each) => each.call('work')));
      const all = await Promise.all([...new Set(processes)].map((each) => each.recorded()));
      const times = all.flatMap(({ owned }) => owned).toSorted(([a], [b]) => a - b);
      return times.every(([from], at) => from >= (times[at - 1]?.[1] ?? 0));
    };
    await one.call('work');
    await one.call('work');
    if ((await one.recorded()).owned.length !== 2) throw new Error('two calls do not take it twice');
    if (!(await excludes(one, one))) throw new Error('two callers get it at once');
    return (await excludes(one, other)) ? 'files' : 'memory';
  },
};

const QUEUE: PackageKind = {
  name: 'queue',
  properties: { doneAtLeastOnce: "{ submit: 'submit' }", doneAtMostOnce: "{ submit: 'submit' }" },
  calls: 'SUBMIT,PROCESS',
  usualCalls: ['enqueue', 'add', 'push'].flatMap((submit) =>
    ['process', 'execute', 'work'].map((process) => [submit, process]),
  ),
  processes: 1,
  usages: ([submit = '', process = '']) =>
    ['job', 'job, job', '{ id: job }'].map((given) => ({
      setup: [
        `subject.${process}(async (job) => {`,
        '  await setTimeout(Math.random() * 100);',
        '  done(/job\\d+/.exec(JSON.stringify(job))[0]);',
        '});',
      ],
      functions: { submit: `async (job) => void (await subject.${submit}(${given}))` },
    })),
  async experiment({ start, sleep }) {
    const process = await start();
    await process.call('submit', 'job1');
    await sleep('20s');
    const { done, hasWritten } = await process.recorded();
    if (done.join() !== 'job1') throw new Error(`one job is handled ${done.length} times`);
    return hasWritten ? 'files' : 'memory';
  },
};

/** The kinds of package around which a system can be written. */
export const PACKAGE_KINDS: readonly PackageKind[] = [STORE, LOCK, QUEUE];
