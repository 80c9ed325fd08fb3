const HEADER = '\nsec-websocket-key:';
const HANDSHAKE = new RegExp(HEADER, 'i');

/**
 * Follows what the client of a connection sends. After a WebSocket handshake, its bytes are masked with keys that some
 * known text would give away, and a packet does not show whether it begins inside a frame.
 */
export class ClientStream {
  /** The end of the data so far, because a header may lie across two packets. */
  private tail = '';
  private maskedFrom = Infinity;

  /** Takes the packets in the order in which they are sent. `at` is the position of the data in the stream. */
  isMasked(at: number, data: string): boolean {
    if (this.maskedFrom === Infinity) {
      const text = this.tail + data;
      if (HANDSHAKE.test(text)) this.maskedFrom = at + data.length;
      this.tail = text.slice(-HEADER.length);
    }
    return at >= this.maskedFrom;
  }
}
