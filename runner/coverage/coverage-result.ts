import { existsSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { joinPath } from '../../reports/paths.ts';
import {
  coverageReport,
  coverageSummary,
  lcovOf,
  plainPaint,
  printableFile,
  runDirectory,
} from '../../reports/index.ts';
import type { CodeCoverage, CodePoint, CoverageFiles, CoverageSummary } from '../../reports/index.ts';
import type { RunOptions } from '../backend/run-request.ts';
import type { OpenScenario } from '../backend/simulation-backend.ts';
import { ProtectedFiles } from '../files/protected-files.ts';
import { writeFileWhole } from '../files/output-file.ts';
import { CommandError } from '../host/command-error.ts';
import type { Host } from '../host/host.ts';

/** The result of `--coverage`: what the runs have reached, and the files that have it in full. */
export interface CoverageResult extends CoverageSummary {
  readonly written: CoverageFiles;
}

/**
 * Returns the points that a request measures, or undefined if it does not ask for coverage.
 *
 * @throws {CommandError} of kind `internal` if the system's code has no probes
 */
export function pointsToMeasure(
  { coverage }: Pick<RunOptions, 'coverage'>,
  { codePoints }: Pick<OpenScenario, 'codePoints'>,
): readonly CodePoint[] | undefined {
  if (coverage !== true) return undefined;
  if (codePoints === undefined)
    throw new CommandError('internal', 'this program was built without --coverage');
  return codePoints;
}

/** Where the files of a coverage go. `inputs` are files that they must not replace. */
interface CoverageOutput {
  readonly scenario: string;
  readonly out: string;
  readonly inputs: readonly string[];
}

/**
 * Writes the full report and the LCOV file. Their paths do not depend on the seeds, so that an editor can watch them.
 *
 * @throws {CommandError} of kind `output` if they cannot be written
 */
export function writeCoverage(
  coverage: CodeCoverage,
  { scenario, out, inputs }: CoverageOutput,
  { directory }: Pick<Host, 'directory'>,
): CoverageResult {
  const folder = joinPath(out, runDirectory(scenario, 'coverage'));
  const protectedFiles = new ProtectedFiles(inputs, directory);
  const write = (name: string, text: string): string => {
    const path = protectedFiles.unprotectedPath(resolve(directory, folder, name));
    writeFileWhole(path, text);
    return joinPath(folder, basename(path));
  };
  const summary = coverageSummary(coverage);
  const report = write('coverage.txt', printableFile(coverageReport(summary, 'full', plainPaint)));
  const lcov = lcovOf(coverage, (path) => existsSync(resolve(directory, path)));
  return { ...summary, written: { report, lcov: write('lcov.info', lcov) } };
}
