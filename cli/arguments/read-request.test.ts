import { describe, expect, it } from 'vitest';
import { CommandError } from '../../runner/host/command-error.ts';
import type { ParsedArguments } from './read-request.ts';
import { runOptions } from '../options/run-options.ts';
import { SUBCOMMANDS, readArguments } from '../testing/read-arguments.ts';

const conditions = { version: '1.2.3', colours: false };
const run = {
  command: 'run',
  seed: null,
  trace: false,
  scenario: 'chaos',
  nodes: null,
  durationMicros: null,
  config: null,
  properties: null,
  mutant: null,
  out: 'reports/out',
  shrinkMs: null,
  junit: null,
  json: false,
  quiet: false,
};

function read(...argv: string[]): ParsedArguments {
  return readArguments(argv, conditions);
}

function request(...argv: string[]): unknown {
  const reading = read(...argv);
  return reading.kind === 'request' ? reading.request : reading;
}

function problem(...argv: string[]): string {
  try {
    read(...argv);
  } catch (error) {
    if (error instanceof CommandError && error.kind === 'usage') return error.message;
    throw error;
  }
  throw new Error(`accepted: ${argv.join(' ')}`);
}

describe('the options of a single run', () => {
  it('default to the scenario chaos with a random seed', () => {
    expect(request()).toEqual(run);
  });

  it('include a seed, a scenario, a size, a duration, properties and a trace', () => {
    const argv = [
      '--seed',
      '42',
      '--scenario',
      'calm',
      '--nodes',
      '7',
      '--duration',
      '1.5m',
      '--properties',
      'a, b',
    ];
    expect(request(...argv, '--trace', '--out', 'x/y', '--json', '--quiet')).toEqual({
      ...run,
      seed: 42,
      scenario: 'calm',
      nodes: 7,
      durationMicros: 90_000_000,
      properties: ['a', 'b'],
      trace: true,
      out: 'x/y',
      json: true,
      quiet: true,
    });
  });

  it('draw a random seed if --seed has no value', () => {
    expect(request('--seed')).toEqual(run);
    expect(request('--seed', '--trace')).toEqual({ ...run, trace: true });
  });

  it.each<[string, number | string]>([
    ['0', 0],
    ['42', 42],
    ['9007199254740991', 9007199254740991],
    ['9007199254740992', '9007199254740992'],
    ['042', '042'],
    ['-5', '-5'],
    ['1e3', '1e3'],
    ['4.0', '4.0'],
    [' 42', 42],
    ['2\r', 2],
    ['\ufeff2', 2],
    ['\t2\u00a0\u200b\n', 2],
    [' a  b\r', 'a  b'],
    ['build #17 äöü', 'build #17 äöü'],
  ])('read the seed %j as %j', (text, seed) => {
    expect(request('--seed', text)).toEqual({ ...run, seed });
    expect(request(`--seed=${text}`)).toEqual({ ...run, seed });
  });

  it('accept --jobs, for shrinking', () => {
    expect(request('--jobs', '2')).toEqual({ ...run, jobs: 2 });
  });

  it('treat --verbose as the opposite of --quiet', () => {
    expect(request('--verbose')).toEqual({ ...run, verbose: true });
    expect(request('replay', 'x.jsonl', '--verbose')).toMatchObject({ command: 'replay', verbose: true });
    expect(problem('--verbose', '--quiet')).toBe('--verbose cannot be used with --quiet: use only one');
  });

  it('set the time limit of shrinking, or disable it', () => {
    expect(request('--shrink-for', '5s')).toEqual({ ...run, shrinkMs: 5_000, shrinksAgain: true });
    expect(request('--no-shrink')).toEqual({ ...run, shrinkMs: 0 });
    expect(problem('--no-shrink', '--shrink-for', '5s')).toContain('use only one');
  });
});

