import { randomBytes } from 'node:crypto';
import type { AddressInfo, Server, Socket } from 'node:net';
import { isDeepStrictEqual } from 'node:util';
import { REAL_MACHINE, discardMail } from '../../../programs/api/sandbox.ts';
import type { View } from '../../../programs/api/sandbox.ts';
import { messageOf } from '../../../../runner/host/command-error.ts';
import { relay } from '../command/allowed-servers.ts';
import { CopyRefusal, Refusal } from '../databases/database-server.ts';
import type { DatabaseCopy } from '../databases/database-server.ts';
import type { DatabaseServers } from '../databases/database-servers.ts';
import { Peer } from '../databases/peer.ts';
import type { Route } from '../databases/peer.ts';
import { redirectLaunch } from '../../agent/launch/redirect-launch.ts';
import type { Launch } from '../../agent/launch/redirect-launch.ts';
import { FrameReader } from '../../agent/messages/frames.ts';
import type { Frame } from '../../agent/messages/frames.ts';
import { formatAddress } from '../../agent/messages/messages.ts';
import type {
  Address,
  Greeting,
  HubApi,
  Identity,
  PortTarget,
  Target,
  TestFileEvent,
  WriteOrigin,
  ReportedCrash,
} from '../../agent/messages/messages.ts';
import { RemoteAgent } from './agents.ts';
import { ProxiedConnection } from './proxied-connection.ts';
import type { Workspace, WorkspaceContext } from './workspace.ts';
import { Workspaces } from './workspaces.ts';

/** Handles the requests of the tests in one workspace. */
export interface RequestHandler {
  begin(agent: RemoteAgent, request: Parameters<HubApi['begin']>[0]): ReturnType<HubApi['begin']>;
  end(request: Parameters<HubApi['end']>[0]): Promise<void>;
  crashed(crash: ReportedCrash): void;
  blocked(description: string): void;
}

/** The run that a hub belongs to, which provides the database servers and the request handlers. */
export interface HubOwner {
  readonly databases: DatabaseServers;
  handlerFor(workspace: Workspace): RequestHandler;
  note(text: string): void;
  /** Stops the run because of a {@link Refusal}, or of an internal error. */
  failed(error: unknown): void;
}

/**
 * The loopback server to which the agents connect, for their control messages and in place of their
 * databases.
 *
 * There is one for each pass. The first frame on its main port must be a greeting with `token`, which states
 * the connection's purpose. A *native* client has no agent to send one, so it gets a port of its own for each
 * target, and sends plain bytes.
 */
export class Hub implements WorkspaceContext {
  readonly token = randomBytes(16).toString('hex');
  readonly agents = new Set<RemoteAgent>();
  /** Whether the tests have connected to any database. */
  hasSeenDatabase = false;
  /**
   * The last connection error for each server address. It is kept for the report, because the client only sees its
   * connection close.
   */
  readonly connectionErrors = new Map<string, string>();
  readonly testFiles: TestFileEvent[] = [];
  /** The folder of the layers for files. It is null until the agents have their files. */
  layerFolder: string | null = null;
  /** Where the tests run, and so where the hub listens. It is set before the start. */
  view: View = REAL_MACHINE;
  private readonly owner: HubOwner;
  private readonly workspaces: Workspaces;
  /** A workspace gets its handler with its first request. Other messages before that are dropped. */
  private readonly handlers = new Map<Workspace, RequestHandler>();
  private readonly listeners: Server[] = [];
  private readonly sockets = new Set<Socket>();
  /** The targets behind the ports for native clients. A Node process may inherit such a port in a URL. */
  private readonly nativeTargets = new Map<number, Target>();
  /** Where each database server has first been reached, by its address. */
  private readonly places = new Map<string, View>();

  constructor(owner: HubOwner) {
    this.owner = owner;
    this.workspaces = new Workspaces(this, owner.databases.isDisposable);
  }

