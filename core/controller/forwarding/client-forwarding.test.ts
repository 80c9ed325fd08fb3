import { describe, expect, it } from 'vitest';
import { initialDurable } from '../../raft/index.ts';
import { controller } from '../controller.ts';
import { blankMembership } from '../membership/membership-state.ts';
import type { ControllerInput } from '../message.ts';
import { replicatedMachine } from '../replicated/replicated.ts';
import type { ControllerState } from '../state.ts';
import { discardingOutbox } from '../testing/discarding-outbox.ts';
import { raftOptions, settings } from '../testing/settings.ts';
import { FORWARDING } from '../timers.ts';

const SECOND = 1_000_000;
const CLUSTER = 1;
const WRITE = {
  kind: 'command',
  tag: 7,
  session: 0,
  sequence: 0,
  command: { kind: 'put', key: 1, value: 2 },
};
const READ = { kind: 'read', tag: 7, query: { kind: 'get', key: 1 } };
const RESULT = { kind: 'result', index: 2, result: { kind: 'put', previous: null } };

/** One controller of a cluster, with what it has sent for forwarding and to its clients. */
class TestController {
  now = 0;
  readonly sent: { readonly request: { readonly tag: number } }[] = [];
  readonly responses: object[] = [];
  /** The time at which the timer of forwarded requests fires. */
  private due = Infinity;
  private state: ControllerState;
  private readonly process;

  constructor(self: number, size: number, { start = 9, ...changed } = {}) {
    const ids = Array.from({ length: size }, (_, id) => id);
    const members = ids.map((id) => ({ id, incarnation: id + 1, suffrage: 'voter' }));
    const founders = ids.map((node) => ({ node, incarnation: node + 1, address: settings.address }));
    const promised = { round: 0, node: -1, incarnation: 0 };
    const founding = { promised, accepted: null, decided: { cluster: CLUSTER, founders }, untold: [] };
    const raft = initialDurable(members, self + 1, replicatedMachine);
    const durable = { raft, membership: { ...blankMembership(self + 1), founding }, settled: 0 };
    this.process = controller({ ...settings, forwarding: true, ...changed });
    this.state = this.process.start(self, { kind: 'durable', durable }, start, 0, discardingOutbox);
  }

  step(input: ControllerInput): this {
    this.state = this.process.step(this.state, input, this.now, {
      ...discardingOutbox,
      send: (to, message) => void (message.kind.startsWith('forward') && this.sent.push({ to, ...message })),
      respond: (id, response) => void this.responses.push({ id, at: this.now, ...response }),
      setTimer: (timer, delay) => void (timer === FORWARDING && (this.due = this.now + delay)),
    });
    return this;
  }

  request(body: object, id = 1): this {
    return this.step({ kind: 'request', id, body });
  }

  receive(from: number, message: object): this {
    return this.step({ kind: 'receive', from, message });
  }

  /** Delivers an append of node 0, which has committed `commit` of its entries up to 2. */
  hearLeader(commit = 1): this {
    const entries = [{ kind: 'noop', term: 2 }];
    const position = { prevIndex: 1, prevTerm: 1, commit, round: 0, sentAt: 0 };
    return this.receive(0, { kind: 'append', term: 2, to: 2, incarnation: 1, entries, ...position });
  }

  /** Delivers the leader's response to the first forwarded request. */
  hearResponse(response: object, { tag } = this.sent[0].request): this {
    return this.receive(0, { kind: 'forward-response', response: { ...response, tag } });
  }

  waitUntil(time: number): this {
    while (this.due <= time) {
      [this.now, this.due] = [this.due, Infinity];
      this.step({ kind: 'timer', timer: FORWARDING });
    }
    this.now = time;
    return this;
  }
}

const follower = (changed = {}) => new TestController(1, 3, changed).hearLeader();
const leader = () => new TestController(0, 1).waitUntil(3 * SECOND).step({ kind: 'timer', timer: 0 });

