import { describe, expect, it } from 'vitest';
import { mergeClaims } from '../../../sim/checks/property/claim.ts';
import { recordQuery } from '../databases/shared/query-outcomes.ts';
import { SECOND } from '../../../sim/index.ts';
import { ANN, BOB, DB } from './testing/mock-program.ts';
import { MockWorld } from './testing/mock-world.ts';
import { lacks } from './caught-refusals.ts';
import { earlyRestarts } from './early-restarts.ts';
import { programAttempts } from './program-attempts.ts';
import { programRecords } from './program-records.ts';
import { unendedOutage } from './recovery/unended-outage.ts';
import { serverErrors } from './server-errors.ts';
import { unansweredRequests } from './unanswered-requests.ts';
import { uncheckedInvariants } from './unchecked-invariants.ts';

const error = (text: string) => ({ kind: 'log', level: 'error', text });
const [START, INFO, DOWN] = [
  { kind: 'start' },
  { kind: 'log', level: 'info', text: 'fine' },
  { error: 'down' },
];

it('names each refusal once', () => {
  const world = new MockWorld(lacks).note(ANN, null, undefined, INFO);
  expect(world.claims).toEqual([]);
  const call = { kind: 'call-unsimulated', what: 'fork' };
  world.note(
    ANN,
    call,
    call,
    { kind: 'addon-refused', addon: 're2' },
    { kind: 'command-missing', command: 'git' },
  );
  expect(world.claims.filter(({ id, isMet }) => !id && !isMet).map(({ text }) => text)).toEqual([
    'ann used fork, which is not simulated',
    'ann was refused the native addon re2',
    'ann did not find the command git',
  ]);
});

it.each([
  [{}, true],
  [{ for: 1.2 * SECOND }, true],
  [{ for: 1_100_000 }, false],
  [{ stays: 'down' }, false],
  [{ signal: undefined }, false],
  [{ node: 'bob' }, false],
])('warns of a restart one second after a crash with %j: %s', (fields, warns) => {
  const world = new MockWorld(earlyRestarts());
  const fault = { kind: 'crash', node: 'ann', signal: 'SIGTERM', ...fields };
  for (const time of [1, 5])
    world
      .at(time)
      .emit('onFault', fault, false)
      .note(ANN, INFO)
      .at(time + 1)
      .emit('onFault', fault, true)
      .note(ANN, START);
  expect(world.warnings()).toEqual(
    warns ? ['ann was back after 1 s, because a program restarts by itself after SIGTERM'] : undefined,
  );
  expect(world.warnings({ violation: {} })).toBeUndefined();
});

