import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { RunDocument } from '../../reports/index.ts';
import { MINUTE, SECOND } from '../../sim/index.ts';
import { createBackend } from '../create-backend.ts';
import type { ScenarioChanges } from '../backend/simulation-backend.ts';
import { sharedOptionsOf } from '../../cli/options/run-or-campaign.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';

let sandbox: Sandbox;

beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => {
  sandbox.remove();
});

const DEFAULT_FILE = fileURLToPath(new URL('../../scenarios/chaos.yaml', import.meta.url));
const NONE = { nodes: null, durationMicros: null, config: null, properties: null };
const open = (name: string, changes: Partial<ScenarioChanges> = {}) =>
  createBackend(sandbox.host()).open(name, { ...NONE, ...changes });
const planOf = (...given: Parameters<typeof open>) => open(...given).prepare(7).plan;

describe('the default scenario', () => {
  it('exercises the four documented properties in a single run', async () => {
    const argv = ['--seed', '1', '--nodes', '3', '--duration', '1m', '--json'];
    expect(await sandbox.run(createBackend(sandbox.host()), ...argv)).toBe(0);
    const { checklist } = JSON.parse(sandbox.stdout) as RunDocument;
    expect(checklist.map(({ title, status }) => [title, status])).toEqual([
      ['single leader', 'held'],
      ['status convergence', 'held'],
      ['leaderless warning', 'held'],
      ['join validation', 'held'],
      ['membership changes', 'held'],
      ['leader endpoint', 'held'],
      ['speed', 'held'],
      ['works after faults', 'held'],
    ]);
  });

  it.each([
    { nodes: 9 },
    { durationMicros: MINUTE },
    { properties: ['converges-in-3s', 'vote-sound', 'no-crash'] },
  ])('runs unchanged with %j', (changes) => {
    expect(open('chaos', changes).notes).toEqual([]);
    expect(planOf('chaos', changes)).toEqual(planOf(DEFAULT_FILE, changes));
  });

  it.each([
    { nodes: 1 },
    { nodes: 26 },
    { durationMicros: 59 * SECOND },
    { properties: ['vote-sound', 'figure-eight'] },
  ])('is replaced by the fallback scenario under the same name, with a note, for %j', (changes) => {
    expect(open('chaos', changes)).toMatchObject({
      name: 'chaos',
      notes: [expect.stringContaining('the default'), expect.stringContaining('scenario swarm')],
    });
    expect(planOf('chaos', changes)).toEqual(planOf('swarm', changes));
  });

  it('stays if it is named beside a property that it does not always exercise', async () => {
    const argv = ['--scenario', 'chaos', '--properties', 'figure-eight', '--nodes', '2', '--duration', '1m'];
    await sandbox.run(createBackend(sandbox.host()), ...argv, '--seeds', '1..1', '--jobs', '1');
    expect(sandbox.stdout).toMatch(/^\w+ {2}chaos: 1 run/);
  });

  it('names the scenario that ran in the heading of a run, its replay and a campaign', async () => {
    const run = (...argv: string[]) => sandbox.run(createBackend(sandbox.host()), ...argv);
    const options = ['--nodes', '1', '--duration', '5s'];
    expect(await run('--seed', '1', '--trace', ...options)).toBe(0);
    expect(sandbox.stdout).toMatch(/^INCOMPLETE {2}swarm \(instead of chaos\), seed 1/m);
    expect(await run('replay', 'reports/out/chaos-1/trace.jsonl')).toBe(0);
    expect(sandbox.stdout).toContain('swarm (instead of chaos), seed 1');
    await run('--seeds', '1..2', '--jobs', '1', ...options);
    expect(sandbox.stdout).toContain('  swarm (instead of chaos): 2 runs');
    expect(sandbox.stdout).toMatch(/^ {2}time +duration 5 s, then /m);
  });

  it('is incomplete if the scenario that runs instead does not exercise a promise', async () => {
    const argv = ['--seed', '1', '--nodes', '1', '--duration', '5s', '--json'];
    expect(await sandbox.run(createBackend(sandbox.host()), ...argv)).toBe(0);
    expect(JSON.parse(sandbox.stdout)).toMatchObject({
      outcome: 'incomplete',
      undecided: expect.arrayContaining([
        expect.stringContaining('warns-when-leaderless, because'),
      ]) as unknown,
    });
  });

  it('shows a selected property as not exercised where the seed has no controllers', async () => {
    const argv = ['--seed', '1', '--nodes', '1', '--properties', 'converges-in-3s'];
    expect(await sandbox.run(createBackend(sandbox.host()), ...argv)).toBe(0);
    expect(sandbox.stdout).toMatch(/– status convergence +not exercised/);
  });

  it("is replaced by a mutant's scenario, or by the fallback if the options do not fit that one", () => {
    sandbox.mutant = 'join-reservation-leaks';
    expect(open('chaos').name).toBe('chaos');
    expect(planOf('chaos')).toEqual(planOf('two-clusters-one-node'));
    sandbox.mutant = 'guard-one-microsecond-long';
    expect(open('chaos').notes?.[1]).toContain('the-last-microsecond');
    expect(planOf('chaos', { properties: ['evicts'] })).toEqual(planOf('swarm'));
  });

  it('stays if it is named beside a mutant of another scenario', () => {
    sandbox.mutant = 'join-reservation-leaks';
    const { keepsScenario } = sharedOptionsOf({ scenario: 'chaos', mutant: sandbox.mutant });
    expect(planOf('chaos', { keepsScenario })).toEqual(planOf(DEFAULT_FILE));
  });

  it("requires only the properties that the user names, with a user's configuration", () => {
    writeFileSync(join(sandbox.directory, 'ctrl.yaml'), 'controller: { heartbeat: { base_timeout: 4s } }\n');
    expect(open('chaos').required).toContain('converges-in-3s');
    expect(open('chaos', { config: ['ctrl.yaml'] }).required).toEqual([]);
    expect(open('chaos', { config: ['ctrl.yaml'], properties: ['converges-in-3s'] }).required).toEqual([
      'converges-in-3s',
    ]);
  });
});
