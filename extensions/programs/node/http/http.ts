import http from 'node:http';
import type { ClientRequest, IncomingMessage, RequestOptions, ServerOptions } from 'node:http';
import { withOrigin } from '../../runtime/error-origins.ts';
import { currentProgramOrNull, program } from '../../runtime/current.ts';
import { unsupportedFunction } from '../unsupported/unsupported.ts';
import { expectServerOptions } from '../internal/argument-errors.ts';
import { Listener } from '../net/listener.ts';
import { connect } from '../net/net.ts';
import { makeCallable } from '../internal/callable-class.ts';
import { RequestLimits, whenClosed } from './request-limits.ts';
import type { ServedSocket } from './request-limits.ts';
import { ProgramLocal } from '../../runtime/program-local.ts';
import { webClients } from './web-socket.ts';
import { refuseOptions } from '../api/refused-options.ts';

/** Cache of the last `Date` header: most responses fall in the same second as the previous one. */
let lastDate = { second: NaN, text: '' };

/** Returns the value of the `Date` header at the current time of the program's clock. */
export function dateHeader(): string {
  const second = Math.floor(program().kernel.milliseconds / 1000);
  if (second !== lastDate.second) lastDate = { second, text: new Date(second * 1000).toUTCString() };
  return lastDate.text;
}

/** Headers in the forms that Node accepts: an object, alternating names and values, or pairs. */
type Head = Readonly<Record<string, unknown>> | readonly unknown[] | null | undefined;

const isList = (head: Head): head is readonly unknown[] => Array.isArray(head);

function hasDate(head: Head): boolean {
  if (isList(head))
    return head.some((each: unknown, at) => isDate(Array.isArray(each) ? each[0] : at % 2 === 0 && each));
  for (const name in head) if (isDate(name)) return true;
  return false;
}

function isDate(name: unknown): boolean {
  return typeof name === 'string' && name.length === 4 && name.toLowerCase() === 'date';
}

/** Writes the first line of a response and its headers, once they are complete. */
const storeHeader = Reflect.get(http.ServerResponse.prototype, '_storeHeader') as (
  ...given: unknown[]
) => void;

const DATE = '\r\nDate: ';

/** An `http.ServerResponse` whose `Date` header comes from the program's clock. */
class ServerResponse extends http.ServerResponse {
  _storeHeader(firstLine: string, head: Head): void {
    if (this.statusCode < 500 && this.req?.socket?.destroyed) program().lateResponseAt = program().kernel.now;
    // This throws once the program has exited, so it comes before Node stores the real date.
    const date = this.sendDate && !hasDate(head) ? dateHeader() : null;
    Reflect.apply(storeHeader, this, [firstLine, head]);
    if (date === null) return;
    const text = Reflect.get(this, '_header') as string;
    const from = text.lastIndexOf(DATE) + DATE.length;
    const dated = text.slice(0, from) + date + text.slice(text.indexOf('\r\n', from));
    Reflect.set(this, '_header', dated);
  }
}

/** An `http.Agent` that connects over the simulated network. */
class Agent extends http.Agent {
  constructor(options?: http.AgentOptions) {
    super(options);
    refuseOptions('http.Agent', options);
    this.maxSockets = options?.maxSockets || (Reflect.get(Agent, 'defaultMaxSockets') as number);
  }
}
Object.assign(Agent.prototype, { createConnection: connect });

/**
 * The symbol under which Node's HTTP server stores the interval timer that checks request timeouts on the
 * real clock.
 */
const REAL_INTERVAL = 'Symbol(http.server.connectionsCheckingInterval)';

/**
 * The symbol under which Node's HTTP server stores its list of connections. That list is ordered by memory
 * address, and so is not deterministic.
 */
const CONNECTIONS = 'Symbol(http.server.connections)';

interface ConnectionsList {
  idle(): readonly { readonly socket: ServedSocket }[];
}

type SocketWithResponse = ServedSocket & { readonly _httpMessage?: ServerResponse | null };

/** An `http.Server` that listens on the simulated network. */
export class Server extends http.Server {
  readonly #listener = new Listener(this);
  /** The server's open connections, oldest first. */
  readonly #connections = new Set<SocketWithResponse>();