  async start(): Promise<{ readonly hubPort: number; readonly mailPort: number }> {
    return {
      hubPort: await this.listen((socket) => this.accept(socket)),
      mailPort: await this.listen(discardMail),
    };
  }

  /** Redirects the shell of the test command, as an agent does for each program that it starts. */
  async redirectShell(launch: Launch): Promise<Launch> {
    if (this.owner.databases.isDisposable) return launch;
    // Opening a port takes time, so a first pass only collects the targets.
    const targets: PortTarget[] = [];
    redirectLaunch(launch, (target) => targets.push(target));
    const ports = await Promise.all(
      targets.map((target) => this.openPort(target, { agent: 'shell', worker: null })),
    );
    return redirectLaunch(launch, (target) =>
      Number(ports[targets.findIndex((each) => isDeepStrictEqual(each, target))]),
    );
  }

  /** Closes all connections, which ends each process that still has an agent. */
  close(): void {
    for (const listener of this.listeners) listener.close();
    for (const socket of this.sockets) socket.destroy();
  }

  workspaceOf({ identity }: RemoteAgent): Workspace | undefined {
    return this.workspaces.find(identity);
  }

  blocked(workspace: Workspace, description: string): void {
    this.handlers.get(workspace)?.blocked(description);
  }

  note(text: string): void {
    this.owner.note(text);
  }

  /**
   * Stops the run for a {@link Refusal} or a `TypeError`. Any other error only closes its connection, which the client
   * reports as usual.
   */
  failed(error: unknown): void {
    if (error instanceof Refusal || error instanceof TypeError) this.owner.failed(error);
  }

  private async listen(accept: (socket: Socket) => void): Promise<number> {
    const listener = (await this.view.listen()).on('connection', (socket) => {
      this.sockets.add(socket.setNoDelay());
      socket.on('error', () => undefined).on('close', () => this.sockets.delete(socket));
      accept(socket);
    });
    this.listeners.push(listener);
    return (listener.address() as AddressInfo).port;
  }

  private accept(socket: Socket): void {
    const reader = new FrameReader();
    let receive: ((frame: Frame) => void) | null = null;
    socket.on('data', (data: Buffer) => {
      let frames: readonly Frame[] = [];
      try {
        frames = reader.take(data);
      } catch {
        socket.destroy();
      }
      for (const frame of joinWrites(frames))
        if (receive !== null) receive(frame);
        else if ((frame.header as Partial<Greeting> | null)?.token === this.token)
          receive = this.greet(socket, frame.header as Greeting);
        else socket.destroy();
    });
  }

  /** Returns the handler for the frames that follow a greeting. */
  private greet(socket: Socket, greeting: Greeting): (frame: Frame) => void {
    const identity = { agent: greeting.agent, worker: greeting.worker };
    switch (greeting.purpose) {
      case 'control': {
        const agent = new RemoteAgent(socket, identity, (self) => this.apiFor(self));
        this.agents.add(agent);
        void agent.ended.then(() => this.agents.delete(agent));
        return ({ header }) =>
          void agent.channel.receive(header).catch((error: unknown) => this.owner.failed(error));
      }
      case 'database': {
        const peer = new Peer(socket);
        void this.redirect(peer, greeting.target, identity, greeting.isPooled);
        return ({ header, body }) => peer.push(body, header as WriteOrigin);
      }
      case 'port':
        void this.openPort(greeting.target, identity).then(
          (port) => socket.end(String(port)),
          () => socket.destroy(),
        );
        return () => undefined;
    }
  }

  /** Opens a port for native clients. */
  async openPort(target: PortTarget, identity: Identity): Promise<number> {
    if ('refusal' in target) return this.listen(() => this.failed(new CopyRefusal(target.refusal)));
    if ('allowed' in target) return this.listen((socket) => relay(socket, target.allowed));
    const port = await this.listen((native) => void this.redirect(Peer.of(native), target, identity, true));
    this.nativeTargets.set(port, target);
    return port;
  }

