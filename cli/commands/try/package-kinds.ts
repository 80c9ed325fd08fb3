import type { Bench } from './probe.ts';
import type { Usage } from './usage.ts';

/** Where a package keeps what it knows. Only `files` outlive a kill, and are shared by several processes; `later`: it answers first, and writes them then. */
export type Keeps = 'memory' | 'files' | 'later';

/** How a kind of package is tested. */
export interface PackageKind {
  /** What it is, for messages. */
  readonly name: string;
  /** The ready-made properties that fit it, with their options. The first is the default. */
  readonly properties: Readonly<Record<string, string>>;
  /** What `--call` names, and what these methods are usually called. */
  readonly calls: string;
  readonly usualCalls: readonly (readonly string[])[];
  /** How many processes use a package that keeps files. */
  readonly processes: number;
  /** The ways in which these methods of `subject` may be meant to be called. */
  usages(calls: readonly string[]): readonly Usage[];
  /** Uses it without faults. It is rejected if the package does not work like that. */
  experiment(bench: Bench): Promise<Keeps>;
}

/** A method as it is, and as one that takes a callback. */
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

/** Callers that were refused come again, and so meet when the lock is free. */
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

/** An async function with these statements. */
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
      // Some lock a file, which has to be there.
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
    /** Whether only one at a time gets it. */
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
