import { describe, expect, it } from 'vitest';
import { INCARNATION, JOIN, JoinFixture, LEADER, LONG, NEWCOMER } from './testing/join-fixture.ts';

const fixture = (): JoinFixture => new JoinFixture();
const SECOND = 1_000_000;

describe('a correct join', () => {
  it('violates no property and exercises all of them', () => {
    const b = fixture();
    b.request(1, {
      kind: 'join',
      tag: 5,
      node: NEWCOMER,
      address: 'tls:ctrl4.lockstep:1280',
      suffrage: 'voter',
    });
    b.pass(2 * SECOND).completeJoin();
    b.respond(1, 1, { kind: 'joined', tag: 5, outcome: { kind: 'joined', index: 2, repeated: false } });
    b.addMember('voter').pass(LONG).end();
    expect(b.violated).toEqual([]);
    for (const id of ['order', 'rejects-unreachable', 'atomic', 'settles', 'bounded', 'enters-as-learner']) {
      expect(b.exercised.get(`join-${id}`), id).toBeGreaterThan(0);
    }
    expect(b.exercised.get('joins-as-asked')).toBe(1);
  });
});

describe('the property join-order (S2.4)', () => {
  it('fails if the state check is sent before the network check', () => {
    expect(fixture().exchangeCheck('state').violated).toEqual(['join-order']);
    expect(
      fixture().exchangeCheck('network').logAudit('network').exchangeCheck('consistency').violated,
    ).toEqual(['join-order']);
  });

  it('fails if a step is logged out of order or after a refusal', () => {
    expect(fixture().exchangeCheck('network').logAudit('state').violated).toContain('join-order');
    const b = fixture().exchangeCheck('network').logAudit('network', { outcome: 'refused', remedy: 'Wait.' });
    expect(b.violated).toEqual([]);
    expect(b.exchangeCheck('state').violated).toEqual(['join-order']);
  });

  it.each([
    ['with its disk', 3, ['join-order']],
    ['blank', 0, []],
  ])('judges a join whose number the leader has used before it started %s', (_how, voters, violated) => {
    const b = fixture().exchangeCheck('network').logAudit('network');
    b.stop(LEADER).startController(LEADER, voters).exchangeCheck('network');
    expect(b.violated.filter((id) => id === 'join-order')).toEqual(violated);
  });

  it('fails if a member is added without a join, or with a check missing', () => {
    expect(fixture().addMember().violated).toEqual(['join-order']);
    const b = fixture();
    for (const layer of ['network', 'state'] as const) b.exchangeCheck(layer).logAudit(layer);
    expect(b.addMember().violated).toEqual(['join-order']);
  });

  it('fails if a join is reported as successful or as a repetition after the wrong steps', () => {
    expect(fixture().exchangeCheck('network').logAudit('network').logEnd('repeated').violated).toEqual([
      'join-order',
    ]);
    expect(fixture().validate().logEnd('joined').violated).toContain('join-order');
  });
});

describe('the property join-rejects-unreachable (S2.1, S2.8)', () => {
  it('fails if a check passes without a response', () => {
    expect(fixture().sendCheck('network').logAudit('network').violated).toEqual(['join-rejects-unreachable']);
  });

  it('does not count a response that is still in flight', () => {
    const b = fixture().sendCheck('network');
    const finding = { layer: 'network' as const, api: true };
    b.send(NEWCOMER, LEADER, { kind: 'join-finding', join: JOIN, finding, disk: INCARNATION });
    expect(b.logAudit('network').violated).toEqual(['join-rejects-unreachable']);
  });

  it('does not count a response to an earlier join', () => {
    const b = fixture().sendCheck('network');
    b.deliver(NEWCOMER, LEADER, {
      kind: 'join-finding',
      join: JOIN - 1,
      finding: { layer: 'network', api: true },
      disk: INCARNATION,
    });
    expect(b.logAudit('network').violated).toEqual(['join-rejects-unreachable']);
  });
});

describe('the property join-enters-as-learner', () => {
  it('fails if a node is added directly as a voter', () => {
    expect(fixture().validate().addMember('voter').violated).toContain('join-enters-as-learner');
  });
});

describe('the property joins-as-asked (S0.3)', () => {
  const asked = (b: JoinFixture, suffrage: 'voter' | 'learner'): JoinFixture => {
    b.request(1, { kind: 'join', tag: 5, node: NEWCOMER, address: 'tls:ctrl4.lockstep:1280', suffrage });
    return b.validate();
  };

  it('fails if a node joins as a learner although a voter was requested', () => {
    expect(fixture().validate().addMember('learner').violated).toContain('joins-as-asked');
    expect(asked(fixture(), 'voter').addMember('learner').violated).toContain('joins-as-asked');
    expect(asked(fixture(), 'learner').addMember('learner').violated).toEqual([]);
  });

  it('fails if a node joins as a voter although its settings specify a learner', () => {
    const learner = (): JoinFixture => new JoinFixture([NEWCOMER]);
    expect(learner().validate().addMember('staging').violated).toContain('joins-as-asked');
    expect(asked(learner(), 'learner').addMember('staging').violated).toContain('joins-as-asked');
    expect(learner().validate().addMember('learner').violated).toEqual([]);
    expect(asked(learner(), 'voter').addMember('staging').violated).toEqual([]);
  });
});

describe('the property join-refusals-explained (S2.6)', () => {
  it('fails if a refusal has no cause, no hint, or no log record of the failed step', () => {
    const refused = { outcome: 'refused', remedy: 'Wait.' } as const;
    const silent = fixture()
      .exchangeCheck('network')
      .logAudit('network', { ...refused, found: '' });
    expect(silent.violated).toEqual(['join-refusals-explained']);
    const helpless = fixture()
      .exchangeCheck('network')
      .logAudit('network', { ...refused, remedy: '' });
    expect(helpless.violated).toEqual(['join-refusals-explained']);
    expect(fixture().exchangeCheck('network').logEnd('UNREACHABLE').violated).toEqual([
      'join-refusals-explained',
    ]);
    const told = fixture().exchangeCheck('network').logAudit('network', refused).logEnd('UNREACHABLE');
    expect(told.violated).toEqual([]);
  });

  it('fails if a refusal is returned but was never logged', () => {
    const answer = (logged: boolean): string[] => {
      const b = fixture();
      const id = b.request(1, { kind: 'join', tag: 5, node: NEWCOMER, address: 'x', suffrage: 'voter' });
      const found = "'x' is no address";
      const remedy = 'Write the address as tls:<host>:<port>.';
      if (logged) b.logEnd('INVALID_ADDRESS', { join: -1 });
      const refusal = { code: 'INVALID_ADDRESS', found, remedy } as const;
      return b.respond(1, id, { kind: 'joined', tag: 5, outcome: { kind: 'refused', refusal } }).violated;
    };
    expect(answer(true)).toEqual([]);
    expect(answer(false)).toEqual(['join-refusals-explained']);
  });
});
