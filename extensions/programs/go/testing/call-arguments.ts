import { ADDRESSES } from './mock-runtime.ts';

/** The constants of linux/arm64 that transcripts use. Most have lost their prefix. */
const CONSTANTS = `
  CWD=-100 RDONLY=0 WRONLY=1 RDWR=2 CREAT=0x40 EXCL=0x80 TRUNC=0x200 APPEND=0x400 NONBLOCK=0x800 DSYNC=0x1000
  DIRECTORY=0x4000 NOFOLLOW=0x8000 PATH=0x200000 AT_NOFOLLOW=0x100 REMOVEDIR=0x200 NOREPLACE=1 SET=0 CUR=1 END=2
  UTIME_NOW=0x3fffffff UTIME_OMIT=0x3ffffffe KEEP_SIZE=1 DUPFD=0 GETFD=1 SETFD=2 GETFL=3 SETFL=4 DUPFD_CLOEXEC=1030
  SETPIPE_SZ=1031 GETLK=5 SETLK=6 SETLKW=7 OFD_GETLK=36 OFD_SETLK=37 OFD_SETLKW=38 RDLCK=0 WRLCK=1 UNLCK=2
  FROM_CUR=0x10000 FROM_END=0x20000 SH=1 EX=2 NB=4 UN=8 READ=1 WRITE=2 SHARED=1 PRIVATE=2 FIXED=0x10 ANONYMOUS=0x20
  MAYMOVE=1 ASYNC=1 SYNC=4 DONTNEED=4 UNIX=1 INET=2 INET6=10 STREAM=1 DGRAM=2 SHUT_RD=0 SHUT_WR=1 SHUT_RDWR=2 PEEK=2
  DONTWAIT=0x40 IP=0 SOCKET=1 TCP=6 UDP=17 IPV6=41 TYPE=3 ERROR=4 SNDBUF=7 RCVBUF=8 KEEPALIVE=9 LINGER=13 REUSEPORT=15
  ACCEPTCONN=30 PROTOCOL=38 DOMAIN=39 NODELAY=1 KEEPIDLE=4 KEEPINTVL=5 KEEPCNT=6 USER_TIMEOUT=18 V6ONLY=26 TOS=1
  PKTINFO=8 RECVTOS=13 RECVPKTINFO=49 RECVTCLASS=66 NOFILE=7 SIGKILL=9 SIGUSR1=10 SIGTERM=15 SIGSTOP=19
  DEFAULT=0 HANDLED=1 IGNORED=2`;

/** The free bytes after each argument, so that a transcript can leave out the last fields of a struct. */
const PADDING = 160;

/** Formats something that a call has written, given the call's result. */
export type Output = (result: number) => string;

/** Puts the arguments of a transcript's calls into memory. `transcript.ts` describes the notation. */
export class CallArguments {
  /** The constants, and the results that the transcript has named. */
  readonly names = new Map(
    Array.from(CONSTANTS.matchAll(/(\w+)=(\S+)/g), ([, name, value]) => [name, Number(value)]),
  );
  private readonly memory: Buffer;
  private next = 16_384;

  constructor(memory: Buffer) {
    this.memory = memory;
  }

