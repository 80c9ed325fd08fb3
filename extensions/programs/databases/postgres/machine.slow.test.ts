import { expect, it, vi } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import { SYSTEM_KEEP_ALIVE } from '../../os/tcp/keep-alive.ts';
import type { SqlAdmin } from '../../runtime/admin.ts';
import { sessionsOf } from '../shared/client-sessions.ts';
import type { StatementAction } from '../shared/statement-action.ts';
import { MockProgram } from '../shared/testing/mock-program.ts';
import { MockSocket } from '../shared/testing/mock-socket.ts';
import { DatabaseData } from './database-data.ts';
import { DatabaseMachine } from './machine.ts';
import { MessageReader, encodeStartupMessage } from './messages.ts';
import { notificationsIn, resultsIn } from './statements.ts';
import { emptyServer } from './testing/empty-template.ts';
import { REQUEST, startupPacket, wire } from './testing/wire-messages.ts';
import { WatchedState } from './watched-state.ts';

const CANCELED = 'the error "canceling statement due to user request"';
const TERMINATED = 'the error "terminating connection due to administrator command"';

/** Creates a machine with a real server, whose clients are mocks. Each action of a client takes a millisecond. */
function started(invariants = {}) {
  const program = new MockProgram() as MockProgram & { admin: SqlAdmin; expiries(): unknown[] };
  const data = new DatabaseData({ start: () => emptyServer() });
  const machine = new DatabaseMachine(data, program, new WatchedState({ state: null, invariants }));
  const connect = async (bytes: Buffer) => {
    const socket = new MockSocket();
    machine.accept(socket);
    socket.emit('data', bytes);
    await program.advance(1000);
    return socket;
  };
  const logIn = async (settings = {}) => {
    const socket = await connect(encodeStartupMessage({ user: 'shop', ...settings }));
    const take = () => new MessageReader().take(socket.take());
    const pid =
      take()
        .find(({ kind }) => kind === 'K')
        ?.body.readInt32BE() ?? 0;
    const received = async (micros = 1000) => {
      await program.advance(micros);
      const all = take();
      return [...notificationsIn(all), ...resultsIn(all)];
    };
    const query = (...statements: string[]) => {
      socket.emit('data', wire(...statements.map((each) => `Q${each}\0`)));
      return received();
    };
    const session = [...(sessionsOf(program)?.all ?? [])].at(-1);
    return { socket, session, received, query, cancel: () => connect(startupPacket(REQUEST.cancel, pid, 0)) };
  };
  return { program, data, machine, connect, logIn };
}

it('responds to the packets before a login without starting the server', async () => {
  const { program, data, machine, connect } = started();
  const outcomeOf = async (...numbers: number[]) => {
    const socket = await connect(startupPacket(...numbers));
    return `${String(socket.take())} ${socket.state}`;
  };
  const silent = await connect(Buffer.of(0));
  sessionsOf(program)?.terminateOne();
  expect(await outcomeOf(REQUEST.tls)).toBe('S open');
  expect(await outcomeOf(REQUEST.gssapi)).toBe('N open');
  expect(await outcomeOf(1)).toBe(' ended');
  expect(await outcomeOf(REQUEST.cancel, 9, 0)).toBe(' ended');
  for (const [hasRealTls, outcome] of [
    [true, 'N open'],
    [undefined, 'S open'],
  ]) {
    program.kernel.out['peer'] = () => ({ process: { settled: vi.fn(), load: vi.fn(), hasRealTls } });
    expect(await outcomeOf(REQUEST.tls)).toBe(outcome);
  }
  await machine.crash();
  expect(silent.state).toBe('ended');
  expect(data.server).toBeNull();
  expect(program.expiries()).toEqual([]);
});

