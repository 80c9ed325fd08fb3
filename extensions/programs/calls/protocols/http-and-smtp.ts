import { isHandshake } from '../../node/tls/handshake.ts';
import { opaque } from './protocol.ts';
import type { Protocol, Reply, Unit } from './protocol.ts';

const MAX_LINE_LENGTH = 8192;
const REQUEST_LINE = /^([A-Z]+) (\S+) HTTP\/1\./;
const PARTIAL_LINE = /^[A-Z]+(?: \S*(?: [HTP/1]*)?)?$/;

/**
 * Parses HTTP/1.1 requests. The chunk that completes a request line is the operation, and the rest is queued behind it.
 */
export class HttpProtocol implements Protocol {
  private readonly node: string;
  private isEncrypted: boolean | null = null;
  /** The beginning of a request line whose end has not arrived. */
  private partialLine = '';

  constructor(node: string) {
    this.node = node;
  }

  split(bytes: Buffer): readonly Unit[] {
    this.isEncrypted ??= isHandshake(bytes);
    const own = bytes.toString('latin1', 0, MAX_LINE_LENGTH);
    const text = this.partialLine + own;
    const [, method, target = ''] = REQUEST_LINE.exec(text) ?? REQUEST_LINE.exec(own) ?? [];
    this.partialLine =
      method === undefined && text.length < MAX_LINE_LENGTH && PARTIAL_LINE.test(text) ? text : '';
    if (this.isEncrypted || method === undefined) return [opaque(bytes)];
    const { node } = this;
    const operation = {
      text: `${method} ${node}${target}`,
      shape: `${method} ${node}${target.replace(/\?.*/, '').replace(/[^/]*\d[^/]*/g, '?')}`,
      reads: [node],
      writes: method === 'GET' || method === 'HEAD' ? [] : [node],
    };
    return [{ bytes, operation, hasReply: true }];
  }

  replies(data: Buffer): readonly Reply[] {
    const [, status] = /^HTTP\/1\.\d ([2-5]\d\d)/.exec(data.toString('latin1', 0, 12)) ?? [];
    if (status === undefined) return [];
    this.partialLine = '';
    return [{ result: status, isError: Number(status) >= 400, isInTransaction: false }];
  }
}

const END_OF_MAIL = '\r\n.\r\n';

/** Parses SMTP sessions with a mock. The operation is the end of a message, because that delivers it. */
export class SmtpProtocol implements Protocol {
  private readonly node: string;
  private isEncrypted = false;
  private tail = '';
  private isDelivering = false;

  constructor(node: string) {
    this.node = node;
  }

  split(bytes: Buffer): readonly Unit[] {
    this.isEncrypted ||= bytes.length > END_OF_MAIL.length && isHandshake(bytes);
    const text = this.tail + bytes.toString('latin1');
    this.tail = text.slice(1 - END_OF_MAIL.length);
    if (this.isEncrypted || !text.includes(END_OF_MAIL)) return [opaque(bytes)];
    this.isDelivering = true;
    const shape = `send a mail through ${this.node}`;
    return [{ bytes, operation: { text: shape, shape, reads: [], writes: [this.node] }, hasReply: true }];
  }

  replies(data: Buffer): readonly Reply[] {
    if (!this.isDelivering) return [];
    this.isDelivering = false;
    const result = data.toString('latin1', 0, 3);
    return [{ result, isError: result !== '250', isInTransaction: false }];
  }
}
