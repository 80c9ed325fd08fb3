import { encodeCommand, parseMessage } from '../../../../programs/api/mongodb.ts';
import type { Document, MongodbAdmin } from '../../../../programs/api/mongodb.ts';
import { TaskQueue } from '../peer.ts';
import type { Parser, Peer } from '../peer.ts';

const HEADER_BYTES = 16;

/** Parses the bytes of one message. */
export const parseFrame: Parser<Buffer> = (bytes) => {
  const length = bytes.length < HEADER_BYTES ? Infinity : Math.max(HEADER_BYTES, bytes.readInt32LE());
  return length > bytes.length ? null : [bytes.subarray(0, length), length];
};

/** Lockstep's own connection to a MongoDB server. */
export class MongodbSession implements MongodbAdmin {
  readonly kind = 'mongodb';
  private readonly peer: Peer;
  private readonly queue = new TaskQueue();

  constructor(peer: Peer) {
    this.peer = peer;
  }

  run(command: Document): Promise<Document> {
    return this.queue.run(async () => {
      this.peer.write(encodeCommand({ ...command, $db: command['$db'] ?? 'admin' }));
      const response =
        parseMessage(await this.peer.read(parseFrame), { promoteValues: false, bsonRegExp: true })?.body ??
        {};
      const [failure = response] = (response['writeErrors'] ?? []) as readonly Document[];
      if (Number(response['ok']) === 1 && failure === response) return response;
      throw new Error(`MongoDB rejects ${Object.keys(command)[0]}: ${String(failure['errmsg'])}`);
    });
  }

  async databases(): Promise<readonly string[]> {
    const { databases } = await this.run({ listDatabases: 1, nameOnly: true });
    return (databases as readonly { readonly name: string }[]).map(({ name }) => name);
  }

  close(): void {
    this.peer.socket.end();
  }
}
