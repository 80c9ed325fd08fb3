import { ProgramError } from '../../../../platform/programs/program-error.ts';
import type { CommandTable } from './commands.ts';
import type { Connection } from './event-loop.ts';
import { ErrorReply, ValueReader, textIn } from './protocol.ts';
import type { Value } from './protocol.ts';

type OwnConnection = Pick<Connection, 'isClosed' | 'send' | 'take'>;

/** A server that processes its pending input when `run` is called. */
export interface ObservedServer {
  connect(): Promise<OwnConnection>;
  run(): Promise<void>;
}

/**
 * The commands sent along with the state commands, to learn whether clients have timeouts, whether keys
 * expire, and what a crash would lose.
 */
const INFO_COMMANDS = ['INFO clients', 'INFO keyspace', 'INFO persistence'];
const HAS_TIMERS = /^clients_in_timeout_table:[1-9]|,expires=[1-9]/m;

/**
 * Reads a Redis server's state by sending read-only commands on the simulator's own connection. The server
 * executes them right after the clients' pending commands, without any virtual time passing.
 */
export class StateObserver {
  /** The replies to the state commands by name, or undefined before the first refresh. */
  observedState: unknown = undefined;
  /** Whether the server has pending timers: keys that expire, or clients with timeouts. */
  hasTimers = false;
  /** The number of changes since the server has loaded or saved a snapshot. */
  unsavedChanges = 0;
  private readonly server: ObservedServer;
  private readonly state: readonly (readonly [name: string, command: string])[];
  private readonly request: Buffer;
  private connection: OwnConnection | null = null;

  /**
   * Creates an observer for the `state` commands, which are keyed by name.
   *
   * @throws {ProgramError} if a command is not read-only
   */
  constructor(server: ObservedServer, state: Readonly<Record<string, string>>, known: CommandTable) {
    this.server = server;
    this.state = Object.entries(state);
    for (const [, command] of this.state) {
      if (known.isReadOnly(command.trim().split(/\s+/))) continue;
      throw new ProgramError(
        `Redis state command '${command}': only commands that read are allowed, such as GET, LRANGE or EVAL_RO`,
        null,
      );
    }
    // Send inline commands, so that the server itself parses the quotation marks.
    const lines = [
      ...INFO_COMMANDS,
      ...this.state.map(([, command]) => command.replace(/\s*\n\s*/g, ' ').trim()),
    ];
    this.request = Buffer.from(`${lines.join('\r\n')}\r\n`);
  }

  /** Queries the server and updates the observed state. */
  async refresh(): Promise<void> {
    await this.sendQueries();
    await this.server.run();
    this.receive();
  }

  /** Sends the state commands. The server executes them after the input that it already has. */
  async sendQueries(): Promise<void> {
    const isNew = this.connection === null || this.connection.isClosed;
    if (isNew) this.connection = await this.server.connect();
    // RESP3 replies distinguish lists from maps.
    this.connection?.send(isNew ? Buffer.concat([Buffer.from('HELLO 3\r\n'), this.request]) : this.request);
  }

  /**
   * Reads the replies to the state commands.
   *
   * @throws {ProgramError} if the server has rejected a command
   */
  receive(): void {
    const replies = new ValueReader()
      .take(this.connection?.take() ?? Buffer.alloc(0))
      .map(({ value }) => value);
    const state = replies.splice(replies.length - this.state.length);
    const info = replies.map(textIn).join('\n');
    this.hasTimers = HAS_TIMERS.test(info);
    this.unsavedChanges = Number(/^rdb_changes_since_last_save:(\d+)/m.exec(info)?.[1] ?? 0);
    this.observedState = Object.fromEntries(
      this.state.map(([name, command], at) => {
        const value = state[at] ?? null;
        if (!(value instanceof ErrorReply)) return [name, jsonOf(value)];
        throw new ProgramError(`Redis state command '${command}': ${value.message}`, null);
      }),
    );
  }
}

function jsonOf(value: Value): unknown {
  if (value instanceof Map) {
    const fields = [...(value as ReadonlyMap<Value, Value>)];
    return Object.fromEntries(fields.map(([name, each]) => [textIn(name), jsonOf(each)]));
  }
  return Array.isArray(value) ? (value as readonly Value[]).map(jsonOf) : value;
}
