import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { createBackend } from '../../../runner/create-backend.ts';
import { Sandbox } from '../../testing/sandbox.ts';

let sandbox: Sandbox;

beforeEach(() => {
  sandbox = new Sandbox();
  sandbox.tickMs = 0;
});
afterEach(() => {
  sandbox.remove();
});

const run = (...argv: string[]): Promise<number> => sandbox.run(createBackend(sandbox.host()), ...argv);

interface Wait {
  readonly fromMs: number;
  readonly untilMs: number;
  readonly because: string | null;
  readonly parts: readonly { readonly words: string }[];
}

/** Returns the causes of each wait, the longest wait first. */
async function causes(...argv: string[]): Promise<readonly (readonly string[])[]> {
  expect(await run('explain', ...argv, '--json')).toBe(0);
  const { waits } = JSON.parse(sandbox.stdout) as { waits: readonly Wait[] };
  return waits.map(({ because, parts }) => (because === 'parts' ? parts.map(({ words }) => words) : []));
}

function scenario(text: string): string {
  writeFileSync(join(sandbox.directory, 'mine.yaml'), `name: mine\nsummary: faults that are stated\n${text}`);
  return './mine.yaml';
}

/** Its runs have a few hundred events. */
const SHORT = `
cluster: { nodes: 1 }
workload: { clients: 1, rate: 1/s }
duration: 30s
recovery: 20s
faults: [{ at: 10s, crash: ctrl1, for: 8s }]`;

/** Its clients time out before any response can arrive. */
const IMPATIENT = `
system: raft
cluster: { nodes: 3 }
network: { latency: 100ms..200ms }
workload: { clients: 1, rate: 1/s, attemptTimeout: 50ms, patience: 100ms }
duration: 30s
recovery: 20s`;

