import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { settings } from '../testing/settings.ts';
import { onHeartbeat } from './evidence.ts';
import { timeoutOf } from './status-state.ts';
import { startStatus } from './status.ts';
import { MS, SECOND, heartbeat } from './testing/heartbeats.ts';
import { at, follower, recordingOutbox } from './testing/recording-outbox.ts';

const INTERVAL = settings.heartbeat.interval;
const BOUNDED_TIMEOUT = 2_600 * MS;

/** A controller whose timers fire on time, and the heartbeats that it receives. */
class Receiver {
  private readonly raft = follower();
  private readonly out = recordingOutbox().out;
  private now = 60 * SECOND;
  private status = startStatus(at(this.now, this.raft), this.out);

  /** The timeout for the peer 1. */
  get timeout(): number {
    return timeoutOf(this.status.peers[1] ?? expect.unreachable(), settings.heartbeat);
  }

  /** Receives a heartbeat with this one-way delay, `after` the previous one. */
  receive(delay: number, after = INTERVAL, from = 1): this {
    this.now += after;
    const punctual = { ...this.status, pace: { beatAt: this.now, catchingUp: false } };
    const message = heartbeat(from, { sentAt: this.now - delay, echo: this.now - 2 * delay });
    this.status = onHeartbeat(punctual, from, message, at(this.now, this.raft), this.out);
    return this;
  }

  /** Receives such heartbeats for a time, one in each interval. */
  receiveFor(time: number, delay: number, from = 1): this {
    for (let passed = 0; passed < time; passed += INTERVAL) this.receive(delay, INTERVAL, from);
    return this;
  }
}

const afterPromptLink = (): Receiver => new Receiver().receiveFor(2 * SECOND, 100 * MS);

describe('late heartbeats', () => {
  it('raise the timeout to at most 2.6 s within 12 s, however late and however many they are', async () => {
    const arrival = fc.record({ delay: fc.nat(20 * SECOND), after: fc.nat(INTERVAL) });
    await fc.assert(
      fc.property(fc.array(arrival, { maxLength: (12 * SECOND) / INTERVAL, size: 'max' }), (arrivals) => {
        const receiver = afterPromptLink();
        for (const { delay, after } of arrivals)
          expect(receiver.receive(delay, after).timeout).toBeLessThanOrEqual(BOUNDED_TIMEOUT);
      }),
      { seed: 1 },
    );
  });

  it('do not raise the timeout of a slow link if an outage has held them back', () => {
    const receiver = afterPromptLink().receiveFor(25 * SECOND, 500 * MS);
    const before = receiver.timeout;
    receiver.receive(5 * SECOND, 10 * SECOND);
    for (let delay = 5 * SECOND; delay > SECOND; delay -= INTERVAL / 2) receiver.receive(delay, 0);
    expect(receiver.timeout).toBe(before);
  });

  it('do not make a link count as slow if they were held back for long, and then arrive together', () => {
    const receiver = new Receiver();
    for (let delay = 25 * SECOND; delay > SECOND; delay -= INTERVAL / 2) receiver.receive(delay, 0);
    expect(receiver.timeout).toBeLessThanOrEqual(BOUNDED_TIMEOUT);
  });

  it('do not make a link count as slow if they bring no newer proof', () => {
    const receiver = afterPromptLink();
    for (let delay = SECOND; delay < 25 * SECOND; delay += INTERVAL) receiver.receive(delay);
    expect(receiver.timeout).toBeLessThanOrEqual(BOUNDED_TIMEOUT);
  });

  it('add at most 250 ms each to the timeout of a link that stays slow', () => {
    const receiver = new Receiver().receiveFor(30 * SECOND, SECOND);
    const before = receiver.timeout;
    expect(receiver.receive(20 * SECOND).timeout - before).toBe(250 * MS);
  });
});

describe('a link that stays slow', () => {
  it('gets the base timeout plus twice its delay', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 301 * MS, max: 5 * SECOND }), (delay) => {
        const { timeout } = afterPromptLink().receiveFor(60 * SECOND, delay);
        expect(Math.abs(timeout - 2 * SECOND - 2 * delay)).toBeLessThan(MS);
      }),
      { seed: 1, numRuns: 20 },
    );
  });

  it('gets a longer timeout within 3 s if the controller has had no prompt link since its start', () => {
    expect(new Receiver().receiveFor(3 * SECOND, 1_500 * MS).timeout).toBeGreaterThan(3_500 * MS);
  });

  it('has to wait for it if another link has been prompt', () => {
    const receiver = new Receiver().receiveFor(SECOND, 100 * MS, 2).receiveFor(12 * SECOND, 1_500 * MS);
    expect(receiver.timeout).toBeLessThanOrEqual(BOUNDED_TIMEOUT);
    expect(receiver.receiveFor(3 * SECOND, 1_500 * MS).timeout).toBeGreaterThan(3_500 * MS);
  });

  it('keeps its timeout when a single heartbeat is prompt', () => {
    const receiver = afterPromptLink().receiveFor(60 * SECOND, 1_500 * MS);
    expect(receiver.receive(100 * MS).timeout).toBeGreaterThan(4_500 * MS);
  });

  it('has a timeout of at most 2.6 s again 2 s after it has recovered', () => {
    const receiver = afterPromptLink().receiveFor(60 * SECOND, 5 * SECOND);
    expect(receiver.receiveFor(2 * SECOND, 200 * MS).timeout).toBeLessThanOrEqual(BOUNDED_TIMEOUT);
  });
});
