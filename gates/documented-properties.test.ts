import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../cli/testing/sandbox.ts';
import { createBackend } from '../runner/create-backend.ts';
import { DEFAULT_SYSTEM, DOCUMENTED_SCENARIO, documentedRuns } from '../runner/built-in/default-system.ts';
import { scenarioIn } from '../runner/files/scenario-loader.ts';
import { PEER } from '../sim/index.ts';
import type { TimedFault } from '../sim/index.ts';
import { documentedProperties } from './documented-properties.ts';
import { replayByCommand } from './run/command-report.ts';

it('every generated input can be written as a scenario file with the same seed, requests and faults that can hit', () => {
  const { form } = DEFAULT_SYSTEM;
  const gate = documentedProperties();
  const runs = documentedRuns(scenarioIn('documented', DOCUMENTED_SCENARIO, form), 3);
  for (const input of fc.sample(gate.of, { seed: 1, numRuns: 12 })) {
    const scenario = scenarioIn('input.yaml', runs.fileOf(input.seed, input.plan, 'no-crash'), form);
    const { seed, plan, span } = form.inputOf(scenario, scenario.seed ?? 0, {
      nodes: null,
      durationMicros: null,
    });
    const direct = gate.spec(input);
    const isSkipped = ({ after, fault }: TimedFault): boolean =>
      'node' in fault &&
      fault.node === PEER &&
      ['elected', 'snapshot-installed'].includes(after?.state ?? '');
    const faults = direct.plan.faults.filter((each) => !isSkipped(each));
    expect({ seed, plan, span }).toEqual({
      seed: direct.seed,
      plan: { ...direct.plan, faults },
      span: direct.span,
    });
  }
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
