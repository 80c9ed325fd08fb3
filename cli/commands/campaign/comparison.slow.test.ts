import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, it } from 'vitest';
import type { CampaignDocument } from '../../../reports/json/campaign-document.ts';
import type { ComparisonDocument } from '../../../reports/json/comparison-document.ts';
import type { RunDocument } from '../../../reports/json/run-document.ts';
import { createBackend } from '../../../runner/create-backend.ts';
import { keysOf } from '../../options/key-values.ts';
import { QUEUE_SYSTEM } from '../../testing/queue-system.ts';
import { Sandbox } from '../../testing/sandbox.ts';

const sandbox = new Sandbox();
writeFileSync(join(sandbox.directory, 'queue.ts'), QUEUE_SYSTEM);
afterEach(() => void (sandbox.onYield = () => undefined));
afterAll(() => sandbox.remove());

const run = (line: string) => sandbox.run(createBackend(sandbox.host()), ...line.split(' '));
const vary = (options: string) => run(`--system ./queue.ts --seeds 1..3 ${options}`);
const printed = <Document = ComparisonDocument>() => JSON.parse(sandbox.stdout) as Document;

describe('an objective on a measure', () => {
  const seed = (objective: string) =>
    run(`--system ./queue.ts --seed 1 --set delay=2s --objective ${objective} --json`);

  it.each([
    ['waitMs.max=2100ms', 0],
    ['waitMs.max=2s', 1],
    ['waitMs.p50=2s', 1],
    ['waitMs.min=2s', 0],
    ['waitMs.min=2100ms', 1],
    ['quick.share=1%', 1],
  ])('%s gives the exit code %i', async (objective, code) => {
    expect(await seed(`${objective} --no-shrink`)).toBe(code);
  });

  it('fails at the first value beyond it, and is shrunk to a scenario and a trace that fail too', async () => {
    await seed('waitMs.max=2s');
    const { violation, shrunk } = printed<RunDocument>();
    expect(violation?.property).toBe('objective-measure-wait-ms');
    expect(violation?.atMs).toBeLessThan(2_101);
    expect(await run(`--scenario ${shrunk?.scenario}`)).toBe(1);
    expect(await run(`replay ${shrunk?.trace}`)).toBe(1);
  });

  it('is checked if --properties omits the monitor that records the measure', async () => {
    expect(await seed('waitMs.max=2s --properties few-workers --no-shrink')).toBe(1);
  });

  it.each(['waitMS.max=2', 'quick.max=1'])(
    'makes a campaign vacuous if nothing measures %s',
    async (objective) => {
      expect(await vary(`--objective ${objective}`)).toBe(4);
    },
  );

  it('can be stated by the system, and overridden by an option', async () => {
    const stated = QUEUE_SYSTEM.replace(
      'faults: [],',
      "faults: [], objectives: { measures: { waitMs: { max: '1s' } } },",
    );
    writeFileSync(join(sandbox.directory, 'stated.ts'), stated);
    expect(await run('--system ./stated.ts --seed 1 --no-shrink')).toBe(1);
    expect(await run('--system ./stated.ts --seed 1 --objective waitMs.max=2s')).toBe(0);
    expect(sandbox.stdout).toMatch(/✓ waitMs +max 1(\.\d+)? s \(objective 2 s\)/);
  });
});

