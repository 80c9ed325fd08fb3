import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';

const SYSTEM = `
  import { defineSystem, httpClient, program } from 'lockstep';
  export default defineSystem({
    nodes: { app: program('./app.mjs'), ann: httpClient() },
    requests: { ann: [{ url: 'http://app/' }] },
    faults: [],
    duration: 5_000_000,
  });`;

/** Creates a project with a server whose request handler, on line 2, runs the given code. */
function projectWith(handler: string, system = SYSTEM): string {
  return temporaryProject({
    'system.mjs': system,
    'app.mjs': `const kept = [];\n(await import('node:http')).createServer(async (_, response) => { ${handler}; response.end(); }).listen(80);`,
  });
}

function campaign(handler: string, jobs: number, stepLimit = '1', heapMb = 512) {
  const cwd = projectWith(handler);
  const options = [
    '--system',
    './system.mjs',
    '--seeds',
    '1..2',
    '--no-shrink',
    '--junit',
    'junit.xml',
    '--jobs',
    String(jobs),
  ];
  const command = [`--max-old-space-size=${heapMb}`, resolve('cli/launch.mjs'), 'sim', ...options];
  const env = { ...process.env, LOCKSTEP_STEP_LIMIT: stepLimit, NO_COLOR: '1' };
  const { status, stdout, stderr } = spawnSync(process.execPath, command, {
    cwd,
    env,
    encoding: 'utf8',
    timeout: 120_000,
    killSignal: 'SIGKILL',
  });
  // A campaign that takes long reports its progress.
  const errors = stderr.replace(/^\d of 2 runs, .*\n/gm, '');
  expect(status, errors).toBe(1);
  // On a busy machine, the heap can be full before the watchdog gets to stop the step. Only that seed is then repeated.
  const hasAborted = /heap out of memory[^]*V8 aborted the process/.test(errors);
  if (!hasAborted) expect(errors).toBe('');
  expect(stdout).toMatch(hasAborted ? /no-crash in [12] run/ : /no-crash in 2 runs/);
  expect(readFileSync(join(cwd, 'junit.xml'), 'utf8')).toContain('<failure');
  return stdout;
}

it.each([
  ['a loop that catches everything', 'for (;;) try { for (;;); } catch {}', 1],
  ['a loop in a thread of the campaign', 'for (;;);', 2],
])(
  "the watchdog fails a run with %s, and reports the loop's source line",
  { timeout: 130_000 },
  (_, handler, jobs) => {
    expect(campaign(handler, jobs)).toMatch(/blocks its event loop[^]*running +at app\.mjs:2:/);
  },
);

it('refuses a worker thread that computes until it is terminated', { timeout: 130_000 }, () => {
  const cwd = projectWith(`const { Worker } = await import('node:worker_threads');
    const worker = new Worker('for (;;);', { eval: true }); setTimeout(() => worker.terminate(), 500)`);
  const command = [resolve('cli/launch.mjs'), 'sim', '--system', './system.mjs', '--seed', '1'];
  const env = { ...process.env, LOCKSTEP_STEP_LIMIT: '1' };
  const { status, stderr } = spawnSync(process.execPath, command, {
    cwd,
    env,
    encoding: 'utf8',
    timeout: 120_000,
  });
  expect(status, stderr).toBe(3);
  expect(stderr).toContain('uses a worker thread that computes');
});

it('fails the run of an endless promise chain', { timeout: 130_000 }, () => {
  expect(campaign('for (;;) await null', 1)).toContain('blocks its event loop');
});

const ENDLESS_SCRIPT = "(await import('node:vm')).runInNewContext('for (;;);', {}, { timeout: 50 })";

it('a vm script still times out while the watchdog is inspecting its step', { timeout: 130_000 }, () => {
  const report = campaign(ENDLESS_SCRIPT, 1, '60');
  expect(report).toContain('Script execution timed out after 50ms');
});

it(
  'the watchdog fails a run with an endless loop around vm scripts that time out',
  { timeout: 130_000 },
  () => {
    expect(campaign(`for (;;) try { ${ENDLESS_SCRIPT} } catch {}`, 1, '7')).toContain(
      'blocks its event loop',
    );
  },
);

const LEAK = 'setInterval(() => kept.push(new Array(1e5).fill(1)), 1)';

it.each([
  ['in one step', 'for (;;) kept.push(new Array(1e4).fill(1))', 1, 512],
  ['in one step in threads of the campaign', 'for (;;) kept.push(new Array(1e4).fill(1))', 2, 512],
  ['with buffers in one step', 'for (;;) kept.push(Buffer.alloc(1e6, 1))', 1, 512],
  ['over many steps', LEAK, 1, 512],
  ['over many steps in a small heap', LEAK, 1, 256],
  ['over many steps in threads of the campaign', LEAK, 2, 256],
])('fails a run that exhausts memory %s', { timeout: 130_000 }, (_, handler, jobs, heapMb) => {
  expect(campaign(handler, jobs, '60', heapMb)).toContain('exhausts the memory');
});

it.each([1, 2])('blames a program that asks for more memory than any machine has, with %i jobs', (jobs) => {
  expect(campaign('new ArrayBuffer(2 ** 50)', jobs, '60')).toContain('no-crash');
});

