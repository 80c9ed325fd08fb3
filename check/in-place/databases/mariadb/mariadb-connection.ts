import { COMMAND, encodePacket, parsePackets } from '../../../../programs/databases/mariadb/protocol.ts';
import type { Packet } from '../../../../programs/databases/mariadb/protocol.ts';
import { MariadbProtocol } from '../../../experiment/protocols/mariadb.ts';
import { replaceCopyNames } from '../copy-names.ts';
import { Refusal } from '../database-server.ts';
import type { Redirection } from '../database-server.ts';
import type { Peer } from '../peer.ts';
import { completeResponse } from './mariadb-session.ts';
import { rewriteStatement } from './mariadb-statements.ts';
import type { DatabaseNames } from './mariadb-statements.ts';

const INIT_DB = 2;
/** The first byte of the server's request for a local file. */
const LOCAL_FILE = 0xfb;
const ERROR = 0xff;
const MAX_PACKET_BYTES = 0xff_ffff;

/** A connection to MariaDB or MySQL after its login. */
export class MariadbConnection implements Redirection {
  readonly server: Peer;
  readonly protocol = new MariadbProtocol();
  private readonly names: DatabaseNames;
  private readonly renamed: () => Iterable<readonly [original: string, copy: string]>;
  private unread: Buffer = Buffer.alloc(0);
  /** The packets of the current statement's response that have arrived so far, or null if no response is expected. */
  private response: Packet[] | null = null;

  constructor(server: Peer, names: DatabaseNames, renamed: MariadbConnection['renamed']) {
    this.server = server;
    this.names = names;
    this.renamed = renamed;
  }

  async rewrite(unit: Buffer): Promise<Buffer> {
    const [sequence, command] = unit.subarray(3);
    if (sequence !== 0) return unit;
    if (command === COMMAND.changeUser)
      throw new Refusal(
        'the tests change the user of a connection to MySQL, which cannot be redirected to a copy',
      );
    if (command === COMMAND.query || command === COMMAND.execute) this.response = [];
    if (command !== COMMAND.query && command !== COMMAND.prepare && command !== INIT_DB) return unit;
    const text = unit.toString('latin1', 5);
    const changed =
      command === INIT_DB
        ? await this.names.copyOf(unit.toString('utf8', 5))
        : await rewriteStatement(text, this.names);
    if (Math.max(text.length, changed.length) + 1 >= MAX_PACKET_BYTES)
      throw new Refusal(
        'the tests send a statement of more than 16 MB to MySQL, which cannot be redirected to a copy',
      );
    return encodePacket({
      sequence,
      body: Buffer.concat([Buffer.of(command), Buffer.from(changed, 'latin1')]),
    });
  }

  /** Buffers the server's data, and returns the response to a statement only when it is complete. */
  regroup(data: Buffer): readonly Buffer[] {
    const { packets, rest } = parsePackets(Buffer.concat([this.unread, data]));
    this.unread = rest;
    const ready: Packet[] = [];
    for (const packet of packets) {
      const { response } = this;
      // The first packet may be an OK packet, which has further lengths around the name.
      (response ?? ready).push(
        (response?.length ?? 0) > 0 || packet.body[0] === ERROR ? this.withOriginalNames(packet) : packet,
      );
      if (response === null || (completeResponse(response) === null && response[0]?.body[0] !== LOCAL_FILE))
        continue;
      for (const each of response) ready.push(each);
      this.response = null;
    }
    return ready.length === 0 ? [] : [Buffer.concat(ready.map(encodePacket))];
  }

  /**
   * Replaces the names of copies in a packet with those of their originals. Clients compare the results of `database()`
   * and of the information schema with their configured name.
   */
  private withOriginalNames(packet: Packet): Packet {
    if (!packet.body.includes('lockstep_copy_')) return packet;
    const lengthEncoded = (name: string): string =>
      String.fromCharCode(Buffer.byteLength(name)) + Buffer.from(name).toString('latin1');
    let text = packet.body.toString('latin1');
    if (packet.body[0] === ERROR) {
      const originalOf = (name: string): string =>
        [...this.renamed()].find(([, copy]) => copy === name)?.[0] ?? name;
      text = replaceCopyNames(text, (name) => Buffer.from(originalOf(name)).toString('latin1'));
    }
    for (const [original, copy] of this.renamed())
      for (const prefix of ['', 'Tables_in_'])
        text = text.replaceAll(lengthEncoded(prefix + copy), () => lengthEncoded(prefix + original));
    return { ...packet, body: Buffer.from(text, 'latin1') };
  }
}
