import { existsSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { TestCommand } from './command/test-command.ts';
import { InPlaceRun } from './in-place-run.ts';
import { eventually } from './testing/eventually.ts';

const environment = { PATH: process.env.PATH, NODE_OPTIONS: '--no-warnings' };
const SHIMS = '${PATH%%:*}';

const run = (line: string, limits = {}) =>
  new InPlaceRun(
    {},
    { allowedHosts: [], isDisposable: false },
    { environment, directory: temporaryProject({}) },
  ).run(line, {
    out: 'out',
    isSealed: true,
    allowed: [],
    maxSilenceMs: 0,
    mayStartSlowly: true,
    isStopped: () => false,
    onOutput() {},
    ...limits,
  });

it("returns the exit and the output of a command that starts slowly, and removes the agent's files", async () => {
  const { output, ...end } = await run(`echo ${SHIMS} $NODE_OPTIONS; sleep 0.15; exit 3`);
  expect(end).toEqual({
    exit: 'exit code 3',
    hasTimedOut: false,
    hasSeenDatabase: false,
    connectionErrors: [],
    heldEffects: [],
    misplacedFiles: [],
    fileNotes: [],
    notes: [],
    testFiles: [],
    failure: null,
  });
  expect(output).toMatch(/bin --require .*agent\.cjs" --no-warnings\n$/);
  expect(existsSync(output.split(' ')[0])).toBe(false);
});

it('ends a command that is silent, stopped or refused', async () => {
  const ends = await Promise.all([
    run('sleep 60', { mayStartSlowly: false }),
    run('sleep 60', { isStopped: () => true }),
    run(`printf 'no copy\\nAdvice.' > ${SHIMS}/../refusal.txt; sleep 60`),
  ]);
  expect(ends).toMatchObject([
    { exit: null, hasTimedOut: true, failure: null },
    { exit: null, hasTimedOut: false, failure: null },
    { exit: null, hasTimedOut: false, failure: { error: { message: 'no copy', notes: ['Advice.'] } } },
  ]);
});

it('passes on whole lines, so that no secret is cut, and the rest at the end', async () => {
  const texts: string[] = [];
  await run('printf to; sleep 0.1; echo error >&2; sleep 0.1; printf "ken\\nend"', {
    onOutput: (text: string) => texts.push(text),
  });
  expect(texts).toEqual(['error\n', 'token\n', 'end']);
});

it('passes the output on without colours while the command runs', async () => {
  let output = '';
  const { exit } = await run(String.raw`printf '\033[31mred\n'; sleep 60`, {
    onOutput: (text) => (output += text),
    isStopped: () => output !== '',
  });
  expect({ exit, output }).toEqual({ exit: null, output: 'red\n' });
});

it.runIf(process.platform === 'linux')('kills no process of another command', async () => {
  const start = () => new TestCommand('exec sleep 60', temporaryProject({}), environment, () => undefined);
  const pidOf = ({ processes }: TestCommand) => Number(processes?.[0]?.pid);
  const [one, other] = [start(), start()];
  const [ownPid, otherPid] = [pidOf(one), pidOf(other)];
  one.killProcess(otherPid);
  one.killProcess(ownPid);
  process.kill(otherPid, 'SIGTERM');
  expect({ own: await one.ended, other: await other.ended }).toEqual({
    own: 'signal SIGKILL',
    other: 'signal SIGTERM',
  });
});

it.runIf(process.platform === 'linux')('lists and kills all processes of a command', async () => {
  const command = new TestCommand(
    'sleep 60 & echo $$ $! >&2; wait',
    temporaryProject({}),
    environment,
    () => undefined,
  );
  onTestFinished(() => command.kill());
  await eventually(
    () => command.output.tail !== '' && command.processes.some(({ name }) => name === 'sleep'),
  );
  const [shell, sleep] = command.output.tail.split(' ').map(Number);
  expect(new Set(command.processes)).toEqual(
    new Set([
      { pid: shell, parent: process.pid, name: 'sh' },
      { pid: sleep, parent: shell, name: 'sleep' },
    ]),
  );
  command.kill();
  expect(await command.ended).toBe('signal SIGKILL');
  await eventually(() => command.processes.length === 0);
});