/** Runs the command on a program that aborts V8 in some seeds, but not in the run without faults. */
function withAbort(...options: string[]) {
  const cwd = temporaryProject({
    'system.mjs': `
      import { defineSystem, program } from 'lockstep';
      export default defineSystem({ nodes: { app: program('./app.mjs') }, faults: ['crash'] });`,
    'app.mjs': `
      import { existsSync, writeFileSync } from 'node:fs';
      if (existsSync('started')) 'x'.repeat(2e8).split('');
      writeFileSync('started', '', { flush: true });
      setInterval(() => {}, 1000);`,
  });
  const command = (...args: string[]) =>
    spawnSync(process.execPath, [resolve('cli/lockstep.mjs'), ...args, '--json'], { cwd, encoding: 'utf8' });
  return { command, ...command('--system', './system.mjs', ...options) };
}

const fieldOf = (json: string, name: string): object => (JSON.parse(json) as Record<string, object>)[name];

it('reports the seed of a campaign in which a program aborts V8', () => {
  const { status, stdout, stderr } = withAbort('--seeds', '1..50', '--jobs', '2');
  expect(stderr).toMatch(/V8 aborted the process in seed \d/);
  expect(status).toBe(1);
  expect(JSON.stringify(fieldOf(stdout, 'failures'))).toMatch(/no-crash.*makes V8 abort/);
});

it('writes a trace of a run that aborts V8, which replays to the same failure', () => {
  const { command, status, stdout } = withAbort('--seed', '1');
  const [trace = ''] = /[^"]*trace\.jsonl/.exec(stdout) ?? [];
  const replay = command('replay', trace);
  expect({ run: status, replay: replay.status }).toEqual({ run: 1, replay: 1 });
  expect(fieldOf(replay.stdout, 'violation')).toMatchObject(fieldOf(stdout, 'violation'));
});

it.each([
  ['check', '--system', './system.mjs'],
  ['explain', '--system', './system.mjs', '--seed', '1'],
])('names the abort of V8 that ends %s', (...args) => {
  const cwd = temporaryProject({
    'system.mjs': `import { defineSystem, httpClient, program } from 'lockstep';
      const nodes = { app: program('./app.mjs'), ann: httpClient() };
      export default defineSystem({ nodes, requests: { ann: [{ url: 'http://app/', method: 'POST' }] } });`,
    'app.mjs': `(await import('node:http')).createServer(() => 'x'.repeat(2e8).split('')).listen(80);`,
  });
  const { status, stderr } = spawnSync(process.execPath, [resolve('cli/lockstep.mjs'), ...args], {
    cwd,
    encoding: 'utf8',
  });
  expect(stderr).toMatch(/V8 aborted the process.*more memory than V8 can give/);
  expect(status).toBe(5);
});

/** The user CPU time of the process that a supervisor has started. */
function cpuSeconds(supervisor: number | undefined): number {
  const pid = readFileSync(`/proc/${supervisor}/task/${supervisor}/children`, 'utf8').trim();
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').replace(/^.*\) /, '');
  return Number(fields.split(' ')[11]) / 100;
}

it.runIf(process.platform === 'linux')(
  'ends the campaign on Ctrl-C during an endless loop',
  { timeout: 130_000 },
  async () => {
    const options = ['--system', './system.mjs', '--seeds', '1..100000', '--no-shrink', '--jobs', '1'];
    const command = spawn(process.execPath, [resolve('cli/launch.mjs'), 'sim', ...options], {
      cwd: projectWith('for (;;);', `${SYSTEM} console.error('loaded');`),
      env: { ...process.env, LOCKSTEP_STEP_LIMIT: '6', NO_COLOR: '1' },
    });
    onTestFinished(() => void command.kill('SIGKILL'));
    const closed = once(command, 'close');
    let output = '';
    for (const stream of [command.stdout, command.stderr])
      stream.setEncoding('utf8').on('data', (piece: string) => (output += piece));
    await once(command.stderr, 'data');
    // Measured in CPU time, so that the signal arrives inside the first loop on a busy machine, too.
    const inLoop = cpuSeconds(command.pid) + 3;
    while (cpuSeconds(command.pid) < inLoop) await sleep(100);
    command.kill('SIGINT');
    expect(await closed).toEqual([130, null]);
    expect(output).toMatch(/^loaded\n[^]*interrupted/);
  },
);

it.runIf(process.platform === 'linux')(
  'counts Ctrl-C once if it reaches the whole process group',
  async () => {
    const options = ['--system', './system.mjs', '--seeds', '1..100000', '--jobs', '1'];
    const command = spawn(process.execPath, [resolve('cli/launch.mjs'), 'sim', ...options], {
      cwd: projectWith(''),
      detached: true,
    });
    onTestFinished(() => void command.kill('SIGKILL'));
    const closed = once(command, 'close');
    let output = '';
    command.stdout.setEncoding('utf8').on('data', (piece: string) => (output += piece));
    // The first line of progress.
    await once(command.stderr, 'data');
    process.kill(-Number(command.pid), 'SIGINT');
    expect(await closed).toEqual([130, null]);
    expect(output).toContain('--resume');
  },
);
