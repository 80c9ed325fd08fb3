import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { writeTree } from '../../platform/testing/temporary-project.ts';
import { LaunchedCommand } from '../../runner/campaign/queue/testing/launched-command.ts';
import { ROOT } from '../../dev/documents/testing/readme.ts';
import {
  BANK_FLOW,
  CHECKOUT_FLOW,
  CHECKOUT_NODES,
  checked,
  lockstep,
  serviceProject,
} from './testing/projects.ts';

const BANK_BUGS = [
  'half-done POST /transfers',
  'race PATCH /accounts/:id (accounts)',
  'race POST /members (members)',
  'repeat PUT /limits/:id',
];
const ON_TWO_INSTANCES = 'race POST /tickets (tickets)';

const SERVICES = [
  {
    name: 'PostgreSQL',
    service: 'bank.mjs',
    flow: BANK_FLOW,
    options: {},
    routes: 5,
    bugs: [...BANK_BUGS, ON_TWO_INSTANCES],
  },
  {
    name: 'MariaDB',
    service: 'bank.mjs',
    flow: BANK_FLOW,
    options: { dialect: 'mariadb' },
    routes: 5,
    bugs: [...BANK_BUGS, ON_TWO_INSTANCES],
  },
  {
    name: 'SQLite',
    service: 'bank.mjs',
    flow: BANK_FLOW,
    options: { dialect: 'sqlite' },
    routes: 5,
    bugs: BANK_BUGS,
  },
  {
    name: 'Redis, payments and mail',
    service: 'checkout.mjs',
    flow: CHECKOUT_FLOW,
    options: { nodes: CHECKOUT_NODES },
    routes: 4,
    bugs: [
      'half-done POST /orders/:id/pay',
      'race POST /likes (cache.likes)',
      'race POST /orders/:id/pay (stripe.charges)',
      'race POST /orders/:id/remind (mail.messages)',
      'repeat POST /hooks',
    ],
  },
  {
    name: 'fragile pools',
    service: 'fragile.mjs',
    flow: "await send('POST', '/crashing'); await send('POST', '/leaking');",
    options: {},
    routes: 2,
    bugs: ['crash (Error: read ECONNRESET)', 'no-recovery POST /leaking'],
  },
] as const;

/** mysql2 is no dependency of the project. */
function useMysql2(directory: string): void {
  const folder = join(ROOT, 'build/check-mysql2');
  const { dependencies } = JSON.parse(
    readFileSync(join(ROOT, 'extensions/programs/compatibility/package.json'), 'utf8'),
  ) as { dependencies: Record<string, string> };
  if (!existsSync(join(folder, 'node_modules/mysql2')))
    execFileSync('npm', [
      'install',
      '--prefix',
      folder,
      '--ignore-scripts',
      '--no-audit',
      '--no-fund',
      `mysql2@${dependencies['mysql2']}`,
    ]);
  rmSync(join(directory, 'node_modules'));
  symlinkSync(join(folder, 'node_modules'), join(directory, 'node_modules'));
}

function fix(directory: string): void {
  const file = join(directory, 'lockstep/system.ts');
  writeFileSync(file, readFileSync(file, 'utf8').replace("FIXED: 'no'", "FIXED: 'yes'"));
}

it.each(SERVICES)(
  'finds the bugs of a service with $name, and none after their fix',
  { timeout: 0 },
  async ({ name, service, flow, options, routes, bugs }) => {
    const directory = serviceProject(service, flow, options);
    if (name === 'MariaDB') useMysql2(directory);
    const found = await checked(directory);
    expect(found).toMatchObject({
      code: 1,
      verdict: 'violated',
      ids: [...bugs].sort(),
      unproven: [],
      unchecked: [],
    });
    for (const { files } of found.findings) {
      expect((await lockstep(directory, 'replay', files.trace)).stdout).toMatch(
        /^Reproduced: every event.*\n\nVIOLATED/,
      );
      expect(existsSync(join(directory, files.page))).toBe(true);
    }

    fix(directory);
    // The fixed checkout still counts a like twice if ioredis resends it, and can lose a reminder.
    const accept = ['half-done POST /likes', 'half-done POST /orders/:id/remind'];
    if (service === 'checkout.mjs')
      writeFileSync(join(directory, 'lockstep/check.yaml'), JSON.stringify({ accept }));
    const fixed = await checked(directory);
    expect(fixed).toMatchObject({
      code: 0,
      complete: true,
      ids: [],
      unproven: [],
      unchecked: [],
      probes: { left: 0 },
    });
    expect(fixed.checkedRoutes).toHaveLength(routes);
  },
);

