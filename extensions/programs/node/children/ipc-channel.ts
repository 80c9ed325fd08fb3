import type { RunningProgram } from '../../runtime/running-program.ts';
import { withCode, invalidType } from '../internal/argument-errors.ts';
import type { MessagePort } from './message-ports.ts';

/** Converts a message to what the other end of the channel receives. */
export type Serialise = (message: unknown) => unknown;

const serialiseAsJson: Serialise = (message) => JSON.parse(JSON.stringify(message)) as unknown;
/**
 * The serializer for `serialization: 'advanced'`. It returns the message unchanged, because the message port
 * clones it.
 */
const passThrough: Serialise = (message) => message;

/** Returns the serializer for the `serialization` option of a child process. */
export function serialiserFor(serialization: string | undefined): Serialise {
  return serialization === 'advanced' ? passThrough : serialiseAsJson;
}

const MESSAGE_TYPES = ['string', 'object', 'function', 'number', 'boolean'];

/** One end of the IPC channel between parent and child. */
interface IpcEndpoint {
  readonly connected: boolean;
  emit(name: string, error: Error): unknown;
}

/** Implements `send` for either end of an IPC channel. `given` holds the program's arguments. */
export function sendFrom(
  end: IpcEndpoint,
  port: MessagePort | null,
  serialise: Serialise,
  given: readonly unknown[],
): boolean {
  const [message] = given;
  const done = given.find((value, at) => at > 0 && typeof value === 'function') as
    | ((error: Error | null) => void)
    | undefined;
  if (!end.connected) {
    const error = withCode(new Error('Channel closed'), 'ERR_IPC_CHANNEL_CLOSED');
    process.nextTick(() => (done === undefined ? end.emit('error', error) : done(error)));
    return false;
  }
  if (message === undefined)
    throw withCode(new TypeError('The "message" argument must be specified'), 'ERR_MISSING_ARGS');
  if (!MESSAGE_TYPES.includes(typeof message))
    throw invalidType('message', 'one of type string, object, number, or boolean', message);
  port?.postMessage(serialise(message));
  if (done !== undefined) process.nextTick(done, null);
  return true;
}

/** The error of `disconnect` on a closed channel. */
export const alreadyDisconnectedError = (): Error =>
  withCode(new Error('IPC channel is already disconnected'), 'ERR_IPC_DISCONNECTED');

/** Adds the IPC channel to a child's `process`. */
export function attachIpcChannel(child: RunningProgram, port: MessagePort, serialise: Serialise): void {
  const { process: own } = child;
  const end: IpcEndpoint = {
    get connected() {
      return Reflect.get(own, 'connected') === true;
    },
    emit: (name, error) => own.emit(name, error),
  };
  port.moveTo(child);
  Object.assign(own, {
    connected: true,
    channel: { ref: () => port.ref(), unref: () => port.unref() },
    send: (...given: unknown[]) => sendFrom(end, port, serialise, given),
    disconnect() {
      if (end.connected) port.close();
      else own.emit('error', alreadyDisconnectedError());
    },
  });
  port.on('close', () => {
    Object.assign(own, { connected: false });
    own.emit('disconnect');
  });
  // Messages wait here for a listener: in the port's queue, they would hold back its `close` event.
  const pending: unknown[] = [];
  const deliver = (...messages: unknown[]): void => {
    pending.push(...messages);
    while (pending.length > 0 && own.listenerCount('message') > 0)
      own.emit('message', pending.shift(), undefined);
  };
  // The channel keeps the child alive once it has a listener.
  own.on('newListener', (name) => {
    if (name !== 'message' && name !== 'disconnect') return;
    if (port.listenerCount('message') === 0) port.on('message', deliver);
    if (name === 'disconnect') port.ref();
    else if (pending.length > 0) process.nextTick(deliver);
  });
}
