import type { Exported, Probe } from './probe.ts';

/** An object of a package that may be its store, its lock or its queue. */
export interface Subject {
  /** The statement that makes it, as `subject`, and those that start it. */
  readonly made: string;
  readonly starts: readonly string[];
  readonly methods: readonly string[];
}

/** Methods that have to be called before anything else. */
const STARTS = ['init', 'initialize', 'open', 'load', 'connect', 'start', 'ready'];

/** Functions that are likely to return such an object. */
const FACTORY = /\.(?:default|create|open|make|init|load|build|new)\w*$/;
const CONSTRUCTOR = /\.(?:default|[A-Z]\w*)$/;

/** All ways to such an object, the plainest first. `fits`: whether its methods are the wanted ones. */
export async function* subjectsOf(
  probe: Probe,
  exported: readonly Exported[],
  pathOptions: readonly string[],
  fits: (methods: readonly string[]) => boolean,
): AsyncGenerator<Subject> {
  const places = [
    '',
    "'data'",
    '1',
    ...pathOptions.map((option) => `{ ${option}: '${/file/i.test(option) ? 'data.json' : 'data'}' }`),
  ];
  /** `free`: whether it has not been told yet where its files are. */
  function* started(made: string, methods: readonly string[], free: boolean): Generator<Subject> {
    const first = `const subject = ${made};`;
    for (const start of STARTS.filter((name) => methods.includes(name)))
      for (const place of free ? places : [''])
        yield { made: first, starts: [`await subject.${start}(${place});`], methods };
    yield { made: first, starts: [], methods };
  }
  for (const { path, methods } of exported) if (fits(methods)) yield* started(path, methods, true);
  for (const { path, isFunction, instanceMethods } of exported) {
    const isClass = instanceMethods.length > 0;
    if (!isFunction || (isClass && !fits(instanceMethods))) continue;
    // A constructor may give each object its methods.
    const ways = isClass
      ? ['new']
      : [...(FACTORY.test(path) ? ['await'] : []), ...(CONSTRUCTOR.test(path) ? ['new'] : [])];
    let isMade = false;
    for (const way of ways)
      for (const place of places) {
        const made = `${way} ${path}(${place})`;
        const usage = {
          setup: [`const subject = ${made};`],
          functions: { methods: '() => methodsOf(subject)' },
        };
        const outcome = await probe.tried(
          usage,
          async (bench) => (await (await bench.start()).call('methods')) as string[],
        );
        if ('error' in outcome || !fits(outcome.result)) continue;
        isMade = true;
        yield* started(made, outcome.result, place === '');
      }
    // It needs something else: its error will say what.
    if (isClass && !isMade)
      yield { made: `const subject = new ${path}();`, starts: [], methods: instanceMethods };
  }
}
