import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { scenarioOption } from '../../runner/mutants/mutant-search.ts';
import { sharedScriptsOf } from '../bundle/build.mjs';
import { ROOT, variantScripts } from '../bundle/bundle.mjs';
import type { Bug } from './bugs.ts';

/** The exit code of a campaign that has found no violation, but has not exercised all that it should. */
const NOTHING_DECIDED = 4;

/** The first failure of a campaign, as a user sees it. */
export interface ShownFailure {
  readonly seed: string;
  /** The id of the violated property, from the trace. */
  readonly property: string;
  /** The whole output of the campaign. */
  readonly output: string;
}

/**
 * Runs a campaign with a bug until a seed fails. Returns null if none does. The command gets only the changed code, and
 * neither the name of the bug nor its patch.
 *
 * @throws {Error} if the command ends without a verdict
 */
export async function firstFailure(bug: Bug, shrinks: boolean): Promise<ShownFailure | null> {
  const shared = await sharedScriptsOf('sim', { mutant: bug.name, patched: bug.sources });
  const out = mkdtempSync(join(tmpdir(), 'lockstep-score-'));
  const file = join(ROOT, 'build', `${basename(out)}.mjs`);
  const scripts = await variantScripts({ file, shared, patched: bug.sources });
  try {
    for (const { path, contents } of scripts) writeFileSync(path, contents);
    const { code, output } = await run([
      ...[
        file,
        ...scenarioOption(bug.scenario),
        '--seeds',
        bug.seeds,
        '--until-failure',
        '--jobs',
        '1',
        '--out',
        out,
      ],
      ...(bug.properties === null ? [] : ['--properties', bug.properties]),
      ...(shrinks ? [] : ['--no-shrink']),
    ]);
    if (code === 0 || code === NOTHING_DECIDED) return null;
    const [, trace] = / replay (\S+trace\.jsonl)/.exec(output) ?? [];
    if (code !== 1 || trace === undefined)
      throw new Error(`${bug.name} ends with code ${String(code)}:\n${output}`);
    const lines = readFileSync(trace, 'utf8').trimEnd().split('\n');
    const { seed } = JSON.parse(lines[0] ?? '') as { seed: number };
    const { violation } = JSON.parse(lines.at(-1) ?? '') as { violation: { property: string } };
    return { seed: String(seed), property: violation.property, output };
  } finally {
    // The command has left a code cache beside the scripts.
    for (const name of readdirSync(dirname(file)))
      if (name.startsWith(basename(file))) rmSync(join(dirname(file), name));
    rmSync(out, { recursive: true, force: true });
  }
}

function run(argv: readonly string[]): Promise<{ readonly code: unknown; readonly output: string }> {
  const options = { cwd: ROOT, env: { ...process.env, NO_COLOR: '1' } };
  return new Promise((resolve) => {
    execFile(process.execPath, ['--max-semi-space-size=32', ...argv], options, (error, stdout, stderr) =>
      resolve({ code: error === null ? 0 : error.code, output: stdout + stderr }),
    );
  });
}