it('finds the same with a budget in experiments, however many cores it has', { timeout: 0 }, async () => {
  const directory = serviceProject('bank.mjs', BANK_FLOW, { dialect: 'sqlite' });
  const summaryWith = async (jobs: string): Promise<object> => {
    const { ids, experiments, probes, complete } = await checked(
      directory,
      '--experiments',
      '50',
      '--jobs',
      jobs,
    );
    return { ids, experiments, probes, complete };
  };
  const alone = await summaryWith('1');
  expect(alone).toMatchObject({ complete: false, ids: expect.arrayContaining([BANK_BUGS[2]]) as unknown });
  expect(await summaryWith('3')).toEqual(alone);
});

it('has findings from a flow of 200 routes in a short time', { timeout: 0 }, async () => {
  const flow = `for (let n = 0; n < 200; n += 1) await send('POST', '/count' + n.toString(26).replace(/\\d/g, (digit) => 'qrstuvwxyz'[digit]));`;
  const service = `
    import { serve } from './serve.mjs';
    import { connect } from './sql.mjs';
    const { query } = await connect();
    async function count() {
      const [{ drawn }] = await query('select drawn from tickets');
      await new Promise((resolve) => setTimeout(resolve, 5));
      await query('update tickets set drawn = ?', drawn + 1);
      return 200;
    }
    serve(new Proxy({}, { get: () => count }));`;
  const directory = serviceProject('many.mjs', flow, { dialect: 'sqlite', files: { 'many.mjs': service } });
  expect(await checked(directory, '--experiments', '40')).toMatchObject({ code: 1, complete: false });
});

it('divides the combinations among shards, and passes a shard that gets none', { timeout: 0 }, async () => {
  const directory = serviceProject('bank.mjs', BANK_FLOW, { dialect: 'sqlite' });
  const whole = await checked(directory);
  const [one, other] = [
    await checked(directory, '--shard', '1/2'),
    await checked(directory, '--shard', '2/2'),
  ];
  expect([...one.ids, ...other.ids].sort()).toEqual(BANK_BUGS);
  expect(one.probes.done + other.probes.done).toBe(whole.probes.done);
  expect(Math.min(one.probes.done, other.probes.done)).toBeGreaterThan(0);
  expect(await checked(directory, '--shard', '1/1000')).toMatchObject({ code: 0, probes: { done: 0 } });
});

it('reports no gap in a shard for two routes that do not fit together', { timeout: 0 }, async () => {
  // Each route fails on the data on which the other one succeeds.
  const service = `
    import { serve } from './serve.mjs';
    import { connect } from './sql.mjs';
    const { query } = await connect();
    const change = (from, to) => async () =>
      (await query('update tickets set drawn = ? where drawn = ? returning id', to, from)).length > 0 ? 200 : 404;
    serve({ 'POST /open': change(0, 1), 'POST /close': change(1, 2) });`;
  const directory = serviceProject('door.mjs', "await send('POST', '/open'); await send('POST', '/close');", {
    dialect: 'sqlite',
    files: { 'door.mjs': service },
  });
  for (const shard of [1, 2, 3, 4, 5, 6])
    expect(await checked(directory, '--shard', `${shard}/6`)).toMatchObject({ code: 0, unchecked: [] });
});