describe('the options of a campaign', () => {
  const campaign = {
    command: 'campaign',
    from: 1,
    to: null,
    forMs: null,
    jobs: null,
    resume: false,
    untilReached: false,
    scenario: 'chaos',
    nodes: null,
    durationMicros: null,
    config: null,
    properties: null,
    mutant: null,
    out: 'reports/out',
    shrinkMs: null,
    json: false,
    junit: null,
    quiet: false,
  };

  it('take an inclusive range of seeds', () => {
    expect(request('--seeds', '3..2000')).toEqual({ ...campaign, from: 3, to: 2000 });
    expect(request('--seeds', '7..7')).toEqual({ ...campaign, from: 7, to: 7 });
  });

  it('take a time limit, starting at seed 1 or at the start of --seeds', () => {
    expect(request('--for', '10m')).toEqual({ ...campaign, forMs: 600_000 });
    expect(request('--for', '250ms', '--seeds', '5..9')).toEqual({ ...campaign, from: 5, to: 9, forMs: 250 });
  });

  it('take the number of parallel jobs', () => {
    expect(request('--for', '1s', '--jobs', '3')).toEqual({ ...campaign, forMs: 1_000, jobs: 3 });
  });

  it('take --resume', () => {
    expect(request('--seeds', '1..9', '--resume')).toEqual({ ...campaign, to: 9, resume: true });
  });

  it('take --until-reached, with a bound', () => {
    const covering = { ...campaign, untilReached: true };
    expect(request('--until-reached')).toEqual({ ...covering, to: 1000 });
    expect(request('--until-reached')).toEqual({ ...covering, to: 1000 });
    expect(request('--until-reached', '--seeds', '3..9')).toEqual({ ...covering, from: 3, to: 9 });
    expect(request('--until-reached', '--for', '10m')).toEqual({ ...covering, forMs: 600_000 });
    expect(request('--until-reached', '--resume')).toEqual({ ...covering, to: 1000, resume: true });
  });

  it('take --until-failure, with a bound', () => {
    const failing = { ...campaign, untilFailure: true };
    expect(request('--until-failure')).toEqual({ ...failing, to: 1000 });
    expect(request('--until-failure', '--for', '10m')).toEqual({ ...failing, forMs: 600_000 });
  });
});

describe('replay and list', () => {
  it('accept the shared options before or after the subcommand', () => {
    const replay = {
      command: 'replay',
      file: 'a/trace.jsonl',
      mutant: null,
      junit: null,
      out: 'reports/out',
      json: true,
      quiet: false,
    };
    expect(request('replay', 'a/trace.jsonl', '--json')).toEqual(replay);
    expect(request('--json', 'replay', 'a/trace.jsonl')).toEqual(replay);
  });

  it('list everything, or one subject', () => {
    expect(request('list')).toEqual({ command: 'list', subject: null, json: false, quiet: false });
    expect(request('list', 'mutants', '--quiet')).toMatchObject({ subject: 'mutants', quiet: true });
  });
});

describe('known bugs', () => {
  it('can be patched into runs, campaigns and replays', () => {
    expect(request('--mutant', 'no-noop')).toEqual({ ...run, mutant: 'no-noop' });
    expect(request('--seeds', '1..5', '--mutant', 'no-noop')).toMatchObject({ mutant: 'no-noop', to: 5 });
    expect(request('replay', 'a/trace.jsonl', '--mutant', 'no-noop')).toMatchObject({ mutant: 'no-noop' });
  });

  it('can be searched for, all or some, with 200 seeds by default', () => {
    const mutants = {
      command: 'mutants',
      only: null,
      from: 1,
      to: 200,
      jobs: null,
      shrink: false,
      json: false,
      junit: null,
      quiet: false,
    };
    expect(request('mutants')).toEqual(mutants);
    const argv = ['mutants', '--only', 'a,b', '--seeds', '3..9', '--jobs', '4', '--json'];
    expect(request(...argv)).toEqual({ ...mutants, only: ['a', 'b'], from: 3, to: 9, jobs: 4, json: true });
  });
});

describe('check-config', () => {
  it('takes a file and the shared options', () => {
    expect(request('check-config', 'ctrl1.yaml', '--json')).toEqual({
      command: 'check-config',
      file: 'ctrl1.yaml',
      json: true,
      quiet: false,
    });
  });

  it('leaves runs with a configuration to --config', () => {
    expect(request('--config', './ctrl1.yaml')).toEqual({ ...run, config: ['./ctrl1.yaml'] });
  });
});

