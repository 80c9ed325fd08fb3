import { describe, expect, it } from 'vitest';
import { lastIndex, termAt } from '../state/log-view.ts';
import type { Term } from '../types/log.ts';
import type { RaftOptions } from '../types/options.ts';
import { acknowledgement, append, take, exchange, wordEntry } from '../testing/messages.ts';
import { TestCluster } from '../testing/test-cluster.ts';
import { ms } from '../testing/test-options.ts';
import { HEARTBEAT } from '../types/timers.ts';

/** Returns the terms of a node's log entries, starting at index 2. */
function terms(c: TestCluster, id: number): Term[] {
  const log = c.state(id).durable.log;
  const all: Term[] = [];
  for (let index = 2; index <= lastIndex(log); index += 1) all.push(termAt(log, index));
  return all;
}

describe('log replication, at a follower (paper, 5.3)', () => {
  it('entries are saved before they are acknowledged, in one save with a new term', () => {
    const c = new TestCluster();
    c.receive({ from: 1, to: 0, message: append(0, 2, [1, 1], [wordEntry(2, 'a')]) });
    expect(c.effects.filter((kind) => kind === 'save' || kind === 'send')).toEqual(['save', 'send']);
    c.failNextSave(0);
    c.drop();
    c.receive({ from: 1, to: 0, message: append(0, 2, [2, 2], [wordEntry(2, 'b')]) });
    expect(c.isUp(0)).toBe(false);
    expect(c.flights).toEqual([]);
  });

  it('a heartbeat gets a response that echoes its round and send time, without a save', () => {
    const c = new TestCluster({ terms: [2, 2, 2] });
    expect(exchange(c, 1, 0, { ...append(0, 2, [1, 1]), round: 7, sentAt: 123 })).toMatchObject({
      success: true,
      index: 1,
      round: 7,
      sentAt: 123,
    });
    expect(c.effects).not.toContain('save');
  });

  it('an append is rejected when the log has no entry at prevIndex', () => {
    const c = new TestCluster({ logs: [[1, 1]] });
    expect(exchange(c, 1, 0, append(0, 2, [9, 2]))).toMatchObject({
      success: false,
      index: 9,
      conflictTerm: 0,
      conflictIndex: 4,
    });
  });

  it("an append is rejected when the term at prevIndex differs, and the response names that term's first index", () => {
    const c = new TestCluster({ logs: [[1, 2, 2, 2]] });
    expect(exchange(c, 1, 0, append(0, 4, [5, 3]))).toMatchObject({
      success: false,
      index: 5,
      conflictTerm: 2,
      conflictIndex: 3,
    });
    expect(terms(c, 0)).toEqual([1, 2, 2, 2]);
  });

  it('a rejected append still counts as contact with the leader', () => {
    const c = new TestCluster({ logs: [[1]] });
    c.now = 5000 * ms;
    exchange(c, 1, 0, append(0, 4, [5, 3]));
    expect(c.state(0)).toMatchObject({ leader: 1, heardAt: 5000 * ms });
  });

  it('entries that the log already has are skipped, and only the missing ones are appended', () => {
    const c = new TestCluster({ logs: [[2, 2]] });
    const before = c.state(0).durable.log.entries.slice(0, 2);
    exchange(c, 1, 0, append(0, 2, [1, 1], [wordEntry(2, 'a'), wordEntry(2, 'b'), wordEntry(2, 'c')]));
    expect(terms(c, 0)).toEqual([2, 2, 2]);
    expect(c.state(0).durable.log.entries.slice(0, 2)).toEqual(before);
  });

  it('a duplicate append changes only the time of the last leader contact', () => {
    const c = new TestCluster();
    const message = append(0, 2, [1, 1], [wordEntry(2, 'a')]);
    exchange(c, 1, 0, message);
    const once = c.state(0);
    expect(exchange(c, 1, 0, message)).toMatchObject({ success: true, index: 2 });
    expect(c.state(0).durable).toBe(once.durable);
  });

  it('a delayed, shorter append does not truncate the log', () => {
    const c = new TestCluster();
    exchange(c, 1, 0, append(0, 2, [1, 1], [wordEntry(2, 'a'), wordEntry(2, 'b'), wordEntry(2, 'c')]));
    expect(exchange(c, 1, 0, append(0, 2, [1, 1], [wordEntry(2, 'a')]))).toMatchObject({
      success: true,
      index: 2,
    });
    expect(terms(c, 0)).toEqual([2, 2, 2]);
  });

  it('a conflicting entry is truncated together with all later entries', () => {
    const c = new TestCluster({ logs: [[1, 2, 2, 2]] });
    exchange(c, 1, 0, append(0, 3, [2, 1], [wordEntry(3, 'a')]));
    expect(terms(c, 0)).toEqual([1, 3]);
    expect(c.notes.map(({ note }) => note)).toContainEqual({ kind: 'truncated', from: 3 });
    c.assertNoViewChanged();
  });

  it('the commit index follows the leader only as far as this append proves the logs equal', () => {
    const c = new TestCluster({ logs: [[1, 1, 1]] });
    exchange(c, 1, 0, append(0, 2, [2, 1], [], 4));
    expect(c.state(0).commit).toBe(2);
    exchange(c, 1, 0, append(0, 2, [2, 1], [wordEntry(1, 'x')], 9));
    expect(c.state(0).commit).toBe(3);
  });

  it('the commit index never decreases', () => {
    const c = new TestCluster({ logs: [[1, 1, 1]] });
    exchange(c, 1, 0, append(0, 2, [4, 1], [], 4));
    exchange(c, 1, 0, append(0, 2, [4, 1], [], 2));
    expect(c.state(0).commit).toBe(4);
  });

  it('a follower applies each committed entry once, in order', () => {
    const c = new TestCluster();
    c.elect(0);
    const session = c.openSession(0);
    ['a', 'b', 'c'].forEach((command, at) => {
      c.awaitResponse(c.request(0, { kind: 'command', tag: 0, session, sequence: at + 1, command }));
    });
    c.fire(0, HEARTBEAT);
    c.deliverAll();
    for (const id of [0, 1, 2]) expect(c.state(id).replica.machine).toEqual(['a', 'b', 'c']);
  });

  it('an append that conflicts with a committed entry violates an invariant instead of truncating the log', () => {
    const c = new TestCluster({ logs: [[1, 1]] });
    exchange(c, 1, 0, append(0, 2, [3, 1], [], 3));
    expect(() => exchange(c, 1, 0, append(0, 2, [1, 1], [wordEntry(2, 'x')]))).toThrow('never cut off');
    expect(() => exchange(c, 1, 0, append(0, 2, [3, 2]))).toThrow('holds every committed entry');
  });

  it('a message for an earlier incarnation is dropped without a response', () => {
    const c = new TestCluster();
    const state = c.state(0);
    expect(exchange(c, 1, 0, { ...append(0, 9, [1, 1]), to: 77 })).toBeUndefined();
    expect(c.state(0)).toBe(state);
  });

  it('a full batch of committed entries is applied at once', () => {
    const c = new TestCluster({ options: { maxApplyBatch: 4, applyDelay: ms } });
    const entries = ['a', 'b', 'c', 'd', 'e', 'f'].map((word) => wordEntry(1, word));
    exchange(c, 0, 1, append(1, 1, [1, 1], entries, 7));
    expect(c.state(1).replica.applied).toBe(1 + 4);
  });
});

