import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { evidenceOf } from '../../../../reports/campaign/evidence.ts';
import { nothingTested } from '../../../../reports/campaign/nothing-tested.ts';
import { SECOND, defineSystem } from '../../../../sim/index.ts';
import { observedRun, programWith } from '../../testing/observed-run.ts';
import { httpClient } from '../program.ts';
import type { HttpClientOptions } from '../program.ts';
import { CookieJar } from './cookie-jar.ts';
import type { HttpRequest, HttpResponse } from './request-types.ts';
import { HttpSession } from './http-session.ts';

const SERVER = `
  let logins = 0;
  (await import('node:http')).createServer(({ url, headers }, response) => {
    if (url === '/form') return response.writeHead(302, { location: '/echo', 'set-cookie': ['sid=7; HttpOnly', 'a=1'] }).end();
    if (url === '/secure') return response.writeHead(200, { 'set-cookie': 'sid=8; Secure' }).end('set');
    if (url === '/login') return response.end(JSON.stringify({ data: { access_token: 't' + (logins += 1) } }));
    if (url === '/admin' && headers.authorization !== 'root') response.statusCode = 401;
    response.end(headers.cookie ?? headers.authorization ?? headers['x-key'] ?? 'nothing');
  }).listen(80);`;

async function session(options: HttpClientOptions, ...sent: readonly (string | HttpRequest)[]) {
  const system = defineSystem({ nodes: { api: programWith(SERVER), ann: httpClient(options) }, faults: [] });
  const requests = sent.map((each, at) => ({
    at: at * SECOND,
    node: 'ann',
    body: typeof each === 'string' ? { url: `http://api${each}` } : each,
  }));
  const run = await observedRun(system, { requests, span: { chaos: 5 * SECOND, recovery: 0 } });
  return {
    said: (run.responses as HttpResponse[]).map(({ body, error }) => error ?? body),
    vacuous: nothingTested(evidenceOf(run)),
  };
}

describe('httpClient', () => {
  const login = { url: 'http://api/login', json: {} };

  it('keeps cookies, including those of a redirect, unless a request has its own or cookies are off', async () => {
    const own = { url: 'http://api/echo', headers: { Cookie: 'mine=1' } };
    expect((await session({}, '/form', '/echo', own)).said).toEqual(['sid=7; a=1', 'sid=7; a=1', 'mine=1']);
    expect((await session({ cookies: false }, '/form', '/echo')).said).toEqual(['nothing', 'nothing']);
  });

  it('sends a Secure cookie over HTTP only with a request that a TLS proxy has forwarded', async () => {
    const forwarded = { url: 'http://api/echo', headers: { 'X-Forwarded-Proto': 'https' } };
    expect((await session({}, '/secure', '/echo', forwarded)).said).toEqual(['set', 'nothing', 'sid=8']);
  });

  it('logs in first, and again after a 401', async () => {
    expect((await session({ login }, '/echo', '/admin', '/echo')).said).toEqual([
      'Bearer t1',
      'Bearer t1',
      'Bearer t2',
    ]);
  });

  it('fills the configured headers from the login response, and names a missing field', async () => {
    expect((await session({ login, headers: { 'x-key': '{data.access_token}' } }, '/echo')).said).toEqual([
      't1',
    ]);
    expect((await session({ login, headers: { 'x-key': '{key}' } }, '/echo')).said).toEqual([
      "the response of the login has no field 'key'",
    ]);
  });

  it('makes a run count as having tested nothing if every request that needs a login got 401', async () => {
    const asRoot = (path: string): HttpRequest => ({
      url: `http://api${path}`,
      headers: { authorization: 'root' },
    });
    expect((await session({}, '/echo', '/admin')).vacuous[0]).toMatch(/^every protected request got 401/);
    expect((await session({}, '/admin', asRoot('/admin'))).vacuous).toEqual([]);
    expect((await session({}, '/admin', asRoot('/echo'))).vacuous).toEqual([]);
  });

  it('rejects options of the wrong type', () => {
    expect(() => httpClient({ login: '/login' as never })).toThrow('login must be a request');
    expect(() => httpClient({ cookies: 'no' as never })).toThrow('cookies must be true or false');
    expect(() => httpClient({ headers: { a: 1 as never } })).toThrow('headers must map names to strings');
  });
});

describe('CookieJar', () => {
  const now = Date.UTC(2026, 0, 1);
  const sentTo = (url: string, ...headers: readonly string[]): string => {
    const jar = new CookieJar();
    for (const header of headers) jar.store(header, new URL('http://a.shop/auth/login'), now);
    return jar.headerFor(new URL(url), now + 10_000);
  };

  it.each([
    ['a=1', 'http://a.shop/auth/me', 'a=1'],
    ['a=1', 'http://a.shop/authors', ''],
    ['a=x=y; Path=/', 'http://a.shop:81/', 'a=x=y'],
    ['a=1; Path=/', 'http://b.a.shop/', ''],
    ['a=1; Path=/; Domain=.shop', 'http://b.shop/', 'a=1'],
    ['a=1; Path=/; Domain=bank', 'http://bank/', ''],
    ['a=1; Path=/; Secure', 'http://a.shop/', ''],
    ['a=1; Path=/; Max-Age=5; Expires=Fri, 01 Jan 2027 00:00:00 GMT', 'http://a.shop/', ''],
    ['a=1; Path=/; Expires=Thu, 01 Jan 2026 00:00:11 GMT', 'http://a.shop/', 'a=1'],
    ['a=1; Path=/; Expires=Thu, 01 Jan 1970 00:00:00 GMT', 'http://a.shop/', ''],
  ])('after the header Set-Cookie: %s, gives a request to %s the cookie %j', (header, url, expected) => {
    expect(sentTo(url, header)).toBe(expected);
  });

  it('accepts any header text, and sends nothing to an unrelated host', async () => {
    const part = fc.oneof(
      fc.string(),
      fc.constantFrom('a=1', 'Domain=', 'Domain=.', 'Path=/', 'Max-Age=9e9'),
    );
    const property = fc.property(fc.array(part), (parts) => sentTo('http://bank/', parts.join(';')) === '');
    await expect(fc.assert(property, { seed: 1 })).resolves.toBeUndefined();
  });
});

describe('HttpSession', () => {
  const login = { url: '/login' };

  it('adds its headers without a login, and no token that the login did not return', async () => {
    const echo = ({ headers }: HttpRequest) =>
      Promise.resolve({ status: 200, body: headers ?? { token: 1 } });
    const sent = async (options: HttpClientOptions) =>
      (await new HttpSession(options, null).send({ url: '/', headers: { a: 'own' } }, echo)).body;
    expect(await sent({ headers: { a: '1', b: '2' } })).toEqual({ a: 'own', b: '2' });
    expect(await sent({ login })).toEqual({ a: 'own' });
    for (const headers of ['a', { a: '1', b: 2 }])
      expect(() => httpClient({ headers } as never)).toThrow('headers must map');
  });

  it('repeats a failed login, but does not discard a newer one for a late 401', async () => {
    const client = new HttpSession({ login }, null);
    let logins = 0;
    const get = (respond: () => number | Promise<number>) =>
      client.send({ url: '/' }, async (request) => {
        if (request === login) return { status: (logins += 1) === 1 ? 400 : 399, body: '' };
        return { status: await respond(), body: '' };
      });
    await expect(get(() => 200)).rejects.toThrow('the login at /login got status 400');
    await get(async () => {
      for (const status of [401, 200]) await get(() => status);
      return 401;
    });
    await get(() => 200);
    expect(logins).toBe(3);
  });
});
