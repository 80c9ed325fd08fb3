import { describe, expect, it } from 'vitest';
import { NO_FORWARDED_REQUESTS } from '../forwarding/forwarding.ts';
import { makeJoinDurable } from './join-context.ts';
import type { JoinContext, JoinDurable, JoinMessage, JoinStep } from './join-context.ts';
import { onJoinMessage, startJoining } from './joining.ts';
import { NOT_LEADING } from './leader-join-state.ts';
import type { LeaderJoinState } from './leader-join-state.ts';
import { addressOf, contextOf } from './testing/test-context.ts';

/* Each table begins with a message that has an effect. The others differ from it in one way, and must not have it. */

const [CLUSTER, OTHER_CLUSTER] = [1, 2];
const [NODE, OTHER_NODE] = [3, 4];
const [JOIN, TICKET] = [5, 2 ** 40 + 7];
const BLANK = makeJoinDurable(7, 0, null);

/** Returns an outbox, and the effects that it has received, apart from timers and notes. */
function recorder() {
  const effects: string[] = [];
  const out = {
    send: (_to: number, message: JoinMessage) =>
      effects.push('why' in message ? `${message.kind} ${message.why}` : message.kind),
    requestChange: (_by: string, _ticket: number, { kind }: { kind: string }) => effects.push(kind),
    recordBound: () => effects.push('record'),
    saveJoining: () => effects.push('save'),
    bind: () => effects.push('bind'),
    unbind: () => effects.push('unbind'),
    joinAfter() {},
    note() {},
  };
  return { out, effects };
}

function effectsOf(
  message: JoinMessage,
  { from = NODE, leading = NOT_LEADING, durable = BLANK },
  context: Partial<JoinContext> = {},
): readonly string[] {
  const { out, effects } = recorder();
  const target = { durable, nextQueryAt: Infinity };
  const state = { forwarding: NO_FORWARDED_REQUESTS, leading, target, wakeAt: Infinity };
  onJoinMessage(state, from, message, { ...contextOf(0, null, 7, 0, []), ...context }, out);
  return effects;
}

describe('a leader', () => {
  const LEADER = { cluster: CLUSTER, term: 2, leader: 0, leads: true, ready: true };
  const params = { node: NODE, address: addressOf(NODE), suffrage: 'voter' } as const;
  const times = { deadline: Infinity, retryAt: Infinity };

  const inStep = (step: JoinStep, ticket = -1): LeaderJoinState => ({
    ...NOT_LEADING,
    term: 2,
    job: {
      join: JOIN,
      params,
      requesters: [{ from: 1, forwardId: 1 }],
      step,
      ticket,
      proposed: false,
      ...times,
    },
  });

  const FINDING = {
    kind: 'join-finding',
    join: JOIN,
    finding: { layer: 'network', api: true },
    disk: 7,
  } as const;
  const RESERVED = { kind: 'join-reserved', cluster: CLUSTER, join: JOIN, ticket: TICKET } as const;
  const NOT_RESERVED = { kind: 'join-not-reserved', join: JOIN, why: 'founding', disk: 7 } as const;

  it.each([
    [FINDING, NODE, inStep('network'), ['join-check']],
    [FINDING, OTHER_NODE, inStep('network'), []],
    [RESERVED, NODE, inStep('reservation'), ['add']],
    [RESERVED, OTHER_NODE, inStep('reservation'), ['join-release']],
    [{ ...RESERVED, cluster: OTHER_CLUSTER }, NODE, inStep('reservation'), []],
    [{ ...RESERVED, ticket: TICKET + 1 }, NODE, inStep('entry', TICKET), ['join-release']],
    [NOT_RESERVED, NODE, inStep('reservation'), ['join-refused']],
    [{ ...NOT_RESERVED, why: 'exhausted' }, NODE, inStep('reservation'), ['join-refused']],
    [NOT_RESERVED, OTHER_NODE, inStep('reservation'), []],
  ])('advances a join only on the response of its node: %j from %d', (message, from, leading, effects) => {
    expect(effectsOf(message, { from, leading }, LEADER)).toEqual(effects);
  });

  const BOUND = { kind: 'join-bound', cluster: CLUSTER, ticket: TICKET, address: addressOf(NODE) } as const;
  const NOT_BOUND = {
    kind: 'join-not-bound',
    cluster: CLUSTER,
    ticket: TICKET,
    why: 'expired',
    disk: 7,
  } as const;

  /** Returns the effects of a message while the leader binds a learner, which may have confirmed its address. */
  function whileBinding(message: JoinMessage, { address = null, ticket = TICKET, failure = null } = {}) {
    const members = [{ id: NODE, incarnation: ticket, suffrage: 'learner', address: '', recorded: false }];
    const leading = {
      ...NOT_LEADING,
      term: 2,
      unbound: [{ node: NODE, ticket, address, failure, ...times }],
    };
    return effectsOf(message, { leading }, { ...LEADER, active: members, committed: members });
  }

  it('records a binding only for its own cluster', () => {
    expect(whileBinding(BOUND)).toEqual(['record']);
    expect(whileBinding({ ...BOUND, cluster: OTHER_CLUSTER })).toEqual([]);
  });

  it('removes a member for a refused binding, unless that is stray or the member is known to be bound', () => {
    expect(whileBinding(NOT_BOUND)).toEqual(['remove']);
    expect(whileBinding({ ...NOT_BOUND, cluster: OTHER_CLUSTER })).toEqual([]);
    expect(whileBinding(NOT_BOUND, { address: addressOf(NODE) })).toEqual([]);
    expect(whileBinding({ ...NOT_BOUND, ticket: 7 }, { ticket: 7 })).toEqual([]);
  });

  it('takes a node for a member only if it has the incarnation of that member', () => {
    const outcomeFor = (incarnation: number) => {
      const committed = [
        { id: NODE, incarnation: TICKET, suffrage: 'voter', address: params.address, recorded: true },
      ];
      const finding = { layer: 'state', cluster: CLUSTER, incarnation } as const;
      return effectsOf({ ...FINDING, finding }, { leading: inStep('state') }, { ...LEADER, committed });
    };
    expect([TICKET, TICKET + 1].map(outcomeFor)).toEqual([['join-done'], ['join-refused']]);
  });

  it('reports a join as done only if the committed member has its ticket', () => {
    const effectsWith = (incarnation: number) => {
      const committed = [
        { id: NODE, incarnation, suffrage: 'voter', address: params.address, recorded: true },
      ];
      return effectsOf(FINDING, { leading: inStep('entry', TICKET) }, { ...LEADER, committed });
    };
    expect([TICKET, TICKET + 1].map(effectsWith)).toEqual([['join-done'], []]);
  });

  it('starts no join for a forwarded request with a malformed address', () => {
    const ask = (address: string) =>
      effectsOf(
        { kind: 'join-ask', ask: 1, term: 2, cluster: CLUSTER, question: { ...params, address }, disk: 7 },
        {},
        LEADER,
      );
    expect([params.address, 'nowhere'].map(ask)).toEqual([['join-check'], ['join-refused']]);
  });
});

