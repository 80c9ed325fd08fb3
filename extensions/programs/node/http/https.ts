import type { Agent as AnyAgent, ClientRequest } from 'node:http';
import https from 'node:https';
import { Server as PlainServer, requestWith } from './http.ts';
import { makeCallable } from '../internal/callable-class.ts';
import { patchedFunction } from '../internal/replaced-functions.ts';
import { initTlsServer, secureMethods } from '../tls/secure-server.ts';
import type { SecureServerOptions } from '../tls/secure-server.ts';
import type { TLSSocket } from '../tls/tls-socket.ts';
import { connect as usualConnect } from '../tls/tls.ts';
import { ProgramLocal } from '../../runtime/program-local.ts';
import { refuseOptions } from '../api/refused-options.ts';

/** The internal methods with which Node's agent caches the last TLS session for each server. */
const sessions = https.Agent.prototype as {
  _getSession?(key: string): Buffer | undefined;
  _cacheSession?(key: string, session: Buffer): void;
  _evictSession?(key: string): void;
};

/** An `https.Agent` that connects over the simulated network. */
class Agent extends https.Agent {
  override createConnection(...given: unknown[]): TLSSocket {
    const [port, host] = given;
    const options = {
      ...given.find((each) => typeof each === 'object'),
      ...(typeof port === 'number' && { port }),
      ...(typeof host === 'string' && { host }),
    };
    refuseOptions('http.Agent', Reflect.get(this, 'options'));
    const connect = patchedFunction('tls', 'connect', usualConnect);
    const { _agentKey: key } = options as { readonly _agentKey?: string };
    if (key === undefined) return connect(options);
    const socket = connect({ session: sessions._getSession?.call(this, key), ...options });
    socket.on('session', (session: Buffer) => sessions._cacheSession?.call(this, key, session));
    socket.once('close', (hasFailed: boolean) => {
      if (hasFailed) sessions._evictSession?.call(this, key);
    });
    return socket;
  }
}

/** Each program's own `https.globalAgent`. */
const globalAgent = new ProgramLocal<AnyAgent>(
  () => new Agent({ keepAlive: true, scheduling: 'lifo', timeout: 5000 }),
  { isResetAtExit: true },
);

/** `https.Server`: an HTTP server over TLS. */
class Server extends PlainServer {
  constructor(...given: unknown[]) {
    super(...given);
    const [first] = given;
    const options = typeof first === 'object' && first !== null ? (first as SecureServerOptions) : {};
    const isChosen = Boolean(options.ALPNProtocols) || Boolean(options.ALPNCallback);
    // Node's HTTP listener must run on `secureConnection`, not on `connection`.
    const serve = this.listeners('connection');
    this.removeAllListeners('connection');
    for (const each of serve) this.on('secureConnection', each as () => void);
    initTlsServer(this, { ...(!isChosen && { ALPNProtocols: ['http/1.1'] }), ...options });
    this.on('tlsClientError', (error: Error, socket: TLSSocket) => {
      if (!this.emit('clientError', error, socket)) socket.destroy(error);
    });
  }
}
Object.defineProperties(Server.prototype, Object.getOwnPropertyDescriptors(secureMethods));

const SimulatedAgent = makeCallable(Agent);
const SimulatedServer = makeCallable(Server, PlainServer);

const request = (...given: unknown[]): ClientRequest => requestWith(globalAgent.get(), given);

function get(...given: unknown[]): ClientRequest {
  const clientRequest = request(...given);
  clientRequest.end();
  return clientRequest;
}

/** Creates the simulated `node:https`. Each program gets its own copy, which it may modify. */
export function httpsModule(): object {
  return {
    Agent: SimulatedAgent,
    Server: SimulatedServer,
    createServer: (...given: unknown[]) => new Server(...given),
    request,
    get,
    get globalAgent(): AnyAgent {
      return globalAgent.get();
    },
    set globalAgent(agent: AnyAgent) {
      globalAgent.set(agent);
    },
  };
}