/** Returns a fault-free cluster of three led by node 0, whose no-op entry at index 2 is committed. */
function leading(options: Partial<RaftOptions> = {}): { c: TestCluster; propose: (count: number) => void } {
  const c = new TestCluster({ options });
  c.elect(0);
  c.fire(0, HEARTBEAT);
  c.deliverAll();
  let sequence = 0;
  return {
    c,
    propose: (count) => {
      for (let i = 0; i < count; i += 1) {
        sequence += 1;
        c.request(0, { kind: 'command', tag: 0, session: 0, sequence, command: `w${String(sequence)}` });
      }
    },
  };
}

describe('log replication, at the leader (paper, 5.3)', () => {
  it('the leader sends a proposal to its peers before it saves it', () => {
    const { c, propose } = leading();
    propose(1);
    expect(c.effects).toEqual(['send', 'send', 'save']);
  });

  it('an entry is committed when a majority holds it, the leader itself included', () => {
    const { c, propose } = leading();
    propose(1);
    expect(c.state(0).commit).toBe(2);
    exchange(c, 1, 0, acknowledgement(1, 2, 3));
    expect(c.state(0).commit).toBe(3);
  });

  it('heartbeats carry the commit index to the followers', () => {
    const { c, propose } = leading();
    propose(1);
    c.deliverAll();
    expect(c.state(1).commit).toBe(2);
    c.fire(0, HEARTBEAT);
    c.deliverAll();
    expect(c.state(1).commit).toBe(3);
  });

  it('appends respect the limits on entries per message and on messages in flight', () => {
    const { c, propose } = leading({ maxAppendEntries: 2, maxInflight: 3 });
    c.isolate(1);
    propose(20);
    const sent = take(c, 'append', 0, 1);
    expect(sent.map((message) => message.entries.length)).toEqual([1, 1, 1]);
    expect(c.leader(0).progress[1]?.inflight).toEqual([3, 4, 5]);
    c.receive({ from: 1, to: 0, message: acknowledgement(1, 2, 4) });
    expect(take(c, 'append', 0, 1).map((message) => message.entries.length)).toEqual([2, 2]);
    expect(c.leader(0).progress[1]?.inflight).toEqual([5, 7, 9]);
  });

  it('a probe respects the limit on entries per message', () => {
    const { c, propose } = leading({ maxAppendEntries: 2 });
    propose(5);
    c.drop();
    const rejection = acknowledgement(1, 2, 6, { success: false, conflictIndex: 4, sentAt: c.now });
    expect(exchange(c, 1, 0, rejection)).toMatchObject({ prevIndex: 3, entries: { length: 2 } });
  });

  it('an overtaken response does not turn back the time of the last contact', () => {
    const { c, propose } = leading();
    c.now += 50 * ms;
    exchange(c, 1, 0, acknowledgement(1, 2, 2, { sentAt: c.now }));
    propose(1);
    exchange(c, 1, 0, acknowledgement(1, 2, 3, { sentAt: c.now - 10 * ms }));
    expect(c.leader(0).progress[1]?.ackedSentAt).toBe(c.now);
  });

  it('heartbeats are sent even at the limit of appends in flight, and followers never reject them', () => {
    const { c, propose } = leading({ maxInflight: 1 });
    propose(3);
    c.drop();
    c.fire(0, HEARTBEAT);
    expect(take(c, 'append', 0, 1)).toMatchObject([{ prevIndex: 2, entries: [] }]);
  });

  it('lost entries are resent when a message sent two heartbeat intervals later is acknowledged', () => {
    const { c, propose } = leading();
    propose(2);
    c.drop();
    const lostAt = c.now;
    c.elapse(100 * ms);
    expect(lastIndex(c.state(1).durable.log)).toBe(2);
    c.elapse(200 * ms);
    expect(c.now - lostAt).toBe(300 * ms);
    expect(lastIndex(c.state(1).durable.log)).toBe(4);
  });

  it('an unresponsive peer receives only heartbeats, however long it stays silent', () => {
    const { c, propose } = leading({ maxInflight: 2 });
    c.crash(1);
    propose(5);
    c.drop((flight) => flight.to === 1);
    c.elapse(1000 * ms, [0, 2]);
    c.drop((flight) => flight.to === 1);
    c.fire(0, HEARTBEAT);
    expect(take(c, 'append', 0, 1).map((message) => message.entries.length)).toEqual([0]);
  });

  it('a delayed acknowledgement does not undo a newer one', () => {
    const { c, propose } = leading();
    propose(2);
    exchange(c, 1, 0, acknowledgement(1, 2, 4));
    const state = c.state(0);
    exchange(c, 1, 0, acknowledgement(1, 2, 3));
    expect(c.state(0)).toBe(state);
  });

  it('an acknowledgement of an earlier term is ignored', () => {
    const { c, propose } = leading();
    propose(2);
    const state = c.state(0);
    exchange(c, 1, 0, acknowledgement(1, 1, 4));
    expect(c.state(0)).toBe(state);
  });

  it('a delayed rejection of entries that have since been acknowledged is ignored', () => {
    const { c, propose } = leading();
    propose(2);
    exchange(c, 1, 0, acknowledgement(1, 2, 4));
    const state = c.state(0);
    exchange(c, 1, 0, acknowledgement(1, 2, 4, { success: false, conflictIndex: 2 }));
    exchange(c, 1, 0, acknowledgement(1, 2, 3, { success: false, conflictIndex: 2 }));
    expect(c.state(0)).toBe(state);
  });

  it('a rejection of an append that was sent before the leader last restarted replication to that peer is ignored', () => {
    const { c, propose } = leading();
    propose(3);
    const { since } = c.leader(0).progress[1] ?? expect.unreachable();
    c.drop();
    const refusal = { success: false, conflictIndex: 3 };
    exchange(c, 1, 0, acknowledgement(1, 2, 4, { ...refusal, sentAt: since - 1 }));
    expect(c.leader(0).progress[1]?.mode).toBe('replicate');
    expect(take(c, 'append', 0, 1)).toEqual([]);
    exchange(c, 1, 0, acknowledgement(1, 2, 4, { ...refusal, sentAt: since }));
    expect(c.leader(0).progress[1]?.mode).toBe('probe');
  });

  it('each rejection halves the limit on appends in flight, down to 16, and acknowledgements raise it again up to maxInflight', () => {
    const { c, propose } = leading({ maxAppendEntries: 1, maxInflight: 100, maxPending: 1000 });
    propose(400);
    expect(take(c, 'append', 0, 1)).toHaveLength(100);
    const answer = (index: number, more = {}) => {
      c.receive({ from: 1, to: 0, message: acknowledgement(1, 2, index, { sentAt: c.now, ...more }) });
      return take(c, 'append', 0, 1).length;
    };
    const pipelines = [2, 3, 4, 5].map((match) => {
      expect(answer(match + 5, { success: false, conflictIndex: match + 1 })).toBe(1);
      return answer(match + 1);
    });
    expect(pipelines).toEqual([50, 25, 16, 16]);
    expect([22, 54, 118, 218].map((index) => answer(index))).toEqual([32, 64, 100, 100]);
  });

  it('a follower that rejected reordered appends catches up after a single probe', () => {
    const { c, propose } = leading();
    propose(3);
    const [first, second, third] = take(c, 'append', 0, 1);
    if (first === undefined || second === undefined || third === undefined) throw new Error('three appends');
    for (const message of [third, second, first]) c.receive({ from: 0, to: 1, message });
    c.deliverAll();
    expect(lastIndex(c.state(1).durable.log)).toBe(5);
    expect(c.leader(0).progress[1]).toMatchObject({ mode: 'replicate', match: 5, next: 6, inflight: [] });
  });

  it('an append that overtook its predecessor is sent again at once, even if its rejection arrives last', () => {
    const { c, propose } = leading();
    propose(2);
    const [first, second] = take(c, 'append', 0, 1);
    if (first === undefined || second === undefined) throw new Error('two appends');
    const rejection = exchange(c, 0, 1, second);
    const acceptance = exchange(c, 0, 1, first);
    for (const message of [acceptance, rejection]) c.receive({ from: 1, to: 0, message });
    expect(take(c, 'append', 0, 1)).toMatchObject([{ prevIndex: second.prevIndex, entries: second.entries }]);
  });

  it("a peer's match index never exceeds the index that it acknowledged", () => {
    const { c } = leading();
    expect(() => exchange(c, 1, 0, acknowledgement(1, 2, 99))).toThrow('acknowledges more');
  });
});

describe('finding where the logs agree (paper, end of 5.3)', () => {
  it('one rejection is enough to find the end of a shorter follower log', () => {
    const c = new TestCluster({ logs: [[1, 2, 2, 3, 3], [1], [1, 2, 2, 3, 3]] });
    c.elect(0);
    const matches = c.notes.filter(({ note }) => note.kind === 'truncated');
    expect(matches).toEqual([]);
    expect(terms(c, 1)).toEqual([1, 2, 2, 3, 3, 4]);
  });

  it('a conflicting term is skipped at once, however many entries it has', () => {
    const tail = Array.from({ length: 50 }, () => 2);
    const c = new TestCluster({
      logs: [
        [1, 3, 3],
        [1, ...tail],
        [1, 3, 3],
      ],
    });
    let refusals = 0;
    c.fire(0, 0);
    c.deliverAll(({ message }) => {
      if (message.kind === 'append-response' && !message.success) refusals += 1;
      return true;
    });
    expect(terms(c, 1)).toEqual([1, 3, 3, 4]);
    expect(refusals).toBeLessThanOrEqual(2);
  });
});