describe('the exits of a program', () => {
  const thrown = (message: string, place: string | null = null) => ({ error: { message, place } });
  const started = () => new MockWorld(programRecords()).note(ANN, START);

  it('get no warning if they are clean, or caused by a signal', () => {
    const world = started().exit(ANN, 0).note(ANN, START, error('old')).exit(ANN, 137, { signal: 'SIGKILL' });
    expect(world.warnings()).toBeUndefined();
  });

  it('are explained by the last logged error, or else by the exit code', () => {
    const world = started()
      .exit(ANN, 2)
      .note(ANN, START, error('bad\n    at main (app.js:10:20)'), INFO)
      .exit(ANN, 1);
    expect(world.warnings()).toEqual(['ann exited with: exit code 2', 'ann exited with: bad (app.js:10:20)']);
    expect(world.findings({ neverStarted: 'ann' }).programs).toMatchObject([
      { starts: 2, ends: 2, neverStarted: { log: ['bad', 'fine'] } },
    ]);
  });

  it('get no warning if the program gives up on a full disk, unless its code is at fault', () => {
    const world = new MockWorld(programRecords());
    const { disk } = world.start(ANN).files;
    disk.isFull = true;
    world.exit(ANN, 1).note(ANN, error('TypeError: no')).exit(ANN, 1);
    disk.isFull = false;
    world.note(ANN, START).exit(ANN, 2);
    expect(world.warnings()).toEqual(['ann exited with: TypeError: no', 'ann exited with: exit code 2']);
  });

  it('get no warning if tolerate names the error that the program has logged', () => {
    const world = new MockWorld(programRecords());
    world.start(ANN).invocation = { tolerate: ['ECONNREFUSED'] };
    world.note(ANN, error('connect ECONNREFUSED')).exit(ANN, 1).note(ANN, error('other')).exit(ANN, 1);
    expect(world.findings().findings).toMatchObject([
      { text: 'ann exited with: other', remedy: expect.stringContaining('tolerate') as string },
    ]);
  });

  it('get no warning if tolerate has matched the cause of an uncaught error', () => {
    const world = new MockWorld(programRecords());
    world.start(ANN).invocation = { tolerate: ['ECONNREFUSED'] };
    expect(world.exit(ANN, 1, thrown('TypeError: fetch failed')).warnings()).toBeUndefined();
  });

  it('do not advise tolerate for a database, which has no such option', () => {
    const world = new MockWorld(programRecords());
    world.start(ANN).query(world.start(DB), 'select 1');
    expect(
      world
        .exit(DB, 1)
        .findings()
        .findings?.map(({ remedy }) => remedy),
    ).toEqual([undefined]);
  });

  it('are listed by distinct error, a failed assertion first', () => {
    const world = started()
      .exit(ANN, 2)
      .exit(ANN, 1, thrown('Error: connect ECONNREFUSED 10.0.0.1'))
      .exit(ANN, 1, thrown('AssertionError: a retired worker', 'app.js:3:1'))
      .exit(ANN, 1, thrown('Error: connect ECONNREFUSED 10.0.0.2'));
    expect(world.warnings()).toEqual([
      'ann exited with an uncaught error: AssertionError: a retired worker (app.js:3:1)',
      'ann exited 2 times with an uncaught error, last: Error: connect ECONNREFUSED 10.0.0.2',
      'ann exited with: exit code 2',
    ]);
  });

  it('are listed by distinct error in a campaign', () => {
    const findings = [
      'Error: job 1 is late',
      'AssertionError: no',
      'Error: job 2 is late',
      'Error: other',
    ].flatMap((message) => started().exit(ANN, 1, thrown(message)).findings().findings ?? []);
    expect(mergeClaims(findings.map((each) => ({ ...each, runs: 1 })))).toMatchObject([
      { kind: 'program-ended', runs: 2 },
      { kind: 'program-ended', runs: 1, isAssertion: true },
      { kind: 'program-ended', runs: 1 },
    ]);
  });

  it('are left to the report of a crash', () => {
    expect(
      started()
        .exit(ANN, 1, thrown('thrown'))
        .warnings({ violation: { property: 'no-crash' } }),
    ).toBeUndefined();
  });
});

it('warns of a query that has never succeeded', () => {
  const world = new MockWorld(uncheckedInvariants());
  const { running } = world.start(DB);
  recordQuery(running, 'the state', 'select 1', 'there is no table');
  recordQuery(running, 'the state', 'select 2', null);
  recordQuery(running, 'the state', 'select 2', 'locked');
  expect(world.end().warnings()).toEqual([
    'the query for the state of db never succeeded: there is no table',
  ]);
});

it('warns of a query that has succeeded only on another database', () => {
  const world = new MockWorld(uncheckedInvariants());
  recordQuery(world.start(ANN).running, 'the state', 'select 1', null);
  recordQuery(world.start(DB).running, 'the state', 'select 1', 'there is no table');
  expect(world.end().warnings()).toEqual([
    'the query for the state of db never succeeded: there is no table',
  ]);
});

it('quotes what the server has logged during a request with a 5xx response', () => {
  const response = { method: 'GET', url: 'http://db:80/a', status: 500 };
  const world = new MockWorld(serverErrors()).exchange(ANN, {}, null).exchange(ANN, {}, { status: 499 });
  world.request(ANN, {}, ANN)(response);
  expect(world.warnings()).toBeUndefined();
  const respond = world.request(ANN, {});
  world
    .note(DB, error('bad {x} {\n    at f\n  code: 1\n  [cause]: worse {\n}'), INFO)
    .note(ANN, error('other'));
  expect(respond(response).exchange(ANN, {}, response).warnings()).toEqual([
    expect.stringMatching(
      /^GET http:\/\/db:80\/a returned status 500.*2 unexplained responses.*: bad \{x\}, caused by worse$/,
    ),
  ]);
});

