import { osConstants } from '../../../os/linux/constants.ts';
import { Server as Listener, connect } from '../../../node/net/net.ts';
import type { Socket } from '../../../node/net/socket.ts';
import type { RunningProgram } from '../../../runtime/running-program.ts';
import type { Timer } from '../../../runtime/timer-queue.ts';
import { RealTasks } from '../real-tasks.ts';
import { clockOf, nextRoundInput } from './server-process.ts';
import type { ServerProcess } from './server-process.ts';
import type { Connection, Endpoint } from './server-rounds.ts';

/** The range of the server's response delay, in microseconds of virtual time. */
const SERVICE_MICROS = [20, 300] as const;

/** Observes the bytes of one client's connection. */
export interface ConnectionTap {
  fromClient(data: Buffer): void;
  fromServer(data: Buffer): void;
}

/** The hooks and settings with which a kind of server extends the plain forwarding of bytes. */
export interface ServerProtocol {
  /** Maps additional ports of the node to the server ports that they forward to. */
  readonly aliases?: ReadonlyMap<number, number>;
  /** The minimum interval at which the server is woken only to fire timers, in microseconds. */
  readonly tick?: number;
  tap?(): ConnectionTap;
  /**
   * Called each time the server has processed its input and become idle. It can query the server on
   * connections of its own.
   */
  afterRound?(): Promise<void>;
}

interface Link {
  readonly socket: Socket;
  readonly tap: ConnectionTap | undefined;
  /** Whether `forward` has seen the connection's `isClosed`, and has scheduled the end of `socket`. */
  hasEnded: boolean;
  /** The options of the server's socket that have been applied to `socket`. */
  options?: Connection['options'];
}

/** Connects the sockets of a real server to the simulated network, for one start of its node. */
export class NetworkBridge {
  private readonly tasks: RealTasks;
  private readonly server: ServerProcess;
  private readonly program: RunningProgram;
  private readonly protocol: ServerProtocol;
  /** The connections on the simulated network, until they are released. A protocol's own are not included. */
  private readonly links = new Map<Connection, Link>();
  private readonly ports = new Set<number>();
  private alarm: Timer | null = null;
  /** The virtual time at which the latest output is sent. It only grows, so output stays in order. */
  private leavesAt = 0;

  constructor(server: ServerProcess, program: RunningProgram, protocol: ServerProtocol) {
    this.server = server;
    this.program = program;
    this.protocol = protocol;
    this.tasks = new RealTasks(program);
    this.enqueue(() => server.rounds.run());
  }

  /**
   * Enqueues work on the server. Virtual time stops until the server has processed all its consequences.
   * Tasks run in order, so a socket's data follow its connect. Output is forwarded again after `afterRound`,
   * whose queries also let the server run.
   */
  enqueue(work: () => Promise<void>): void {
    const { server, program } = this;
    this.tasks.add(async () => {
      server.set(nextRoundInput(program));
      try {
        await work();
        this.forward();
        await this.protocol.afterRound?.();
      } catch (error) {
        throw server.explainError(error);
      }
      this.forward();
      this.setAlarm();
    });
  }

  private forward(): void {
    const { ports, requested } = this.server.rounds;
    for (const port of ports) if (!this.ports.has(port)) this.listen(port);
    for (const { connection, to } of requested.splice(0)) this.open(connection, to);
    const writes: (() => void)[] = [];
    for (const [connection, link] of this.links) {
      const { isClosed, isReleased, options } = connection;
      if (link.options !== options && !link.socket.connecting) {
        link.options = options;
        link.socket._keepAlive(options.isOn === 0 ? null : options);
      }
      if (connection.output.length === 0 && !isReleased && isClosed === link.hasEnded) continue;
      const { socket, tap } = link;
      const data = connection.take();
      link.hasEnded = isClosed;
      if (isReleased) this.links.delete(connection);
      if (data.length > 0) tap?.fromServer(data);
      writes.push(() => {
        if (data.length > 0 && socket.writable) socket.write(data);
        if (isReleased && socket.connecting) socket.destroy();
        else if (isReleased) socket.destroySoon();
        else if (isClosed) socket.end();
      });
    }
    if (writes.length === 0) return;
    const { kernel } = this.program;
    this.leavesAt = Math.max(kernel.now + kernel.random.int(...SERVICE_MICROS), this.leavesAt + 1);
    kernel.after(this.leavesAt - kernel.now, () => {
      for (const write of writes) write();
    });
  }

  private listen(port: number): void {
    this.ports.add(port);
    const aliases = [...(this.protocol.aliases ?? [])].filter(([, target]) => target === port);
    for (const each of [port, ...aliases.map(([alias]) => alias)])
      new Listener({ allowHalfOpen: true }, (socket: Socket) => this.accept(socket, port)).listen(each);
    this.program.hasLoaded = true;
  }

  private accept(socket: Socket, port: number): void {
    const from = /\d+(\.\d+){3}$/.exec(socket.remoteAddress ?? '')?.[0];
    const tap = this.protocol.tap?.();
    let connection: Connection | null = null;
    this.enqueue(async () => {
      connection = await this.server.rounds.connect(port, from);
      this.links.set(connection, { socket, tap, hasEnded: false });
    });
    this.forwardInput(socket, () => connection, tap);
  }

  private open(connection: Connection, to: Endpoint): void {
    const socket = connect({ ...to, allowHalfOpen: true });
    const report = (errno: number): void =>
      this.enqueue(() => this.server.rounds.completeConnect(connection, errno));
    const fail = ({ code = '' }: NodeJS.ErrnoException): void =>
      report((osConstants.errno as Record<string, number>)[code] ?? osConstants.errno.EHOSTUNREACH);
    socket.once('error', fail).once('connect', () => {
      socket.off('error', fail);
      report(0);
    });
    this.links.set(connection, { socket, tap: undefined, hasEnded: false });
    this.forwardInput(socket, () => connection);
  }

  /** Forwards a socket's data, end and close events to the server. */
  private forwardInput(socket: Socket, connectionOf: () => Connection | null, tap?: ConnectionTap): void {
    const { rounds } = this.server;
    const pass = (work: (connection: Connection) => Promise<void>): void =>
      this.enqueue(async () => {
        const connection = connectionOf();
        if (connection !== null) await work(connection);
      });
    socket.setNoDelay(true);
    socket.on('error', () => {});
    socket.on('data', (data: Buffer) =>
      pass((connection) => {
        tap?.fromClient(data);
        return rounds.send(connection, data);
      }),
    );
    socket.on('end', () => pass((connection) => rounds.endInput(connection)));
    socket.on('close', () => pass((connection) => rounds.disconnect(connection)));
  }

  private setAlarm(): void {
    const { program, server } = this;
    if (this.alarm !== null) this.alarm.callback = null;
    if (server.rounds.due === null) return;
    const delay = Math.max(server.rounds.due - clockOf(program), this.protocol.tick ?? 1);
    this.alarm = program.kernel.after(delay, () => this.enqueue(() => server.rounds.run()));
  }
}
