/** The flags of `go test` that say which tests run or how, and those that instrument a build for such a run. */
const TEST_FLAG = new RegExp(
  `^(?:${[
    ...['run', 'skip', 'short', 'count', 'timeout', 'parallel', 'cpu', 'shuffle', 'failfast', 'list', 'vet'],
    ...['v', 'json', 'fullpath', 'exec', 'artifacts', 'outputdir', 'trace', 'race', 'msan', 'asan'],
    ...['bench\\w*', 'fuzz\\w*', 'cover\\w*', '\\w+profile\\w*'],
  ].join('|')})$`,
);

/** A flag of `GOFLAGS`. */
export interface GoFlag {
  /** As it is written there, such as `-count=1`. */
  readonly text: string;
  readonly name: string;
  /** Absent for a switch such as `-short`. */
  readonly value: string | undefined;
}

/** Separates the flags for tests in a value of `GOFLAGS` from the others. Like Go, it allows quotes around a whole flag. */
export function splitTestFlags(flags: string): {
  readonly forTests: readonly GoFlag[];
  readonly others: string;
} {
  const all = Array.from(flags.matchAll(/'([^']*)'|"([^"]*)"|\S+/g), ([text, single, double]): GoFlag => {
    const [, name = '', value] = /^--?(?:test\.)?([^=]*)(?:=([^]*))?$/.exec(single ?? double ?? text) ?? [];
    return { text, name, value };
  });
  const others = all.filter(({ name }) => !TEST_FLAG.test(name)).map(({ text }) => text);
  return { forTests: all.filter(({ name }) => TEST_FLAG.test(name)), others: others.join(' ') };
}
