import { describe, expect, it } from 'vitest';
import type { OperatorOutcome, OperatorVerb } from '../../../../core/controller/index.ts';
import type { Member, Suffrage } from '../../../../core/raft/index.ts';
import { DEFAULTS } from '../../../input/file/defaults.ts';
import { ControllerFixture, documented } from '../../testing/controllers.ts';
import { operating } from './operating.ts';

const TIMEOUT = DEFAULTS.controller.operate.timeout;
const demote: OperatorVerb = { verb: 'set-suffrage', node: 2, suffrage: 'learner' };
const promote: OperatorVerb = { verb: 'set-suffrage', node: 2, suffrage: 'voter' };
const remove: OperatorVerb = { verb: 'remove', node: 2 };

/** Three controllers, of which the first leads and receives the operator's requests. */
class OperatingFixture extends ControllerFixture {
  constructor() {
    super(operating(documented));
    this.startControllers().makeLeader(0);
  }

  asks(operation: OperatorVerb, node = 0): number {
    return this.request(node, { kind: 'operate', tag: 1, wish: operation });
  }

  answers(request: number, outcome: OperatorOutcome, node = 0): this {
    return this.respond(node, request, { kind: 'operated', tag: 1, outcome });
  }

  done(request: number, index: number, unchanged = false): this {
    return this.answers(request, { kind: 'done', index, unchanged });
  }

  refuses(request: number, code: 'INVALID_CHANGE' | 'TIMEOUT' = 'INVALID_CHANGE'): this {
    return this.answers(request, { kind: 'refused', refusal: { code, found: 'x', remedy: 'Do.' } });
  }

  /**
   * Makes the leader append a configuration in which the third controller has this suffrage, or is missing.
   */
  appends(index: number, suffrage?: Suffrage): this {
    const { configuration } = this.controller(0).raft;
    return this.raft(0, { configuration: { ...configuration, index, members: rolled(suffrage) } });
  }

  /**
   * Commits that configuration: the leader logs the commit before its step is released, and shows it
   * afterwards.
   */
  commits(shows = true): this {
    const { configuration } = this.controller(0).raft;
    this.note(0, { kind: 'configuration', configuration, committed: true });
    return shows ? this.raft(0, { commit: configuration.index }) : this;
  }
}

function rolled(suffrage: Suffrage | undefined): readonly Member[] {
  const all: Member[] = [0, 1].map((id) => ({ id, incarnation: id + 1, suffrage: 'voter' }));
  return suffrage === undefined ? all : [...all, { id: 2, incarnation: 3, suffrage }];
}

describe('the property wish-is-committed', () => {
  it.each([
    ['a removal', remove, undefined],
    ['a demotion', demote, 'learner'],
  ] as const)('passes if the confirmed change (%s) is committed', (_what, operation, suffrage) => {
    const b = new OperatingFixture();
    const id = b.asks(operation);
    b.appends(7, suffrage).commits().done(id, 7);
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('wish-is-committed')).toBe(1);
    expect(b.exercised.get('wish-is-visible')).toBe(1);
  });

  it('fails if success is reported before the commit, or without any change (OpenZiti #2221, #2532)', () => {
    const early = new OperatingFixture();
    const id = early.asks(remove);
    expect(early.appends(7).done(id, 7).violated).toContain('wish-is-committed');
    for (const operation of [remove, demote]) {
      const b = new OperatingFixture();
      const { index } = b.controller(0).raft.configuration;
      expect(b.done(b.asks(operation), index).violated).toEqual(['wish-is-committed']);
    }
  });

  it('fails if success refers to a configuration that was superseded before the request', () => {
    const old = new OperatingFixture();
    old.asks(demote);
    old.asks(promote);
    old.appends(7, 'learner').commits().appends(9, 'staging').commits();
    expect(old.done(old.asks(demote), 7, true).violated).toEqual(['wish-is-committed']);
  });
});

describe('the property wish-is-visible', () => {
  it('fails if a controller confirms a change that it does not show', () => {
    const b = new OperatingFixture();
    const id = b.asks(remove);
    b.appends(7).commits(false).done(id, 7);
    expect(b.violated).toEqual(['wish-is-visible']);
  });
});

