import { spawnSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../platform/testing/temporary-project.ts';

const LAUNCHER = join(import.meta.dirname, '../../cli/launch.mjs');

/** Runs the command on two state machines, whose fourth step runs `statement`. The limit of a step is 0.5 s. */
function command(statement: string, nodes: string, ...argv: string[]) {
  const faults = nodes.includes('b: machine') ? "['rounds']" : '[]';
  const cwd = temporaryProject({
    'idle.mjs': 'setInterval(() => {}, 1000);',
    'system.mjs': `import { always, defineSystem, program } from 'lockstep';
      const isEven = (n) => JSON.stringify([n]).length > 0 && n % 2 === 0;
      function fourth(n, out) { ${statement}; return n + 1; }
      const timed = (out, n) => (out.setTimer(0, 1e6, 2e6), { n });
      const machine = {
        timers: ['tick'],
        start: (_self, _disk, _incarnation, _now, out) => timed(out, 0),
        step: ({ n }, _input, _now, out) => timed(out, n === 3 ? fourth(n, out) : n + 1),
      };
      export default defineSystem({ nodes: { ${nodes} }, faults: ${faults}, duration: 1e7, properties: [always('true', () => true)] });`,
  });
  const env = { ...process.env, LOCKSTEP_STEP_LIMIT: '0.5' };
  const options = { cwd, env, encoding: 'utf8', timeout: 100_000, killSignal: 'SIGKILL' } as const;
  const { status, stdout } = spawnSync(
    process.execPath,
    [LAUNCHER, 'sim', ...argv, '--system', './system.mjs', '--json'],
    options,
  );
  return { cwd, status, document: JSON.parse(stdout) as unknown };
}

const LOOP = 'while (!isEven(n)) n = (n + 2) % 1000';
const violation = {
  property: 'no-crash',
  node: 'a',
  message: 'A step never returns.',
  clues: [
    {
      label: 'running',
      lines: expect.arrayContaining([expect.stringMatching(/^at fourth \(.*system\.mjs:3:/)]) as unknown,
    },
  ],
};

it(
  'a step that never returns fails each seed of a campaign, with its node and line',
  { timeout: 120_000 },
  () => {
    expect(command(LOOP, 'a: machine', '--seeds', '1..2', '--jobs', '2', '--no-shrink')).toMatchObject({
      status: 1,
      document: {
        failures: [
          { seed: 1, violation },
          { seed: 2, violation },
        ],
      },
    });
  },
);

it('it also fails a system whose timers are learnt for rounds', { timeout: 120_000 }, () => {
  expect(command(LOOP, 'a: machine, b: machine', '--seed', '1', '--no-shrink')).toMatchObject({
    status: 1,
    document: { violation: { message: violation.message } },
  });
});

it('it also fails a run that has programs', { timeout: 120_000 }, () => {
  expect(command(LOOP, "a: machine, b: program('./idle.mjs')", '--seed', '1', '--no-shrink')).toMatchObject({
    status: 1,
    document: { violation },
  });
});

it('it ends a search with an error that has its line', { timeout: 120_000 }, () => {
  expect(command(LOOP, 'a: machine', 'explore', '--timers', '5', '--jobs', '1')).toMatchObject({
    status: 2,
    document: {
      error: { message: expect.stringContaining('a step of a never returns') as unknown, line: 3 },
    },
  });
});

it('a step that gets no CPU time, as on a busy machine, is not stopped', { timeout: 120_000 }, () => {
  const pause = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1500)';
  expect(command(pause, 'a: machine', '--seed', '1')).toMatchObject({
    status: 0,
    document: { verdict: 'passed' },
  });
});

it('the trace has none of the effects of an endless loop', { timeout: 120_000 }, () => {
  const { cwd, status } = command(
    'for (;;) if (isEven((n += 1))) out.note(n)',
    'a: machine',
    '--seed',
    '1',
    '--no-shrink',
  );
  expect(status).toBe(1);
  expect(statSync(join(cwd, 'reports/out/system-1/trace.jsonl')).size).toBeLessThan(10_000);
});

it('a missed deadline is reported although a timer would never return if it fired there', () => {
  const cwd = temporaryProject({
    'system.mjs': `import { defineSystem } from 'lockstep';
      const once = {
        timers: ['retry'],
        start: (_self, _disk, _incarnation, _now, out) => (out.setTimer(0, 1000, 1000), { isDone: false }),
        step({ isDone }, _input, _now, out) { while (isDone); out.note({ kind: 'asked' }); return { isDone: true }; },
      };
      const late = { node: 0, message: 'It is late.', expected: 'done', seen: 'not done', since: 1e6 };
      export default defineSystem({ nodes: { a: once }, faults: [], duration: '5s', properties: [{
        name: 'done',
        properties: [{ id: 'done', sentence: 'The job is done.', requirements: [], kind: 'eventually' }],
        monitor: (_view, report) => (report.wakeAt(2e6), { onWake: () => report.violate('done', late) }),
      }] });`,
  });
  const env = { ...process.env, LOCKSTEP_STEP_LIMIT: '0.5' };
  const argv = [LAUNCHER, 'sim', '--system', './system.mjs', '--seed', '1', '--no-shrink'];

  const { status, stdout } = spawnSync(process.execPath, argv, {
    cwd,
    env,
    timeout: 100_000,
    killSignal: 'SIGKILL',
  });

  expect(status).toBe(1);
  expect(String(stdout)).toContain('It is late.');
});
