import { START_OF_RUN } from '../../../sim/format/text/run-times.ts';
import type { Socket } from '../../node/net/socket.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import { acceptPlainOrTls } from '../../node/tls/provided-server.ts';
import { RealTasks } from '../shared/real-tasks.ts';
import type { AppendOnlyFile } from './append-only-file.ts';
import { commandAction } from './command-action.ts';
import type { Commands } from './commands.ts';
import { Conversation } from './conversation.ts';
import type { Connection } from './event-loop.ts';
import { maskReplies } from './masked.ts';
import type { Observer } from './observer.ts';
import { ErrorReply, ValueReader, encodeCommand, textIn } from './protocol.ts';
import { refuseCommand } from './refused.ts';
import type { RedisServer } from './server.ts';
import { writeSnapshot } from './snapshot.ts';
import { Users } from './users.ts';
import { SECOND } from '../../../sim/index.ts';
import { ClientSessions } from '../shared/client-sessions.ts';
import type { ClientSession } from '../shared/client-sessions.ts';

/** How long the server takes for what arrives at once, in microseconds of the run. */
const SERVICE_MICROS = [20, 300] as const;

/** Within this time, the server has written what it could not while the disk was full. */
const RETRY_MICROS = 2_000_000;

/** So much the server reads at once. */
const READ_BYTES = 16_384;

/** A client of the simulated machine, and its connection to the real server. */
interface Client {
  /** Where it is answered. */
  socket: Socket;
  readonly connection: Connection;
  readonly conversation: Conversation;
  readonly session: ClientSession;
  /** When the last answer leaves. */
  answersAt: number;
}

/** What a machine consists of. */
interface MachineOptions {
  readonly server: RedisServer;
  readonly program: RunningProgram;
  readonly commands: Commands;
  /** Null: the server has no append-only file. */
  readonly log: AppendOnlyFile | null;
  readonly observer: Observer;
  /** What it has loaded; null: nothing. */
  readonly snapshot: Buffer | null;
}

/** Carries what clients say to the real server, and back. Virtual time stands still until the server has nothing left to do. */
export class RedisMachine {
  readonly log: AppendOnlyFile | null;
  readonly observer: Observer;
  /** The last one that it has written or loaded. */
  snapshot: Buffer | null;
  private readonly server: RedisServer;
  private readonly program: RunningProgram;
  private readonly commands: Commands;
  private readonly users: Users;
  private readonly tasks: RealTasks;
  private readonly clients = new Set<Client>();
  private adminConnection: Connection | null = null;
  private readonly sessions: ClientSessions;
  /** Its `tcp-keepalive` for new connections, in seconds; 0: off. */
  private keepAliveSeconds = 300;
  private alarm: Timer | null = null;
  /** When its disk was last seen full. */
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
    program.admin = { kind: 'redis', evaluate: (...call) => this.tasks.result(() => this.evaluate(...call)) };
    this.sessions = new ClientSessions(program);
    program.process.on('SIGTERM', () => this.shutDown());
    this.setAlarm();
  }

  accept(socket: Socket): void {
    let client: Client | null = null;
    const session = this.sessions.open(socket);
    const idle = this.keepAliveSeconds;
    // As Redis sets them: a dead client is dropped after twice that time.
    if (idle > 0)
      socket._keepAlive({
        idle: idle * SECOND,
        interval: Math.max(1, Math.floor(idle / 3)) * SECOND,
        count: 3,
        userTimeout: 0,
      });
    this.enqueue(async () => {
      const connection = await this.server.connect();
      client = { socket, session, connection, conversation: new Conversation(), answersAt: 0 };
      this.clients.add(client);
    });
    acceptPlainOrTls(socket, (end) => {
      if (client !== null) client.socket = end;
      end.on('data', (data: Buffer) => {
        this.enqueue(async () => {
          if (client === null || (session.statement === '' && !this.sessions.onLogin(session))) return;
          for (const command of client.conversation.fromClient(data)) {
            refuseCommand(this.program.name, command);
            if (!this.sessions.onStatement(session, statementOf(command))) return;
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

  /** The power is gone, or the server was killed. */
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

  /** The server keeps its data before it ends. */
  private shutDown(): void {
    this.tasks.add(async () => {
      const { program, log } = this;
      this.syncMachineFile();
      if (log === null) {
        // It goes on if it cannot.
        if (program.files.disk.isFull) return;
        this.snapshot = await this.server.snapshot();
        writeSnapshot(program, this.snapshot);
      }
      program.termination.exit(program.process, 0);
    });
  }

  /** Virtual time stands still until the server has done all that follows from this. */
  private enqueue(work: () => void | Promise<void>, bytes = 0): void {
    this.tasks.add(async () => {
      const { program, server } = this;
      this.syncMachineFile();
      try {
        await work();
        // The server would be asked what it has before it has read all.
        if (bytes >= READ_BYTES) await server.run();
        await this.observer.sendQueries();
        await server.run();
      } catch (error) {
        if (!server.hasEnded) throw error;
        program.termination.exit(program.process, 1);
        return;
      }
      this.observer.receive();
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

  /** What the server has said leaves the machine, after the time that the seed gives it. */
  private reply(client: Client): void {
    const { socket, connection, conversation } = client;
    const { kernel, files } = this.program;
    const isOver = connection.isClosed;
    const bytes = maskReplies(connection.take(), this.server.folder);
    if (bytes.length === 0 && !isOver) return;
    for (const done of conversation.fromServer(bytes)) {
      files.disk.trace(() => commandAction(done, this.commands));
      if (done.answer instanceof ErrorReply)
        this.sessions.onError(client.session, done.answer.message, statementOf(done.command));
      if (done.answer === 'OK') this.keepAliveSeconds = keepAliveSetBy(done.command) ?? this.keepAliveSeconds;
    }
    if (isOver) this.clients.delete(client);
    // Answers on a connection stay in order.
    client.answersAt = Math.max(kernel.now + kernel.random.int(...SERVICE_MICROS), client.answersAt + 1);
    this.sessions.onResponse(client.session, conversation.isInTransaction, client.answersAt);
    kernel.after(client.answersAt - kernel.now, () => {
      if (socket.destroyed) return;
      if (bytes.length > 0) socket.write(bytes);
      if (isOver) socket.end();
    });
  }

  /** Whether the server may have something to write that it could not: it tries again each second. */
  private get isRetryingWrite(): boolean {
    const { kernel, files } = this.program;
    if (this.log !== null && files.disk.isFull) this.fullAt = kernel.now;
    return kernel.now - this.fullAt < RETRY_MICROS;
  }

  /** Keys expire and clients stop waiting as time passes: the server looks for them several times a second. */
  private setAlarm(): void {
    if (this.alarm !== null || !(this.observer.goesOn || this.isRetryingWrite)) return;
    this.alarm = this.program.kernel.after(this.server.wait * 1000, () => {
      this.alarm = null;
      this.enqueue(() => {});
    });
  }
}

/** The value of `CONFIG SET tcp-keepalive`; null for any other command. */
function keepAliveSetBy(command: readonly string[]): number | null {
  if (command[0]?.toLowerCase() !== 'config') return null;
  const at = command.findIndex((word) => word.toLowerCase() === 'tcp-keepalive');
  return at < 0 ? null : Number(command[at + 1]);
}

/** A command as reports name it: with its first argument, which is mostly the key. */
function statementOf(command: readonly string[]): string {
  return command.slice(0, 2).join(' ');
}