describe('with one bug', { timeout: 0 }, () => {
  const MEMBERS = "await send('POST', '/members', { json: { email: 'ann@bank.example' } });";
  const ID = 'race POST /members (members)';
  const project = (flow = MEMBERS, files = {}): string =>
    serviceProject('bank.mjs', flow, { dialect: 'sqlite', files });

  it('keeps a regression test that fails until the fix, and when it no longer applies', async () => {
    const directory = project();
    const file = (await checked(directory, '--keep')).findings[0]?.files.experiment ?? '';
    expect(file).toMatch(/^lockstep\/experiments\/race-post-members-members-\w{4}\.mjs$/);
    const run = async (): Promise<string> =>
      (await lockstep(directory, '--system', file, '--seed', '1', '--no-shrink')).stdout;
    expect(await run()).toMatch(/^VIOLATED {2}no-race/);
    fix(directory);
    expect(await run()).toMatch(/^PASSED/);
    writeFileSync(
      join(directory, file),
      readFileSync(join(directory, file), 'utf8').replace(/"path": ?"\/members"/, '"path": "/gone"'),
    );
    expect(await run()).toMatch(/^VIOLATED {2}experiment-applies[^]*fails on its own \(404\)/);
  });

  it('keeps a regression test that a gate runs', async () => {
    const directory = project();
    const file = (await checked(directory, '--keep')).findings[0]?.files.experiment ?? '';
    const gated = (): string => {
      const test = `import { gate } from 'lockstep/vitest'; import kept from './${file}'; gate('members', kept, { runs: 1 });`;
      const alias = {
        'lockstep/vitest': join(ROOT, 'gates/index.ts'),
        lockstep: join(ROOT, 'exports/index.ts'),
      };
      writeTree(directory, {
        'kept.test.mjs': test,
        'vitest.config.mjs': `export default ${JSON.stringify({ resolve: { alias } })};`,
      });
      const options = {
        cwd: directory,
        encoding: 'utf8',
        env: { PATH: process.env['PATH'], NO_COLOR: '1' },
      } as const;
      const { stdout, stderr } = spawnSync(
        process.execPath,
        [join(ROOT, 'node_modules/vitest/vitest.mjs'), 'run', 'kept.test'],
        options,
      );
      return stdout + stderr;
    };
    expect(gated()).toMatch(/no-race[^]*2 new rows in members/);
    fix(directory);
    expect(gated()).toMatch(/Tests {2}1 passed/);
  });

  it('stops at Ctrl-C', async () => {
    const command = new LaunchedCommand(project(`console.error('ready'); ${BANK_FLOW}`), [
      'check',
      '--jobs',
      '2',
    ]);
    await command.waitForOutput('ready');
    command.signal('SIGINT');
    expect(await command.ended).toBe(130);
    expect(command.stdout).toContain('INTERRUPTED');
  });

  it('passes once the finding is accepted, or its table is ignored', async () => {
    const directory = project();
    expect(await checked(directory, '--accept')).toMatchObject({ code: 0, accepted: [ID] });
    expect(await checked(directory)).toMatchObject({ code: 0, ids: [], accepted: [ID] });
    writeFileSync(join(directory, 'lockstep/check.yaml'), 'ignore: [members]');
    expect(await checked(directory)).toMatchObject({ code: 0, ids: [], accepted: [] });
  });

  it('is incomplete if a route is not checked, which fails only if check.yaml says so', async () => {
    const directory = project(`${MEMBERS} await send('POST', '/unknown');`);
    fix(directory);
    expect(await checked(directory)).toMatchObject({ code: 0, verdict: 'passed', complete: false });
    writeFileSync(join(directory, 'lockstep/check.yaml'), 'requireComplete: true');
    expect(await checked(directory)).toMatchObject({ code: 4, verdict: 'incomplete', complete: false });
  });

  it('names a DELETE that has never deleted anything', async () => {
    const service = `import { serve } from './serve.mjs'; serve({ 'DELETE /notes/:id': () => 200, 'POST /search': () => 200 });`;
    const flow = "await send('DELETE', '/notes/1'); await send('POST', '/search');";
    expect((await checked(project(flow, { 'bank.mjs': service }))).unchecked).toEqual([
      { route: 'DELETE /notes/:id', reason: 'none of its requests changed any data' },
    ]);
  });

  it('exits with 4, and says why, if nothing is checked', async () => {
    expect(await checked(project("await send('POST', '/members', { json: {} });"))).toMatchObject({
      code: 4,
      verdict: 'vacuous',
      unchecked: [{ route: 'POST /members', reason: 'none of its requests succeeded (500)' }],
    });
    expect(await checked(project(), '--for', '1ms')).toMatchObject({
      code: 4,
      unchecked: [{ reason: 'the time ran out' }],
    });
    expect((await lockstep(project(), 'check', '--for', '1ms', '--quiet')).stdout).toBe(
      'VACUOUS  the time ran out before any route was checked: raise --for\n',
    );
  });

  const withSessions = (loginsPerMinute: number): string => {
    const service = `
      import { randomUUID } from 'node:crypto';
      import { createServer } from 'node:http';
      import { connect } from './sql.mjs';
      const { query } = await connect();
      const sessions = new Set();
      let logins = 0;
      setInterval(() => (logins = 0), 60_000);
      createServer(async ({ url, headers }, response) => {
        if (url === '/login') {
          if ((logins += 1) > ${loginsPerMinute}) return response.writeHead(429).end();
          const cookie = 'sid=' + randomUUID();
          sessions.add(cookie);
          return response.writeHead(204, { 'set-cookie': cookie + '; HttpOnly' }).end();
        }
        if (!sessions.has(headers.cookie)) return response.writeHead(401).end();
        await query('update accounts set balance = balance - 1 where id = 1');
        await query('update accounts set balance = balance + 1 where id = 2');
        response.writeHead(201).end();
      }).listen(8080);`;
    const flow = `
      const { headers } = await send('POST', '/login');
      await send('POST', '/transfers', { headers: { cookie: headers['set-cookie'].split(';')[0] } });`;
    return project(flow, { 'bank.mjs': service });
  };

  it('names the response to a repeated login that fails', async () => {
    expect(await checked(withSessions(1), '--jobs', '1')).toMatchObject({
      code: 4,
      unchecked: [
        {
          route: 'POST /transfers',
          reason: 'recorded with 201, replayed with 401; its login, POST /login, was replayed with 429',
        },
      ],
    });
  });

  it('logs in again if the service keeps its sessions in memory, also after a kill', async () => {
    expect(await checked(withSessions(Infinity), '--jobs', '1')).toMatchObject({
      findings: [{ id: 'half-done POST /transfers', seen: [{ label: 'killed' }, { responses: '201' }] }],
      unproven: [],
      unchecked: [],
    });
  });

  it('reports a route that depends on the memory of the service as not checked', async () => {
    const service = `
      import { serve } from './serve.mjs';
      import { connect } from './sql.mjs';
      const { query } = await connect();
      let isDrawn = false;
      serve({ 'POST /tickets': () => (isDrawn ? 409 : ((isDrawn = true), query('update tickets set drawn = 1').then(() => 201))) });`;
    expect(
      await checked(project("await send('POST', '/tickets');", { 'bank.mjs': service }), '--jobs', '1'),
    ).toMatchObject({
      code: 4,
      ids: [],
      unchecked: [
        { route: 'POST /tickets', reason: expect.stringContaining('state in its memory') as string },
      ],
    });
  });

  it.each([
    ['no requests', '', {}, 'check has no requests to try'],
    [
      'a service that does not start',
      MEMBERS,
      { 'bank.mjs': "throw new Error('no licence');" },
      'the service does not start: it exits with Error: no licence',
    ],
    ['a flow that throws', "(await send('GET', '/')).body.user.id;", {}, 'lockstep/system.ts:'],
    [
      'a flow with concurrent requests',
      "await Promise.all([send('GET', '/'), send('GET', '/')]);",
      {},
      'a flow must await each request',
    ],
    [
      'a flow with a real timer',
      'await new Promise((resolve) => setTimeout(resolve, 5000).unref());',
      {},
      'never happens in the simulation',
    ],
  ])('names the cause of %s', async (_name, flow, files, message) => {
    const { code, stderr } = await lockstep(project(flow, files), 'check', '--jobs', '1');
    expect(stderr).toContain(message);
    expect(code).toBe(2);
  });
});
