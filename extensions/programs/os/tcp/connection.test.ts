import { expect, it } from 'vitest';
import { programLabels } from '../../runtime/labels/labels.ts';
import { ManualClock } from '../../testing/manual-clock.ts';
import { Connection } from './connection.ts';
import { LINUX_ACK_DELAY } from './delayed-ack.ts';
import { nodeKeepAlive } from './keep-alive.ts';
import type { Segment, Side } from './segment.ts';

/** A machine with one end of a connection. It logs each segment that it sends with its data and acknowledgement number. */
class Host extends ManualClock {
  readonly ackDelay = LINUX_ACK_DELAY;
  readonly connection: Connection;
  readonly isOwn = (node: number) => node === 0;
  readonly random = (max: number) => max;
  readonly forget = () => this.log('forget');
  readonly settleLater = () => void this.after(0, () => this.connection.settle());

  constructor(side: Side, peer: number) {
    super();
    this.connection = new Connection(this, { id: 'c', side, peer, port: 80, sender: 40_000 });
    this.connection.use({
      connected: () => this.log('connected'),
      received: () => true,
      ended: () => this.log('ended'),
      drained: () => this.log('drained'),
      failed: (code) => this.log(code),
      hasRef: () => true,
    });
  }

  send(_to: number, segment: Segment): void {
    const content = segment.kind === 'data' ? `'${segment.data.slice(0, 9)}'` : segment.kind;
    this.log('received' in segment ? `${content} ${segment.received}` : content);
  }

  /**
   * Performs a step: `wait MS`, `write TEXT`, `< KIND ACK SEQUENCE TEXT` for a segment that arrives, or the name of a
   * method or property. `quiet` in the result means that no callback of the program can have run.
   */
  step(line: string): string {
    const { connection } = this;
    const [name = '', first = '', received = 0, at = 0, data = ''] = line.split(' ');
    if (name === 'wait') return this.run(Number(first));
    if (name === 'write') {
      if (!connection.write(first)) this.log('full');
    } else if (name === 'keepAlive') connection.keepAlive(nodeKeepAlive(5));
    else if (name === '<') {
      const numbers = { received: Number(received), at: Number(at), room: 65_536 };
      if (
        !connection.handleSegment({
          kind: first as 'data',
          connection: 'c',
          to: connection.side,
          data,
          ...numbers,
        })
      )
        this.log('quiet');
    } else {
      const member: unknown = Reflect.get(connection, name);
      if (typeof member !== 'function') return String(member);
      member.call(connection);
    }
    return this.run();
  }
}

const OPEN = '< syn-ack → connected, ack 0';
const INTERACTIVE = `< data 0 0 a → connected, ack 1
  write b → 'b' 1`;

