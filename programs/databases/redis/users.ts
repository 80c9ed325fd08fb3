import { encodeCommand, parseValue } from './protocol.ts';
import type { Value } from './protocol.ts';
import type { RedisServer } from './server.ts';

/** Creates a server's ACL users on demand, when a client names one. Any password is accepted. */
export class Users {
  private readonly server: RedisServer;
  private readonly known = new Set(['default']);

  constructor(server: RedisServer) {
    this.server = server;
  }

  /** Creates the user that a command names, unless it names none or the user exists. */
  async ensureUser(args: readonly string[]): Promise<void> {
    const user = userIn(args);
    if (user === null || this.known.has(user)) return;
    this.known.add(user);
    // A client may have created this user itself, with restricted permissions.
    if ((await this.sendCommand('ACL', 'GETUSER', user)) !== null) return;
    await this.sendCommand('ACL', 'SETUSER', user, 'on', 'nopass', '~*', '&*', '+@all');
  }

  private async sendCommand(...args: readonly string[]): Promise<Value> {
    const connection = await this.server.connect();
    connection.send(encodeCommand(args));
    await this.server.run();
    connection.close();
    return parseValue(connection.take(), 0)?.value ?? null;
  }
}

/**
 * Returns the user name in `AUTH user password` or `HELLO 3 AUTH user password`, or null for any other
 * command.
 */
function userIn(args: readonly string[]): string | null {
  const [name = '', ...rest] = args;
  if (name.toUpperCase() === 'AUTH') return rest.length === 2 ? (rest[0] ?? null) : null;
  if (name.toUpperCase() !== 'HELLO') return null;
  const at = rest.findIndex((word) => word.toUpperCase() === 'AUTH');
  return at < 0 ? null : (rest[at + 1] ?? null);
}
