import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { CommandHost } from '../../../cli/command-host.ts';
import { showRun } from '../../../cli/commands/run/show-run.ts';
import { EXIT, exitCodeOfVerdict } from '../../../cli/exit-code.ts';
import type { ExitCode } from '../../../cli/exit-code.ts';
import type { Printer } from '../../../cli/output/printer.ts';
import { envFilesLoadedBy } from '../../../platform/secrets/env-files.ts';
import { knownSecrets } from '../../../platform/secrets/secrets.ts';
import { runDocument, runVerdict, withActualCommand } from '../../../reports/index.ts';
import { openSystemOf } from '../../../runner/backend/expect-mutants.ts';
import { DEFAULT_OUT } from '../../../runner/backend/run-request.ts';
import type { SimulationBackend } from '../../../runner/backend/simulation-backend.ts';
import { runSeed } from '../../../runner/seed/run-seed.ts';
import type { SeedResult } from '../../../runner/seed/run-seed.ts';
import { ignoreFolderOf } from '../record/recording-file.ts';
import { setUpFromTests, setUpService } from '../setup/set-up-service.ts';

/**
 * The command `init service`, which writes a system around the project's own service. With a test command, it takes the
 * system from a run of the tests, and ends with the verdict of one seed.
 */
export async function initService(
  tests: readonly string[],
  show: Printer,
  host: CommandHost,
  backend: SimulationBackend,
): Promise<ExitCode> {
  for (const file of envFilesLoadedBy(tests.join(' '), host.directory)) knownSecrets().addFile(file);
  const { systemFile, guess, port } = await (tests.length === 0
    ? setUpService(host)
    : setUpFromTests(tests, host));
  const ignoreFile = resolve(host.directory, DEFAULT_OUT, '.gitignore');
  if (guess !== null && !existsSync(ignoreFile)) ignoreFolderOf(ignoreFile);
  const run = tests.length === 0 ? null : await firstSeed(`./${systemFile}`, host, backend);
  if (show.json)
    show.document({
      schema: 1,
      files: guess === null ? [] : [systemFile],
      port,
      missing: guess?.missing ?? [],
      ...(run && { run: runDocument(run.report, show.requiresComplete) }),
    });
  else if (run !== null) showRun(run, show);
  else show.notes(['', `Next: ${withActualCommand('npm run sim -- check')} -- TEST COMMAND`]);
  return run === null ? EXIT.passed : exitCodeOfVerdict(runVerdict(run.report), show.requiresComplete);
}

async function firstSeed(
  scenario: string,
  host: CommandHost,
  builtIn: SimulationBackend,
): Promise<SeedResult> {
  const unchanged = { nodes: null, durationMicros: null, config: null, properties: null, mutant: null };
  const request = { ...unchanged, scenario, seed: 1, out: DEFAULT_OUT, shrinkMs: 0, trace: false };
  const { backend } = await openSystemOf(request, host, builtIn);
  return runSeed({ ...request, detail: 'operators' }, host, backend);
}
