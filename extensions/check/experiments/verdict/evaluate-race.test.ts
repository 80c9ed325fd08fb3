import { expect, it } from 'vitest';
import { NO_RESPONSE } from '../flow/step.ts';
import type { Call } from '../lab/actor.ts';
import type { Outcome } from '../lab/experiment.ts';
import type { TableChange } from '../state/stores.ts';
import type { CheckFinding } from './finding.ts';
import { evaluateRace } from './evaluate-race.ts';
import { TableRoles } from './table-roles.ts';
import {
  call,
  counted,
  effects,
  evidence,
  inKind,
  inserted,
  outcome,
  subject,
  updated,
} from './testing/outcomes.ts';

interface Case {
  readonly requests?: readonly [string, string?];
  /** The changes of one request, and the outcomes of two in sequence and concurrently. */
  readonly once: TableChange[];
  readonly twice: Outcome;
  readonly seen: Outcome;
  /** The changes of a request that is refused. */
  readonly refused?: TableChange[];
  /** The changes of the same request to a path that has no route. */
  readonly unrouted?: TableChange[];
  readonly read?: string[];
  readonly pauseAfter?: Call;
}

function evaluate({
  requests = ['POST /r as ann'],
  once,
  twice,
  seen,
  refused = [],
  unrouted,
  read = [],
  pauseAfter,
}: Case): CheckFinding | null {
  const [a, b] = requests.map((line) => (line === undefined ? undefined : subject(line)));
  const swap = <T>({ A, B }: { A?: T; B?: T }): { A?: T; B?: T } => ({ A: B as T, B: A as T });
  const calls = twice.calls.map((each) => ({
    ...each,
    by: each.by === 'A' ? ('B' as const) : ('A' as const),
  }));
  const own = (by: 'A' | 'B') =>
    twice.calls.filter((each) => each.by === 'A').map((each) => ({ ...each, by }));
  const serial = {
    A: outcome({ A: twice.statuses.A ?? 0 }, once, { calls: own('A') }),
    B: outcome({ B: twice.statuses.A ?? 0 }, once, { calls: own('B') }),
    AB: twice,
    BA: {
      ...twice,
      statuses: swap(twice.statuses),
      bodies: swap(twice.bodies),
      locations: swap(twice.locations ?? {}),
      calls,
    },
  };
  const roles = new TableRoles(read);
  roles.observe(twice);
  roles.observeRepetition(effects(serial.A), effects(twice), twice, false);
  roles.observeRefusal(effects(outcome({ A: 400 }, refused)));
  if (unrouted !== undefined)
    roles.observeUnrouted(effects(serial.A), effects(outcome({ A: 404 }, unrouted)));
  return evaluateRace(evidence(a ?? subject(''), b, roles), {
    outcome: seen,
    serial,
    schedule: { first: 'A', pauseAfter: pauseAfter ?? null },
  });
}

const BOTH = { A: 200, B: 200 };
const FIRST = { A: 200, B: 409 };
const count = (table: string, column: string, value: unknown) => [
  updated(table, { [column]: 0 }, { [column]: value }),
];
const lostUpdate = (table: string, column: string): Case => ({
  once: count(table, column, 1),
  twice: outcome(BOTH, count(table, column, 2)),
  seen: outcome(BOTH, count(table, column, 1)),
});
const paid = updated('orders', { paid: false }, { paid: true });
const rows = (table: string, ...values: unknown[]) => inserted(table, ...values.map((value) => ({ value })));
const claimed: Case = { once: [paid], twice: outcome(FIRST, [paid]), seen: outcome(BOTH, [paid]) };
const audited: Case = {
  once: [paid, rows('notes', 'was false')],
  twice: outcome(BOTH, [paid, rows('notes', 'was false', 'was true')]),
  seen: outcome(BOTH, [paid, rows('notes', 'was false', 'was false')]),
};
const conflict = (counter: (value: number) => TableChange, calls: Outcome['calls'] = []): Case => ({
  once: [...count('wallets', 'coins', 1), counter(1)],
  twice: outcome(BOTH, [...count('wallets', 'coins', 2), counter(2)]),
  seen: outcome(FIRST, [...count('wallets', 'coins', 1), counter(2)], { calls }),
});
const hits = (value: number) => updated('quotas', { used: 0 }, { used: value });
const numbered = (status: number): Case => ({
  once: count('tickets', 'drawn', 1),
  twice: outcome({ A: status, B: status }, count('tickets', 'drawn', 2), {
    bodies: { A: '{"n":1}', B: '{"n":2}' },
  }),
  seen: outcome({ A: status, B: status }, count('tickets', 'drawn', 2), {
    bodies: { A: '{"n":2}', B: '{"n":2}' },
  }),
});
const leftBehind = (status: string): Case => ({
  once: [paid, rows('payments', 'done')],
  twice: outcome(FIRST, [paid, rows('payments', 'done')]),
  seen: outcome(FIRST, [paid, rows('payments', 'done', status)]),
});
const failing = (rest: Partial<Outcome>, B = 500): Case => ({
  ...claimed,
  seen: outcome({ A: 200, B }, [paid], rest),
});
const toggled = (seen: TableChange[]): Case => ({
  once: [paid],
  twice: outcome(BOTH, []),
  seen: outcome(BOTH, seen),
});
const list = (...items: string[]) => [updated('carts', { items: [] }, { items })];

