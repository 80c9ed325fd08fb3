/** DNS record types and their numbers. */
const TYPES = {
  A: 1,
  NS: 2,
  CNAME: 5,
  SOA: 6,
  PTR: 12,
  MX: 15,
  TXT: 16,
  AAAA: 28,
  SRV: 33,
  ANY: 255,
  CAA: 257,
};

/** The record type for the `syscall` name of a Node query. */
export const typeOf = (syscall: string): number | undefined =>
  Reflect.get(TYPES, syscall === 'getHostByAddr' ? 'PTR' : syscall.slice('query'.length).toUpperCase()) as
    | number
    | undefined;

/** Node's error codes by DNS response code (RCODE). */
const RCODE_ERRORS = [null, 'EFORMERR', 'ESERVFAIL', 'ENOTFOUND', 'ENOTIMP', 'EREFUSED'];

const HEADER_BYTES = 12;
const RECURSION_DESIRED = 0x100;
const CLASS_IN = 1;
/** The smallest length byte that marks a compression pointer instead of a label. */
const POINTER = 0xc0;

const encodeUint16s = (...values: readonly number[]): Buffer =>
  Buffer.from(values.flatMap((value) => [value >> 8, value & 0xff]));

/** Encodes a DNS query. */
export function encodeQuery(id: number, name: string, type: number): Buffer {
  const labels = [...name.split('.').filter((label) => label !== ''), ''].map((label) => Buffer.from(label));
  const text = labels.flatMap((label) => [Buffer.from([label.length]), label]);
  return Buffer.concat([
    encodeUint16s(id, RECURSION_DESIRED, 1, 0, 0, 0),
    ...text,
    encodeUint16s(type, CLASS_IN),
  ]);
}

/** Sequential reader of a DNS message. Reading a number past the end throws. */
class Reader {
  at: number;
  private readonly message: Buffer;

  constructor(message: Buffer, at: number) {
    this.message = message;
    this.at = at;
  }

  number(bytes: number): number {
    return this.message.readUIntBE((this.at += bytes) - bytes, bytes);
  }

  text(length = this.number(1)): string {
    return this.message.toString('utf8', this.at, (this.at += length));
  }

  /**
   * Reads a domain name. A compression pointer must point before the offset `before`, so that pointers cannot
   * form a loop.
   */
  name(before = this.at): string {
    const labels: string[] = [];
    for (let length = this.number(1); length > 0; length = this.number(1)) {
      if (length < POINTER) labels.push(this.text(length));
      else {
        const rest = ((length - POINTER) << 8) + this.number(1);
        if (rest >= before) throw new RangeError('the name has no end');
        return [...labels, new Reader(this.message, rest).name()].join('.');
      }
    }
    return labels.join('.');
  }
}

type RdataDecoder = (reader: Reader, end: number) => unknown;

/** Decoders of record data into Node's result format, by type. */
const RDATA_DECODERS: Readonly<Record<string, RdataDecoder>> = {
  A: (reader) => Array.from({ length: 4 }, () => reader.number(1)).join('.'),
  AAAA(reader) {
    const groups = Array.from({ length: 8 }, () => reader.number(2).toString(16));
    return new URL(`http://[${groups.join(':')}]`).hostname.slice(1, -1);
  },
  CAA: (reader, end) => ({ critical: reader.number(1), [reader.text()]: reader.text(end - reader.at) }),
  CNAME: (reader) => reader.name(),
  MX: (reader) => ({ priority: reader.number(2), exchange: reader.name() }),
  NS: (reader) => reader.name(),
  PTR: (reader) => reader.name(),
  SOA: (reader) => ({
    nsname: reader.name(),
    hostmaster: reader.name(),
    ...Object.fromEntries(
      ['serial', 'refresh', 'retry', 'expire', 'minttl'].map((key) => [key, reader.number(4)]),
    ),
  }),
  SRV: (reader) => ({
    priority: reader.number(2),
    weight: reader.number(2),
    port: reader.number(2),
    name: reader.name(),
  }),
  TXT(reader, end) {
    const parts: string[] = [];
    while (reader.at < end) parts.push(reader.text());
    return parts;
  },
};

interface ResourceRecord {
  readonly type: string;
  /** The record's time to live, in seconds. */
  readonly ttl: number;
  readonly content: unknown;
}

function decodeRecords(message: Buffer): readonly ResourceRecord[] {
  const reader = new Reader(message, HEADER_BYTES);
  for (let left = message.readUInt16BE(4); left > 0; left -= 1) {
    reader.name();
    reader.number(4);
  }
  return Array.from({ length: message.readUInt16BE(6) }).flatMap(() => {
    reader.name();
    const [number, , ttl = 0, length = 0] = [2, 2, 4, 2].map((bytes) => reader.number(bytes));
    const end = reader.at + length;
    const [type = ''] = Object.entries(TYPES).find(([, each]) => each === number) ?? [];
    const content = RDATA_DECODERS[type]?.(reader, end);
    reader.at = end;
    return content === undefined ? [] : [{ type, ttl, content }];
  });
}

/**
 * Converts a DNS record to the object that `dns.resolveAny` returns for it, which includes the record's
 * `type`.
 */
function withType({ type, ttl, content }: ResourceRecord): object {
  if (type === 'A' || type === 'AAAA') return { address: content, ttl, type };
  if (type === 'TXT') return { entries: content, type };
  return { ...(typeof content === 'string' ? { value: content } : (content as object)), type };
}

/** The result of a DNS query: the records with their TTLs in seconds, or an error code. */
export type QueryResult = readonly [found: unknown, ages?: readonly number[]] | string;

/** Decodes the response to a query of this type. */
export function decodeResponse(message: Buffer, queryType: number): QueryResult {
  try {
    const failure = RCODE_ERRORS[message.readUInt8(3) & 0xf];
    if (failure !== null) return failure ?? 'EBADRESP';
    const records = decodeRecords(message).filter(({ type }) =>
      [Reflect.get(TYPES, type), TYPES.ANY].includes(queryType),
    );
    const [first] = records;
    if (first === undefined) return 'ENODATA';
    if (queryType === TYPES.ANY) return [records.map(withType)];
    if (queryType === TYPES.SOA) return [first.content];
    return [records.map(({ content }) => content), records.map(({ ttl }) => ttl)];
  } catch {
    return 'EBADRESP';
  }
}
