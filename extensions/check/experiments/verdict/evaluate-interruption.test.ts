import { expect, it } from 'vitest';
import { NO_RESPONSE } from '../flow/step.ts';
import type { FaultKind } from '../lab/actor.ts';
import type { Outcome } from '../lab/experiment.ts';
import type { TableChange } from '../state/stores.ts';
import type { CheckFinding } from './finding.ts';
import { evaluateInterruption, evaluateRepetition } from './evaluate-interruption.ts';
import { HARM } from './harm.ts';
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
  readonly once: TableChange[];
  readonly twice: TableChange[];
  readonly seen: Outcome;
  readonly retried?: Outcome;
  readonly refused?: TableChange[];
  readonly read?: string[];
  readonly fault?: FaultKind;
  readonly times?: number;
}

const format = (finding: CheckFinding | null): string | null =>
  finding &&
  `${finding.harm > 0 ? 'major' : finding.isDoubtful === true ? 'doubtful' : 'minor'} ${finding.kind}`;

function evaluate({
  once,
  twice,
  seen,
  retried,
  refused = [],
  read = [],
  fault = 'break-before',
  times = 1,
}: Case): unknown[] {
  const undisturbed = { once: outcome({ A: 200 }, once), twice: outcome({ A: 200, B: 200 }, twice) };
  const roles = new TableRoles(read);
  roles.observeRepetition(effects(undisturbed.once), effects(undisturbed.twice), undisturbed.twice, false);
  roles.observeRefusal(effects(outcome({ A: 400 }, refused)));
  const interrupted = {
    fault: { kind: fault, at: { shape: '', occurrence: 0 } },
    times,
    outcome: seen,
    retried: retried ?? null,
  };
  return evaluateInterruption(evidence(subject('POST /r'), undefined, roles), interrupted, undisturbed).map(
    format,
  );
}

const moved = (table: string, amount: number) => updated(table, { balance: 0 }, { balance: amount });
const rows = (table: string, count: number, value = 'done') =>
  inserted(table, ...Array.from({ length: count }, () => ({ value })));
const failed = (changes: TableChange[], rest: Partial<Outcome> = {}) => outcome({ A: 500 }, changes, rest);
const retry = (status: number, changes: TableChange[]) => outcome({ A: 500, B: status }, changes);
const transfer = { once: [moved('from', -5), moved('to', 5)], twice: [moved('from', -10), moved('to', 10)] };
const notDone = { ...transfer, seen: failed([]), retried: retry(200, transfer.once) };
const order = { once: [rows('orders', 1), rows('lines', 1)], twice: [rows('orders', 2), rows('lines', 2)] };
const recorded = {
  once: [moved('from', -5), rows('notes', 1)],
  twice: [moved('from', -10), rows('notes', 2)],
};
const mail = (count: number) => inKind('mail', rows('mail.messages', count));
const endedSession = { ...counted(1), removed: counted(1).added, added: [] };
const token = { table: 'tokens', kind: 'sql', removed: [{ id: 1 }], added: [] } as const;