describe('the property transfer-moves-leadership', () => {
  const transfer = (to: number | null): OperatorVerb => ({ verb: 'transfer-leadership', to });

  it('passes if any node reports that the target has led since the request', () => {
    const b = new OperatingFixture();
    const id = b.asks(transfer(1));
    b.note(2, { kind: 'leader-known', term: 5, leader: 1 }).done(id, 1);
    expect(b.violated).toEqual([]);
    expect(b.end().exercised.get('transfer-moves-leadership')).toBe(1);
  });

  it('passes if the target was already the leader', () => {
    const b = new OperatingFixture().note(1, { kind: 'leadership-gained', term: 5 });
    expect(b.done(b.asks(transfer(1)), 1, true).violated).toEqual([]);
  });

  it("passes if the target's term is reported after a later one, but not for a leader from before the request", () => {
    const late = new OperatingFixture().note(0, { kind: 'leadership-gained', term: 5 });
    const id = late.asks(transfer(1));
    late
      .note(2, { kind: 'leadership-gained', term: 7 })
      .note(0, { kind: 'leader-known', term: 6, leader: 1 });
    expect(late.done(id, 1).violated).toEqual([]);
    const before = new OperatingFixture().note(0, { kind: 'leadership-gained', term: 5 });
    const other = before.asks(transfer(1));
    before.note(2, { kind: 'leader-known', term: 4, leader: 1 });
    expect(before.done(other, 1).violated).toEqual(['transfer-moves-leadership']);
  });

  it('fails if there is no new leader, or a different one than the target', () => {
    const none = new OperatingFixture();
    expect(none.done(none.asks(transfer(null)), 1).violated).toEqual(['transfer-moves-leadership']);
    const other = new OperatingFixture();
    const id = other.asks(transfer(1));
    other.note(2, { kind: 'leadership-gained', term: 5 });
    expect(other.done(id, 1).violated).toEqual(['transfer-moves-leadership']);
  });
});

describe('the property suffrage-is-asked-for', () => {
  it('accepts a requested change, and the promotion of a staging member', () => {
    const b = new OperatingFixture();
    b.asks(demote);
    b.appends(7, 'learner');
    b.asks(promote);
    b.appends(8, 'staging').appends(9, 'voter');
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('suffrage-is-asked-for')).toBe(3);
  });

  it('fails on a demotion when a promotion was requested, or when the request was completed long ago', () => {
    const other = new OperatingFixture();
    other.asks(promote);
    expect(other.appends(7, 'learner').violated).toEqual(['suffrage-is-asked-for']);
    const again = new OperatingFixture();
    const id = again.asks(demote);
    again.appends(7, 'learner').commits().done(id, 7);
    again.asks(promote);
    again.appends(8, 'staging').appends(9, 'voter').pass(1);
    expect(again.appends(10, 'learner').violated).toEqual(['suffrage-is-asked-for']);
  });

  it('allows a change for a request whose outcome is unknown', () => {
    const b = new OperatingFixture();
    b.refuses(b.asks(demote), 'TIMEOUT').appends(7, 'learner');
    expect(b.violated).toEqual([]);
  });
});

describe('the property refused-wish-changes-nothing', () => {
  it('fails if a change is committed before or after its request is refused', () => {
    const before = new OperatingFixture();
    const id = before.asks(remove);
    expect(before.appends(7).commits().refuses(id).violated).toEqual(['refused-wish-changes-nothing']);
    const after = new OperatingFixture();
    after.refuses(after.asks(remove)).pass(1);
    const second = after.asks(remove);
    after.appends(7).refuses(second);
    expect(after.violated).toEqual([]);
    expect(after.commits().violated).toEqual(['refused-wish-changes-nothing']);
  });

  it('allows the change if the outcome is unknown, another request justifies it, or it is an eviction', () => {
    const unknown = new OperatingFixture();
    const id = unknown.asks(remove);
    expect(unknown.appends(7).commits().refuses(id, 'TIMEOUT').violated).toEqual([]);
    const both = new OperatingFixture();
    const first = both.asks(remove);
    both.asks(remove, 1);
    expect(both.appends(7).commits().refuses(first).violated).toEqual([]);
    const evicted = new OperatingFixture();
    const third = evicted.asks(remove);
    evicted.note(0, { kind: 'evicted', node: 2, incarnation: 3, silentFor: 1 });
    expect(evicted.appends(7).commits().refuses(third).violated).toEqual([]);
  });
});

describe('the property wish-answered', () => {
  it('passes if the response comes in time, or the controller stops', () => {
    const b = new OperatingFixture();
    b.refuses(b.asks(remove), 'TIMEOUT');
    b.asks(remove, 1);
    b.stop(1).pass(2 * TIMEOUT);
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('wish-answered')).toBe(1);
  });

  it('fails if there is no response', () => {
    const b = new OperatingFixture();
    b.asks(remove);
    expect(b.pass(2 * TIMEOUT).violated).toEqual(['wish-answered']);
  });

  it('waits while the controller saves, because its timer may be queued behind other inputs', () => {
    const b = new OperatingFixture();
    b.asks(remove);
    b.world.node(0).savingSince = 0;
    expect(b.pass(2 * TIMEOUT).violated).toEqual([]);
    b.world.node(0).savingSince = -1;
    expect(b.conditions().pass(0).violated).toEqual(['wish-answered']);
  });
});
