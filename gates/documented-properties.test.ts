import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../cli/testing/sandbox.ts';
import { createBackend } from '../runner/create-backend.ts';
import { DEFAULT_SYSTEM, PLAIN_SCENARIO, documentedRuns } from '../runner/built-in/default-system.ts';
import { scenarioIn } from '../runner/files/scenario-loader.ts';
import { documentedProperties } from './documented-properties.ts';
import { replayByCommand } from './run/command-report.ts';

it('every generated input can be written as a scenario file with the same seed, plan and span', async () => {
  const { form, catalogue } = DEFAULT_SYSTEM;
  const gate = documentedProperties();
  const [standard, plain] = [catalogue.textOf('chaos'), PLAIN_SCENARIO].map((text) =>
    scenarioIn('file', text, form),
  );
  const runs = documentedRuns({ standard, plain });
  for (const input of await fc.sample(gate.of, { seed: 1, numRuns: 12 })) {
    const scenario = scenarioIn('input.yaml', runs.fileOf(input, 'no-crash'), form);
    const { seed, plan, span } = form.inputOf(scenario, scenario.seed ?? 0, {
      nodes: null,
      durationMicros: null,
    });
    const direct = gate.spec(input);
    expect({ seed, plan, span }).toEqual({ seed: direct.seed, plan: direct.plan, span: direct.span });
  }
});

it("draws none of the features that are settings if it has a user's configuration", async () => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  const config = join(sandbox.directory, 'ctrl.yaml');
  writeFileSync(config, 'raft: { electionTimeout: 3s }');

  const [usual, configured] = await Promise.all(
    [{}, { config }].map(async (options) =>
      (await fc.sample(documentedProperties(options).of, { seed: 1, numRuns: 30 })).flatMap(
        ({ features }) => features,
      ),
    ),
  );

  expect(usual).toContain('eviction');
  expect(configured).toContain('lateMessages');
  expect(configured).not.toContain('eviction');
});

it('refuses the trace of another scenario, and has another name for each of its settings', async () => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  const config = join(sandbox.directory, 'ctrl.yaml');
  writeFileSync(config, 'raft: { electionTimeout: 3s }');
  writeFileSync(
    join(sandbox.directory, 'calm.yaml'),
    'name: calm\nsummary: calm\nduration: 1s\nrecovery: 0s',
  );
  await sandbox.run(createBackend(sandbox.host()), '--scenario', './calm.yaml', '--seed', '1', '--trace');
  const trace = join(sandbox.directory, 'reports/out/calm-1/trace.jsonl');

  const names = [{}, { runs: 1 }, { config }, { nodes: 5 }, { conformance: true }].map((options) => {
    try {
      return replayByCommand(documentedProperties(options), trace);
    } catch (error) {
      return /is a trace of "calm", and this is "(.*?)"/.exec(String(error))?.[1];
    }
  });

  expect(names[0]).toMatch(/^documented-/);
  expect(names.map((name) => names.indexOf(name))).toEqual([0, 0, 2, 3, 4]);
});

it.fails('fails a test that never passes it to a gate', () => {
  expect(documentedProperties()).toBeDefined();
});
