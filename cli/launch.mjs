import { existsSync, stat } from 'node:fs';
import { setFlagsFromString } from 'node:v8';

/**
 * `node cli/launch.mjs ENTRY …` runs an entry (sim, bench) with the arguments that follow; in this very process, so that
 * streams, signals and the exit code are the entry's own. A checkout bundles its sources on first use; an installed
 * package has one bundle, which was built with it, and no sources. What goes wrong before the entry runs, and what it does
 * not catch itself, is a fault in Lockstep: exit code 5.
 */
// Node 20 has one optimising compiler, and it is slow: this limit saves a tenth of the processor time of the first runs.
if (process.versions.node.startsWith('20.')) setFlagsFromString('--max-inlined-bytecode-size-cumulative=300');
process.on('uncaughtException', fail);
const STOPS = ['SIGINT', 'SIGTERM'];
for (const signal of STOPS) process.on(signal, interrupted);
// glibc before 2.41 may lose the signal that wakes a waiting thread (its bug 25847). Where that strikes one of Node's, which
// read files, the command would wait for its own bundle for ever; whatever is asked of them next wakes them.
setInterval(() => stat('.', () => undefined), 1_000).unref();
try {
  const [entry = ''] = process.argv.splice(2, 1);
  const isCheckout = existsSync(new URL('../dev/bundle/build.mjs', import.meta.url));
  const program = isCheckout
    ? await fromSources(entry)
    : new URL('../dist/command.mjs', import.meta.url).href;
  // The commands take over themselves, once they can answer Ctrl-C: a signal that comes while a listener is removed can be lost.
  // The benchmark leaves it to the system.
  if (entry === 'bench') for (const signal of STOPS) process.off(signal, interrupted);
  await import(program);
} catch (error) {
  fail(error);
}

/** @param {string} entry */
async function fromSources(entry) {
  const [{ bundleOf }, { mutantAskedFor }] = await Promise.all([
    import('../dev/bundle/build.mjs'),
    import('../dev/bundle/mutate.mjs'),
  ]);
  return bundleOf(entry, mutantAskedFor(process.argv.slice(2)));
}

/**
 * @param {unknown} error
 * @returns {never}
 */
function fail(error) {
  end('internal', error instanceof Error ? (error.stack ?? error.message) : String(error), 5);
}

/**
 * Ctrl-C, or a time limit's SIGTERM, before there is a result. The command answers itself as soon as it listens.
 *
 * @param {string} signal
 */
function interrupted(signal) {
  if (process.listenerCount(signal) > 1 || process.exitCode !== undefined) return;
  end('interrupted', 'interrupted before the command began', 130);
}

/**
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
