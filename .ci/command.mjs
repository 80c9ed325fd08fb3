import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

/** @type {{ scripts: { sim: string } }} */
const { scripts } = JSON.parse(readFileSync('package.json', 'utf8'));
/** The arguments that `npm run sim` passes to Node. */
export const [, ...COMMAND] = scripts.sim.split(' ');

/**
 * Runs the equivalent of `npm run -s sim -- … --json` in a child process. It bypasses npm, which would double
 * the start-up time.
 *
 * @param {readonly string[]} options
 * @param {string} node the path of the Node executable
 * @returns {{ status: number | null, document: any, seconds: number }} the exit code and the JSON output
 */
export function sim(options, node = process.execPath) {
  const started = performance.now();
  const { status, stdout, error } = spawnSync(node, [...COMMAND, ...options, '--json'], {
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  if (error) throw error;
  const seconds = (performance.now() - started) / 1000;
  try {
    return { status, document: JSON.parse(stdout), seconds };
  } catch {
    throw new Error(
      `sim ${options.join(' ')}: exit code ${status}, and no JSON document on stdout:\n${stdout}`,
    );
  }
}
