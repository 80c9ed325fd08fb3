import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import * as fc from 'fast-check';
import { onTestFinished, vi } from 'vitest';
import { Sandbox } from '../../../cli/testing/sandbox.ts';
import { programGaps } from '../../../extensions/check/experiments/lab/simulated/program-gaps.ts';
import { answersInTheEnd } from '../../../extensions/programs/properties/ready-made/answers-in-the-end.ts';
import { runSystem } from '../../../extensions/programs/runtime/run-system.ts';
import { simulate } from '../../../extensions/programs/script/simulate.ts';
import { programWith } from '../../../extensions/programs/testing/observed-run.ts';
import { gate } from '../../../gates/gate.ts';
import { runGate } from '../../../gates/system/system-gate.ts';
import { counterSystem } from '../../../gates/testing/counter-system.ts';
import { campaignIn } from '../../../gates/testing/small-campaigns.ts';
import { writeTree } from '../../../platform/testing/temporary-project.ts';
import { createBackend } from '../../../runner/create-backend.ts';
import { counting } from '../../../runner/upgrade/testing/project.ts';
import { defineSystem } from '../../../sim/index.ts';
import type { Claim, ProcessTypes, PropertyFamily } from '../../../sim/index.ts';
import { afterRelease, overSpecs } from './gate-cases.ts';
import { RAFT } from './rare-cases.ts';
import type { ReasonOutcome } from './reasons.ts';

/*
 * The reasons for which no summary prints an entry: warnings, and those of the built-in cluster, of scripts and of stored
 * failures. A case returns, logs or throws the text that has its reason.
 */

function newSandbox(): Sandbox {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  return sandbox;
}

async function command(sandbox: Sandbox, ...argv: string[]): Promise<string> {
  await sandbox.run(createBackend(sandbox.host()), ...argv);
  return sandbox.stdout + sandbox.stderr;
}

const cluster =
  (keys: string, ...options: string[]) =>
  () => {
    const sandbox = newSandbox();
    writeTree(sandbox.directory, {
      'own.yaml': `name: own\nsummary: own\nsystem: controllers\nduration: 10s\n${keys}`,
      'flat.yaml': 'raft:\nelectionTimeout: 8s\n',
    });
    return command(sandbox, '--scenario', './own.yaml', '--seed', '1', ...options);
  };

/** Shrinks the failure of a system, and returns the path of its scenario. */
async function shrunkIn(sandbox: Sandbox): Promise<string> {
  await campaignIn(
    sandbox,
    "...machines, properties: [always('p', (world) => world.state('a')?.count !== 2)]",
    {},
  );
  await command(sandbox, '--system', './system.ts', '--seed', '1');
  return join(sandbox.directory, 'reports/out/system-1/scenario.yaml');
}

const adding = (requests: number) => ({
  of: fc.constant(0),
  runs: 1,
  spec: () =>
    counterSystem.build({
      ...counterSystem.generate(1),
      plan: { faults: [], requests: Array(requests).fill({ at: 1, node: 'counter', body: 'add' }) },
    }),
});

const FAULTY_SERVER = `import http from 'node:http';
  http.createServer((_, response) => {
    try { null.total; } catch (error) { console.error(error); response.writeHead(500).end(); }
  }).listen(80);`;

const MIGRATING = counting(
  './server.mjs',
  "db: postgres({ schema: './a.sql' }), m: migration('./a.sql', { env: { DATABASE_URL: 'postgres://a@db/a' } })",
).replace('program }', 'program, migration, postgres }');

