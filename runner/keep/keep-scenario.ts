import { createHash } from 'node:crypto';
import { existsSync, realpathSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isScalar } from 'yaml';
import { packageManagerFor } from '../../reports/package-manager.ts';
import { joinPath, relativePath } from '../../reports/paths.ts';
import { seedsToConfirm, shellQuote } from '../../reports/index.ts';
import type { KeptTest } from '../../reports/index.ts';
import { isScenarioPath } from '../files/inputs.ts';
import { writeFileWhole } from '../files/output-file.ts';
import { SHIPPED, isSystemPath, pathFrom, pathFromScenario } from '../files/system-path.ts';
import type { Host } from '../host/host.ts';
import { isInstalled } from '../host/installed-packages.ts';
import { PEERS, advisedVersion } from '../host/peer-packages.ts';
import { PACKAGE_ROOT } from '../host/package-root.ts';
import { readInputText } from '../files/scenario-loader.ts';
import { NEARBY_RUNS } from '../backend/run-request.ts';
import { SHRUNK_WITH_LINES } from '../fix/origin.ts';
import { testConventionOf } from './project-tests.ts';
import type { TestConvention, TestRunner } from './project-tests.ts';
import { parseYaml } from '../../sim/format/yaml/load-yaml.ts';
import { maskYaml } from '../../platform/secrets/secrets.ts';

/** A shrunk scenario that is to become a regression test. */
export interface KeptFailure {
  /** The path of the scenario's file, from the current directory. */
  readonly scenario: string;
  /** The content of that file. */
  readonly text: string;
  /** The id of the violated property. */
  readonly property: string;
}

/**
 * The folder in which `--keep` stores scenarios of the built-in cluster in Lockstep's own checkout.
 * `PROJECT_FOLDER` is the one in a user's project.
 */
const CHECKOUT_FOLDER = 'scenarios/kept';
const PROJECT_FOLDER = 'lockstep/regressions';

/** The folder beside the module of a user's system in which `--keep` stores its scenarios. */
export const KEPT_BESIDE_SYSTEM = 'regressions';

const MAX_NAME_LENGTH = 60;

/** The number of nearby runs of a kept test without an origin, unless its failure is too rare for so few. */
const FEW_NEARBY_RUNS = 10;

/** The command that runs one test file, by runner. `exec` runs a dependency's program. */
const COMMANDS: Readonly<Record<TestRunner, (exec: string) => string>> = {
  vitest: (exec) => `${exec} vitest run`,
  jest: (exec) => `${exec} jest`,
  'node-test': () => 'node --test',
};

/**
 * Stores a shrunk scenario beside its system, with a test file that the project's test runner finds. The test fails until the bug is
 * fixed. Existing files are never replaced: the name contains a digest of the scenario, so they hold the same failure.
 *
 * @throws {CommandError} of kind `output` if a file cannot be written
 */
export function keepScenario({ scenario, text, property }: KeptFailure, directory: string): KeptTest {
  const isCheckout = realpathSync(directory) === realpathSync(fileURLToPath(PACKAGE_ROOT));
  const system = systemOf(text, scenario);
  const builtInFolder = isCheckout ? CHECKOUT_FOLDER : PROJECT_FOLDER;
  const folder =
    system === null
      ? builtInFolder
      : relativePath(directory, resolve(directory, dirname(system.path), KEPT_BESIDE_SYSTEM));
  const keptText =
    system === null
      ? text
      : text.slice(0, system.start) +
        yamlPath(pathFrom(resolve(directory, folder), system.path, directory)) +
        text.slice(system.end);
  const name = `${property.slice(0, MAX_NAME_LENGTH)}-${digestOf(maskYaml(keptText))}`;
  const keptScenario = joinPath(folder, `${name}.yaml`);

  const convention: TestConvention = isCheckout
    ? { runner: 'vitest', folder, suffix: '.test.ts', isCommonJs: false }
    : testConventionOf(directory, folder);
  const test = joinPath(convention.folder, `${name}${convention.suffix}`);
  const fromTest = pathFrom(resolve(directory, convention.folder), keptScenario, directory);
  writeUnlessPresent(resolve(directory, keptScenario), keptText);
  writeUnlessPresent(resolve(directory, test), testText(property, fromTest, optionsFor(text), convention));

  const { exec, addDev } = packageManagerFor(directory);
  const command = `${COMMANDS[convention.runner](exec)} ${shellQuote(test)}`;
  const lacksPeer = convention.runner === 'vitest' && !isInstalled('fast-check', directory);
  const install = `${addDev} ${advisedVersion(PEERS.arbitraries)}`;
  return { scenario: keptScenario, test, command, ...(lacksPeer && { install }) };
}

