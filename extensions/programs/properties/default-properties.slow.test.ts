import { describe, expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../../sim/index.ts';
import { httpClient } from '../runtime/program.ts';
import { observedRun, programWith } from '../testing/observed-run.ts';
import { answersInTheEnd } from './ready-made/answers-in-the-end.ts';
import { confirmedIsKept } from './ready-made/confirmed-is-kept.ts';

const ASK = { url: 'http://app/' };
const serving = (handler: string) => ({
  nodes: {
    app: programWith(`let n = 0, turn = Promise.resolve();
      const sleep = (ms) => new Promise((done) => setTimeout(done, ms));
      (await import('node:http')).createServer((_, response) => { n += 1; ${handler} }).listen(80);`),
    ann: httpClient(),
  },
  requests: { ann: [ASK] },
  faults: [],
});

describe('a system without properties', () => {
  const failing = 'response.writeHead(n % 4 === 0 ? 500 : 200).end();';

  it('fails on a server error without a fault', async () => {
    const { violation } = await observedRun(defineSystem(serving(failing)));
    expect(violation).toMatchObject({
      property: 'no-server-errors',
      seen: expect.stringContaining('500') as string,
    });
  });

  it('tolerates server errors after a fault', async () => {
    const faults = [{ at: 0, fault: { kind: 'drift', node: 'app', ppm: 1 } } as const];
    const run = await observedRun(defineSystem(serving(failing)), {
      faults,
      span: { chaos: 5 * SECOND, recovery: 0 },
    });
    expect(run.responses).toContainEqual(expect.objectContaining({ status: 500 }));
    expect(run.violation).toBeNull();
  });

  it('gets the default properties, as does any system that has not declined them', () => {
    const ids = (properties: object): string[] =>
      defineSystem({ ...serving(failing), ...properties }).properties.map(({ id }) => id);
    expect(ids({})).toEqual(expect.arrayContaining(['no-server-errors', 'answers-in-the-end']));
    expect(ids({ properties: [always('true', () => true)] })).toContain('no-server-errors');
    expect(ids({ properties: [always('true', () => true)], defaultProperties: false })).not.toContain(
      'no-server-errors',
    );
  });
});

describe('answersInTheEnd', () => {
  const requests = [...Array.from({ length: 80 }, () => SECOND), 32 * SECOND, 33 * SECOND].map((at) => ({
    at,
    node: 'ann',
    body: ASK,
  }));
  const plan = { requests, span: { chaos: 2 * SECOND, recovery: 60 * SECOND } };

  it('reports a backlog that still shrinks, and no violation', async () => {
    const system = defineSystem({
      ...serving('turn = turn.then(() => sleep(1000)).then(() => response.end());'),
      properties: [answersInTheEnd()],
    });
    const { violation, findings } = await observedRun(system, plan);
    expect(violation).toBeNull();
    expect(findings?.map(({ kind }) => kind)).toContain('backlog');
  });

  it('names the repeating error when there is no progress', async () => {
    const handler = 'if (n < 3) response.end(); else console.error(new Error(`queue ${n} is stuck`));';
    const late = [20, 21, 22].map((more) => ({ at: (12 + more) * SECOND, node: 'ann', body: ASK }));
    const { violation } = await observedRun(defineSystem(serving(handler)), {
      ...plan,
      requests: [...requests.slice(0, 2), ...late],
    });
    expect(violation).toMatchObject({
      property: 'answers-in-the-end',
      clues: [{ label: 'repeats', lines: ['3 × app logs a line like: Error: queue 5 is stuck'] }],
    });
  });

  it.each([
    ['90s', '6min'],
    ['5min', '20min'],
  ] as const)(
    'is violated by a function that starts to return false, and its hint suggests a longer quiet period than %s',
    async (recoversWithin, longer) => {
      const system = defineSystem({
        nodes: { app: programWith('let calls = 0; export const ask = () => (calls += 1) === 1;') },
        faults: [],
        properties: [answersInTheEnd({ ask: 'ask', recoversWithin })],
      });
      const { violation } = await observedRun(system);
      expect(violation?.message).toBe('A request that succeeded before no longer succeeds.');
      expect(violation?.remedy).toContain(`recoversWithin: '${longer}'`);
    },
  );

  it.each([
    ['answersInTheEnd', () => answersInTheEnd()],
    ['confirmedIsKept', () => confirmedIsKept({ write: { url: 'http://app/{value}' }, read: ASK })],
  ])("%s names the option timeout if a final request exceeds the request's own", async (_name, property) => {
    const slowsDown = serving('setTimeout(() => response.end(), performance.now() < 20_000 ? 0 : 8000);');
    const system = defineSystem({ ...slowsDown, duration: 10 * SECOND, properties: [property()] });
    const { violation } = await observedRun(system);
    expect(violation?.seen).toContain('no answer within 5000 ms');
    expect(violation?.remedy).toContain("timeout: '15s'");
  });

  it('does not mistake TCP backoff after a long partition for a hang', async () => {
    const system = defineSystem({
      nodes: {
        echo: programWith(
          `(await import('node:net')).createServer((socket) => socket.pipe(socket)).listen(7);`,
        ),
        app: programWith(`const socket = (await import('node:net')).connect(7, 'echo');
          export const ask = () => new Promise((done) => socket.once('data', () => done(true)).write('?'));`),
      },
      properties: [answersInTheEnd()],
    });
    const { violation, responses } = await observedRun(system, {
      faults: [{ at: SECOND, fault: { kind: 'isolate', node: 'echo' } }],
      requests: [{ at: 2 * SECOND, node: 'app', body: { call: 'ask' } }],
      span: { chaos: 115 * SECOND, recovery: 120 * SECOND },
    });
    expect({ violation, responses }).toEqual({ violation: null, responses: [{ result: true }] });
  });

  it.each([
    ['loops', 'for (;;) await new Promise((done) => setTimeout(done, 5000));'],
    [
      'waits for its server to close',
      `const server = (await import('node:net')).createServer().listen(7);
      await new Promise((done) => server.on('close', done));`,
    ],
  ])(
    'does not send its call to a program that lacks the function and whose top-level code %s',
    async (_, text) => {
      const system = defineSystem({
        nodes: {
          app: programWith(`export const ask = () => 'fine';`),
          worker: programWith(text),
        },
        faults: [],
        properties: [answersInTheEnd({ ask: 'ask' })],
      });
      const { violation, responses } = await observedRun(system);
      expect(violation).toBeNull();
      expect(responses).toContainEqual({ result: 'fine' });
    },
  );
});