describe('--vary', () => {
  it('names the values that meet the objective, and the number of seeds', async () => {
    expect(await vary('--vary delay=1s..3s:1s --objective waitMs.max=2.5s')).toBe(0);
    expect(sandbox.stdout).toMatch(/^ {2}2s +✓ met +2\.\d+ s/m);
    expect(sandbox.stdout).toMatch(/^ {2}3s +✗ missed 3\/3 +✗ 3\.\d+ s/m);
    expect(sandbox.stdout).toMatch(/the objective is met in each of 3 seeds by\s+delay 1s, 2s\n/);
  });

  it('says how little its seeds prove', async () => {
    await run('--system ./queue.ts --seeds 1..4 --vary delay=1s,3s --objective waitMs.max=2.5s');
    expect(sandbox.stdout).toMatch(/caution +a value that passes 4 seeds may still miss in up to 75 %/);
  });

  it('names a setting that it has adjusted, as --set does', async () => {
    const short = '--scenario calm --duration 1s --set recovery=1s --jobs 1 --seeds 1..1';
    await run(`${short} --vary heartbeatTimeout=1s,3s`);
    expect(sandbox.stdout).toMatch(/adjusted +leaderLeaseTimeout=1s with heartbeatTimeout=1s\n +a real/);
    await run(`${short} --set heartbeatTimeout=1s`);
    expect(sandbox.stdout).toContain('adjusted leaderLeaseTimeout=1s');
  });

  it('runs all combinations of several keys', async () => {
    await vary('--vary delay=2s,4s --vary workers=1,2 --objective waitMs.max=2.5s --json');
    expect(printed().meeting).toEqual([
      { delay: '2s', workers: '1' },
      { delay: '2s', workers: '2' },
      { delay: '4s', workers: '2' },
    ]);
  });

  it('has the runs and the measures of a campaign with the same value, even if it misses the objective', async () => {
    await vary('--vary delay=1s,2s --objective waitMs.max=1.5s --json');
    const { hash, measures } = printed().rows[1] ?? expect.unreachable();
    await vary('--set delay=2s --json');
    expect(printed<CampaignDocument>()).toMatchObject({ hash, measures });
  });

  it('names a key whose values all give the same runs', async () => {
    await vary('--vary delay=1s,2s --vary label=a,b --vary workers=1 --json');
    expect(printed().keysWithoutEffect).toEqual(['label']);
    await vary('--vary label=a,b');
    expect(sandbox.stdout).toMatch(/no effect +all values of label gave the same runs/);
  });

  it('prints a command that repeats a failed run', async () => {
    await vary('--vary delay=1s,2s --objective waitMs.max=1.5s --json');
    const command = printed().rows[1]?.failure?.command ?? '';
    expect(await run(`${command.slice(command.indexOf('--seed'))} --no-shrink`)).toBe(1);
  });

  it.each([
    ['there is no objective', '--vary delay=1s,2s', 'passed', 0],
    ['no value meets the objective', '--vary delay=2s,3s --objective waitMs.max=1s', 'missed', 1],
    ['one value violates a property', '--vary workers=1,9 --objective waitMs.max=2s', 'violated', 1],
    ['the objective is never measured', '--vary workers=1,2 --objective other.max=2', 'vacuous', 4],
  ])('has a verdict and an exit code if %s', async (_, options, verdict, code) => {
    expect(await vary(`${options} --json`)).toBe(code);
    expect(printed().verdict).toBe(verdict);
  });

  it.each([
    ['passed', ' --objective waitMs.max=2s'],
    ['vacuous', ''],
  ])('lists a property that no run has exercised, in a row that is %s', async (verdict, objective) => {
    const idle =
      "properties: [{ id: 'idle', sentence: 'Nothing checks this.', requirements: [], kind: 'always' }, {";
    writeFileSync(join(sandbox.directory, 'idle.ts'), QUEUE_SYSTEM.replace('properties: [{', idle));
    await run(`--system ./idle.ts --seeds 1..2 --vary workers=1,2 --json${objective}`);
    expect(printed().rows[0]).toMatchObject({
      verdict,
      untested: ['idle was never exercised, but is required'],
    });
  });

  it('gives the results so far after Ctrl-C', async () => {
    let yields = 0;
    sandbox.onYield = () => void ((yields += 1) === 12 && sandbox.pressCtrlC());
    expect(await run('--system ./queue.ts --seeds 1..500 --vary delay=1s,2s --json')).toBe(130);
    expect(printed().rows[0]?.runs).toBeGreaterThan(0);
  });

  it('writes a page that links a failed value to its run', async () => {
    await vary('--vary delay=1s,2s --objective waitMs.max=1.5s --report --json');
    const page = join(sandbox.directory, printed().page ?? '');
    const [, link = ''] = /<a class="violated" href="([^"]+)"/.exec(readFileSync(page, 'utf8')) ?? [];
    expect(existsSync(join(page, '..', link.replaceAll('&#47;', '/')))).toBe(true);
    expect(link).toMatch(/\.html$/);
  });

  it.each([
    ['--system ./queue.ts --vary delai=1s,2s', 'the scenario has no key delai: did you mean delay?'],
    ['--system ./queue.ts --vary workers=1,10', 'workers=10: workers: found 10'],
    ['--system ./queue.ts --vary delay=1s,2s --set delay=3s', 'delay is set twice'],
    ['--system ./queue.ts --vary delay=1s,2s --resume', '--resume cannot be used with --vary'],
    ['--system ./queue.ts --vary system=a,b', 'system cannot be changed'],
    ['--system ./queue.ts --vary duration.a=1,2', 'duration has no keys inside it'],
    ['--system ./queue.ts --vary label=a,[b', 'not valid YAML'],
    ['--system ./queue.ts --vary label=a,*b', 'label=*b: the value is not valid YAML'],
    ['--system ./queue.ts --vary label=a,#b', 'label=#b: the value is only a YAML comment'],
    ['--system ./queue.ts --vary duration=1s,2s --duration 3s', 'duration is set twice, also as --duration'],
    ['--system ./queue.ts --set properties=all --properties timed', 'also as --properties'],
    ['--scenario calm --vary nodes=3,5 --nodes 3', 'nodes is set twice, also as --nodes'],
    ['--system ./queue.ts --vary delay=1s,2s --objective waitMs.max=3', 'expected a duration'],
    ['--vary base_timeout=2s,3s --objective __proto__.max=1', "no measure '__proto__'"],
    ['--vary latency=1ms,2ms', 'ambiguous: write one of network.latency, disk.latency'],
    [
      '--vary base_timeout=2s,3s --objective failover.max=3',
      "no measure 'failover': did you mean failoverMs?",
    ],
  ])('refuses %s before the first run', async (line, message) => {
    expect(await run(line)).toBe(2);
    expect(sandbox.stderr).toContain(message);
    expect(sandbox.stdout).toBe('');
  });
});

