import { START_OF_RUN } from '../../../../sim/format/text/run-times.ts';
import type { Socket } from '../../node/net/socket.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import { acceptPlainOrTls } from '../../node/tls/provided-server.ts';
import { RealTasks } from '../shared/real-tasks.ts';
import type { AppendOnlyFile } from './append-only-file.ts';
import { commandAction } from './command-action.ts';
import type { CommandTable } from './commands.ts';
import { Conversation } from './conversation.ts';
import type { Connection } from './event-loop.ts';
import { maskReplies } from './mask-replies.ts';
import type { StateObserver } from './state-observer.ts';
import { ErrorReply, ValueReader, encodeCommand, textIn } from './protocol.ts';
import { assertCommandSupported } from './unsupported-commands.ts';
import type { RedisServer } from './server.ts';
import { writeSnapshot } from './snapshot.ts';
import { Users } from './users.ts';
import { SECOND } from '../../../../sim/index.ts';
import { ClientSessions } from '../shared/client-sessions.ts';
import type { ClientSession } from '../shared/client-sessions.ts';
import { KeyExpiries } from './key-expiries.ts';

/** The range of the server's reply delay, in microseconds of virtual time. */
const SERVICE_MICROS = [20, 300] as const;

/** The time within which the server retries a write that failed on a full disk, in microseconds. */
const RETRY_MICROS = 2_000_000;

/** The maximum number of bytes that the server reads at once. */
const READ_BYTES = 16_384;

/** A client of the simulated machine, and its connection to the real server. */
interface Client {
  /** The simulated socket to which replies are written. */
  socket: Socket;
  readonly connection: Connection;
  readonly conversation: Conversation;
  readonly session: ClientSession;
  /** The virtual time at which the latest reply is sent, in microseconds. */
  respondsAt: number;
}

/** The components of a {@link RedisMachine}. */
interface MachineOptions {
  readonly server: RedisServer;
  readonly program: RunningProgram;
  readonly commands: CommandTable;
  /** The append-only file, or null if the server has none. */
  readonly log: AppendOnlyFile | null;
  readonly observer: StateObserver;
  /** The RDB snapshot that the server has loaded, or null. */
  readonly snapshot: Buffer | null;
}

/**
 * Relays bytes between simulated clients and the real Redis server. Virtual time stops until the server is
 * idle.
 *
 * There is one for each start of the node. The next start calls `end`, and reads `log` and `snapshot`.
 */
export class RedisMachine {
  readonly log: AppendOnlyFile | null;
  readonly observer: StateObserver;
  /** The last RDB snapshot that the server has written or loaded, or null. */
  snapshot: Buffer | null;
  /** Whether the server has saved all its data before it exited. */
  hasSaved = false;
  private readonly server: RedisServer;
  private readonly program: RunningProgram;
  private readonly commands: CommandTable;
  private readonly users: Users;
  private readonly tasks: RealTasks;
  private readonly clients = new Set<Client>();
  private readonly keys = new KeyExpiries();
  private adminConnection: Connection | null = null;
  private readonly sessions: ClientSessions;
  /** The `tcp-keepalive` setting for new connections, in seconds. 0 disables it. */
  private keepAliveSeconds = 300;
  /** The pending wake-up, or null. Once it is set, it is neither moved nor canceled. */
  private alarm: Timer | null = null;
  /** The last time at which the disk was seen to be full. Reading `isRetryingWrite` updates it. */
  private fullAt = -Infinity;

  constructor({ server, program, commands, log, observer, snapshot }: MachineOptions) {
    this.server = server;
    this.program = program;
    this.commands = commands;
    this.log = log;
    this.observer = observer;
    this.snapshot = snapshot;
    this.users = new Users(server);
    this.tasks = new RealTasks(program);
    program.admin = {
      kind: 'redis',
      evaluate: (...call) => this.tasks.result(() => this.evaluate(...call)),
      refresh: () => this.enqueue(() => {}),
    };
    this.sessions = new ClientSessions(program);
    program.expiries = () => (observer.hasTimers ? this.keys.list(program.kernel.now) : []);
    program.process.on('SIGTERM', () => this.shutDown());
    this.setAlarm();
  }

  accept(socket: Socket): void {
    let client: Client | null = null;
    const session = this.sessions.open(socket);
    const idle = this.keepAliveSeconds;
    // These are the values that Redis sets: a dead client is dropped after twice the idle time.
    if (idle > 0)
      socket._keepAlive({
        idle: idle * SECOND,
        interval: Math.max(1, Math.floor(idle / 3)) * SECOND,
        count: 3,
        userTimeout: 0,
      });
    this.enqueue(async () => {
      const connection = await this.server.connect();
      client = { socket, session, connection, conversation: new Conversation(), respondsAt: 0 };
      this.clients.add(client);
    });
    acceptPlainOrTls(socket, (end) => {
      if (client !== null) client.socket = end;
      end.on('data', (data: Buffer) => {
        this.enqueue(async () => {
          if (client === null || (session.statement === '' && !this.sessions.onLogin(session))) return;
          for (const command of client.conversation.fromClient(data)) {
            assertCommandSupported(this.program.name, command);
            const writes = (): boolean => this.commands.keysIn(command).changes.length > 0;
            if (!this.sessions.onStatement(session, statementOf(command), writes)) return;
            await this.users.ensureUser(command);
          }
          client.connection.send(data);
        }, data.length);
      });
    });
    socket.on('close', () => {
      this.enqueue(() => {
        if (client === null) return;
        client.connection.close();
        this.clients.delete(client);
      });
    });
  }