it.each<[string, Case, string[]]>([
  ['a request that is not done', notDone, []],
  [
    'a request that is done',
    { ...transfer, seen: failed(transfer.once), retried: retry(200, transfer.twice) },
    [],
  ],
  [
    'half of a transfer',
    {
      ...transfer,
      seen: failed([moved('from', -5)]),
      retried: retry(200, [moved('from', -10), moved('to', 5)]),
    },
    ['major half-done'],
  ],
  [
    'half of a transfer that the retry completes',
    { ...notDone, seen: failed([moved('from', -5)]) },
    ['major half-done'],
  ],
  [
    'half of a transfer that also writes to a cache',
    {
      once: [...transfer.once, counted(1)],
      twice: [...transfer.twice, counted(1)],
      seen: failed([moved('from', -5)]),
      retried: retry(200, [...transfer.once, counted(1)]),
    },
    ['major half-done'],
  ],
  [
    'a new row that the retry then uses',
    { ...order, seen: failed([rows('orders', 1)]), retried: retry(200, order.once) },
    ['doubtful half-done'],
  ],
  [
    'a write without its mail, which no transaction could hold and the retry sends',
    {
      once: [moved('from', -5), mail(1)],
      twice: [moved('from', -10), mail(2)],
      seen: failed([moved('from', -5)]),
      retried: retry(200, [moved('from', -5), mail(1)]),
    },
    ['minor half-done'],
  ],
  [
    'a confirmed half of a transfer',
    { ...transfer, seen: outcome({ A: 200 }, [moved('from', -5)]) },
    ['major half-done'],
  ],
  [
    'an order without its lines',
    {
      ...order,
      seen: failed([rows('orders', 1)]),
      retried: retry(200, [rows('orders', 2), rows('lines', 1)]),
    },
    ['major half-done'],
  ],
  [
    'an order that stays pending',
    {
      ...order,
      seen: failed([rows('orders', 1, 'pending')]),
      retried: retry(200, [rows('orders', 1, 'pending'), ...order.once]),
    },
    ['doubtful half-done'],
  ],
  [
    'a token that a failed request has consumed',
    {
      once: [token, moved('to', 5)],
      twice: [token, moved('to', 5)],
      seen: failed([token]),
      retried: retry(400, [token]),
    },
    ['major half-done'],
  ],
  [
    'a success without a record that nothing reads',
    { ...recorded, seen: outcome({ A: 200 }, [moved('from', -5)]) },
    ['minor half-done'],
  ],
  [
    'a success without a record that is read',
    { ...recorded, seen: outcome({ A: 200 }, [moved('from', -5)]), read: ['notes'] },
    ['major half-done'],
  ],
  [
    'a rate limit that has counted the failed request',
    {
      once: [counted(1), moved('to', 5)],
      twice: [counted(2), moved('to', 10)],
      seen: failed([counted(1)]),
      retried: retry(200, [counted(2), moved('to', 5)]),
      refused: [counted(1)],
    },
    [],
  ],
  [
    'a logout that succeeds, and leaves its session',
    { once: [endedSession], twice: [endedSession], seen: outcome({ A: 200 }, []) },
    ['doubtful half-done'],
  ],
  [
    'a success without a new cache entry',
    {
      once: [moved('to', 5), counted(1)],
      twice: [moved('to', 10), counted(1)],
      seen: outcome({ A: 200 }, [moved('to', 5)]),
    },
    ['doubtful half-done'],
  ],
  [
    'a mail that is sent again',
    {
      once: [mail(1), moved('to', 5)],
      twice: [mail(2), moved('to', 10)],
      seen: failed([mail(1)]),
      retried: retry(200, [mail(2), moved('to', 5)]),
    },
    ['minor half-done'],
  ],
  [
    'a mail that the successful retry does not send',
    {
      once: [mail(1), moved('to', 5)],
      twice: [mail(1), moved('to', 5)],
      seen: failed([moved('to', 5)]),
      retried: retry(200, [moved('to', 5)]),
    },
    ['doubtful half-done'],
  ],
  [
    'a crash',
    { ...notDone, seen: failed([], { crash: { error: 'Error: boom', mechanism: '' } }) },
    ['major crash'],
  ],
  ['a hang', { ...notDone, seen: outcome({ A: NO_RESPONSE }) }, ['major hang']],
  [
    'a hang after many faults',
    { ...notDone, seen: outcome({ A: NO_RESPONSE }), times: 11 },
    ['major no-recovery'],
  ],
  [
    'an open transaction',
    { ...notDone, seen: failed([], { hasOpenTransaction: true }) },
    ['major open-transaction'],
  ],
  ['a retry that fails on unchanged data', { ...notDone, retried: retry(500, []) }, ['major no-recovery']],
])('evaluates %s', (_name, given, expected) => {
  expect(evaluate(given)).toEqual(expected);
});

const set = updated('limits', { daily: 0 }, { daily: 5 });
const update = (by: 'A' | 'B') => call(by, 'update limits set daily = 5');
const insert = (by: 'A' | 'B') => call(by, 'insert into notes values (1)');
const SAME_WRITES = [update('A'), insert('A'), update('B'), insert('B')];

it.each<[string, string, TableChange[], Outcome['calls'], string | null]>([
  ['the same effects', 'PUT', [set, rows('notes', 1)], SAME_WRITES, null],
  [
    'a value that is added again',
    'PUT',
    [updated('limits', { daily: 0 }, { daily: 10 }), rows('notes', 1)],
    SAME_WRITES,
    'major repeat',
  ],
  ['a toggle', 'PUT', [], SAME_WRITES, 'doubtful repeat'],
  [
    'a second job',
    'PUT',
    [set, rows('notes', 1), inKind('redis', inserted('cache.jobs', { key: 'job', expires: null }))],
    SAME_WRITES,
    'doubtful repeat',
  ],
  ['a second line in a log', 'PUT', [set, rows('notes', 2)], SAME_WRITES, 'minor repeat'],
  ['a second row from a webhook', 'POST', [set, rows('notes', 2)], SAME_WRITES, 'major repeat'],
  [
    'a log of a webhook that is recognised',
    'POST',
    [set, rows('notes', 2)],
    [update('A'), insert('A'), insert('B')],
    'minor repeat',
  ],
])('evaluates a repeated request with %s', (_name, method, changes, calls, expected) => {
  const [once, twice] = [
    outcome({ A: 200 }, [set, rows('notes', 1)]),
    outcome({ A: 200, B: 200 }, changes, { calls }),
  ];
  const roles = new TableRoles([]);
  roles.observeRepetition(effects(once), effects(twice), twice, method === 'POST');
  expect(
    format(evaluateRepetition(evidence(subject(`${method} /r`), undefined, roles), { once, twice })),
  ).toBe(expected);
});