describe('a follower', () => {
  it('acknowledges a forwarded write only when it has applied it', () => {
    const node = follower().request(WRITE).hearResponse(RESULT);
    expect(node.sent).toMatchObject([{ to: 0, cluster: CLUSTER, request: { command: WRITE.command } }]);
    expect(node.responses).toEqual([]);
    expect(node.hearLeader(2).responses).toEqual([{ id: 1, at: 0, ...RESULT, tag: 7 }]);
  });

  it.each([
    { kind: 'answer', index: 9, answer: 2 },
    { kind: 'refused', reason: 'NOT_LEADER', leader: 2 },
  ])("passes the leader's response $kind on at once, and only once", (response) => {
    const node = follower().request(READ).hearResponse(response).hearResponse(response);
    expect(node.responses).toEqual([{ id: 1, at: 0, ...response, tag: 7 }]);
    expect(node.sent).toHaveLength(1);
  });

  it('sends each request once, and gives it up after 5 s', () => {
    const node = follower()
      .request(WRITE)
      .waitUntil(SECOND)
      .request(READ, 2)
      .waitUntil(60 * SECOND);
    expect(node.sent).toHaveLength(2);
    expect(node.responses).toMatchObject([
      { id: 1, at: 5 * SECOND, reason: 'UNKNOWN_OUTCOME' },
      { id: 2, at: 6 * SECOND, reason: 'BUSY' },
    ]);
  });

  it('waits another 5 s for the entry, which a duplicate of the response does not extend', () => {
    const node = follower()
      .request(WRITE)
      .waitUntil(4 * SECOND)
      .hearResponse(RESULT);
    node
      .waitUntil(8 * SECOND)
      .hearResponse(RESULT)
      .waitUntil(60 * SECOND);
    expect(node.responses).toMatchObject([{ at: 9 * SECOND, reason: 'UNKNOWN_OUTCOME' }]);
  });

  it('ignores the response to a request from before its restart', () => {
    const earlier = follower().request(READ).sent[0]?.request;
    const restarted = follower({ start: 10 }).request(READ);
    expect(restarted.hearResponse({ kind: 'answer', index: 1, answer: 2 }, earlier).responses).toEqual([]);
  });

  it.each([
    { when: 'it knows no leader', node: () => new TestController(1, 3), named: null },
    { when: 'forwarding is not configured', node: () => follower({ forwarding: undefined }), named: 0 },
    {
      when: '`maxPending` requests wait',
      node: () => follower({ raft: { ...raftOptions, maxPending: 1 } }).request(READ, 2),
      named: 0,
    },
  ])('refuses at once if $when', ({ node, named }) => {
    expect(node().request(WRITE).responses).toMatchObject([{ id: 1, reason: 'NOT_LEADER', leader: named }]);
  });

  it('refuses a request that another follower has forwarded, instead of passing it on', () => {
    const { sent } = follower().receive(2, { kind: 'forward', cluster: CLUSTER, request: WRITE });
    expect(sent).toMatchObject([{ to: 2, response: { tag: 7, reason: 'NOT_LEADER', leader: 0 } }]);
  });
});

describe('a leader', () => {
  it.each([
    { what: 'a write', request: WRITE, response: { kind: 'result' } },
    { what: 'a read', request: READ, response: { kind: 'answer' } },
    { what: 'a new session', request: { kind: 'open-session', tag: 7 }, response: { cluster: CLUSTER } },
    {
      what: "another cluster's session",
      request: { ...WRITE, cluster: 5 },
      response: { reason: 'SESSION_EXPIRED' },
    },
    {
      what: 'a write for another cluster',
      cluster: 5,
      request: WRITE,
      response: { reason: 'UNKNOWN_OUTCOME' },
    },
  ])('responds to the follower that has forwarded $what', ({ cluster = CLUSTER, request, response }) => {
    const { sent, responses } = leader().receive(4, { kind: 'forward', cluster, request });
    expect(sent).toMatchObject([{ to: 4, response: { tag: 7, ...response } }]);
    expect(responses).toEqual([]);
  });
});