/** The cases by their outcome, and by a part of their message. */
export const OTHERS: Record<ReasonOutcome, Record<string, () => unknown>> = {
  violated: {
    'faulty code has logged this': () =>
      simulate(1, async (world) => {
        await world.start('app', programWith(FAULTY_SERVER));
        await world.fetch('http://app/');
      }),
  },
  vacuous: { 'none of them was ever exercised': () => gate({ ...adding(0), runs: 2 }) },
  incomplete: {
    'your configuration, because': cluster('cluster: { nodes: 1 }', '--config', 'flat.yaml'),
    'the run does not have its node': cluster('faults: [{ at: 1s, crash: ctrl5 }]', '--nodes', '3'),
    'its settings did not allow it': cluster('cluster: { nodes: 1 }\nacceptance: [transfer]'),
    'these steps could not happen: 2': async () => {
      const steps = 'steps: [{ request: add, node: a }, { deliver: add, from: a, to: b }]';
      return (await campaignIn(newSandbox(), '...machines', {}, steps)).undecided;
    },
    'a script has no quiet period': () => simulate(1, async () => {}, { properties: [answersInTheEnd()] }),
    "the test's time limit left time for": overSpecs(undefined, { runs: 1_000_000 }).bind(null, []),
    'its condition is a function': async () => {
      const gaps = new Map<unknown, Claim>();
      const app = programWith("import { always } from 'lockstep/assert'; always('it holds', () => false);");
      const ofCheck: PropertyFamily<ProcessTypes> = {
        name: 'check',
        properties: [{ id: 'check', sentence: 'It is checked.', requirements: [], kind: 'always' }],
        monitor: (view) => programGaps(view, gaps),
      };
      await runSystem(defineSystem({ nodes: { app }, properties: [ofCheck], faults: [], duration: '1s' }), 1);
      return Array.from(gaps.values(), ({ text }) => text).join('\n');
    },
    'its check is turned off': async () => {
      const sandbox = newSandbox();
      const scenario = await shrunkIn(sandbox);
      const system = readFileSync(join(sandbox.directory, 'system.ts'), 'utf8');
      writeTree(sandbox.directory, { 'system.ts': system.replace('!== 2', '!== -1') });
      return command(sandbox, '--scenario', scenario, '--nearby', '0');
    },
    'its check fails in the first shard': async () => {
      const sandbox = newSandbox();
      const scenario = await shrunkIn(sandbox);
      const overrides = { replay: null, seed: null, runs: null, shard: { number: 1, of: 1 } };
      const location = { file: join(sandbox.directory, 'kept.test.ts'), test: 'kept' };
      const system = readFileSync(join(sandbox.directory, 'system.ts'), 'utf8');
      // The stored run now passes, but a larger one does not.
      writeTree(sandbox.directory, { 'system.ts': system.replace('!== 2', '!== 3') });
      return runGate(scenario, { runs: 1, shrinkFor: '1ms' }, overrides, location);
    },
    'other timings can hide a bug': async () => {
      const { message } = (await Promise.try(() => gate(adding(1001))).catch(
        (error: unknown) => error,
      )) as Error;
      vi.stubEnv('LOCKSTEP_REPLAY', resolve(/LOCKSTEP_REPLAY=(\S+)/.exec(message)?.[1] ?? ''));
      onTestFinished(() => void vi.unstubAllEnvs());
      gate(adding(1));
    },
  },
  warning: {
    "the drawn key 'seed' is never read": overSpecs(({ plan }) => ({ seed: 1, ...plan })).bind(null, []),
    'sleeps for': () => simulate(1, (world) => world.sleep(1_000_000), { timeout: '1h' }),
    'has no file that the earlier release lacks': () =>
      afterRelease({ 'a.sql': 'create table a (id int);', 'system.mjs': MIGRATING }, {}),
    'loses one leader after another': async () => {
      const imports = `${RAFT} const correct = smallRaft(3);
        const mute = { ...correct, step: (state, input, ...rest) => (input.name === 'heartbeat' ? state : correct.step(state, input, ...rest)) };`;
      const parts = "nodes: { raft1: mute, raft2: mute, raft3: mute }, consensus: BASIC, faults: 'none'";
      return (await campaignIn(newSandbox(), parts, { imports }, 'duration: 10s\nacceptance: []')).warnings;
    },
  },
};
