import real, { BlockList, SocketAddress, isIP, isIPv4, isIPv6 } from 'node:net';
import { program } from '../../runtime/current.ts';
import { deprecate } from '../internal/deprecation.ts';
import { Listener } from './listener.ts';
import { makeCallable } from '../internal/callable-class.ts';
import { settingOf } from '../internal/settings.ts';
import { Socket } from './socket.ts';
import { SocketDetails } from './socket-details.ts';
import { familySettings } from './socket-target.ts';
import { normalizeArgs } from './socket-options.ts';

/** A `net.Server` that listens on the simulated network. */
export class Server extends real.Server {
  readonly #listener: Listener;

  constructor(...given: unknown[]) {
    // Node validates the options.
    super(...(given as []));
    this.#listener = new Listener(this);
  }

  /** Makes `instanceof net.Server` also accept HTTP servers, which extend Node's real class. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    const isOne = Function.prototype[Symbol.hasInstance].call(this, value);
    return isOne || (this.prototype === Server.prototype && value instanceof real.Server);
  }

  override listen(...given: unknown[]): this {
    this.#listener.listen(given);
    return this;
  }
}

/** Implements `net.connect` over the simulated network. */
export function connect(...given: unknown[]): Socket {
  const all = normalizeArgs(given);
  const [options] = all;
  const socket = new Socket(options);
  if (options.timeout) socket.setTimeout(options.timeout);
  return socket.connect(all);
}

const SimulatedSocket = makeCallable(Socket, SocketDetails);

/** Creates the simulated `node:net`. Each program has its own defaults for `autoSelectFamily`. */
export function netModule(): object {
  const [getDefaultAutoSelectFamily, setDefaultAutoSelectFamily] = settingOf(
    real.getDefaultAutoSelectFamily,
    real.setDefaultAutoSelectFamily,
  );
  const [getDefaultAutoSelectFamilyAttemptTimeout, setDefaultAutoSelectFamilyAttemptTimeout] = settingOf(
    real.getDefaultAutoSelectFamilyAttemptTimeout,
    real.setDefaultAutoSelectFamilyAttemptTimeout,
  );
  familySettings.set(program(), {
    selectsFamily: getDefaultAutoSelectFamily,
    attemptTimeout: getDefaultAutoSelectFamilyAttemptTimeout,
  });
  return {
    ...net,
    getDefaultAutoSelectFamily,
    setDefaultAutoSelectFamily,
    getDefaultAutoSelectFamilyAttemptTimeout,
    setDefaultAutoSelectFamilyAttemptTimeout,
  };
}

const net = {
  /** A deprecated function that does nothing, as in Node. */
  ...('_setSimultaneousAccepts' in real && {
    _setSimultaneousAccepts: deprecate(
      (): void => undefined,
      'net._setSimultaneousAccepts() is deprecated and will be removed.',
      'DEP0121',
    ),
  }),
  /** Node's internal argument parser, which packages that mock sockets call. */
  _normalizeArgs: Reflect.get(real, '_normalizeArgs') as unknown,
  Socket: SimulatedSocket,
  Stream: SimulatedSocket,
  Server: makeCallable(Server),
  createServer: (...given: unknown[]): Server => new Server(...given),
  connect,
  createConnection: connect,
  BlockList,
  SocketAddress,
  isIP,
  isIPv4,
  isIPv6,
};