it.each<[string, Case, string | null]>([
  ['a serial result', { ...claimed, seen: claimed.twice }, null],
  [
    'a refused request that changed nothing',
    { ...lostUpdate('items', 'n'), seen: outcome(FIRST, count('items', 'n', 1)) },
    null,
  ],
  ['a lost update', lostUpdate('items', 'stock'), 'major race POST /r (items)'],
  [
    'a lost update in a table named like a log',
    lostUpdate('events', 'seats_left'),
    'major race POST /r (events)',
  ],
  [
    'a lost update in a column named like bookkeeping',
    lostUpdate('lots', 'last_bid'),
    'major race POST /r (lots)',
  ],
  [
    'a second row that no sequence produces',
    { ...leftBehind('done'), seen: outcome(BOTH, [paid, rows('payments', 'done', 'done')]) },
    'major race POST /r (payments)',
  ],
  ['a log that also grows on a repeated request', audited, 'minor race POST /r (notes)'],
  ['the same table, if a request reads it', { ...audited, read: ['notes'] }, 'major race POST /r (notes)'],
  [
    'two users who both get one seat',
    { ...claimed, requests: ['POST /r as ann', 'POST /r as bob'] },
    'major race POST /r (status)',
  ],
  [
    'two routes that exclude each other',
    { ...claimed, requests: ['POST /r as ann', 'POST /s as ann'] },
    'major race POST /r (status)',
  ],
  ['an anonymous logout', { ...claimed, requests: ['POST /r'] }, 'minor race POST /r (status)'],
  [
    'an anonymous code that is handed out twice',
    { ...claimed, requests: ['POST /r'], seen: outcome({ A: 201, B: 201 }, [paid]) },
    'major race POST /r (status)',
  ],
  [
    'a toggle in two sessions',
    { ...toggled([paid]), requests: ['POST /r as ann1', 'POST /r as ann2'] },
    'minor race POST /r (orders)',
  ],
  ['a double click on a toggle', toggled([paid]), 'minor race POST /r (orders)'],
  [
    'two routes that undo each other',
    { ...toggled([paid]), requests: ['POST /r as ann', 'POST /s as ann'] },
    'major race POST /r (orders)',
  ],
  [
    'a toggle whose count drifts',
    toggled([paid, ...count('posts', 'likes', 2)]),
    'major race POST /r (orders)',
  ],
  ['a double click', claimed, 'minor race POST /r (status)'],
  [
    'two users who delete one row',
    { ...claimed, requests: ['DELETE /r as ann', 'DELETE /r as bob'] },
    'minor race DELETE /r (status)',
  ],
  ['a rate limit that counts first', conflict(counted, [call('B', 'INCR', { writes: ['cache'] })]), null],
  ['a key that a refused request writes later', conflict(counted), 'major race POST /r (cache.hits)'],
  ['a table that counts invalid requests too', { ...conflict(hits), refused: [hits(1)] }, null],
  ['the same table, if invalid requests leave it alone', conflict(hits), 'major race POST /r (quotas)'],
  ['a refused request that leaves a finished row', leftBehind('done'), 'major race POST /r (payments)'],
  ['a refused request that leaves a failed row', leftBehind('failed'), 'minor race POST /r (payments)'],
  ['two clients who create the same number', numbered(201), 'major race POST /r (response)'],
  ['two clients who see the same count', numbered(200), 'minor race POST /r (response)'],
  [
    'items in another order',
    {
      once: list('a', 'b'),
      twice: outcome(BOTH, list('a', 'b', 'a', 'b')),
      seen: outcome(BOTH, list('a', 'a', 'b', 'b')),
    },
    'minor race POST /r (carts)',
  ],
  [
    'a second charge',
    {
      once: [inKind('mock', rows('stripe.charges', 5))],
      twice: outcome(FIRST, [inKind('mock', rows('stripe.charges', 5))]),
      seen: outcome(FIRST, [inKind('mock', rows('stripe.charges', 5, 5))]),
    },
    'major race POST /r (stripe.charges)',
  ],
  ['a 500 for the loser', failing({}), 'minor race POST /r (500)'],
  [
    'a deadlock',
    failing({ calls: [call('B', 'commit', { isError: true, result: 'deadlock detected' })] }),
    'major race POST /r (500)',
  ],
  ['a crash', failing({ crash: { error: 'Error: boom', mechanism: '' } }), 'major crash (Error: boom)'],
  ['a hang', failing({}, NO_RESPONSE), 'major hang POST /r'],
  ['an open transaction', failing({ hasOpenTransaction: true }), 'major open-transaction POST /r'],
])('evaluates %s', (_name, given, expected) => {
  const finding = evaluate(given);
  expect(finding && `${finding.harm > 0 ? 'major' : 'minor'} ${finding.id}`).toBe(expected);
});

