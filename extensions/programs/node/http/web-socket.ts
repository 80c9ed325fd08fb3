import { ProgramLocal } from '../../runtime/program-local.ts';
import { loadedOnUse, nodeModule } from '../internal/node-source.ts';

/** The globals through which Node's HTTP client, undici, would reach the real clock or process. */
const GLOBALS =
  `AbortSignal Date File FinalizationRegistry Math MessageChannel MessagePort WeakRef WebAssembly
  clearImmediate clearInterval clearTimeout console crypto global globalThis performance setImmediate setInterval
  setTimeout structuredClone`.split(/\s+/);

const EVENTS = ['CloseEvent', 'ErrorEvent', 'MessageEvent'];

type Classes = Readonly<Record<string, { readonly prototype: object } | undefined>>;

/** A program's own copy of Node's undici, which runs on its simulated sockets and timers. */
const undici = new ProgramLocal(({ global, requireBuiltin }) => {
  const globals = Object.fromEntries(GLOBALS.map((name) => [name, Reflect.get(global, name) as unknown]));
  const classes = nodeModule('internal/deps/undici/undici', requireBuiltin, { globals }) as Classes;
  // The copy's events must be instances of the global classes.
  for (const name of EVENTS) {
    const [own, shared] = [classes[name], Reflect.get(globalThis, name) as Classes[string]];
    if (own !== undefined && shared !== undefined) Object.setPrototypeOf(own.prototype, shared.prototype);
  }
  return classes;
});

/** A program's `WebSocket` and `EventSource` classes. */
export const webClients = new ProgramLocal(() => ({
  EventSource: loadedOnUse('EventSource', () => undici.get()['EventSource']),
  WebSocket: loadedOnUse('WebSocket', () => undici.get()['WebSocket']),
}));