  constructor(...given: unknown[]) {
    expectServerOptions(given[0]);
    const [first, second] = given;
    const [options, onRequest] = typeof first === 'function' ? [{}, first] : [first, second];
    super({ ServerResponse, ...(options as object) } as ServerOptions, onRequest as http.RequestListener);
    const limits = new RequestLimits(
      this,
      Reflect.get(this, 'connectionsCheckingInterval') as number | undefined,
    );
    this.#extendListener('listening', () => {
      const interval = this.#readSymbolProperty(REAL_INTERVAL) as NodeJS.Timeout;
      clearInterval(interval);
      // Node clears it again when the server closes, which programs can observe.
      Object.assign(interval, { _destroyed: false, _onTimeout: () => undefined });
      limits.begin();
    });
    this.#extendListener('connection', (socket: SocketWithResponse) => {
      this.#connections.add(socket);
      limits.watch(socket);
      whenClosed(socket, () => this.#connections.delete(socket));
    });
  }

  /** Runs `action` after Node's listener for an event, within the same listener: programs can count listeners. */
  #extendListener(event: string, action: (...given: never[]) => void): void {
    const own = this.listeners(event)[0] as (...given: unknown[]) => void;
    this.removeListener(event, own);
    const both = function (this: Server, ...given: unknown[]): void {
      Reflect.apply(own, this, given);
      Reflect.apply(action, this, given);
    };
    this.on(event, Object.defineProperty(both, 'name', { value: own.name }));
  }

  override listen(...where: unknown[]): this {
    this.#listener.listen(where);
    return this;
  }

  override closeAllConnections(): void {
    for (const socket of [...this.#connections]) socket.destroy();
  }

  override closeIdleConnections(): void {
    const list = this.#readSymbolProperty(CONNECTIONS) as ConnectionsList | undefined;
    const idle = new Set(list?.idle().map(({ socket }) => socket));
    for (const socket of [...this.#connections])
      if (idle.has(socket) && socket._httpMessage?.writableEnded !== false) socket.destroy();
  }

  /** Reads a property that Node stores under a private symbol. */
  #readSymbolProperty(name: string): unknown {
    const key = Object.getOwnPropertySymbols(this).find((symbol) => String(symbol) === name);
    return key === undefined ? undefined : Reflect.get(this, key);
  }
}

type Arguments = [target: string | URL | RequestOptions, ...rest: unknown[]];

/** The arguments of a request, with `agent` as the default agent. */
function withAgent(agent: http.Agent, given: readonly unknown[]): Arguments {
  const callback = given.find((value) => typeof value === 'function') as
    | ((response: IncomingMessage) => void)
    | undefined;
  const [first, second] = given;
  const options = (typeof first === 'string' || first instanceof URL ? second : first) as
    | RequestOptions
    | undefined;
  const maxHeaderSize = options?.maxHeaderSize ?? currentProgramOrNull()?.loader?.project.mode.maxHeaderBytes;
  const settings = {
    ...options,
    ...(maxHeaderSize !== undefined && { maxHeaderSize }),
    _defaultAgent: options?._defaultAgent ?? agent,
  } as RequestOptions;
  return typeof first === 'string' || first instanceof URL
    ? [first, settings, callback]
    : [settings, callback];
}

/** Creates a request, with `agent` as the default agent. */
export function requestWith(agent: http.Agent, given: readonly unknown[]): ClientRequest {
  return withOrigin(Reflect.construct(http.ClientRequest, withAgent(agent, given)) as ClientRequest);
}

/**
 * A proxy of `http.ClientRequest` that defaults to the simulated agent, for packages that construct or extend
 * the class directly.
 */
const SimulatedRequest = new Proxy(http.ClientRequest, {
  apply: (real, self, given: unknown[]) =>
    Reflect.apply(real, self, withAgent(globalAgent.get(), given)) as unknown,
  construct: (real, given: unknown[], instance) =>
    withOrigin(Reflect.construct(real, withAgent(globalAgent.get(), given), instance) as ClientRequest),
});

const request = (...given: unknown[]): ClientRequest => requestWith(globalAgent.get(), given);

function get(...given: unknown[]): ClientRequest {
  const instance = request(...given);
  instance.end();
  return instance;
}

/** Each program's own `http.globalAgent`. */
const globalAgent = new ProgramLocal<http.Agent>(
  () => new Agent({ keepAlive: true, scheduling: 'lifo', timeout: 5000 }),
  { isResetAtExit: true },
);

const SimulatedAgent = makeCallable(Agent);
const SimulatedResponse = makeCallable(ServerResponse);
const SimulatedServer = makeCallable(Server);

/**
 * Creates the simulated `node:http`, which runs Node's implementation on the simulated network. Each program
 * gets its own copy, which it may modify.
 */
export function httpModule(): object {
  return {
    ...http,
    Agent: SimulatedAgent,
    ClientRequest: SimulatedRequest,
    ServerResponse: SimulatedResponse,
    Server: SimulatedServer,
    createServer: (...given: unknown[]) => new Server(...given),
    request,
    get,
    setGlobalProxyFromEnv: unsupportedFunction(
      'http.setGlobalProxyFromEnv',
      'Give the requests an agent of their own.',
    ),
    // A getter keeps the isolation from loading the class.
    get WebSocket() {
      return webClients.get().WebSocket;
    },
    get globalAgent() {
      return globalAgent.get();
    },
    set globalAgent(agent: http.Agent) {
      globalAgent.set(agent);
    },
  };
}