it('names both rows of a write skew', () => {
  const leaves = (doctor: string): TableChange => ({
    ...inserted('staff', { shift: 1, doctor, on_call: false }),
    removed: [{ shift: 1, doctor, on_call: true }],
  });
  const [ann, bob] = [leaves('ann'), leaves('bob')];
  const finding = evaluateRace(evidence(subject('POST /r as ann'), subject('POST /r as bob')), {
    outcome: outcome(BOTH, [ann, bob]),
    serial: {
      A: outcome({ A: 200 }, [ann]),
      B: outcome({ B: 200 }, [bob]),
      AB: outcome(FIRST, [ann]),
      BA: outcome({ A: 409, B: 200 }, [bob]),
    },
    schedule: { first: 'A', pauseAfter: null },
  });
  expect(finding?.seen[0]?.state).toBe("staff.on_call of 'bob' is false, staff.on_call of 'ann' is false");
});

it('ranks a finding lower if its names sound unimportant', () => {
  expect(evaluate(lostUpdate('events', 'n'))?.harm).toBeLessThan(
    evaluate(lostUpdate('items', 'n'))?.harm ?? 0,
  );
});

it('shows the read that would have returned something else in sequence, and not an unrelated one', () => {
  const reads = (by: 'A' | 'B', spent: string) => [
    call(by, 'select spent from vouchers', { result: spent }),
    call(by, 'select name from users', { result: 'ann' }),
  ];
  const writes = (by: 'A' | 'B') => [
    call(by, 'update vouchers set spent = true'),
    call(by, 'insert into seats values (1)'),
  ];
  const finding = evaluate({
    once: [rows('seats', 1)],
    twice: outcome(FIRST, [rows('seats', 1)], {
      calls: [...reads('A', 'f'), ...writes('A'), ...reads('B', 't')],
    }),
    seen: outcome(BOTH, [rows('seats', 1, 1)], {
      calls: [...reads('A', 'f'), ...reads('B', 'f'), ...writes('B'), ...writes('A')],
    }),
  });
  expect(
    finding?.calls
      .filter(({ text }) => text.startsWith('select'))
      .map(({ by, text, remark }) => [by, text, remark]),
  ).toEqual([
    ['A', 'select spent from vouchers', 'returns f, but would return t after B'],
    ['B', 'select spent from vouchers', ''],
  ]);
});

it('shows no generated value and no unchanged field, since either may be a credential', () => {
  const key = 'made4up7key1for3a9test';
  const read = (by: 'A' | 'B', spent: string) =>
    call(by, `select * from vouchers where code = '${key}'`, { result: `ann, sunshine, ${key}${spent}` });
  const writes = (by: 'A' | 'B') => [
    call(by, 'update vouchers set spent = true'),
    call(by, 'insert into seats values (1)'),
  ];
  const finding = evaluate({
    once: [rows('seats', 1)],
    twice: outcome(FIRST, [rows('seats', 1)], { calls: [read('A', 'f'), ...writes('A'), read('B', 't')] }),
    seen: outcome(BOTH, [rows('seats', 1, 1)], {
      calls: [read('A', 'f'), read('B', 'f'), ...writes('B'), ...writes('A')],
    }),
  });
  expect(finding?.calls[0]).toMatchObject({
    text: "select * from vouchers where code = '…st'",
    remark: 'returns …, …tf, but would return …, …tt after B',
  });
});

