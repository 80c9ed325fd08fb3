import { existsSync, stat } from 'node:fs';
import { setFlagsFromString } from 'node:v8';
import { setEnvironmentData } from 'node:worker_threads';

/**
 * `node cli/launch.mjs ENTRY …` runs an entry point (`sim` or `bench`) with the remaining arguments. It runs
 * in this same process, unless it may run a user's programs; see `supervise.mjs`.
 *
 * A checkout bundles its sources on first use, while an installed package has prebuilt bundles and no
 * sources. Any error before the entry point runs, or that it does not catch, is an internal error with exit
 * code 5, except for a known bug whose patch does not apply.
 */
process.on('uncaughtException', fail);
// Monitors read messages and states of many shapes. With V8's default of 4, more of those reads are megamorphic.
setFlagsFromString('--max-valid-polymorphic-map-count=10');
const NOT_BUILT = `This copy of Lockstep has no build, because its script "prepare" did not run when it was installed or packed.
In a checkout of Lockstep, run "npm ci && npm pack", and install the tarball that this writes.`;
/** The major version in `engines`. With an older Node, a program would get a mix of two versions' behaviour. */
const MIN_NODE = 26;
const NOT_BEGUN = 'interrupted before the command began';
const STOPS = ['SIGINT', 'SIGTERM'];
/** How often this process has got one of those signals. */
let stops = 0;
/**
 * Passes such a signal to the command, if that runs in a child process.
 *
 * @type {((signal: string) => void) | undefined}
 */
let forward;
for (const signal of STOPS) process.on(signal, interrupted);
const isSupervised = joinSupervisor();
const shellWatch = !isSupervised && isWholeNpmScript() ? stopWithParent() : undefined;
// glibc before 2.41 can lose the signal that wakes a waiting thread (glibc bug 25847). If that hits Node's
// file system threads, the command waits for its bundle forever. Any further request wakes them.
setInterval(() => stat('.', () => undefined), 1_000).unref();
try {
  if (Number.parseInt(process.versions.node) < MIN_NODE)
    end('usage', `Lockstep needs Node ${MIN_NODE} or newer, and this is Node ${process.versions.node}.`, 2);
  const [entry = ''] = process.argv.splice(2, 1);
  const isCheckout = existsSync(new URL('../dev/bundle/build.mjs', import.meta.url));
  if (!isCheckout && !existsSync(new URL('../dist/command.mjs', import.meta.url))) end('usage', NOT_BUILT, 2);
  const supervision = !isSupervised && entry === 'sim' ? supervisionFor(process.argv.slice(2)) : null;
  if (supervision !== null) await runSupervised(entry, supervision === 'repeat');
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
 * Says what a supervisor can do if a program aborts the command that these arguments ask for: repeat its runs, only report
 * the abort, or nothing. A child process would lack this one's debugger and its further descriptors.
 *
 * @param {readonly string[]} argv
 * @returns {'repeat' | 'report' | null}
 */
function supervisionFor(argv) {
  const own = argv.includes('--') ? argv.slice(0, argv.indexOf('--')) : argv;
  const [first = ''] = own;
  const words = own.flatMap((word) => (word.startsWith('--') ? word.split(/=(.*)/s, 2) : [word]));
  const namesFile = words.some(
    (word, at) => word === '--system' || (word === '--scenario' && /[./\\]/.test(words[at + 1] ?? '')),
  );
  const isDebugged = /--inspect|bootloader/.test(
    `${process.execArgv.join()} ${process.env['NODE_OPTIONS'] ?? ''}`,
  );
  if (isDebugged || words.some((word) => /^(?:\/dev\/|\/proc\/|--(?:break|in-place|help))/.test(word)))
    return null;
  if (first === 'replay' || ((first === 'run' || first.startsWith('-')) && namesFile))
    return words.some((word) => /^--(?:queue|vary)/.test(word)) ? 'report' : 'repeat';
  return first === 'check' || (['explain', 'mutants'].includes(first) && namesFile) ? 'report' : null;
}

/**
 * Runs the command in a child process, and ends as that does. Returns only if it cannot be supervised.
 *
 * @param {string} entry
 * @param {boolean} repeats
 */
async function runSupervised(entry, repeats) {
  const supervisor = await import('./supervise.mjs');
  forward = supervisor.forward;
  const ending = await supervisor.supervise([entry, ...process.argv.slice(2)], repeats);
  forward = undefined;
  if (ending === null) return;
  if (typeof ending === 'number') process.exit(ending);
  if (STOPS.includes(ending)) end('interrupted', NOT_BEGUN, 130);
  process.removeAllListeners(ending).kill(process.pid, ending);
  process.exit(5);
}

/** Connects to the supervisor, and returns false if this process has none. */
function joinSupervisor() {
  const supervision = process.env['LOCKSTEP_SUPERVISION'];
  if (supervision === undefined) return false;
  delete process.env['LOCKSTEP_SUPERVISION'];
  setEnvironmentData('lockstep.supervision', JSON.parse(supervision));
  let forwarded = 0;
  process.on('message', (/** @type {NodeJS.Signals} */ signal) => {
    const count = (forwarded += 1);
    // A signal to the whole process group arrives directly too, and must count once.
    setTimeout(() => setImmediate(() => stops < count && process.emit(signal, signal)), 20);
  });
  process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'));
  process.channel?.unref();
  // The user's modules must not take the channel for that of a process manager.
  delete process.send;
  return true;
}

/**
 * Whether the arguments ask for the bundle with probes. Those after `--` belong to the user's tests.
 *
 * @param {readonly string[]} argv
 */
function wantsCoverage(argv) {
  return (argv.find((word) => /^--(?:coverage|changed(?:=.*)?)?$/s.test(word)) ?? '--') !== '--';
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
  stops += 1;
  if (forward !== undefined) forward(signal);
  else if (process.listenerCount(signal) <= 1 && process.exitCode === undefined)
    end('interrupted', NOT_BEGUN, 130);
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
