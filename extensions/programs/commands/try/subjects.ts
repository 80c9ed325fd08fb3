import type { PackageExport, PackageProbe } from './probe.ts';

/** An object of a package that may be its store, its lock or its queue. */
export interface Subject {
  /** The statement that creates the object as `subject`. `starts` has the statements that start it. */
  readonly creation: string;
  readonly starts: readonly string[];
  readonly methods: readonly string[];
}

/** The usual names of the methods that initialise an object before it can be used. */
const STARTS = ['init', 'initialize', 'open', 'load', 'connect', 'start', 'ready'];

/** Matches the names of factory functions, which are likely to return a store, a lock or a queue. */
const FACTORY = /\.(?:default|create|open|make|init|load|build|new)\w*$/;
const CONSTRUCTOR = /\.(?:default|[A-Z]\w*)$/;

/**
 * Yields the ways to obtain a suitable object from a package, the simplest first. `fits` tells whether an
 * object has the wanted methods.
 */
export async function* subjectsOf(
  probe: PackageProbe,
  exported: readonly PackageExport[],
  pathOptions: readonly string[],
  fits: (methods: readonly string[]) => boolean,
): AsyncGenerator<Subject> {
  const pathArguments = [
    '',
    "'data'",
    '1',
    ...pathOptions.map((option) => `{ ${option}: '${/file/i.test(option) ? 'data.json' : 'data'}' }`),
  ];
  /**
   * Yields the ways to start an object. `needsPath` is true if it has not yet been given the location of its
   * files.
   */
  function* waysToStart(
    creation: string,
    methods: readonly string[],
    needsPath: boolean,
  ): Generator<Subject> {
    const first = `const subject = ${creation};`;
    for (const start of STARTS.filter((name) => methods.includes(name)))
      for (const pathArgument of needsPath ? pathArguments : [''])
        yield { creation: first, starts: [`await subject.${start}(${pathArgument});`], methods };
    yield { creation: first, starts: [], methods };
  }
  for (const { path, methods } of exported) if (fits(methods)) yield* waysToStart(path, methods, true);
  for (const { path, isFunction, instanceMethods } of exported) {
    const isClass = instanceMethods.length > 0;
    if (!isFunction || (isClass && !fits(instanceMethods))) continue;
    // A constructor may assign the methods to each object, so it has to be called to see them.
    const ways = isClass
      ? ['new']
      : [...(FACTORY.test(path) ? ['await'] : []), ...(CONSTRUCTOR.test(path) ? ['new'] : [])];
    let isMade = false;
    for (const way of ways)
      for (const pathArgument of pathArguments) {
        const creation = `${way} ${path}(${pathArgument})`;
        const usage = {
          setup: [`const subject = ${creation};`],
          functions: { methods: '() => methodsOf(subject)' },
        };
        const outcome = await probe.runExperiment(
          usage,
          async (harness) => (await (await harness.start()).call('methods')) as string[],
        );
        if ('error' in outcome || !fits(outcome.result)) continue;
        isMade = true;
        yield* waysToStart(creation, outcome.result, pathArgument === '');
      }
    // The class needs other arguments, and its error will say which.
    if (isClass && !isMade)
      yield { creation: `const subject = new ${path}();`, starts: [], methods: instanceMethods };
  }
}