/** Each line of a script has a step, and what it causes. */
const SCRIPTS: Readonly<Record<string, string>> = {
  'a client sends eleven SYNs, the first six a second apart': `open → syn
    wait 999999 → syn@1000, syn@2000, syn@3000, syn@4000, syn@5000, syn@7000, syn@11000, syn@19000, syn@35000, syn@67000, forget@131000, ETIMEDOUT@131000`,
  'a server repeats its SYN-ACK five times': `awaitHandshake →
    wait 999999 → syn-ack@1000, syn-ack@3000, syn-ack@7000, syn-ack@15000, syn-ack@31000, forget@63000`,
  'a client times its first retransmission by the handshake': `open → syn
    write a →
    isOpen → false
    wait 10 →
    < syn-ack → connected, 'a' 0
    wait 300 → 'a' 0@210
    < syn-ack → ack 0`,
  'a client takes no round trip from a repeated SYN': `open → syn
    wait 1010 → syn@1000
    ${OPEN}
    write a → 'a' 0
    wait 2500 → 'a' 0@1000`,
  'a client that closes while connecting resets': `open → syn
    close → rst, forget
    reset →
    < data 0 0 a → quiet
    wait 9999 →`,
  'a client on loopback that closes while connecting ends in order': `close → fin 0`,
  'a client is done when both FINs are acknowledged': `${OPEN}
    end → fin 0
    isEnding → true
    < ack 1 → quiet
    isDone → false
    keepsProgramAlive → true
    < fin 1 0 → ended, ack 1
    isDone → true
    keepsProgramAlive → false
    < fin 1 0 → ack 1, quiet
    < data 1 0 → ack 1, quiet
    < ack 1 → quiet
    reset →`,
  'a server that has closed resets only at new data': `< ack 0 → connected
    < data 0 0 a → ack 1
    isOpen → true
    close → fin 1
    isOpen → false
    keepsProgramAlive → false
    write b →
    < data 1 0 a → ack 1
    < data 1 1 c → rst, forget`,
  'a client that closes with unread data resets': `${OPEN}
    hold →
    < data 0 0 a → ack 1
    close → rst, forget`,
  'a client announces its window only if that was low': `${OPEN}
    resume →
    hold →
    < data 0 0 ${'a'.repeat(40_000)} → ack 40000
    resume → ack 40000`,
  'a client on loopback wakes its program when it has room again': `${OPEN}
    write ${'a'.repeat(65_536)} → full, 'aaaaaaaaa' 0
    < ack 65536 → drained
    < ack 65536 → quiet`,
  'a client loses the end of its output before an injected reset': `${OPEN}
    truncate →
    write abc → 'ab' 0
    truncate →
    write def →
    abort → rst, forget, ECONNRESET`,
  'a server awaits a response until new data arrives': `awaitsResponse → false
    ${INTERACTIVE}
    < data 1 0 a → ack 1
    awaitsResponse → true
    < data 1 1 c →
    awaitsResponse → false`,
  'a server delays acknowledgements for 40 ms while it responds more quickly': `${INTERACTIVE}
    < data 1 1 c →
    wait 40 → ack 2@40
    write d → 'd' 2
    < data 2 2 e → ack 3`,
  'a server acknowledges at once more than a frame, a gap and a FIN': `${INTERACTIVE}
    < data 1 1 ${'c'.repeat(1448)} →
    < data 1 1449 d → ack 1450
    wait 100 →
    < data 1 1451 f → ack 1450
    < data 1 1450 e → ack 1452
    < fin 1 1452 → ended, ack 1453
    isDone → false`,
  'a server on loopback neither delays acknowledgements nor probes': `${INTERACTIVE}
    < data 1 1 c → ack 2
    keepAlive →
    wait 9999 →`,
  'a client probes only while it is open and idle': `keepAliveIdle → Infinity
    keepAlive →
    wait 6000 →
    ${OPEN}
    keepAliveIdle → 5000000
    wait 5000 → keep-alive@5000
    < keep-alive → quiet, ack 0
    wait 4000 →
    write a → 'a' 0
    keepAliveIdle → Infinity
    close → fin 0
    < ack 2 → quiet
    wait 9999 →`,
};

it.each(Object.entries(SCRIPTS))('%s', (title, script) => {
  const host = new Host(
    title.startsWith('a client') ? 'client' : 'server',
    title.includes('on loopback') ? 0 : 1,
  );
  const lines = script.split('\n').map((line) => line.split('→').map((part) => part.trim()));
  expect(lines.map(([step = '']) => host.step(step))).toEqual(lines.map(([, effects]) => effects));
});

it('keeps the masked bytes of a WebSocket client out of the labels of its segments', () => {
  const host = new Host('client', 1);
  const labels: unknown[] = [];
  host.send = (_to, segment) => void labels.push(programLabels.message?.(segment));
  const handshake = 'GET / HTTP/1.1\r\nSec-WebSocket-Key: a2V5\r\n\r\n';
  host.connection.sendData(0, handshake);
  host.connection.sendData(handshake.length, '\x81\x81\x01\x01\x01\x01c');
  host.connection.sendData(99, 'rdbsdu');
  host.connection.sendData(0, handshake);
  expect(labels).toEqual(['GET /', 'a WebSocket message "b"', '6 bytes', 'GET /']);
});