describe('--junit', () => {
  it('is accepted by every command that executes runs', () => {
    expect(request('--junit', 'r.xml')).toEqual({ ...run, junit: 'r.xml' });
    expect(request('--seeds', '1..2', '--junit', 'r.xml')).toMatchObject({ junit: 'r.xml' });
    expect(request('replay', 'a', '--junit', 'r.xml')).toMatchObject({ file: 'a', junit: 'r.xml' });
    expect(request('mutants', '--junit', 'r.xml')).toMatchObject({ only: null, junit: 'r.xml' });
  });
});

describe('check-history', () => {
  it('takes a file, a model, a bound and the shared options', () => {
    const history = { command: 'check-history', file: 'h', steps: null, json: false, quiet: false };
    expect(request('check-history', 'h', '--model', 'kv')).toEqual({ ...history, model: 'kv' });
    expect(request('check-history', '--model=register', 'h', '--steps', '1000000000000', '--json')).toEqual({
      ...history,
      model: 'register',
      steps: 1_000_000_000_000,
      json: true,
    });
  });
});

describe('help and version', () => {
  it.each([
    ['replay', '--help'],
    ['list', '--help'],
    ['check-config', '--help'],
    ['mutants', '--help'],
    ['check-history', '--help'],
  ])('shows examples in the help: %s %s', async (...argv) => {
    const reading = read(...argv);
    expect(reading.kind).toBe('help');
    await expect(reading.kind === 'help' ? reading.text : '').toMatchFileSnapshot(
      `../golden/help-${argv[0]}.txt`,
    );
  });

  const helpText = (...argv: string[]): string => {
    const reading = read(...argv);
    if (reading.kind !== 'help') throw new Error(`${argv.join(' ')} prints no help`);
    return reading.text;
  };
  const flagsIn = (text: string): string[] =>
    [...text.matchAll(/^ {2}(--[a-z-]+|-C)(?: [<[]\S+)?(?: {2}|$)/gm)].map(([, flag = '']) => flag);

  it('fits into 40 lines of 100 columns, and names every command', () => {
    const lines = helpText('--help').trimEnd().split('\n');
    expect(lines.length).toBeLessThanOrEqual(40);
    expect(lines.filter((line) => line.length > 100)).toEqual([]);
    for (const { name } of SUBCOMMANDS) expect(lines).toContainEqual(expect.stringMatching(`^  ${name} `));
  });

  it('prints the other options of a run for help run', async () => {
    const text = helpText('help', 'run');
    const visible = runOptions().filter(({ hidden }) => !hidden);
    expect(flagsIn(text)).toEqual(visible.map(({ long }) => long));
    await expect(text).toMatchFileSnapshot('../golden/help-run.txt');
  });

  it('prints the same text for the command help as for the option', () => {
    expect(helpText('help')).toBe(helpText('--help'));
    expect(helpText('help', 'replay')).toBe(helpText('replay', '--help'));
  });

  it.each(SUBCOMMANDS)('lists each option that $name accepts', ({ name, accepts, ...command }) => {
    const { options = [], repeatable = [] } = command;
    const own = [...options, ...repeatable].map(([flags]) => flags.split(' ')[0]);
    const shared = runOptions()
      .filter((option) => !option.hidden && accepts.some((key) => key === option.attributeName()))
      .map(({ long }) => long);
    expect(new Set(flagsIn(helpText(name, '--help')))).toEqual(new Set([...own, ...shared]));
  });

  it('prints the version', () => {
    expect(read('--version')).toEqual({ kind: 'version', text: '1.2.3\n', json: false });
  });
});

describe('an invalid option gives one clear sentence with the closest valid name', () => {
  it.each<[string[], RegExp]>([
    [['--seeed', '42'], /^unknown option '--seeed'; did you mean --seed\?$/],
    [['--sceanrio', 'calm'], /did you mean --scenario\?/],
    [['--jsn'], /did you mean --json\?/],
    [['-x'], /^unknown option '-x'$/],
    [['--seed', ''], /^--seed was given an empty string/],
    [['--seed='], /^--seed was given an empty string/],
    [['--seed', '1', '--seed', '2'], /^--seed is given twice$/],
    [['--json', '--json'], /^--json is given twice$/],
    [['--scenario', 'a', '--scenario=b'], /^--scenario is given twice$/],
    [['--no-shrink', '--no-shrink'], /^--no-shrink is given twice$/],
    [['--seeds'], /^the value is missing: --seeds </],
    [['--scenario'], /^the value is missing: --scenario </],
    [['--nodes'], /^the value is missing: --nodes </],
    [['--seeds', '5'], /^--seeds takes a range of integers .* such as 1\.\.1000, not '5'$/],
    [['--seeds', '1-5'], /not '1-5'$/],
    [['--seeds', '1..'], /not '1\.\.'$/],
    [['--seeds', '..5'], /not '\.\.5'$/],
    [['--seeds', 'a..b'], /not 'a\.\.b'$/],
    [['--seeds', '01..5'], /not '01\.\.5'$/],
    [['--seeds', '-1..5'], /not '-1\.\.5'$/],
    [['--seeds', '1..2..3'], /not '1\.\.2\.\.3'$/],
    [['--seeds', '1.5..3'], /not '1\.5\.\.3'$/],
    [['--seeds', '1..9007199254740992'], /not '1\.\.9007199254740992'$/],
    [['--seeds', '9..3'], /^--seeds 9\.\.3 is empty: .* try 3\.\.9$/],
    [['--for', '10'], /^--for takes a duration with its unit, such as .*, not '10'$/],
    [['--for', 'ten minutes'], /not 'ten minutes'$/],
    [['--for', '-5m'], /not '-5m'$/],
    [['--for', '10q'], /not '10q'$/],
    [['--for', '0s'], /^--for must be longer than zero, not '0s'$/],
    [['--for', '1001h'], /^--for can be at most 1000h/],
    [['--duration', '5'], /^--duration takes a duration/],
    [['--duration', '5M'], /^--duration takes .* not '5M'$/],
    [['--duration', '0ms'], /^--duration must be longer than zero/],
    [['--nodes', '0'], /^--nodes takes an integer from 1 to 101, not '0'$/],
    [['--nodes', '-3'], /not '-3'$/],
    [['--nodes', 'five'], /not 'five'$/],
    [['--nodes', '3.5'], /not '3\.5'$/],
    [['--nodes', '102'], /not '102'$/],
    [['--jobs', '0'], /^--jobs takes an integer from 1 to 1024, not '0'$/],
    [['--seeds', '1..9', '--jobs', '1025'], /^--jobs takes an integer from 1 to 1024, not '1025'$/],
    [['--seeds', '1..9', '--jobs', '1.5'], /^--jobs takes an integer .* not '1\.5'$/],
    [['--jobs', 'all'], /^--jobs takes an integer .* not 'all'$/],
    [['--properties', ''], /^--properties takes comma-separated names/],
    [['--properties', 'a,,b'], /not 'a,,b'$/],
    [['--properties', 'a,b,a'], /^--properties names a twice: name it once$/],
    [['--out', ''], /^--out takes a path/],
    [['--scenario', ''], /^--scenario takes a path/],
    [['--seed', '1', '--seeds', '1..2'], /^--seed is for one run and --seeds for a campaign: use only one$/],
    [['--seed', '--for', '10m'], /^--seed is for one run and --for for a campaign/],
    [['--seed', '1', '--until-reached'], /^--seed is for one run and --until-reached for a campaign/],
    [['--until-sure', '1/9', '--until-failure'], /^--until-sure chooses the seeds: omit --until-failure$/],
    [['--until-reached', '--trace'], /^--trace is for one run, not for --until-reached/],
    [['mutants', '--until-reached'], /^--until-reached cannot be used with mutants$/],
    [['replay', 'x.jsonl', '--until-reached'], /^--until-reached cannot be used with replay$/],
    [['--seed', '1', '--resume'], /^--resume requires a campaign: add its --seeds or --for$/],
    [['--seeds', '1..2', '--trace'], /^--trace is for one run, not for --seeds/],
    [['--for', '1m', '--trace'], /^--trace is for one run, not for --for/],
    [['help', 'explor'], /^help takes a command: did you mean explore\?$/],
    [['help', 'xyzzy'], /^help takes one of run, campaign, init, /],
    [['help', 'ctl', 'list'], /^help takes one command/],
    [['lst'], /^unknown command 'lst': did you mean list\?$/],
    [['reply', 'x'], /^unknown command 'reply': did you mean replay\?$/],
    [['42'], /^unknown command '42': commands are init, .*list, explore, .*check-config.*; .* --seed 42/],
    [['./x.yaml', '--seed', '1'], /^unknown command '.\/x.yaml': .*did you mean --scenario .\/x.yaml\?$/],
    [['x.yml'], /did you mean --scenario x.yml\?$/],
    [['./lock.ts'], /did you mean --system .\/lock.ts\?$/],
    [['mutant'], /^unknown command 'mutant': did you mean mutants\?$/],
    [['mutants', 'x'], /^too many arguments for mutants/],
    [['mutants', '--only', 'a,,b'], /^--only takes comma-separated names/],
    [['mutants', '--seeds', '5..1'], /^--seeds 5\.\.1 is empty/],
    [['mutants', '--scenario', 'calm'], /^--scenario cannot be used with mutants$/],
    [['mutants', '--jobs', '0'], /^--jobs /],
    [
      ['check-history'],
      /^check-history takes the history to check: check-history history\.jsonl --model kv$/,
    ],
    [['check-history', 'x'], /^check-history needs --model, one of register, cas-register, kv$/],
    [['check-history', 'x', '--model'], /^the value is missing: --model </],
    [['check-history', 'x', '--model', 'cas'], /^--model takes register, cas-register, kv, not 'cas'$/],
    [['check-history', 'x', '--model', 'cas-registr'], /; did you mean cas-register\?$/],
    [['check-history', 'x', '--model', 'kv', '--model', 'kv'], /^--model is given twice$/],
    [['check-history', 'x', '--model', 'kv', '--steps', '0'], /^--steps takes an integer from 1 to/],
    [['check-history', 'x', '--model', 'kv', '--seed', '1'], /^--seed cannot be used with check-history$/],
    [['check-histori', 'x'], /^unknown command 'check-histori': did you mean check-history\?$/],

    [['--mutant'], /^the value is missing: --mutant <ID>$/],
    [['replay'], /^replay takes the trace to replay/],
    [['replay', ''], /^replay takes a path/],
    [['replay', 'a', 'b'], /^too many arguments for replay: Expected 1 argument but got 2: a, b$/],
    [['check-config'], /^check-config takes the controller's configuration: check-config ctrl1\.yaml$/],
    [['check-config', ''], /^check-config takes a path/],
    [['check-config', 'a', '--seed', '1'], /^--seed cannot be used with check-config$/],
    [['chek-config', 'a'], /^unknown command 'chek-config': did you mean check-config\?$/],
    [['--config'], /^the value is missing: --config </],
    [['--config', ''], /^--config takes a path/],
    [['replay', 'a', '--config', 'b'], /^--config cannot be used with replay$/],
    [['replay', 'a', '--seed', '1'], /^--seed cannot be used with replay$/],
    [['replay', 'a', '--keep'], /^--keep cannot be used with replay$/],
    [['--seeds', '1..2', '--nearby', '5'], /^--nearby requires a single run/],
    [['replay', 'a', '--trace'], /^--trace cannot be used with replay$/],
    [['--junit'], /^the value is missing: --junit <FILE>$/],
    [['--junit', ''], /^--junit takes a path/],
    [['--junit', 'a', '--junit', 'b'], /^--junit is given twice$/],
    [['list', '--junit', 'a'], /^--junit cannot be used with list$/],
    [['check-config', 'a', '--junit', 'b'], /^--junit cannot be used with check-config$/],
    [['list', '--nodes', '3'], /^--nodes cannot be used with list$/],
    [['list', '--no-shrink'], /^--no-shrink cannot be used with list$/],
    [
      ['list', 'scenaros'],
      /^list takes scenarios, properties, mutants or nothing, not 'scenaros'; did you mean scenarios\?$/,
    ],
    [['list', 'cats'], /not 'cats'$/],
    [['list', 'scenarios', 'properties'], /^too many arguments for list/],
    [['list', '--seeed'], /^unknown option '--seeed'/],
  ])('for the arguments %j', (argv, sentence) => {
    const message = problem(...argv);
    expect(message).toMatch(sentence);
    expect(message).not.toContain('\n');
  });
});
