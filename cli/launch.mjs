import { existsSync, stat } from 'node:fs';
import { setFlagsFromString } from 'node:v8';

/**
 * `node cli/launch.mjs ENTRY …` runs an entry point (`sim` or `bench`) with the remaining arguments. It runs
 * in this same process, so that the streams, signals and exit code are its own.
 *
 * A checkout bundles its sources on first use, while an installed package has prebuilt bundles and no
 * sources. Any error before the entry point runs, or that it does not catch, is an internal error with exit
 * code 5, except for a known bug whose patch does not apply.
 */
// Node 20 has one optimising compiler, and it is slow: this limit saves a tenth of the processor time of the first runs.
if (process.versions.node.startsWith('20.')) setFlagsFromString('--max-inlined-bytecode-size-cumulative=300');
process.on('uncaughtException', fail);
const NOT_BUILT = `This copy of Lockstep has no build, because its script "prepare" did not run when it was installed or packed.
In a checkout of Lockstep, run "npm ci && npm pack", and install the tarball that this writes.`;
const STOPS = ['SIGINT', 'SIGTERM'];
for (const signal of STOPS) process.on(signal, interrupted);
const shellWatch = isWholeNpmScript() ? stopWithParent() : undefined;
// glibc before 2.41 can lose the signal that wakes a waiting thread (glibc bug 25847). If that hits Node's
// file system threads, the command waits for its bundle forever. Any further request wakes them.
setInterval(() => stat('.', () => undefined), 1_000).unref();
try {
  const [entry = ''] = process.argv.splice(2, 1);
  const isCheckout = existsSync(new URL('../dev/bundle/build.mjs', import.meta.url));
  if (!isCheckout && !existsSync(new URL('../dist/command.mjs', import.meta.url))) end('usage', NOT_BUILT, 2);
  const coverage = wantsCoverage(process.argv.slice(2));
  const program = isCheckout
    ? await fromSources(entry, coverage)
    : new URL(`../dist/command${coverage ? '+coverage' : ''}.mjs`, import.meta.url).href;
  // The commands take over these signals once they can handle them. The listeners stay, because a signal can
  // be lost while one is removed. The benchmark uses the default handling.
  if (entry === 'bench') for (const signal of STOPS) process.off(signal, interrupted);
  await import(program);
} catch (error) {
  if (error instanceof Error && error.name === 'InvalidMutantError') end('system', error.message, 2);
  fail(error);
}

/**
 * Whether the arguments ask for the bundle with probes. Those after `--` belong to the user's tests.
 *
 * @param {readonly string[]} argv
 */
function wantsCoverage(argv) {
  return argv.find((word) => word === '--' || word === '--coverage') === '--coverage';
}

/**
 * Bundles an entry point from the checkout's sources, and returns the bundle's URL.
 *
 * @param {string} entry
 * @param {boolean} coverage
 */
async function fromSources(entry, coverage) {
  const [{ bundleOf }, { mutantAskedFor }] = await Promise.all([
    import('../dev/bundle/build.mjs'),
    import('../dev/bundle/mutate.mjs'),
  ]);
  return bundleOf(entry, mutantAskedFor(process.argv.slice(2)), coverage);
}

/**
 * Whether npm or npx runs this command in a shell that does nothing but wait for it. A script with `&`, or one that calls
 * another program, may mean to leave the command running.
 */
function isWholeNpmScript() {
  const script = process.env['npm_lifecycle_script'] ?? '';
  return /^(['"]?lockstep['"]?|node (--\S+ )*cli\/launch\.mjs)( [^&]*)?$/.test(script);
}

/**
 * Treats the end of the parent process as SIGTERM. npm passes a signal only to its shell, and a shell such as dash then
 * ends without passing it on.
 */
function stopWithParent() {
  const parent = process.ppid;
  return setInterval(() => {
    if (process.ppid !== parent) process.kill(process.pid, 'SIGTERM');
  }, 200).unref();
}

/**
 * Exits with an internal error.
 *
 * @param {unknown} error
 * @returns {never}
 */
function fail(error) {
  end('internal', error instanceof Error ? (error.stack ?? error.message) : String(error), 5);
}

/**
 * Handles Ctrl-C or SIGTERM until the command installs its own listener.
 *
 * @param {string} signal
 */
function interrupted(signal) {
  // A signal to the whole process group also ends the shell, which must not count as a second one.
  clearInterval(shellWatch);
  if (process.listenerCount(signal) > 1 || process.exitCode !== undefined) return;
  end('interrupted', 'interrupted before the command began', 130);
}

/**
 * Prints an error as text or JSON, and exits.
 *
 * @param {string} kind
 * @param {string} message
 * @param {number} code
 * @returns {never}
 */
function end(kind, message, code) {
  if (process.argv.includes('--json')) {
    process.stdout.write(`${JSON.stringify({ schema: 1, error: { kind, message } })}\n`);
  } else {
    process.stderr.write(`${message}\n`);
  }
  process.exit(code);
}