it('counts the HTTP requests without a response that no fault explains', () => {
  const world = new MockWorld(unansweredRequests()).note(ANN, INFO).emit('onFault', {}, true);
  const fail = (url: string) => world.exchange(ANN, { url }, DOWN);
  expect(fail('/a').exchange(ANN, { call: 'f' }, DOWN).warnings()).toEqual([
    expect.stringMatching(/^1 of 1 request got/),
  ]);
  world.note(DB, { kind: 'mishap', mishap: 'error' });
  fail('/a').at(10).exchange(ANN, { url: '/a' }, { status: 500 }).request(ANN, { url: '/a' }, ANN)(DOWN);
  fail('/b');
  expect(fail('/b').warnings()).toEqual([
    '3 of 4 requests got no response while no fault was active, most often GET /b',
  ]);
});

it('names an invariant whose last query could not run', () => {
  const note = { kind: 'invariant', sentence: 'it' };
  const world = new MockWorld(uncheckedInvariants()).note(DB, null, {
    ...note,
    unavailable: { message: 'locked' },
  });
  expect({ whileUnavailable: world.warnings(), afterCheck: world.note(DB, note).warnings() }).toEqual({
    whileUnavailable: ["the invariant 'it' could not be checked: locked"],
    afterCheck: undefined,
  });
});

it.each([
  [10, [true, DOWN, DOWN, DOWN], 'an outage of 30 s lasted to the end of the run: f() fails: down'],
  [9, [true, DOWN, DOWN, undefined], 'an outage of 31 s lasted to the end of the run: f() gets no response'],
  [9, [true, DOWN, DOWN, DOWN], undefined],
  [10, [true, DOWN, true, DOWN, DOWN], undefined],
  [10, [DOWN, DOWN, DOWN, DOWN], undefined],
])('looks for an unended outage in the responses at %i s: %j', (time, responses, text) => {
  const world = new MockWorld(unendedOutage());
  world.at(time).start(ANN);
  for (const response of responses) {
    const respond = world.request(ANN, { call: 'f' });
    if (response !== undefined) respond(response);
  }
  world.at(40).emit('onEnd');
  expect({
    withOtherProperty: world.warnings({ properties: [{ id: 'other' }] })?.[0],
    withLivenessProperty: world.warnings({ properties: [{ id: 'answers-in-the-end' }] }),
  }).toEqual({ withOtherProperty: text, withLivenessProperty: undefined });
});

it('counts the requests and connections that fail', () => {
  const world = new MockWorld(programAttempts());
  expect(world.request(ANN, {}, ANN)(DOWN).findings()).toEqual({});
  for (const call of ['f', 'f', 'g']) world.exchange(ANN, { call }, { error: 'no\nstack' });
  for (const [status, apikey] of [
    [399, 'good'],
    [400, 'good'],
    [401, 'bad'],
  ])
    world.exchange(ANN, { url: '/', headers: { apikey } }, { status, method: 'GET', url: '/', body: apikey });
  for (const kind of ['syn', 'ack', 'syn-ack']) world.emit('onDeliver', ANN, BOB, { connection: 1, kind });
  world.note(ANN, INFO, { kind: 'unreached', reason: 'ENOTFOUND', message: 'no host' });
  expect(world.warnings()).toEqual([
    'the call f was rejected 2 times, first with: no',
    'the call g was rejected with: no',
  ]);
  expect(world.findings().attempts).toMatchObject([
    {
      tried: 6,
      succeeded: 1,
      hasAuthenticated: true,
      failures: [
        { reason: 'f: an error', times: 2 },
        { reason: 'g: an error' },
        { reason: '400', first: 'GET /' },
        { reason: '401' },
      ],
      alike: [
        { what: 'f()' },
        { what: 'g()' },
        { what: 'GET /', succeeded: 1, failures: [{ first: 'good' }, { first: 'bad' }] },
      ],
    },
    { tried: 5, succeeded: 4, failures: [{ reason: 'ENOTFOUND' }] },
  ]);
});