  /** Returns the values of a list of arguments, and adds its outputs to `outputs`. */
  parse(text: string, outputs: Output[]): number[] {
    const tokens = [...(text.match(/"[^"]*"|'[^']*'|[[\]{}]|[^\s[\]{}]+/g) ?? [])];
    const values: number[] = [];
    while (tokens.length > 0) values.push(...this.take(tokens, outputs));
    return values;
  }

  private take(tokens: string[], outputs: Output[]): number[] {
    const token = tokens.shift() ?? '';
    if (token === '[' || token === '{') return [this.struct(token === '[' ? 8 : 4, tokens, outputs)];
    if (token.startsWith('"')) return [this.store(Buffer.from(token.slice(1, -1)))];
    if (/^['@]/.test(token)) {
      const bytes = token.startsWith('@')
        ? addressOf(token.slice(1))
        : Buffer.from(token.slice(1, -1).replaceAll('\\n', '\n'));
      return [this.store(bytes), bytes.length];
    }
    const [kind = '', size] = token.split(':');
    // The content of bulk data does not matter, so all of it shares one area.
    if (kind === 'bulk') return [ADDRESSES.heap / 2, Number(size)];
    const format = FORMATS[kind];
    if (format === undefined) return [this.number(token)];
    const at = this.store(Buffer.alloc(Number(size ?? 0)));
    outputs.push((result) => format(this.memory.subarray(at, at + Number(size ?? 0) + PADDING), result));
    return size === undefined ? [at] : [at, Number(size)];
  }

  private struct(width: number, tokens: string[], outputs: Output[]): number {
    const start = this.store(Buffer.alloc(PADDING));
    const fields: number[] = [];
    for (let token = tokens[0] ?? ']'; !']}'.includes(token); token = tokens[0] ?? ']') {
      const at = start + width * fields.length;
      if (token.startsWith('?')) {
        outputs.push(() =>
          String(width === 8 ? this.memory.readBigInt64LE(at) : this.memory.readInt32LE(at)),
        );
        tokens[0] = token.slice(1) || '0';
      }
      fields.push(...this.take(tokens, outputs));
    }
    tokens.shift();
    const array = width === 8 ? BigInt64Array.from(fields, BigInt) : Int32Array.from(fields);
    this.memory.set(new Uint8Array(array.buffer), start);
    return start;
  }

  private number(token: string): number {
    const value = token.split(/[|+]/).reduce((sum, term) => sum + (this.names.get(term) ?? Number(term)), 0);
    if (Number.isNaN(value)) throw new Error(`${token} is not an argument`);
    return value;
  }

  private store(bytes: Buffer): number {
    const at = this.next;
    this.next += bytes.copy(this.memory, at) + PADDING;
    return at;
  }
}

/** Quotes bytes. Trailing zeros are left out, and each other run of them is shown as its length, such as `<3>`. */
export function quote(bytes: Buffer): string {
  const text = bytes.toString().replace(/\0+$/, '');
  return `'${text.replace(/\0+/g, ({ length }) => `<${length}>`)}'`;
}

const FORMATS: Readonly<Record<string, (bytes: Buffer, result: number) => string>> = {
  text: quote,
  ip: (bytes) => bytes.subarray(0, 4).join('.'),
  random: (bytes) => (new Set(bytes).size > 8 ? 'random' : 'not random'),
  stat: (bytes) =>
    `mode=${bytes.readInt32LE(16).toString(8)} links=${bytes.readInt32LE(20)} size=${bytes.readBigInt64LE(48)}`,
  entries(bytes, size) {
    const entries: string[] = [];
    for (let at = 0; at < size; at += bytes.readUInt16LE(at + 16) || size)
      entries.push(`${bytes.toString('utf8', at + 19, bytes.indexOf(0, at + 19))}:${bytes[at + 18]}`);
    return entries.join(' ');
  },
  address(bytes) {
    if (bytes[0] === 0) return 'none';
    if (bytes[0] === 1) return quote(bytes.subarray(2));
    const port = bytes.readUInt16BE(2) >= 32_768 ? 'ephemeral' : bytes.readUInt16BE(2);
    if (bytes[0] === 2) return `${bytes.subarray(4, 8).join('.')}:${port}`;
    return `::${bytes.toString('hex', 8, 24).replace(/^0+/, '')}:${port}`;
  },
};

/** Encodes `1.2.3.4:80`, `::HEX:80`, a path, or `@name` for an abstract socket. */
function addressOf(text: string): Buffer {
  const [, host, digits] = /^(.*):(\d+)$/.exec(text) ?? [];
  if (host === undefined)
    return Buffer.from(text.startsWith('@') ? `\x01\0\0${text.slice(1)}` : `\x01\0${text}\0rest`);
  const port = [Number(digits) >> 8, Number(digits) & 0xff];
  return host.startsWith('::')
    ? Buffer.concat([Buffer.from([10, 0, ...port]), Buffer.from(host.slice(2).padStart(40, '0'), 'hex')], 28)
    : Buffer.concat([Buffer.from([2, 0, ...port, ...host.split('.').map(Number)])], 16);
}