it('tracks sessions that wait for a lock or sleep, and cancels only the one that is named', async () => {
  const { program, logIn } = started();
  const [ann, bob, eve] = [await logIn(), await logIn(), await logIn()];
  await ann.query('begin', 'select pg_advisory_xact_lock(1)');
  const wakesAt = program.kernel.now + 5 * SECOND;
  await eve.query('select 1 from pg_sleep(5)');
  await bob.query('select pg_advisory_lock(1)');
  // The earliest timer is the check for a deadlock.
  expect(program.delays).toEqual([SECOND - 1000]);
  expect(await bob.received(2 * SECOND)).toEqual([]);
  expect([ann, bob, eve].map(({ session }) => [session?.activity, session?.isInTransaction])).toEqual([
    ['idle', true],
    ['waits for a lock', false],
    ['working', false],
  ]);
  expect(program.actions.filter(({ did }) => (did as StatementAction).then === 'waits')).toHaveLength(1);
  expect(program.expiries()).toMatchObject([{ kind: 'timeout', due: wakesAt }]);
  await ann.cancel();
  expect((await bob.cancel()).state).toBe('ended');
  expect(await bob.received()).toEqual([CANCELED]);
  expect(await ann.received()).toEqual([]);
  expect(await eve.received(100 * SECOND)).toEqual(['1 row: 1']);
  expect(program.delays).toEqual([]);

  // A session that says goodbye releases its locks, and one that is terminated learns why.
  await bob.query('select 1 from pg_advisory_lock(1)', 'listen news');
  ann.socket.emit('data', wire('X'));
  expect(await bob.received()).toEqual(['1 row: 1', 'LISTEN']);
  await eve.query('notify news');
  expect(new MessageReader().take(bob.socket.take()).map(({ kind }) => kind)).toEqual(['A']);
  bob.session?.terminate();
  expect(await bob.received()).toEqual([TERMINATED]);
  expect(bob.socket.state).toBe('ended');
  bob.session?.terminate();
  await program.advance();
  expect(Math.min(...program.delays)).toBeGreaterThan(SECOND);
  program.kernel.out['reach'] = () => 'session';
  expect(await eve.query('select 1')).toEqual([TERMINATED]);
  expect((await logIn()).socket.state).toBe('ended');
});

it('lets statements take time, in which they can be canceled but do not time out as idle', async () => {
  const { program, logIn } = started();
  const [bob, ann] = [await logIn(), await logIn()];
  program.kernel.out['profile'] = { statementLatency: [SECOND, SECOND] };
  expect(await ann.query('begin', 'select 1', 'rollback')).toEqual(['BEGIN']);
  expect(await ann.received(SECOND)).toEqual(['1 row: 1', 'ROLLBACK']);
  program.kernel.random.chance = () => true;
  const request = await ann.cancel();
  expect(request.state).toBe('open');
  expect(request.allowHalfOpen).toBe(true);
  expect(await ann.query('select 2')).toEqual([CANCELED]);
  expect(request.state).toBe('ended');
  await bob.query('set idle_in_transaction_session_timeout = 500', 'begin', 'select 3', 'commit');
  expect(await bob.received(SECOND)).toEqual(['1 row: 3', 'COMMIT']);
  await ann.query('create table t (n int)', 'insert into t values (4)');
  ann.socket.destroy();
  expect(await program.admin.query('table t')).toEqual([{ value: '4' }]);
});

it('applies the keep-alive settings of a login, a statement and a role', async () => {
  const { program, logIn } = started();
  const ann = await logIn({ options: '--tcp-keepalives-count=3' });
  await ann.query(
    'set tcp_keepalives_idle = 4',
    'set tcp_keepalives_idle = 5; select 1 / 0',
    'alter role shop set tcp_keepalives_count = 6',
  );
  expect(ann.socket.keepAlive).toEqual({ ...SYSTEM_KEEP_ALIVE, count: 3, idle: 4 * SECOND });
  expect((await logIn()).socket.keepAlive).toEqual({ ...SYSTEM_KEEP_ALIVE, count: 6 });

  // The administrator has a session in each database, which never waits for a lock.
  const query = program.admin.query.bind(program.admin);
  const valueOf = async (statement: string, database?: string) =>
    (await query(statement, database))[0]['value'];
  expect(await valueOf("set a.b = ''")).toBeNull();
  expect(await valueOf('select current_database()', 'template1')).toBe('template1');
  expect(await valueOf('show a.b')).toBe('');
  expect(await valueOf('select null')).toBeNull();
  expect(await program.admin.otherDatabases()).toEqual([]);
  await ann.query('select pg_advisory_lock(1)');
  await expect(query('select pg_advisory_lock(1)')).rejects.toThrow('canceling statement');
  await expect(query('select pg_terminate_backend(pg_backend_pid())')).rejects.toThrow(
    'terminating connection',
  );
  expect(Number(await valueOf('select extract(epoch from now()) * 1e6'))).toBe(
    Date.UTC(2026, 0, 1, 12) * 1000 + program.kernel.now,
  );
});

