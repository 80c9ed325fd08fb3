import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import { parseScenario } from '../file/parse-scenario.ts';
import { printScenario } from '../file/scenario-schema.ts';
import { haproxyFiles, isHaproxyFile } from './haproxy-files.ts';
import { readHaproxy } from './read-haproxy.ts';
import { ENVIRONMENT, haproxyFile } from './testing/generated-files.ts';

const PUBLISHED = readFileSync(new URL('../../nodes/balancer/testing/haproxy.cfg', import.meta.url), 'utf8');
const CHECK = 'option httpchk GET /health-checks/controller/raft';
const SERVER = 'server ctrl1 ctrl1:1280 check check-ssl verify none';
const SCENARIO = { name: 'any', summary: 'any', system: 'controllers' } as const;

/** Returns a backend with the leader check, whose further lines start at line 3. */
const backend = (...lines: string[]): string => ['backend ctrl', CHECK, ...lines, SERVER].join('\n');

function read(text: string, environment = {}) {
  const reading = readHaproxy(text, environment);
  if (!('value' in reading)) throw new Error(JSON.stringify(reading.mistakes));
  // Most files here are a backend alone, without `balance`.
  const others = reading.ignored?.filter(
    ({ message }) => !/^the file has no frontend|^without `balance`/.test(message),
  );
  return { ...reading.value, warnings: others?.map(({ line, message }) => `${line}: ${message}`) };
}

describe('an HAProxy configuration (S3.3)', () => {
  it('as it is published finds the leader, with or without indentation and CRLF', () => {
    const expected = {
      name: 'ctrl',
      passes: 'leader',
      check: 'http',
      controllers: 3,
      accepted: 0,
      position: { line: 11, column: 1 },
      tls: { checkSsl: true, ssl: false },
      stated: { mode: 'tcp', connectTimeout: 5 * SECOND },
      warnings: [expect.stringMatching(/^6: `timeout server` is not modelled/)],
    };
    expect(read(PUBLISHED)).toEqual(expected);
    expect(read(PUBLISHED.replaceAll(/^ +/gm, '').replaceAll('\n', '\r\n'))).toEqual(expected);
  });

  it.each([
    ['default-server inter 500 fastinter 1500us', { inter: 500 * MILLISECOND, fastinter: 2 * MILLISECOND }],
    ['default-server\tdowninter 1m fall 2 rise 1 # rise 9', { downinter: 60 * SECOND, fall: 2, rise: 1 }],
    ['default-server on-marked-down shutdown-sessions', { shutdownSessions: true }],
    ['timeout check 3s\ntimeout connect 1d', { timeout: 3 * SECOND, connectTimeout: 86_400 * SECOND }],
    ['timeout check 3s\ntimeout check 0', {}],
    ['balance random(3)\nretries 0', { balance: 'random(3)', retries: 0 }],
    ['option redispatch', { redispatch: -1 }],
    ['option redispatch 2', { redispatch: 2 }],
    ['option redispatch\nno option redispatch', {}],
    ['global\npresetenv N 4\npresetenv N 5\nlisten other\ndefault-server fall "$N"', { fall: 4 }],
  ])('states its settings with %j', (lines, stated) => {
    expect(read(backend(lines)).stated).toEqual(stated);
  });

  it.each([
    ['backend ctrl', 'all', 'tcp'],
    ['backend ctrl\noption httpchk /health-checks', 'all', 'tcp'],
    ['backend ctrl\noption httpchk GET /primary', 'unknown', 'http'],
    ['backend ctrl\noption tcp-check\ntcp-check expect string role:master', 'unknown', 'http'],
    ['backend ctrl\noption redis-check', 'none', 'tcp'],
    [`backend ctrl\n${CHECK}\nhttp-check expect status 429`, 'followers', 'http'],
    [`backend ctrl\n${CHECK}\nhttp-check expect rstring leader`, 'unknown', 'http'],
    [`defaults\n${CHECK}\nbackend ctrl\nhttp-check expect status 200`, 'none', 'http'],
    [`backend ctrl\n${CHECK}\nhttp-check connect`, 'none', 'http'],
  ])('gets a warning about the check of %j', (lines, passes, check) => {
    const warnings = [expect.stringContaining(CHECK)];
    expect(read(`${lines}\n${SERVER}`)).toMatchObject({ passes, check, warnings });
  });

  it.each([
    ['default-server backup', /^3: `backup` is not modelled/],
    ['stick on src', /^3: `stick` is not modelled/],
    ['balance uri', /^3: `balance uri` is not modelled/],
    ['default-server intr 1s fall 2', /^3: `intr` is unknown.*did you mean inter\?/],
    ['Timeout check 1s', /^3: `Timeout` is unknown/],
    ['default-server "${MORE[*]}"', /^3: the environment variable MORE is not set/],
    ['default-server inter 1m30s', /^3: inter: HAProxy reads `1m30s` as `1m`/],
    [`${SERVER.replaceAll('ctrl1', 'ctrl2')} fall 1`, /^4: the server `ctrl1` is checked in another way/],
    ['.if feature(QUIC)\n.endif', /^3: `feature\(QUIC\)` depends on your HAProxy/],
  ])('gets a warning about %j', (lines, warning) => {
    expect(read(backend(lines)).warnings).toEqual([expect.stringMatching(warning)]);
  });

  it.each([
    ['default-server fall 1', /^4: `default-server` has no effect here/],
    ['global\nspread-checks 5', /^5: `spread-checks` is not modelled/],
  ])('gets a warning about %j after its servers', (lines, warning) => {
    expect(read(`${backend()}\n${lines}`)).toMatchObject({
      stated: {},
      warnings: [expect.stringMatching(warning)],
    });
  });

  it('gets no warning about a check of the port that clients use', () => {
    expect(read(backend('default-server port 1280')).warnings).toEqual([]);
  });

  it('is simulated with the backend that finds the leader, whose values alone must be valid', () => {
    expect(read(`backend web\nserver a a:80 inter soon\n${backend()}`)).toMatchObject({
      name: 'ctrl',
      warnings: ['3: only the backend `ctrl` is judged and simulated, and not `web`'],
    });
  });

  it.each([
    [
      backend('default-server inter 1.5s'),
      [3, 22],
      /^inter: found `1.5s`, expected a whole number of milliseconds/,
    ],
    [backend('default-server inter 2h'), [3, 22], /at most 1h, the limit of the simulation$/],
    [backend('default-server rise 0'), [3, 21], /^rise: found `0`, expected a whole number from 1$/],
    [backend('default-server fall'), [3, 16], /^fall: found no value/],
    [backend('timeout check "$LIMIT"'), [3, 15], /the environment variable LIMIT is not set$/],
    [backend('mode \u001B[2J'), [3, 6], /^mode: found `\\u\{1b\}\[2J`/],
    [backend('mode "tcp'), [3, 6], /is not closed/],
    [backend('\u00A0mode tcp'), [3, 1], /^found `\\u\{a0\}`, expected a plain space/],
    [backend('server {{ name }} a:1'), [3, 8], /is a template/],
    [backend('.if 1'), [3, 1], /has no `.endif`/],
    [backend('.if 1 &&', '.endif'), [3, 1], /cannot be read/],
    [`defaults from base\n${backend()}`, [1, 15], /no earlier `defaults` named `base`/],
    [`mode tcp\n${backend()}`, [1, 1], /^found `mode`, expected a section/],
    ['global\n', [1, 1], /has a `server`/],
    ['#'.repeat(1_000_001), [1, 1], /longer than/],
  ])('is refused with the position and the cause of error %#', (text, [line, column], cause) => {
    expect(readHaproxy(text)).toEqual({
      mistakes: [{ line, column, message: expect.stringMatching(cause) as unknown }],
    });
  });

  it.each([
    ['lb.conf', '# global\nmode tcp\n  backend ctrl', true],
    ['lb.yaml', '\ndefaults\n', true],
    ['haproxy.cfg', '', true],
    ['ctrl.cfg', 'v: 3\nglobal: {}\ndefaults : {}\nlisteners:', false],
    ['ctrl.yaml', 'note: |\n  backend ctrl', false],
  ])("is told from a controller's file: %s with %j", (file, text, expected) => {
    expect(isHaproxyFile(file, text)).toBe(expected);
  });
});

