import { poolsOf } from '../node/net/database-pools.ts';
import { currentProgramOrNull } from './current.ts';
import { originOfError } from './error-origins.ts';

/**
 * Returns a hint for a program's error, or undefined. The hint points to the system definition if the
 * simulated machine lacks something that the real one has, such as a file or a server on localhost. It points
 * to the program if an `error` listener is missing.
 */
export function hintFor(error: unknown): string | undefined {
  const listenerHint = hintForUnhandledErrorEvent(error);
  if (listenerHint !== undefined) return listenerHint;
  const text = error instanceof Error ? `${error.message}\n${textOf(error.cause)}` : textOf(error);
  const [, path] = /ENOENT: no such file or directory, \w+ '([^']+)'/.exec(text) ?? [];
  if (path !== undefined) {
    const name = path.replace(/^(\.?\/)+/, '');
    return `a file next to the program is on its simulated machine only if the node names it: program(…, { files: { '${name}': '…' } })`;
  }
  const [, port] = /ECONNREFUSED (?:127\.0\.0\.1|::1):(\d+)/.exec(text) ?? [];
  return port === undefined
    ? undefined
    : `127.0.0.1 is the program's own machine: reach another node by its name, as in http://NAME:${port}`;
}

/** Whether an error was thrown because the event `error` had no listener. */
export function isUnhandledEvent(error: unknown): boolean {
  return hintForUnhandledErrorEvent(error) !== undefined;
}

function textOf(cause: unknown): string {
  return cause instanceof Error ? cause.message : typeof cause === 'string' ? cause : '';
}

/** The symbol that Node sets on an unhandled `error` event, for a function that describes its emitter. */
const ENHANCE_STACK_SYMBOL = 'kEnhanceStackBeforeInspector';

function hintForUnhandledErrorEvent(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const key = Object.getOwnPropertySymbols(error).find(
    ({ description }) => description === ENHANCE_STACK_SYMBOL,
  );
  const enhanceStack: unknown = key && Reflect.get(error, key);
  if (typeof enhanceStack !== 'function') return undefined;
  const [, name = 'EventEmitter'] =
    /^Emitted 'error' event on (\S+?)\d* instance/m.exec(String(enhanceStack.call(error))) ?? [];
  const remedy = isSocketOfPackage(name, error)
    ? 'a package has opened it, so unless that hands it to your code, only a fix of the package can add a listener'
    : `add ${missingListeners(name, error.stack ?? '')}`;
  return `nothing listens for the event 'error' of a ${name}: ${remedy}. If a supervisor restarts the program after such an error, declare that in the system: program(…, { tolerate: ['a part of its message'] })`;
}

function isSocketOfPackage(emitter: string, error: Error): boolean {
  const origin = originOfError(error);
  if (origin?.kind !== 'socket' || !emitter.endsWith('Socket')) return false;
  const [opener = ''] = currentProgramOrNull()?.sourceLocations?.locationsIn(origin.stack) ?? [];
  return opener.includes('node_modules/');
}

/** A pool of pg passes on the errors of its idle connections. Those that are checked out need a listener of their own. */
function missingListeners(emitter: string, stack: string): string {
  const isOfPg = /node_modules[\\/]pg(-pool|-protocol)?[\\/]/.test(stack);
  if (isOfPg && emitter.endsWith('Pool'))
    return "pool.on('error', …) for idle connections, and pool.on('connect', (client) => client.on('error', …)) for those in use";
  const program = currentProgramOrNull();
  return emitter === 'Client' && program !== null && poolsOf(program).some(({ name }) => name === 'pg')
    ? "pool.on('connect', (client) => client.on('error', …)), or client.on('error', …) outside a pool"
    : "on('error', …) to it";
}
