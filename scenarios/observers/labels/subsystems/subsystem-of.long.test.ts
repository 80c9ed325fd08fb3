import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, it } from 'vitest';

const LAUNCHER = fileURLToPath(new URL('../../../../cli/launch.mjs', import.meta.url));
const directory = mkdtempSync(join(tmpdir(), 'lockstep-subsystem-'));

afterAll(() => {
  rmSync(directory, { recursive: true, force: true });
});

/** Returns the report of the first failure of a known bug in a small cluster without clients, with all whitespace collapsed. */
function reportOf(mutant: string, lines: readonly string[]): string {
  const common = ['name: small', 'summary: A small cluster.', 'system: controllers', 'recovery: 0s'];
  const scenario = [...common, 'workload: { clients: 0, rate: 0/s }', ...lines].join('\n');
  writeFileSync(join(directory, 'small.yaml'), scenario);
  const argv = [
    LAUNCHER,
    'sim',
    '--scenario',
    './small.yaml',
    '--mutant',
    mutant,
    ...['--seeds', '1..10', '--jobs', '1'],
    '--no-shrink',
  ];
  const { stdout, stderr, status } = spawnSync(process.execPath, argv, { cwd: directory, encoding: 'utf8' });
  expect(status, stderr).toBe(1);
  return stdout.replaceAll(/\s+/g, ' ');
}

it('reports a vote that is counted twice as supporting "single leader", and shows both copies of the message', () => {
  const report = reportOf('vote-counted-twice', [
    ...['cluster: { nodes: 5 }', 'network: { duplicate: 100% }', 'duration: 10s'],
    'properties: [votes-count-once]',
  ]);
  expect(report).toMatch(/✗ votes-count-once violated [^;]+; supports "single leader"/);
  expect(report).toMatch(
    /receives vote granted (\(term \d+\) from ctrl\d).*receives a duplicate of vote granted \1/,
  );
  expect(report).toContain('role: candidate → leader');
  expect(report).toMatch(/Code that ran .*core\/raft\/election\/vote\.ts:\d+/);
  expect(report).not.toMatch(/hello|gossip probe|status heartbeat/);
});

it('shows the step that reset the leaderless timer in the report of a missed warning', () => {
  const report = reportOf('leaderless-flap-silences', [
    ...['cluster: { nodes: 2, config: { raft: { warnWhenLeaderlessFor: 10s } } }', 'duration: 25s'],
    'faults: [{ at: 0s, isolate: ctrl1, afterSend: { message: append } }]',
    'properties: [flapping-does-not-silence]',
  ]);
  expect(report).toMatch(/✗ flapping-does-not-silence violated [^;]+; supports "leaderless warning"/);
  expect(report).toMatch(
    /The step from which the deadline counts \S+ ctrl\d \S*core\/controller\/leaderless\/leaderless\.ts:\d+/,
  );
  const [, node] = /found (ctrl\d) logs no leaderless WARNING/.exec(report) ?? [];
  expect(report).toMatch(/the deadline counts from here.*leaderless since: 0:00\.000 → 0:0\d/);
  expect(report).toMatch(
    new RegExp(`${node} misses its deadline, 11 s after the clock started at \\S+ State at`),
  );
});

it('ends the report of a missing sync request at the step that omitted it, although the property notices that later', () => {
  const report = reportOf('no-active-sync', ['cluster: { nodes: 2 }', 'duration: 10s']);
  expect(report).toMatch(/✗ active-sync violated [^;]+; supports "status convergence"/);
  expect(report).toMatch(/· leader: none → ctrl\d State at the violation .*sync requested for: none/);
});

it("shows the current step of a join in a violation report, and describes the join's messages", () => {
  const report = reportOf('join-state-before-network', [
    ...['cluster: { nodes: 1, spares: 1 }', 'duration: 10s', 'faults: [{ at: 3s, start: ctrl2 }]'],
  ]);
  expect(report).toMatch(/✗ join-\S+ violated [^;]+; supports "join validation"/);
  expect(report).toMatch(/sends state check .* join stage: none → state of ctrl2/);
  // Only the list of code calls messages by their names in the source.
  const [chain, code] = report.split('Code that ran');
  expect(chain).not.toMatch(/join-(?:ask|check)| -1\b/);
  expect(code).toMatch(/core\/controller\/joining\/\S+:\d+ \w+\(\) sends join-check/);
});