it('shows the reads of a race without a pause, even if their results are unknown', () => {
  const texts = [
    'select paid from orders',
    'select 1 from users',
    'update orders set paid = true',
    'insert into payouts values (5)',
  ];
  const calls = texts.flatMap((text) => [call('A', text), call('B', text)]);
  const once = [paid, rows('payouts', 5)];
  const finding = evaluate({
    once,
    twice: outcome(FIRST, once),
    seen: outcome(BOTH, [paid, rows('payouts', 5, 5)], { calls }),
  });
  expect(finding?.calls.flatMap(({ by, text }) => (by === 'A' ? text : []))).toEqual(texts.toSpliced(1, 1));
});

it.each([1, 2])(
  'finds the same defect in a transaction that is paused after its write number %i',
  (index) => {
    const texts = ['begin', 'delete from tags', 'insert into tags values (1)', 'commit'];
    const calls = texts.map((text) => call('A', text));
    const finding = evaluate({
      once: [rows('tags', 'a')],
      twice: outcome(BOTH, [rows('tags', 'a')]),
      seen: outcome(BOTH, [rows('tags', 'a', 'a')], { calls }),
      pauseAfter: call('A', texts[index] ?? ''),
    });
    expect(finding?.defect.calls.map(({ shape }) => shape)).toEqual(
      calls.slice(1, 3).map(({ shape }) => shape),
    );
  },
);

it.each([
  ['ignored-commit', []],
  ['race', [call('A', 'begin', { isInTransaction: true }), call('A', 'commit')]],
])(
  'gives a success after a rejected commit the mechanism %s, by whether it is retried',
  (mechanism, retry) => {
    const calls = [
      call('A', 'begin', { isInTransaction: true }),
      call('A', 'commit', { isError: true }),
      ...retry,
    ];
    const seen = outcome(BOTH, count('wallets', 'coins', 1), { calls });
    expect(evaluate({ ...lostUpdate('wallets', 'coins'), seen })?.defect.mechanism).toBe(mechanism);
  },
);

it("names a race in a middleware's writes without its route, so that all routes share the finding", () => {
  const race = lostUpdate('quotas', 'balance');
  expect(evaluate(race)?.alias).toBeUndefined();
  expect(evaluate({ ...race, unrouted: race.once })?.alias).toBe('race middleware (quotas)');
});

it.each([
  ['/done', true],
  ['/sold-out', undefined],
])(
  'if the loser of a race is redirected to %s, and that of a sequence to /sold-out, the doubt is %s',
  (B, isDoubtful) => {
    const redirected = (second: string) =>
      outcome({ A: 302, B: 302 }, [], { locations: { A: '/done', B: second } });
    expect(evaluate({ once: [], twice: redirected('/sold-out'), seen: redirected(B) })?.isDoubtful).toBe(
      isDoubtful,
    );
  },
);

it('doubts a double click in which both requests succeed', () => {
  expect(evaluate({ ...claimed, seen: outcome(BOTH, [paid]) })).toMatchObject({ harm: 0, isDoubtful: true });
});

it('doubts a race in which the refused request has sent a mail too', () => {
  const mails = (...values: string[]) => inKind('mail', rows('mail.messages', ...values));
  const once = [paid, mails('welcome')];
  const seen = outcome(FIRST, [paid, mails('welcome', 'welcome')]);
  const finding = evaluate({ once, twice: outcome(FIRST, once), seen });
  expect(finding).toMatchObject({ harm: 0, isDoubtful: true });
});

it('doubts a race in which the refused request has left a row that differs', () => {
  const once = [paid, rows('orders', 'paid')];
  const seen = outcome(FIRST, [paid, rows('orders', 'paid', 'pending')]);
  expect(evaluate({ once, twice: outcome(FIRST, once), seen })).toMatchObject({ harm: 0, isDoubtful: true });
});
