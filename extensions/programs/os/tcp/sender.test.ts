import { expect, it } from 'vitest';
import { maskText } from '../../../../platform/secrets/secrets.ts';
import { MILLISECOND } from '../../../../sim/index.ts';
import { ManualClock } from '../../testing/manual-clock.ts';
import { Sender } from './sender.ts';

/**
 * A sender with a round trip of 10 ms, and so a timeout of 210 ms. It logs a segment as its range of sequence
 * numbers, with a `+` if its frame continues.
 */
class Path extends ManualClock {
  isLocal = false;
  /** The next random numbers. After those, each is the largest possible, which splits no write. */
  draws: number[] = [];
  readonly sender = new Sender(this);
  readonly random = (max: number) => this.draws.shift() ?? max;
  readonly sendFin = (at: number) => this.log(`fin ${at}`);
  readonly drained = () => this.log('drained');
  readonly onRetriesExhausted = () => this.log('exhausted');

  constructor() {
    super();
    this.sender.measure(10 * MILLISECOND);
  }

  sendData(at: number, data: string, isPartOfFrame = false): void {
    this.log(`${at}-${at + data.length}${isPartOfFrame ? '+' : ''}`);
  }

  write(...sizes: number[]): string {
    for (const size of sizes) {
      if (!this.sender.write(Buffer.alloc(size))) this.log('full');
      this.sender.transmit();
    }
    return this.run();
  }

  ack(received: number, room = 65_536): string {
    this.sender.acknowledge(received, room);
    return this.run();
  }
}

it.each([
  [16_385, {}, '0-16384, 16384-16385'],
  [20_000, { isLocal: true, draws: [0] }, '0-20000'],
  [1, { draws: [0] }, '0-1'],
  [9, { draws: [0, 2] }, '0-3+, 3-9'],
  [1448, { draws: [0] }, '0-1447+, 1447-1448'],
  [1449, { draws: [0] }, '0-1448, 1448-1449'],
])('divides %i bytes on the path %j into %s', (size, settings, segments) => {
  expect(Object.assign(new Path(), settings).write(size)).toBe(segments);
});

it('fills the window exactly, joins the writes that wait, and sends the FIN after them', () => {
  const path = new Path();
  path.ack(0, 5);
  expect(path.write(2, 3, 1, 16_384)).toBe('0-2, 2-5');
  path.sender.end();
  expect({
    partialAck: path.ack(2, 3),
    retransmission: path.run(210),
    afterWindowOpens: path.ack(5),
  }).toEqual({
    partialAck: '',
    retransmission: '2-5@208.75',
    afterWindowOpens: '5-16389, 16389-16390, fin 16390',
  });
  expect(path.ack(16_390)).toBe('');
  expect(path.sender.isOver).toBe(false);
  expect(path.run(210)).toBe('fin 16390@207.656');
  expect(path.ack(16_391)).toBe('');
  expect(path.sender.isOver).toBe(true);
  expect(path.run(1e7)).toBe('');
});

it('is full from 64 KiB on, and reports once that it has room again', () => {
  const path = Object.assign(new Path(), { isLocal: true });
  expect(path.write(1, 1, 65_533, 1, 1)).toBe('0-1, 1-2, 2-65535, full, 65535-65536, full');
  expect([1, 2, 65_535].map((received) => path.ack(received))).toEqual(['65536-65537', 'drained', '']);
});

it('doubles its timeout up to two minutes, and gives up at the first one 924.6 s after its first retransmission', () => {
  const path = new Path();
  path.write(1);
  const waits = [210, ...Array.from({ length: 15 }, (_, tries) => Math.min(210 * 2 ** tries, 120_000))];
  expect(waits.map((ms) => [path.run(ms), path.sender.isBackingOff])).toEqual(
    waits.map((ms, at) => [`0-1@${ms}`, at > 0]),
  );
  expect(path.run(1e7)).toBe('exhausted@120000');
  expect(path.sender.isBackingOff).toBe(false);
});

it('holds new data back after two timeouts, and takes no round trip from a retransmission', () => {
  const path = new Path();
  path.write(1);
  expect({
    firstTimeout: path.run(310),
    writeAfterOne: path.write(1),
    secondTimeout: path.run(110),
    writeAfterTwo: path.write(1),
  }).toEqual({ firstTimeout: '0-1@210', writeAfterOne: '1-2', secondTimeout: '0-2@110', writeAfterTwo: '' });
  expect({
    ack: path.ack(2),
    beforeTimeout: path.run(100),
    duplicateAck: path.ack(2),
    retransmission: path.run(110),
  }).toEqual({ ack: '2-3', beforeTimeout: '', duplicateAck: '', retransmission: '2-3@110' });
});

it('probes after two round trips if several segments are in flight, and retransmits at each partial acknowledgement', () => {
  const path = new Path();
  path.write(16_383, 1, 1);
  expect(path.run(20)).toBe('0-16384@20');
  expect(path.write(1)).toBe('16385-16386');
  expect(path.ack(16_384)).toBe('16384-16386');
  expect(path.ack(16_385)).toBe('');
});

it('probes a zero window without giving up, and retransmits as soon as it opens', () => {
  const path = new Path();
  expect({ windowCloses: path.ack(0, 0), probe: path.write(1, 1), stillClosed: path.ack(0, 0) }).toEqual({
    windowCloses: '',
    probe: '0-1',
    stillClosed: '',
  });
  for (let probes = 0; probes < 20; probes += 1) {
    const ms = 210 * 2 ** Math.min(Math.max(probes - 1, 0), 8);
    expect(path.run(ms)).toBe(`0-1@${ms}`);
    expect(path.ack(0, 0)).toBe('');
    expect(path.sender.isBackingOff).toBe(false);
  }
  expect(path.ack(0, 1)).toBe('0-1');
  expect(path.run(210)).toBe('0-1@210');
  expect({ windowCloses: path.ack(0, 0), windowOpens: path.ack(1), duplicateAck: path.ack(1) }).toEqual({
    windowCloses: '',
    windowOpens: '1-2',
    duplicateAck: '',
  });
});

it.each([
  ['Blue!Sky2024x', 'user=ann&password=Blue%21Sky2024x'],
  ['7 blue horses', JSON.stringify({ about: 'x'.repeat(2000), password: '7 blue horses' })],
])('notes the password %s in a body that is written after its headers', (password, body) => {
  const { sender } = new Path();
  sender.write('POST /login HTTP/1.1\r\n\r\n');
  sender.write(body);
  expect(maskText(password)).toBe('*'.repeat(13));
});
