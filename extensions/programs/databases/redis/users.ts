import { credentialsIn } from './login.ts';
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
    const user = credentialsIn(args)?.values.at(-2);
    if (user === undefined || this.known.has(user)) return;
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
