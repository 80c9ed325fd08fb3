import { CommandError } from '../../../../runner/host/command-error.ts';

/** The flags of `go test` that take a value, with the options that they stand for. */
const WITH_VALUE: Readonly<Record<string, string>> = {
  run: '--run',
  skip: '--skip',
  tags: '--tags',
  timeout: '--timeout',
  count: '--count',
  parallel: '--parallel',
  p: '--jobs',
  C: '-C',
};

const SWITCHES: Readonly<Record<string, string>> = {
  short: '--short',
  failfast: '--failfast',
  v: '--verbose',
  json: '--json',
};

/** What to do in place of the flags of `go test` that Lockstep does not have. */
const INSTEAD: readonly (readonly [flags: RegExp, hint: string])[] = [
  [/^race$/, 'the race detector does not run in WebAssembly, so use it with go test itself'],
  [/^(?:bench|fuzz|cover|.*profile)/, 'use it with go test itself'],
  [/^cpu$/, 'each seed chooses the number of processors, unless you set it with --env GOMAXPROCS=N'],
  [/^shuffle$/, 'half of the seeds run each test alone, and the others all in their order'],
  [/^(?:mod|modfile|ldflags|gcflags)$/, 'put it into the variable GOFLAGS'],
];

/** The options of Lockstep that take a value, which may begin with a dash. */
const OWN_WITH_VALUE = /^--(?:env|with|seeds|for|jobs|junit)$/;

/**
 * Rewrites the flags of `go test`, such as `-run=X` and `-v`, as the options of the command. Each argument after `-args`
 * becomes a value of `--arg`.
 *
 * @throws {CommandError} of kind `usage` for a flag of Go that is not supported
 */
export function withGoFlags(argv: readonly string[]): readonly string[] {
  const rest = [...argv];
  const words: string[] = [];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, dashes, name = '', value] = /^(--?)(?:test\.)?(\w+)(?:=([^]*))?$/.exec(word) ?? [];
    if (name === 'args') return [...words, ...rest.map((each) => `--arg=${each}`)];
    const option = Object.hasOwn(WITH_VALUE, name) ? WITH_VALUE[name] : undefined;
    const flag = Object.hasOwn(SWITCHES, name) ? SWITCHES[name] : undefined;
    if (option !== undefined) words.push(...joined(option, value ?? rest.shift()));
    else if (flag !== undefined)
      words.push(...(isOn(word, value) ? [flag] : name === 'short' ? ['--no-short'] : []));
    else if (OWN_WITH_VALUE.test(word)) words.push(...joined(word, rest.shift()));
    else if (dashes === '-' && name !== 'h') throw unknownFlag(name);
    else words.push(word);
  }
  return words;
}

/** Joins an option with its value, so that the parser cannot take the value for another option. */
function joined(option: string, value: string | undefined): readonly string[] {
  if (value === undefined) return [option];
  return option.startsWith('--') ? [`${option}=${value}`] : [option, value];
}

/**
 * Reads the value of a switch as Go does.
 *
 * @throws {CommandError} of kind `usage` if it is invalid
 */
export function isOn(word: string, value = 'true'): boolean {
  if (/^(?:1|t|true|0|f|false)$/i.test(value)) return /^[1t]/i.test(value);
  throw new CommandError('usage', `${word} must have the value true or false`);
}

function unknownFlag(name: string): CommandError {
  const [, hint = "a flag of your tests goes after -args, and Lockstep's own options have two dashes"] =
    INSTEAD.find(([flags]) => flags.test(name)) ?? [];
  return new CommandError('usage', `go test has no flag -${name} here: ${hint}`);
}
