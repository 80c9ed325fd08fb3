import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { runCommand } from '../../reports/index.ts';
import type { Seed } from '../../reports/index.ts';
import { joinPath } from '../../reports/paths.ts';
import { createBackend } from '../../runner/create-backend.ts';
import { showNextRun } from '../../runner/debug/visible-run.ts';
import { isScenarioPath } from '../../runner/files/inputs.ts';
import { causesOfNondeterminism } from '../../runner/run/execute.ts';
import { isSameRun } from '../../runner/run/nondeterminism.ts';
import { withTestedSuspicions } from '../../platform/programs/control-run.ts';
import { decidingOutcome } from '../../runner/run/without-faults.ts';
import type { Outcome, PreparedRun, SimulationBackend } from '../../runner/backend/simulation-backend.ts';
import { checkFix } from '../../runner/fix/check-fix.ts';
import { commandOf } from '../test-location.ts';
import type { TestLocation } from '../test-location.ts';
import { replayInTest, runInTest } from './run-in-test.ts';
import { NO_CHANGES } from './system-subject.ts';
import type { DrawnPlans, SystemSubject, GateTest } from './system-subject.ts';
import { testHost, yieldNow } from './test-host.ts';

/**
 * Opens a scenario, given by its name or path, and wraps it in the interface through which a gate runs,
 * reports and replays it.
 *
 * @throws {CommandError} if the scenario is missing or invalid
 */
export async function scenarioSubject(
  named: string,
  test: GateTest,
  drawn?: DrawnPlans,
): Promise<SystemSubject> {
  const { location, failure } = test;
  const nameOrPath = besideTest(named, location) ?? named;
  const backend = await createBackend(testHost()).backendFor(nameOrPath, null);
  const open: SimulationBackend['open'] = (path, changes) =>
    backend.open(path, { ...changes, ...(drawn && { planOf: drawn.planOf }) });
  const opened = open(nameOrPath, NO_CHANGES);
  // The command can replay a drawn run, but only the test can draw it again.
  const byTest = { test: commandOf(location, {}) };
  const testOf = (seed: Seed): GateTest =>
    drawn ? { ...test, failure: { ...failure, rerunCommand: runCommand(seed, byTest) } } : test;
  const { stored } = opened;
  return {
    properties: opened.properties,
    required: opened.required,
    doubts: drawn?.doubts ?? [],
    ...(opened.seeds === undefined ? {} : { seeds: opened.seeds }),
    run(seed) {
      showNextRun();
      return outcomeOf(opened.prepare(seed, true));
    },
    async repeat(seed, first) {
      const prepared = opened.prepare(seed);
      if (prepared.system.kind === 'processes') return prepared.system.repeat();
      const { result } = await outcomeOf(prepared);
      return { result, causes: isSameRun(first, result) ? [] : await causesOfNondeterminism(prepared) };
    },
    report: async (seed, _failed, position) =>
      `${await runInTest(nameOrPath, seed, testOf(seed), { open })}\n\n${position}.`,
    ...(stored !== undefined && {
      async recheck() {
        const { report, failing } = await checkFix(stored, failure, yieldNow);
        // The runner finds the same run, writes its files and shrinks it.
        if (failing !== null) return runInTest(nameOrPath, opened.seeds?.[0] ?? 1, test, backend);
        return report;
      },
    }),
    campaign: () => Promise.resolve({ scenario: nameOrPath, open, ...(drawn && { gate: byTest }) }),
    replay: (trace) => replayInTest(trace, failure, backend),
  };
}

async function outcomeOf(prepared: PreparedRun): Promise<Outcome> {
  const outcome = await decidingOutcome(await prepared.run(yieldNow), (omitted) =>
    prepared.withoutFaults?.(omitted).run(yieldNow),
  );
  return withTestedSuspicions(outcome, (control) => prepared.runControl?.(control, yieldNow));
}

/**
 * Resolves a scenario's path relative to the test file, if it does not exist in the current directory.
 * Returns null otherwise.
 */
function besideTest(path: string, { file }: TestLocation): string | null {
  if (!isScenarioPath(path) || existsSync(path)) return null;
  const beside = joinPath(dirname(file), path);
  return existsSync(beside) ? `./${beside}` : null;
}
