import { execFileSync, spawnSync } from 'node:child_process';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { tarballIn } from '../../.ci/tarball.mjs';
import { LongProcess } from '../../extensions/live/testing/long-process.ts';
import { freePort } from '../../runner/campaign/queue/testing/ports.ts';
import { PostgresServer } from '../../runner/campaign/queue/testing/postgres-server.ts';
import { ROOT, readme } from '../documents/testing/readme.ts';
import { releasedProject } from '../released/testing/released-project.ts';

/** What `npm install` gets for each way of installing. The git URL has the last commit. */
const SOURCES = {
  tarball: tarballIn,
  git: (): string => `git+file://${ROOT}`,
};

describe.each(['tarball', 'git'] as const)('the package, installed from %s,', (way) => {
  const sandbox = releasedProject();
  const { directory } = sandbox;
  const command = join(directory, 'node_modules/.bin/lockstep');
  const lockstep = (folder: string, ...argv: string[]) =>
    spawnSync(command, argv, { cwd: join(directory, folder), encoding: 'utf8' });

  beforeAll(() => {
    writeFileSync(join(directory, 'package.json'), '{ "type": "module" }');
    const packages = [SOURCES[way](directory), 'pg@8'];
    execFileSync('npm', ['install', '--no-audit', '--no-fund', ...packages], { cwd: directory });
  }, 600_000);
  afterAll(() => sandbox.remove());

  it("runs the cluster with the README's hash", () => {
    const [hash = 'a hash'] = /hash [\da-f]{16}/.exec(readme) ?? [];
    expect(lockstep('.', '--seed', '42').stdout).toContain(hash);
  });

  it('finds the race of a simulated Node service with PostgreSQL', () => {
    lockstep('.', 'init', 'postgres');
    const argv = ['--system', './lockstep/system.ts', '--seeds', '1..5', '--no-shrink', '--json'];
    const { status, stdout, stderr } = lockstep('.', ...argv);
    expect(status, stdout + stderr).toBe(1);
  });

  it('finds a race with check --in-place', async () => {
    const server = await PostgresServer.start();
    onTestFinished(() => server.remove());
    const url = server.url.replace(/postgres$/, 'shop');
    execFileSync('psql', ['-X', server.url, '-c', 'create database shop']);
    execFileSync('psql', ['-X', url, '-f', join(directory, 'service/schema.sql')]);
    rmSync(join(directory, 'in-place/lockstep/check.yaml'));
    const tests = `export DATABASE_URL=${url} PORT=${await freePort()}; node all.js`;
    const { status, stdout, stderr } = lockstep('in-place', 'check', '--in-place', '--', tests);
    expect(stdout, stderr).toContain('POST /orders');
    expect(status).toBe(1);
  });

  it('finds a flaky test with go test', () => {
    const { status, stdout, stderr } = lockstep('bank', 'go', 'test', './...', '--seeds', '1..20', '--json');
    expect(stdout, stderr).toContain('"Action":"fail"');
    expect(status).toBe(1);
  });

  it('runs three real controllers, which elect a leader', async () => {
    const cluster = new LongProcess(command, 'cluster');
    onTestFinished(async () => void (await cluster.end('SIGTERM')));
    const hasLeader = () => expect(cluster.output.match(/"state.has_leader"/g)).toHaveLength(3);
    await vi.waitFor(hasLeader, { timeout: 100_000, interval: 100 });
  });
});