/** Stores a shrunk scenario whose bug is already fixed. Returns null, with a note, if the run that passed is no shrunk scenario. */
export function keepFixed(
  scenario: string,
  { directory, progress }: Pick<Host, 'directory' | 'progress'>,
): KeptTest | null {
  const isFile = isScenarioPath(scenario) && !isSystemPath(scenario);
  const text = isFile ? readInputText('scenario', scenario, resolve(directory, scenario)) : '';
  const property = parseYaml(text).getIn(['shrunkWith', 'property']);
  if (typeof property === 'string') return keepScenario({ scenario, text, property }, directory);
  progress.notes(['the run passes, so --keep has nothing to store']);
  return null;
}

/** The module that a scenario names, as a path from the current directory, and where its text names it. Null for a built-in system. */
function systemOf(text: string, file: string): { path: string; start: number; end: number } | null {
  const node = parseYaml(text).get('system', true);
  if (!isScalar(node) || typeof node.value !== 'string') return null;
  if (!isSystemPath(node.value) || node.value.startsWith(SHIPPED)) return null;
  const [start = 0, end = 0] = node.range ?? [];
  return { path: pathFromScenario(file, node.value), start, end };
}

/** A path as a YAML scalar. A JSON string is valid YAML. */
function yamlPath(path: string): string {
  return /^[\w./-]+$/.test(path) ? path : JSON.stringify(path);
}

/** A short digest of a scenario that does not depend on the version of the code that shrank it. */
function digestOf(text: string): string {
  return createHash('sha256').update(text.replace(SHRUNK_WITH_LINES, '')).digest('hex').slice(0, 6);
}

/** Returns the options of a scenario's test. With an origin, it makes the runs of `replay`, and fails if they decide nothing. */
function optionsFor(text: string): string {
  const document = parseYaml(text);
  if (!document.hasIn(['shrunkWith', 'origin'])) return `runs: 1, nearbyRuns: ${nearbyRunsFor(text)}`;
  // If no nearby run has ever failed, no fix can be confirmed, and the test would never pass.
  const isFragile = String(document.getIn(['shrunkWith', 'nearby'])).startsWith('0/');
  return isFragile ? 'runs: 1' : 'runs: 1, requireComplete: true';
}

/** Returns the number of nearby runs with which the test of a scenario would probably notice that its bug is back. */
function nearbyRunsFor(text: string): number {
  const rate = parseYaml(text).getIn(['shrunkWith', 'nearby']);
  if (typeof rate !== 'string') return FEW_NEARBY_RUNS;
  const [failures = 0, runs = 1] = rate.split('/').map(Number);
  // If no nearby run has ever failed, more of them are no better evidence.
  if (failures === 0) return FEW_NEARBY_RUNS;
  return Math.min(NEARBY_RUNS, Math.max(FEW_NEARBY_RUNS, seedsToConfirm(failures, runs)));
}

function testText(
  property: string,
  scenario: string,
  options: string,
  { runner, isCommonJs }: TestConvention,
): string {
  const entry = `'lockstep/${runner}'`;
  const quoted = (text: string): string => (/^[\w ./-]*$/.test(text) ? `'${text}'` : JSON.stringify(text));
  return [
    isCommonJs ? `const { gate } = require(${entry});` : `import { gate } from ${entry};`,
    '',
    `gate(${quoted(`${property} holds`)}, ${quoted(scenario)}, { ${options} });`,
    '',
  ].join('\n');
}

function writeUnlessPresent(path: string, text: string): void {
  if (!existsSync(path)) writeFileWhole(path, text);
}
