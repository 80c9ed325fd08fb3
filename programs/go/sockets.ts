import type { AddressInfo } from 'node:net';
import { lookup } from '../node/dns/dns.ts';
import { Socket as DatagramSocket } from '../node/net/dgram.ts';
import { Server, connect } from '../node/net/net.ts';
import type { Socket } from '../node/net/socket.ts';

/** The numbers of Go's `syscall.Errno` for js/wasm, by Node's error code. Go reads ENOENT as an unknown host. */
const ERRNO: Readonly<Record<string, number>> = {
  ENOTFOUND: 2,
  EACCES: 13,
  EINVAL: 22,
  EMFILE: 24,
  EPIPE: 32,
  EADDRINUSE: 98,
  EADDRNOTAVAIL: 99,
  ENETUNREACH: 101,
  ECONNRESET: 104,
  ETIMEDOUT: 110,
  ECONNREFUSED: 111,
  EHOSTUNREACH: 113,
};
const EIO = 5;
const EAGAIN = 11;
const EINVAL = 22;
const EPIPE = 32;
const EMSGSIZE = 90;

/** The bytes that a socket holds until Go reads them. Beyond that, TCP pauses and UDP drops. */
const RECEIVE_BUFFER = 212_992;
const MAX_DATAGRAM = 65_507;

type Endpoint = Pick<AddressInfo, 'address' | 'port'>;

const NOWHERE: Endpoint = { address: '0.0.0.0', port: 0 };

/** A socket or a name lookup, which Go knows by its number. */
class Handle {
  /** 0 once it is open, or a negated errno: EAGAIN while it opens, and any other after a failure. */
  status = -EAGAIN;
  local = NOWHERE;
  /** The peer, the sender of the last datagram that was read, or the result of a lookup. */
  remote = NOWHERE;
  /** What has arrived and is not yet read. Only a datagram has a sender. */
  readonly received: { bytes: Buffer; readonly sender?: Endpoint }[] = [];
  receivedBytes = 0;
  /** Whether the peer has finished sending. */
  hasEnded = false;
  /** The numbers of the connections that a listener has yet to hand to Go. */
  readonly backlog: number[] = [];
  stream: Socket | null = null;
  listener: Server | null = null;
  datagrams: DatagramSocket | null = null;
  readonly id: number;

  constructor(id: number) {
    this.id = id;
  }
}

/** What the sockets need of a running Go program. */
export interface SocketOwner {
  /** The address at which other nodes reach the program. */
  readonly address: string;
  /** A view of the program's memory, which is valid until Go runs again. */
  memory(pointer: number, size: number): Buffer;
  /** Resumes the goroutines that wait for a handle. */
  wake(id: number): void;
}

/**
 * The sockets of one Go program, on the simulated `node:net`, `node:dgram` and `node:dns`. Its counterpart is
 * `overlay/net/descriptor.go`, which describes the calling convention.
 */
export class GoSockets {
  private readonly handles = new Map<number, Handle>();
  private lastId = 0;
  private readonly owner: SocketOwner;

  constructor(owner: SocketOwner) {
    this.owner = owner;
  }

  /** The functions that the module imports. A string or a buffer arrives as a pointer and a size. */
  imports(): Readonly<Record<string, (...values: number[]) => number | void>> {
    const { owner } = this;
    const text = (pointer: number, size: number): string => owner.memory(pointer, size).toString();
    const endpoint = (pointer: number, size: number, port: number): Endpoint => ({
      address: text(pointer, size),
      port,
    });
    const format = ({ address, port }: Endpoint, pointer: number): number =>
      owner.memory(pointer, 64).write(`${address.includes(':') ? `[${address}]` : address}:${port}`);
    return {
      listen: (ip, size, port) => this.listen(endpoint(ip, size, port)),
      connect: (ip, size, port) => this.connect(endpoint(ip, size, port)),
      bind: (ip, size, port) => this.bind(endpoint(ip, size, port)),
      lookup: (name, size) => this.lookup(text(name, size)),
      status: (id) => this.get(id).status,
      accept: (id) => this.get(id).backlog.shift() ?? -EAGAIN,
      read: (id, buffer, size) => read(this.get(id), owner.memory(buffer, size)),
      write: (id, buffer, size) => write(this.get(id), owner.memory(buffer, size)),
      send: (id, buffer, size, ...[ip = 0, ipSize = 0, port = 0]) =>
        send(this.get(id), owner.memory(buffer, size), endpoint(ip, ipSize, port)),
      localAddress: (id, buffer) => format(this.get(id).local, buffer),
      remoteAddress: (id, buffer) => format(this.get(id).remote, buffer),
      keepAlive: (id, idle) => void this.handles.get(id)?.stream?.setKeepAlive(idle > 0, idle),
      shutdown: (id) => void this.get(id).stream?.end(),
      close: (id) => this.close(this.get(id)),
    };
  }

  private get(id: number): Handle {
    const handle = this.handles.get(id);
    if (handle === undefined) throw new Error(`the Go program uses socket ${id}, which is not open`);
    return handle;
  }

