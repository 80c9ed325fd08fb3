import type { ConnectionEnd } from '../os/tcp/connection.ts';
import type { Bytes, ConnectionUser, Transport } from '../os/tcp/transport.ts';
import type { RunningProgram } from '../runtime/running-program.ts';
import { callLogOf } from './call-log.ts';
import { CallSequence } from './call.ts';
import type { ServerKind } from './call.ts';
import type { Operation } from './protocols/protocol.ts';
import { PROTOCOLS } from './protocols/protocol-table.ts';

type NetworkKind = Exclude<ServerKind, 'sqlite'>;

const declaredKinds = new WeakMap<RunningProgram, NetworkKind>();

/** The TCP connection of each accepted socket, for the TLS layer above it. */
const connections = new WeakMap<object, ConnectionEnd>();

/** Names the protocol of a server that has no `admin` to do so. */
export function declareProtocol(server: RunningProgram, kind: NetworkKind): void {
  declaredKinds.set(server, kind);
}

/**
 * Returns the transport that a server uses for an accepted socket, or for the TLS layer above that socket, which has no
 * `connection` of its own. If the client is a user's program, it records the calls. It changes no byte and no time.
 */
export function acceptedTransport(
  server: RunningProgram,
  transport: Transport,
  socket: object,
  connection = connections.get(socket),
): Transport {
  const { tap, host, self } = server.kernel;
  if (tap !== null) return tap.accepted(server, transport);
  if (connection === undefined || connection.peer === self) return transport;
  connections.set(socket, connection);
  const client = host.all.get(connection.peer)?.programs.get(connection.peer);
  const kind = server.admin?.kind ?? declaredKinds.get(server) ?? (isOfUser(server) ? 'http' : null);
  return kind === null || client === undefined || !isOfUser(client)
    ? transport
    : observed(server, transport, connection, kind);
}

/** Lockstep's own servers and clients load no modules. */
function isOfUser({ loader, goroutines }: RunningProgram): boolean {
  return loader !== null || goroutines !== null;
}

function observed(
  { kernel, name }: RunningProgram,
  transport: Transport,
  { id, peer }: ConnectionEnd,
  kind: NetworkKind,
): Transport {
  const protocol = new PROTOCOLS[kind](name);
  const log = callLogOf(kernel);
  const calls = new CallSequence({ client: peer, server: kernel.self, connection: id, kind });
  /** What the server has yet to reply to. Replies are matched by position. */
  const pending: { readonly operation: Operation | null; readonly event: number }[] = [];
  const observing = (user: ConnectionUser): ConnectionUser => ({
    received(data) {
      for (const { operation, hasReply } of protocol.split(data)) {
        if (hasReply) pending.push({ operation, event: kernel.event });
        if (hasReply && operation !== null)
          log.unanswered.set(id, { client: peer, connection: id, operation, receivedIn: kernel.event });
      }
      return user.received(data);
    },
    connected: () => user.connected(),
    ended: () => user.ended(),
    drained: () => user.drained(),
    failed: (code) => user.failed(code),
    hasRef: () => user.hasRef(),
  });
  return {
    write(data: Bytes) {
      for (const reply of protocol.replies(typeof data === 'string' ? Buffer.from(data, 'latin1') : data)) {
        const { operation = null, event = 0 } = pending.shift() ?? {};
        if (pending.length === 0) log.unanswered.delete(id);
        if (operation !== null) log.add(calls.next(operation, reply, event, kernel.event));
      }
      return transport.write(data);
    },
    get queued() {
      return transport.queued ?? 0;
    },
    use: (user) => transport.use(observing(user)),
    end: () => transport.end(),
    resume: () => transport.resume(),
    close: () => transport.close(),
    reset: () => transport.reset(),
    ...(transport.hold && { hold: transport.hold.bind(transport) }),
    ...(transport.keepAlive && { keepAlive: transport.keepAlive.bind(transport) }),
  };
}
