import { expect, it } from 'vitest';
import type { Survey } from '../experiments/probes/survey.ts';
import { chooseVariables, withPrefix, withSessions } from './adapt-steps.ts';
import { stepOf, surveyOf } from './testing/scripted-search.ts';

it.each([
  ['', ''],
  ['/api', '/api'],
  ['/api/v1', '/api/v1'],
  ['/v1', '/v1'],
  ['/unusual', ''],
])("gives a service that is mounted at '%s' the prefix '%s'", async (mount, prefix) => {
  const steps = await withPrefix([stepOf('PUT /items/7'), stepOf('POST /items')], null, ({ request }) =>
    Promise.resolve(surveyOf({ status: request.path === `${mount}/items` ? 200 : 404 })),
  );
  expect(steps.map(({ request }) => request.path)).toEqual([`${prefix}/items/7`, `${prefix}/items`]);
});

it('replays nothing if no replay could decide anything', async () => {
  const steps = [stepOf('PUT /items/7')];
  const replay = (): never => expect.unreachable();
  expect(await withPrefix(steps, null, replay)).toBe(steps);
  expect(await withSessions(steps, replay)).toBe(steps);
  expect(await chooseVariables(steps, {}, replay)).toEqual({});
  expect(await chooseVariables([], { KEY: 'k' }, replay)).toEqual({});
});

it.each<[string, boolean, Partial<Survey> | null, Partial<Survey> | null]>([
  ['the recorded cookie works', false, {}, {}],
  ['the recorded cookie is refused', true, { status: 401 }, {}],
  ['the recorded cookie has no effect', true, { changesData: false }, {}],
  ['a login does not help', false, { status: 401 }, { status: 401 }],
  ['the login itself fails', true, { status: 401 }, { status: 401, failedLogin: 400 }],
  ['no replay ends', false, null, null],
])('if %s, logins are repeated: %s', async (_name, repeats, asRecorded, afterLogin) => {
  const login = stepOf('POST /login', { changed: [], cookies: ['sid=1'] });
  const inSession = [stepOf('POST /search', { changed: [] }), stepOf('POST /items')].map((step) => ({
    ...step,
    request: { ...step.request, headers: { cookie: 'sid=1' } },
  }));
  const steps = await withSessions([stepOf('POST /users'), login, ...inSession], ({ request }) => {
    expect(request.path).toBe('/items');
    const survey = request.login === undefined ? asRecorded : afterLogin;
    return Promise.resolve(survey && surveyOf(survey));
  });
  expect(steps.at(-1)?.request.login).toBe(repeats ? login.request : undefined);
});

// The service responds with a status for each set of variables, and does not start with any other set.
it.each<[string, Record<string, number>, string[], string]>([
  ['KEY NODE_ENV', { KEY: 200 }, ['KEY'], 'KEY'],
  ['KEY NODE_ENV', { KEY: 404 }, ['KEY'], 'KEY'],
  ['KEY NODE_ENV', { KEY: 401, 'KEY NODE_ENV': 200 }, ['KEY', 'KEY NODE_ENV'], 'KEY NODE_ENV'],
  ['KEY NODE_ENV', { 'KEY NODE_ENV': 401, '': 401 }, ['KEY', 'KEY NODE_ENV', ''], 'KEY NODE_ENV'],
  ['KEY', { KEY: 500, '': 200 }, ['KEY', ''], ''],
  ['NODE_ENV', {}, ['', 'NODE_ENV'], ''],
])(
  "of the variables %s, for a service with %j, tries %j and chooses '%s'",
  async (names, statuses, trials, choice) => {
    const tried: string[] = [];
    const steps = ['POST /users', 'POST /users as bob', 'POST /items as ann'].map((line) => stepOf(line));
    const ofTests = Object.fromEntries(names.split(' ').map((name) => [name, 'test']));
    const chosen = await chooseVariables(steps, ofTests, ({ request }, variables) => {
      expect(request.path).toBe('/items');
      const key = Object.keys(variables).join(' ');
      tried.push(key);
      const status = statuses[key];
      return Promise.resolve(status === undefined ? null : surveyOf({ status }));
    });
    expect(tried).toEqual(trials);
    expect(Object.keys(chosen).join(' ')).toEqual(choice);
  },
);