it('doubts a spent token, if the request has presented it and nothing else has changed', () => {
  const secret = 'f'.repeat(32);
  const spent = { ...token, removed: [{ id: 1, secret }] };
  const done = outcome({ A: 200 }, [spent, moved('to', 5)]);
  const harmWith = (body: string): unknown => {
    const { route, request } = subject('POST /reset');
    const fault = { kind: 'break-before', at: { shape: '', occurrence: 0 } } as const;
    const interrupted = { fault, times: 1, outcome: failed([spent]), retried: retry(401, [spent]) };
    return evaluateInterruption(evidence({ route, request: { ...request, body } }), interrupted, {
      once: done,
      twice: done,
    }).map(format);
  };
  expect({ presented: harmWith(`{"token":"${secret}"}`), notPresented: harmWith('{}') }).toEqual({
    presented: ['doubtful half-done'],
    notPresented: ['major half-done'],
  });
});

it.each([
  [200, '{"error":"lost"}', ['; the response is {"id":1}', '; the response is {"error":"lost"}']],
  [200, '{"id":1}', [undefined, undefined]],
  [200, '{"id":2}', [undefined, undefined]],
  [202, '{"error":"lost"}', [undefined, undefined]],
])('shows the bodies only if they differ under the same status: %i %s', (status, body, shown) => {
  const [chunk, file] = [inserted('chunks', { size: 1 }), inserted('files', { name: 'a' })];
  const once = outcome({ A: 200 }, [chunk, file], { bodies: { A: '{"id":1}' } });
  const lines = evaluateInterruption(
    evidence(subject('POST /files')),
    {
      fault: { kind: 'break-before', at: { shape: '', occurrence: 0 } },
      times: 1,
      outcome: outcome({ A: status }, [chunk], { bodies: { A: body } }),
      retried: null,
    },
    { once, twice: once },
  ).flatMap(({ expected, seen }) => [...expected, ...seen]);
  expect(lines.map(({ state }) => /; the response.*/.exec(state)?.[0])).toEqual(shown);
});

it.each([
  [200, HARM.confirmedIncomplete],
  [500, HARM.halfDone],
])('ranks half of an update by whether its status %i has confirmed it', (status, harm) => {
  const [title, text] = ['titles', 'texts'].map((table) =>
    updated(table, { value: 'old' }, { value: 'new' }),
  );
  const once = outcome({ A: 200 }, [title, text]);
  const findings = evaluateInterruption(
    evidence(subject('POST /posts')),
    {
      fault: { kind: 'break-before', at: { shape: '', occurrence: 0 } },
      times: 1,
      outcome: outcome({ A: status }, [title]),
      retried: status === 200 ? null : retry(409, [title]),
    },
    { once, twice: once },
  );
  expect(findings).toMatchObject([{ kind: 'half-done', harm }]);
});

const TOKENS = ['a', 'b'].map((letter) => letter.repeat(32));

it.each([
  ['a login', 'PUT', 'access_tokens', { user_id: 7, ttl: 60 }, true, [], 'minor repeat'],
  ['a token that it does not return', 'PUT', 'access_tokens', {}, false, [], 'major repeat'],
  ['a login that also charges', 'PUT', 'sessions', {}, true, ['charges'], 'major repeat'],
  ['a payment with a random reference', 'PUT', 'payments', {}, true, [], 'major repeat'],
  ['a session with an amount', 'PUT', 'payment_sessions', { amount: '9.90' }, true, [], 'major repeat'],
  ['a webhook', 'POST', 'access_tokens', {}, true, [], 'major repeat'],
])('evaluates the second token of %s', (_name, method, table, fields, isReturned, others, expected) => {
  const changesOf = (times: number): TableChange[] => [
    inserted(table, ...TOKENS.slice(0, times).map((value) => ({ value, ...fields }))),
    ...others.map((other) => rows(other, times)),
  ];
  const [A, B] = TOKENS.map((value) => JSON.stringify(isReturned ? { value } : {}));
  const once = outcome({ A: 200 }, changesOf(1), { bodies: { A } });
  const twice = outcome({ A: 200, B: 200 }, changesOf(2), { bodies: { A, B } });

  expect(format(evaluateRepetition(evidence(subject(`${method} /r`)), { once, twice }))).toBe(expected);
});