it('any damaged file gives a valid scenario, or errors at positions within it', async () => {
  const piece = fc.oneof(
    fc.string({ unit: 'binary', maxLength: 3 }),
    fc.constantFrom(
      ...'" \' \\ # $ ${ } ( ) ! 0 999999999999 constructor .if .endif from no server'.split(' '),
      '\n',
      ' ',
    ),
  );
  const edits = fc.array(fc.tuple(fc.nat(), fc.nat(12), piece), { maxLength: 4 });
  const outcomes = new Set<string>();
  await fc.assert(
    fc.property(haproxyFile, edits, (valid, changes) => {
      const text = changes.reduce((each, [position, length, inserted]) => {
        const at = position % (each.length + 1);
        return each.slice(0, at) + inserted + each.slice(at + length);
      }, valid);
      const reading = haproxyFiles.applied(SCENARIO, 'haproxy.cfg', text, ENVIRONMENT);
      outcomes.add('value' in reading ? 'read' : 'refused');
      const lines = text.split(/\r?\n|\r/);
      for (const { line, column, message } of ('value' in reading ? reading.ignored : reading.mistakes) ??
        []) {
        expect(column).toBeLessThanOrEqual(lines[line - 1].length + 1);
        expect(message).not.toMatch(/\p{C}|undefined|NaN/u);
      }
      if (changes.length === 0) expect(reading).toHaveProperty('value');
      if ('mistakes' in reading) expect(reading.mistakes).not.toEqual([]);
      else
        expect(parseScenario('any.yaml', printScenario(reading.value), { properties: [] })).toMatchObject({
          scenario: reading.value,
        });
    }),
    { seed: 1, numRuns: 120 },
  );
  expect(outcomes).toEqual(new Set(['read', 'refused']));
});