  private create(): Handle {
    this.lastId += 1;
    const handle = new Handle(this.lastId);
    this.handles.set(handle.id, handle);
    return handle;
  }

  private wake({ id }: Handle): void {
    if (this.handles.has(id)) this.owner.wake(id);
  }

  /** Records that a handle has opened or failed. */
  private settle(handle: Handle, error: NodeJS.ErrnoException | null = null): void {
    handle.status = error === null ? 0 : -(ERRNO[error.code ?? ''] ?? EIO);
    this.wake(handle);
  }

  private listen({ address: host, port }: Endpoint): number {
    const handle = this.create();
    const listener = new Server({ allowHalfOpen: true }, (stream: Socket) => {
      const accepted = this.create();
      this.attach(accepted, stream);
      setConnected(accepted, stream);
      handle.backlog.push(accepted.id);
      this.wake(handle);
    });
    handle.listener = listener;
    listener.on('error', (error) => this.settle(handle, error));
    listener.listen({ host, port }, () => {
      handle.local = listener.address() as AddressInfo;
      this.settle(handle);
    });
    return handle.id;
  }

  private connect({ address: host, port }: Endpoint): number {
    const handle = this.create();
    const stream: Socket = connect({ host, port, allowHalfOpen: true }, () => {
      setConnected(handle, stream);
      this.wake(handle);
    });
    this.attach(handle, stream);
    return handle.id;
  }

  private attach(handle: Handle, stream: Socket): void {
    handle.stream = stream.setNoDelay(true);
    stream.on('data', (bytes: Buffer) => {
      handle.received.push({ bytes });
      handle.receivedBytes += bytes.length;
      if (handle.receivedBytes >= RECEIVE_BUFFER) stream.pause();
      this.wake(handle);
    });
    stream.on('end', () => {
      handle.hasEnded = true;
      this.wake(handle);
    });
    stream.on('drain', () => this.wake(handle));
    stream.on('error', (error) => this.settle(handle, error));
  }

  private bind({ address, port }: Endpoint): number {
    const handle = this.create();
    const socket = new DatagramSocket('udp4');
    handle.datagrams = socket;
    socket.on('message', (bytes, sender) => {
      if (handle.receivedBytes >= RECEIVE_BUFFER) return;
      handle.received.push({ bytes, sender });
      handle.receivedBytes += bytes.length;
      this.wake(handle);
    });
    socket.on('error', (error) => this.settle(handle, error));
    socket.bind({ address, port }, () => {
      handle.local = socket.address();
      this.settle(handle);
    });
    return handle.id;
  }

  private lookup(name: string): number {
    const handle = this.create();
    lookup(name, 4, (error: Error | null, found = NOWHERE.address) => {
      // Members of a cluster resolve their own name to advertise it, so it must not yield the loopback address.
      const isOwnName = found === '127.0.0.1' && name !== 'localhost';
      handle.remote = { address: isOwnName ? this.owner.address : found, port: 0 };
      this.settle(handle, error);
    });
    return handle.id;
  }

  private close({ id, stream, listener, datagrams, backlog }: Handle): void {
    this.handles.delete(id);
    for (const waiting of backlog) this.close(this.get(waiting));
    listener?.close();
    datagrams?.close();
    // The kernel still delivers what a program has written before it closes a connection.
    if (stream !== null && stream.writableLength > 0) stream.destroySoon();
    else stream?.destroy();
  }
}

function setConnected(handle: Handle, stream: Socket): void {
  handle.status = 0;
  handle.local = { address: stream.localAddress ?? NOWHERE.address, port: stream.localPort ?? 0 };
  handle.remote = { address: stream.remoteAddress ?? NOWHERE.address, port: stream.remotePort ?? 0 };
}

/** Moves the oldest bytes into `target`. The rest of a datagram that does not fit is lost. */
function read(handle: Handle, target: Buffer): number {
  const [first] = handle.received;
  if (first === undefined) {
    if (handle.hasEnded) return 0;
    handle.stream?.resume();
    return handle.status < 0 ? handle.status : -EAGAIN;
  }
  const count = first.bytes.copy(target);
  const consumed = first.sender === undefined ? count : first.bytes.length;
  handle.remote = first.sender ?? handle.remote;
  handle.receivedBytes -= consumed;
  if (consumed === first.bytes.length) handle.received.shift();
  else first.bytes = first.bytes.subarray(consumed);
  return count;
}

function write({ status, stream }: Handle, bytes: Buffer): number {
  if (status < 0) return status;
  if (stream?.writable !== true) return -EPIPE;
  if (stream.writableNeedDrain) return -EAGAIN;
  stream.write(Buffer.from(bytes));
  return bytes.length;
}

function send({ datagrams }: Handle, bytes: Buffer, { address, port }: Endpoint): number {
  if (bytes.length > MAX_DATAGRAM) return -EMSGSIZE;
  if (port === 0) return -EINVAL;
  // A datagram that cannot be delivered is lost without an error.
  datagrams?.send(Buffer.from(bytes), port, address, () => {});
  return bytes.length;
}