describe('--vary on the settings of controllers', () => {
  const varyCluster = (keys: string, options: string) => {
    const scenario = `name: varied\nsummary: a test\nsystem: controllers\nrecovery: 0s\n${keys}`;
    writeFileSync(join(sandbox.directory, 'varied.yaml'), scenario);
    return run(`--scenario ./varied.yaml --seeds 1..1 --jobs 1 --json ${options}`);
  };
  const IDLE = 'cluster: { nodes: 1 }\nworkload: { clients: 0 }\nduration: 10s';
  const OBJECTIVE = '--objective leaderlessWarnings.max=0';

  it('does not recommend a value with which OpenZiti cannot start', async () => {
    expect(await varyCluster(IDLE, `--vary electionTimeout=1s,5s ${OBJECTIVE}`)).toBe(0);
    expect(printed()).toMatchObject({
      meeting: [{ electionTimeout: '1s' }, { electionTimeout: '5s' }],
      recommended: [{ electionTimeout: '5s' }],
      rows: [{ configurationErrors: [expect.stringContaining('does not start')] }, {}],
    });
  });

  it('fails if only such values meet the objective', async () => {
    expect(await varyCluster(IDLE, `--vary electionTimeout=1s,2s ${OBJECTIVE}`)).toBe(1);
  });

  it('shows the effect of trailingLogs, and keeps the warnings of the runs', async () => {
    const keys = `cluster: { nodes: 3, config: { raft: { snapshotThreshold: 10 } } }
workload: { clients: 3, rate: 20/s }
duration: 50s
faults:
  - { at: 12s, transfer: { to: ctrl1 } }
  - { at: 15s, crash: ctrl3, for: 5s }
  - { at: 20s, diskSlow: { node: ctrl3, latency: 2s } }`;
    await varyCluster(keys, '--vary trailingLogs=2,1000');
    const rows = printed().rows.map(({ worst, remarks = [] }) => ({
      hasRepeats: Number(worst.find(({ measure }) => measure === 'repeatedSnapshots')?.value) > 0,
      hasWarning: remarks.some(({ kind }) => kind === 'snapshot-loop'),
    }));
    expect(rows).toEqual([
      { hasRepeats: true, hasWarning: true },
      { hasRepeats: false, hasWarning: false },
    ]);
  });
});

describe('a key that an option sets in the cluster', () => {
  /** Returns the settings that the seeds give the controllers. */
  function generated(scenario: string, key: string, value: string, config: string[] | null = null) {
    const changes = { nodes: null, durationMicros: null, config, properties: null, keys: [{ key, value }] };
    const opened = createBackend(sandbox.host()).open(scenario, changes);
    return Array.from({ length: 20 }, (_, seed) => opened.prepare(seed).experiments?.input);
  }

  it.each([
    ['base_timeout', '2500ms', { controller: { heartbeat: { baseTimeout: 2_500_000 } } }],
    ['heartbeat.state_sync_interval', '7s', { controller: { stateSyncInterval: 7_000_000 } }],
    ['cluster.warnWhenLeaderlessFor', '12s', { controller: { leaderless: { warnAfter: 12_000_000 } } }],
    ['electionTimeout', '4s', { options: { electionTimeout: 4_000_000 } }],
    ['inter', '3s', { balancer: { inter: 3_000_000 } }],
  ])('has its value in every seed of the default scenario: %s', (key, value, settings) => {
    for (const input of generated('chaos', key, value)) expect(input).toMatchObject(settings);
  });

  describe("the scenario's required properties", () => {
    const requiredWith = (...texts: string[]) => {
      const changes = { nodes: null, durationMicros: null, config: null, properties: null };
      return createBackend(sandbox.host()).open('status-convergence', {
        ...changes,
        ...keysOf({ set: texts }),
      }).required;
    };

    it.each(['duration=1ms', 'objectives.outage=1m'])('stay required with %s', (text) => {
      expect(requiredWith(text)).toEqual(expect.arrayContaining([...requiredWith()]));
    });

    it('are waived for another configuration, but not its objectives', () => {
      expect(requiredWith('base_timeout=9s', 'objectives.outage=1m')).toEqual(['objective-outage']);
    });

    it('are those that an option lists, with any configuration', () => {
      expect(requiredWith('base_timeout=9s', 'exercise=[active-sync]')).toEqual(['active-sync']);
    });
  });

  it('overrides a configuration file, and keeps its other keys', () => {
    writeFileSync(
      join(sandbox.directory, 'ctrl.yaml'),
      'controller: { heartbeat: { base_timeout: 9s, interval: 1s } }',
    );
    const [input] = generated('status-convergence', 'base_timeout', '4s', ['ctrl.yaml']);
    expect(input).toMatchObject({
      controller: { heartbeat: { baseTimeout: 4_000_000, interval: 1_000_000 } },
    });
  });
});