  private apiFor(agent: RemoteAgent): HubApi {
    const handler = (workspace = this.workspaceOf(agent)): RequestHandler | undefined =>
      workspace && this.handlers.get(workspace);
    return {
      listening: (server) => void (agent.servesHttp ||= server.isHttp),
      testFile: (event) => {
        this.testFiles.push(event);
        if (event.kind === 'started') agent.testFile = event.file;
      },
      begin: async (request) => {
        const workspace = await this.workspaces.assign(agent.identity);
        const own = handler(workspace) ?? this.owner.handlerFor(workspace);
        this.handlers.set(workspace, own);
        return own.begin(agent, request);
      },
      end: async (request) => handler()?.end(request),
      crashed: (crash) => handler()?.crashed(crash),
      blocked: (description) => handler()?.blocked(description),
    };
  }

  /**
   * Logs a client in to its workspace's copy, and only then puts a gate on the connection. Until then it is
   * not in `workspace.connections`, so `workspace.logins` keeps an SQL login from counting as silence.
   */
  private async redirect(peer: Peer, wanted: Target, identity: Identity, isPooled: boolean): Promise<void> {
    const target = this.resolve(wanted);
    const { kind, address } = target;
    const onClose = (action: () => void): unknown =>
      peer.socket.closed ? action() : peer.socket.once('close', action);
    try {
      const workspace = await this.workspaces.assign(identity);
      const used = new Set<DatabaseCopy>();
      const use = async (copy: DatabaseCopy): Promise<void> => {
        this.hasSeenDatabase = true;
        if (used.size < used.add(copy).size) onClose(await workspace.use(copy));
      };
      const server = await this.owner.databases.at(target);
      // Clients of Redis and MongoDB may stay idle in the middle of what counts as their login.
      const logins = Number(kind === 'postgres' || kind === 'mariadb');
      workspace.logins += logins;
      const redirection = await server
        .accept({ peer, address: this.routeTo(address), owner: workspace, use })
        .finally(() => {
          workspace.logins -= logins;
          workspace.moved();
        });
      if (redirection === null) {
        peer.socket.end();
        return;
      }
      const connection = new ProxiedConnection(
        peer,
        redirection,
        { kind, agent: identity.agent, isPooled, copies: used },
        workspace,
      );
      workspace.connections.add(connection);
      onClose(() => workspace.connections.delete(connection));
    } catch (error) {
      this.failed(error);
      if (!peer.socket.destroyed)
        this.connectionErrors.set(formatAddress(address), messageOf(error) || 'it was refused');
      peer.socket.destroy();
    }
  }

  /**
   * A database server is outside the view, or else the tests have started it inside. It stays where it was found, so
   * that the clean-up never takes another server for it.
   */
  private routeTo(address: Address): Route {
    const key = formatAddress(address);
    const connectIn = async (place: View): Promise<Socket> => {
      const socket = await place.connect(address);
      this.places.set(key, place);
      return socket;
    };
    const search = (): Promise<Socket> =>
      connectIn(REAL_MACHINE).catch((error: unknown) =>
        connectIn(this.view).catch(() => Promise.reject(error as Error)),
      );
    return { ...address, open: () => this.places.get(key)?.connect(address) ?? search() };
  }

  private resolve(target: Target): Target {
    const { address } = target;
    const behind =
      'port' in address && ['127.0.0.1', 'localhost'].includes(address.host)
        ? this.nativeTargets.get(address.port)
        : undefined;
    return behind === undefined ? target : this.resolve(behind);
  }
}

/**
 * Merges consecutive frames that have the same origin. Frames with different origins stay apart, because a driver may
 * batch the writes of two requests.
 */
function joinWrites(frames: readonly Frame[]): readonly Frame[] {
  const joined: Frame[] = [];
  for (const frame of frames) {
    const last = joined.at(-1);
    if (last !== undefined && last.body.length > 0 && isDeepStrictEqual(last.header, frame.header))
      joined[joined.length - 1] = { header: frame.header, body: Buffer.concat([last.body, frame.body]) };
    else joined.push(frame);
  }
  return joined;
}
