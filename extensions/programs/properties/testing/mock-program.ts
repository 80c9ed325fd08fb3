import { SECOND } from '../../../../sim/index.ts';
import { ClientSessions, sessionsOf } from '../../databases/shared/client-sessions.ts';
import type { ClientSession } from '../../databases/shared/client-sessions.ts';
import { watchPools } from '../../node/net/database-pools.ts';
import type { RunningProgram, ServerExpiry } from '../../runtime/running-program.ts';

/** The nodes of a `MockWorld`, and their indexes. */
export const NODES = ['ann', 'bob', 'db'];
export const [ANN, BOB, DB] = [0, 1, 2];

/** One end of a TCP connection. */
interface MockEnd {
  readonly id: string;
  readonly sender: number;
  awaitsResponse: boolean;
}

/** The fields of a pool of pg that Lockstep reads. */
interface MockPool {
  readonly _clients: object[];
  readonly _idle: { readonly client: unknown }[];
  readonly _pendingQueue: unknown[];
}

/** The parts of a `RunningProgram` that properties inspect. */
export class MockProgram {
  readonly name: string | undefined;
  readonly kernel;
  readonly loader = { Module: { _cache: {} as Record<string, object> } };
  readonly childProcesses = { all: [] };
  readonly sockets = [];
  readonly termination = { signalledAt: null };
  invocation: object = { restart: '1s' };
  readonly files = { written: new Set<string>(), disk: { isFull: false, ranOutAt: null }, mounts: new Map() };
  goroutines: (() => string[]) | null = null;
  hasTerminated = false;
  hasLoaded = true;
  wasCalled = false;
  lateResponseAt = -Infinity;
  readonly expiries = (): readonly ServerExpiry[] => this.pending;
  private readonly pending: ServerExpiry[] = [];

  constructor(
    self: number,
    nodes: readonly string[],
    view: { readonly now: number; readonly events: number },
  ) {
    const established: MockEnd[] = [];
    this.name = nodes[self];
    this.kernel = {
      self,
      nodes,
      host: { has: () => false, silentConnections: new Set() },
      out: {},
      startedAt: view.now,
      startedIn: view.events,
      get now() {
        return view.now;
      },
      get event() {
        return view.events;
      },
      timers: { pending: [] },
      ports: {
        established,
        isBackingOff: false,
        activity: { hasListened: false, hasAccepted: false, hasConnected: false },
        receiverOf: ({ connection }: { connection: string }) =>
          established.find(({ id }) => id === connection),
      },
    };
  }

  get running(): RunningProgram {
    return this as object as RunningProgram;
  }

  expireAt(seconds: number, kind: ServerExpiry['kind'] = 'key'): void {
    this.pending.push({ kind, label: `a ${kind}`, id: String(seconds), due: seconds * SECOND });
  }

  /** Opens a connection to port 80 of a server, and returns the client's end, with these fields changed. */
  connect(server: MockProgram, fields: object = {}): MockEnd {
    const sender = 1000 + this.kernel.ports.established.length;
    const common = {
      id: `${this.name} ${sender}`,
      sender,
      port: 80,
      queued: 0,
      keepAliveIdle: Infinity,
      awaitsResponse: false,
    };
    const [own, other] = [
      { ...common, side: 'client', peer: server.kernel.self, ...fields },
      { ...common, side: 'server', peer: this.kernel.self },
    ];
    this.kernel.ports.established.push(own);
    server.kernel.ports.established.push(other);
    return own;
  }

  /** Opens a database session that has just completed a statement, with these fields changed. */
  query(server: MockProgram, statement: string, fields: Partial<ClientSession> = {}): ClientSession {
    const sessions = sessionsOf(server.running) ?? new ClientSessions(server.running);
    const session = sessions.open({
      remoteAddress: this.name,
      remotePort: this.connect(server).sender,
      whenClosed: [],
    } as never);
    sessions.onStatement(session, statement);
    sessions.onResponse(session, statement === 'begin', 0);
    return Object.assign(session, fields);
  }

  /** Creates a pool from which the connections of these sessions are checked out. */
  pool(...sessions: readonly (ClientSession | 'closed')[]): MockPool {
    class Pool implements MockPool {
      readonly _clients = sessions.map((each) => ({
        stream: each === 'closed' ? { destroyed: true } : { localPort: each.clientPort },
      }));
      readonly _idle = [];
      readonly _pendingQueue = [];
      _acquireClient(): this {
        return this;
      }
    }
    this.loader.Module._cache['/node_modules/pg-pool/index.js'] = { exports: Pool };
    watchPools(this.running, 5432);
    return new Pool()._acquireClient();
  }
}