describe('a joining node', () => {
  const reservation = { cluster: CLUSTER, ticket: TICKET, join: JOIN, expiresAt: Infinity };
  const RESERVED = makeJoinDurable(7, 1, reservation);
  const BOUND: JoinDurable = { ...BLANK, serial: 1, cluster: CLUSTER, ticket: TICKET };
  const BIND = { kind: 'join-bind', cluster: CLUSTER, ticket: TICKET, index: 2, members: [] } as const;

  it.each([
    [BLANK, {}, ['save', 'join-reserved']],
    [BLANK, { isBootstrapping: true }, ['join-not-reserved founding']],
    [{ ...BLANK, serial: 2 ** 13 - 1 }, {}, ['join-not-reserved exhausted']],
  ])('is reserved only if it is free, and has a ticket left (%#)', (durable, context, effects) => {
    expect(effectsOf({ kind: 'join-reserve', cluster: CLUSTER, join: JOIN }, { durable }, context)).toEqual(
      effects,
    );
  });

  it.each([
    [BIND, RESERVED, {}, ['bind', 'join-bound']],
    [{ ...BIND, cluster: OTHER_CLUSTER }, RESERVED, {}, ['join-not-bound expired']],
    [BIND, BOUND, {}, ['join-bound']],
    [{ ...BIND, cluster: OTHER_CLUSTER }, BOUND, {}, ['join-not-bound elsewhere']],
    [BIND, BLANK, { cluster: CLUSTER, incarnation: 7 }, ['join-not-bound elsewhere']],
  ])(
    'confirms only the cluster and ticket that it has promised (%#)',
    (message, durable, context, effects) => {
      expect(effectsOf(message, { durable }, context)).toEqual(effects);
    },
  );

  it('resets itself only for a removal from its own cluster', () => {
    const removedFrom = (cluster: number) =>
      effectsOf({ kind: 'join-removed', cluster, ticket: TICKET }, { durable: BOUND });
    expect([CLUSTER, OTHER_CLUSTER].map(removedFrom)).toEqual([['unbind'], []]);
  });

  it('creates its Raft state again if that is not the state of the member that it has become', () => {
    const startWith = (incarnation: number) => {
      const { out, effects } = recorder();
      startJoining(BOUND, { ...contextOf(0, null, 7, 0, []), incarnation }, out);
      return effects;
    };
    expect([TICKET, 7].map(startWith)).toEqual([[], ['bind']]);
  });
});