describe('explain', () => {
  it('names a fault that ended long before, if the wait depends on its lasting effect', async () => {
    const file = scenario(`
cluster: { nodes: 3 }
workload: { clients: 2, rate: 2/s }
duration: 1m
faults:
  - { at: 10s, pause: { node: ctrl1, for: 100ms } }
  - { at: 15s, remove: ctrl3 }
  - { at: 30s, crash: ctrl2, for: 20s }`);
    const [longest] = await causes(file, '--seed', '1');
    expect(longest).toEqual(['remove ctrl3', 'crash ctrl2, back after 20 s']);
  });

  it('names the servers whose return ends an outage, and not the one that stays down', async () => {
    const file = scenario(`
cluster: { nodes: 3 }
workload: { clients: 2, rate: 10/s }
duration: 2m
faults:
  - { at: 30s, crash: ctrl1, for: 20s }
  - { at: 30.1s, crash: ctrl2, for: 21s }
  - { at: 30.1s, crash: ctrl3 }`);
    expect(await causes(file, '--seed', '1')).toEqual([
      ['crash ctrl1, back after 20 s', 'crash ctrl2, back after 21 s'],
    ]);
  });

  it('names lasting faults, although chance decides when clients wait because of them', async () => {
    const file = scenario(`
system: raft
cluster: { nodes: 3, config: { raft: { electionTimeout: 4s, heartbeatTimeout: 4s } } }
workload: { clients: 2, rate: 5/s, attemptTimeout: 1s, patience: 3s }
duration: 2m
faults:
  - { at: 10s, crash: ctrl3, for: 1s }
  - { at: 20s, lossy: { node: ctrl1, loss: 35%, for: 90s } }
  - { at: 20s, lossy: { node: ctrl2, loss: 35%, for: 90s } }`);
    const [longest = []] = await causes(file, '--seed', '2');
    expect(longest).not.toEqual([]);
    for (const words of longest) expect(words).toMatch(/^lose 35 % on ctrl[12] for 1 min 30 s$/);
  });

  it('explains a system of the user, and shows what clients waited for on the page of a trace', async () => {
    const system = fileURLToPath(new URL('../../../examples/primary-backup.ts', import.meta.url));
    // The example has a bug, so some seeds fail.
    let seed = 1;
    const isExplained = async () =>
      (await run('explain', system, '--seed', String(seed))) === 0 &&
      /^EXPLAINED {2}1 of 1 wait[^]*because of\n.* crash [^\n]*\n(?! {13}\d)/.test(sandbox.stdout);
    while (seed < 100 && !(await isExplained())) seed += 1;
    const [[crash] = []] = await causes(system, '--seed', String(seed));
    expect(crash).toMatch(/^crash \w+, back after /);
    expect(await run('--system', system, '--seed', String(seed), '--trace')).toBe(0);
    expect(sandbox.stdout).toMatch(
      new RegExp(`\\n {2}explain {4}.* explain --seed ${seed} --system .*primary-backup.ts\\n$`),
    );
    const trace = `reports/out/primary-backup-${seed}/trace.jsonl`;
    expect(await run('explain', trace, '--report')).toBe(0);
    expect(sandbox.stdout).toMatch(new RegExp(`because of\\n {13}\\d:\\d\\d {2}${crash}\\n`));
    expect(readFileSync(join(sandbox.directory, trace.replace('jsonl', 'html')), 'utf8')).toContain(
      'data-waits',
    );
  });

  it('reports that no client waited', async () => {
    expect(await run('explain', 'calm', '--seed', '1')).toBe(0);
    expect(sandbox.stdout).toMatch(/^NO WAIT {2}/);
    expect(await run('--scenario', 'calm', '--seed', '1')).toBe(0);
    expect(sandbox.stdout).not.toContain('explain');
  });

  it.each([
    ['with a fault', 'faults: [{ at: 10s, crash: ctrl1, for: 1s }]'],
    ['without faults', ''],
  ])('blames the settings for a run %s that serves nobody', async (_, faults) => {
    const file = scenario(`${IMPATIENT}\n${faults}`);
    expect(await run('explain', file, '--seed', '1')).toBe(0);
    expect(sandbox.stdout).toMatch(/^EXPLAINED {2}1 of 1 wait[^]*the settings\s+alone\s+cause\s+it/);
    expect(sandbox.stdout).not.toContain('up to 0 ms');
    expect(await run('explain', file, '--seed', '1', '--json')).toBe(0);
    const { waits } = JSON.parse(sandbox.stdout) as { waits: readonly Wait[] };
    expect(waits.map(({ because }) => because)).toEqual(['no-fault']);
    expect(waits[0]?.untilMs).toBeGreaterThan(40_000);
  });

  it('separates a slow start that the settings cause from a wait that a fault causes', async () => {
    const file = scenario(`
system: raft
cluster: { nodes: 3, config: { raft: { electionTimeout: 20s, heartbeatTimeout: 20s } } }
workload: { clients: 1, rate: 1/s }
duration: 3m
faults: [{ at: 90s, crash: ctrl1, for: 20s }, { at: 90s, crash: ctrl2, for: 20s }]`);
    expect(await run('explain', file, '--seed', '1', '--json')).toBe(0);
    const { waits } = JSON.parse(sandbox.stdout) as { waits: readonly Wait[] };
    expect(waits.toSorted((a, b) => a.fromMs - b.fromMs).map(({ because }) => because)).toEqual([
      'no-fault',
      'parts',
    ]);
  });

  it('is not recommended for a wait that the same seed has without faults', async () => {
    // Few seeds lose a client's message.
    const file = scenario(`
cluster: { nodes: 3, config: { raft: { electionTimeout: 500ms, heartbeatTimeout: 500ms } } }
network: { latency: 1ms..20ms, loss: 0.03% }
workload: { clients: 1, rate: 2/s }
duration: 1m
faults: [{ at: 20s, drift: { node: ctrl1, ppm: 10ppm } }]`);
    expect(await run('explain', file, '--seed', '1')).toBe(0);
    expect(sandbox.stdout).toContain('the same seed has this wait without any fault');
    expect(await run('--scenario', file, '--seed', '1')).toBe(0);
    expect(sandbox.stdout).not.toContain('explain');
  });

  it('keeps its results so far at the time limit and on Ctrl-C', async () => {
    sandbox.tickMs = 10;
    expect(await run('explain', 'swarm', '--seed', '1', '--for', '2s')).toBe(0);
    expect(sandbox.stdout).toMatch(
      /client1 not served for [^]*: the search did not finish[^]*time limit reached/,
    );
    sandbox.tickMs = 0;
    let turns = 0;
    sandbox.onYield = () => {
      turns += 1;
      if (turns === 120) sandbox.pressCtrlC();
    };
    expect(await run('explain', 'swarm', '--seed', '1')).toBe(130);
    expect(sandbox.stdout).toMatch(/not served for [^]*; interrupted\n$/);
    turns = 0;
    expect(await run('explain', 'swarm', '--seed', '1', '--report')).toBe(130);
    expect(sandbox.stdout).toMatch(/^PASSED[^]*; interrupted\n$/);
  });

  it('respects its time limit even if every run is short', async () => {
    const file = scenario(SHORT);
    sandbox.tickMs = 10;
    expect(await run('explain', file, '--seed', '1', '--for', '300ms', '--json')).toBe(0);
    const { ending, realMs } = JSON.parse(sandbox.stdout) as { ending: string; realMs: number };
    expect(ending).toBe('time');
    // The clock advances whenever it is read.
    expect(realMs).toBeLessThanOrEqual(300 + 2 * sandbox.tickMs);
  });

  it('is suggested in the report of a missed objective', async () => {
    const file = scenario(`${SHORT}\nobjectives: { outage: 6s }`);
    expect(await run('--scenario', file, '--seed', '1', '--no-shrink')).toBe(1);
    expect(sandbox.stdout).toMatch(/\n {2}explain {4}.* explain --seed 1 --scenario .\/mine.yaml\n$/);
  });

  it("is included in a run's report on request", async () => {
    const file = scenario(SHORT);
    expect(await run('explain', file, '--seed', '13', '--report')).toBe(0);
    expect(sandbox.stdout).toMatch(/^PASSED[^]*\n\nEXPLAINED {2}1 of 1 wait[^]*crash ctrl1, back after 8 s/);
    expect(readFileSync(join(sandbox.directory, 'reports/out/mine-13/report.html'), 'utf8')).toContain(
      'data-waits',
    );
    expect(await run('explain', file, '--seed', '13', '--report', '--json')).toBe(0);
    expect(JSON.parse(sandbox.stdout)).toMatchObject({
      verdict: 'passed',
      explanation: { ending: 'complete' },
    });
  });

  it.each([
    [['explain', 'x.jsonl', '--seed', '1'], '--seed cannot be used with a trace'],
    [['explain', 'calm', '--scenario', 'chaos'], 'explain takes one run'],
  ])('rejects the arguments %j with exit code 2', async (argv, message) => {
    expect(await run(...argv)).toBe(2);
    expect(sandbox.stderr).toContain(message);
  });
});