  /** Stops the real server after a power loss or a kill. */
  end(): void {
    this.server.end();
    this.log?.close();
  }

  private async evaluate(script: string, argument: string): Promise<string> {
    this.syncMachineFile();
    if (this.adminConnection?.isClosed !== false) this.adminConnection = await this.server.connect();
    this.adminConnection.send(encodeCommand(['EVAL', script, '0', argument]));
    await this.server.run();
    const value = new ValueReader().take(this.adminConnection.take())[0]?.value;
    // The script may have unblocked clients.
    for (const client of this.clients) this.reply(client);
    if (value instanceof ErrorReply) throw new Error(value.message);
    return textIn(value);
  }

  /** Handles SIGTERM: saves a snapshot unless there is an append-only file, and exits. */
  private shutDown(): void {
    this.tasks.add(async () => {
      const { program, log } = this;
      this.syncMachineFile();
      if (log === null) {
        // Redis keeps running if it cannot save.
        if (program.files.disk.isFull) return;
        this.snapshot = await this.server.snapshot();
        writeSnapshot(program, this.snapshot);
        this.hasSaved = true;
      }
      program.termination.exit(program.process, 0);
    });
  }

  /**
   * Enqueues work on the server. Virtual time stops until the server has processed all its consequences.
   * `bytes` is the size of the input that `work` sends. `setAlarm` comes last, because it needs the server's
   * next timer, and the `hasTimers` that `observer.receive` updates.
   */
  private enqueue(work: () => void | Promise<void>, bytes = 0): void {
    this.tasks.add(async () => {
      const { program, server } = this;
      this.syncMachineFile();
      try {
        await work();
        // Otherwise the state queries would run before the server has read all of this input.
        if (bytes >= READ_BYTES) await server.run();
        await this.observer.sendQueries();
        await server.run();
      } catch (error) {
        if (!server.hasEnded) throw error;
        program.termination.exit(program.process, 1);
        return;
      }
      this.observer.receive();
      await this.keys.refreshIfWanted(program.kernel.now, (script) => this.evaluate(script, ''));
      this.log?.copyAppended();
      for (const client of this.clients) this.reply(client);
      this.setAlarm();
    });
  }

  private syncMachineFile(): void {
    const { kernel, files } = this.program;
    const now = Math.round(START_OF_RUN * 1000 + kernel.now);
    this.server.machine.set(now, kernel.random.int(0, 2 ** 48), files.disk.isFull);
  }

  /** Forwards the server's output to a client after a seeded random delay. */
  private reply(client: Client): void {
    const { socket, connection, conversation } = client;
    const { kernel, files } = this.program;
    const isOver = connection.isClosed;
    const bytes = maskReplies(connection.take(), this.server.folder);
    if (bytes.length === 0 && !isOver) return;
    for (const done of conversation.fromServer(bytes)) {
      files.disk.trace(() => commandAction(done, this.commands));
      if (done.reply instanceof ErrorReply)
        this.sessions.onError(client.session, done.reply.message, statementOf(done.command));
      if (done.reply === 'OK') this.keepAliveSeconds = keepAliveSetBy(done.command) ?? this.keepAliveSeconds;
    }
    if (isOver) this.clients.delete(client);
    // Replies on a connection stay in order.
    client.respondsAt = Math.max(kernel.now + kernel.random.int(...SERVICE_MICROS), client.respondsAt + 1);
    this.sessions.onResponse(client.session, conversation.isInTransaction, client.respondsAt);
    kernel.after(client.respondsAt - kernel.now, () => {
      if (socket.destroyed) return;
      if (bytes.length > 0) socket.write(bytes);
      if (isOver) socket.end();
    });
  }

  /** Whether the server may still be retrying, once a second, a write that failed on a full disk. */
  private get isRetryingWrite(): boolean {
    const { kernel, files } = this.program;
    if (this.log !== null && files.disk.isFull) this.fullAt = kernel.now;
    return kernel.now - this.fullAt < RETRY_MICROS;
  }

  /**
   * Schedules the server to run again when its next timer is due in virtual time, so that it expires keys and
   * times out blocked clients.
   */
  private setAlarm(): void {
    if (this.alarm !== null || !(this.observer.hasTimers || this.isRetryingWrite)) return;
    this.alarm = this.program.kernel.after(this.server.wait * 1000, () => {
      this.alarm = null;
      this.enqueue(() => {});
    });
  }
}

/** Returns the value that a `CONFIG SET tcp-keepalive` command sets, or null for any other command. */
function keepAliveSetBy(command: readonly string[]): number | null {
  if (command[0]?.toLowerCase() !== 'config') return null;
  const at = command.findIndex((word) => word.toLowerCase() === 'tcp-keepalive');
  return at < 0 ? null : Number(command[at + 1]);
}

/** Returns a command's label for reports: its name and first argument, which is usually the key. */
function statementOf(command: readonly string[]): string {
  return command.slice(0, 2).join(' ');
}