it('checks invariants before a waiting session can undo a commit, and restarts the server only if a crash changes data', async () => {
  const { program, data, machine, logIn } = started({ 'n is 0': 'select n from t where n <> 0' });
  const [ann, bob] = [await logIn(), await logIn()];
  await ann.query('create table t as select 0 n', 'begin', 'update t set n = 1');
  await bob.query('update t set n = 0');
  await ann.query('commit');
  expect(program.notes).toMatchObject([
    { unavailable: { cause: 'missing' } },
    { broken: [] },
    { broken: [{ n: 1 }] },
    { broken: [] },
  ]);
  const restart = vi.spyOn(data.server, 'restart').mockResolvedValue();
  await ann.query('select pg_advisory_lock(1)');
  await bob.query('select pg_advisory_lock(2)');
  await machine.crash();
  expect(await program.admin.query("select count(*) from pg_locks where locktype = 'advisory'")).toEqual([
    { value: '0' },
  ]);
  expect(restart).not.toHaveBeenCalled();
  await program.admin.query('create unlogged table u ()');
  await machine.crash();
  expect(restart).toHaveBeenCalledOnce();
});

it.each([
  [
    'a trigger',
    `create function soften() returns trigger language plpgsql as 'begin update t set n = 1; return null; end';
     create trigger soft before delete on t for each row execute function soften()`,
    'delete from t',
  ],
  ['a rule', 'create rule soft as on delete to t do instead update t set n = 1', 'delete from t'],
  [
    'a view',
    `create function take() returns int language sql as 'update t set n = 1 returning n';
     create view next as select take()`,
    'select * from next',
  ],
])('checks invariants after a write that %s hides', async (_, code, statement) => {
  const { program, logIn } = started({ 'n is 0': 'select n from t where n <> 0' });
  const ann = await logIn();
  for (const each of [
    'create table t as select 0 n',
    'select 1',
    'begin',
    code,
    'select 1',
    'commit',
    statement,
  ])
    await ann.query(each);
  expect(program.notes.at(-1)).toMatchObject({ broken: [{ n: 1 }] });
});

it('checks an invariant whose view reads the clock although nothing is written', async () => {
  const { program, logIn } = started({ 'nothing is late': 'select n from late' });
  const ann = await logIn();
  await ann.query("create table t as select 0 n, now() + '0.5 s' due");
  await ann.query('create view late as select n from t where due < now()');
  await ann.query('select 1');
  await ann.received(0.6 * SECOND);
  await ann.query('select 1');
  expect(program.notes.at(-1)).toMatchObject({ broken: [{ n: 0 }] });
});

it('serves the pipelined requests behind a statement that has slept or was canceled', async () => {
  const ann = await started().logIn();
  await ann.query('select 1 from pg_sleep(1)', 'select 2', 'select pg_sleep(9)', 'select 3');
  expect(await ann.received(SECOND)).toEqual(['1 row: 1', '1 row: 2']);
  await ann.cancel();
  expect(await ann.received()).toEqual([CANCELED, '1 row: 3']);
});

it('completes the statement of a client that has left, and notices idle sessions that the server ends', async () => {
  const { program, data, logIn } = started();
  const [ann, bob, eve] = [
    await logIn(),
    await logIn({ options: '-c synchronous_commit=off' }),
    await logIn({ application_name: 'eve' }),
  ];
  expect(data.server?.usesAsyncCommit).toBe(true);
  await ann.query('select pg_advisory_lock(1); create table t as select 7 from pg_sleep(1)');
  ann.socket.destroy();
  await bob.query('select 1 from pg_advisory_lock(1)', 'table t');
  expect(await bob.received(SECOND)).toEqual(['1 row: 1', '1 row: 7']);
  await bob.query(
    "select pg_terminate_backend(pid) from pg_stat_activity where application_name = 'eve'",
    'set idle_in_transaction_session_timeout = 500',
    'begin',
  );
  expect(await eve.received()).toEqual([TERMINATED]);
  expect(await bob.received(SECOND)).toEqual([expect.stringContaining('idle-in-transaction')]);
  expect(eve.socket.state).toBe('ended');
  expect(bob.socket.state).toBe('ended');
  expect(program.delays).toEqual([]);
});
