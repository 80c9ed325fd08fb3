import { expect, it, vi } from 'vitest';
import { ClientSessions, sessionsOf } from './client-sessions.ts';
import { MockProgram } from './testing/mock-program.ts';
import { MockSocket } from './testing/mock-socket.ts';

/** Opens a session. `faults` names what a fault ends in each phase. */
function opened(faults: Record<string, string> = {}) {
  const [program, socket] = [new MockProgram(), new MockSocket()];
  program.kernel.out['reach'] = (phase: string) => faults[phase];
  const sessions = new ClientSessions(program);
  return { program, socket, sessions, session: sessions.open(socket) };
}

it('counts only the transactions of other sessions of the same client', () => {
  const { sessions, session } = opened();
  const [own, foreign] = [
    sessions.open(new MockSocket()),
    Object.assign(sessions.open(new MockSocket()), { client: 2 }),
  ];

  sessions.onResponse(session, true, 2000);

  expect([session, own, foreign].map((each) => sessions.hasOtherTransaction(each))).toEqual([
    false,
    true,
    false,
  ]);
});

it('tracks a session from its connection to its end', () => {
  const { program, socket, sessions, session } = opened();
  expect(sessionsOf(program)).toBe(sessions);
  expect(sessionsOf(undefined)).toBeUndefined();
  expect(sessionsOf({})).toBeUndefined();
  expect(session).toMatchObject({
    client: 1,
    clientPort: 40_000,
    activity: 'idle',
    isInTransaction: false,
    hasSessionState: false,
  });
  expect(sessions.onLogin(session)).toBe(true);
  expect(sessions.onStatement(session, 'listen a')).toBe(true);
  expect(sessions.onStatement(session, 'commit')).toBe(true);
  sessions.onResponse(session, false, 2000);
  expect(session.hasSessionState).toBe(true);
  expect([...sessions.phases]).toEqual(['connect', 'statement', 'commit']);
  expect(program.delays).toEqual([]);
  expect(socket.state).toBe('open');
  sessions.terminateOne();
  sessions.terminateOne();
  expect(socket.state).toBe('destroyed');
  expect(sessions.all.size).toBe(0);
});

it.each([
  [['BEGIN', '  start  transaction', 'multi'], ['begin'], [], false],
  [['commit', '  END', 'exec'], ['commit'], [true], false],
  [['insert into a', 'with b as (delete from a)', 'call p()'], [], [false], false],
  [
    [
      'select begin, commit, listen',
      'select a for  update ',
      'select a for no key  update ',
      'select updated',
      'execute a',
      'select pg_advisory_xact_lock(1)',
    ],
    [],
    [],
    false,
  ],
  [
    [
      '  listen a',
      'subscribe a',
      'psubscribe a',
      'select pg_advisory_lock(1)',
      'select pg_try_advisory_lock_shared  (1)',
      'do get_lock(1)',
    ],
    [],
    [],
    true,
  ],
])('finds the phase, the writes and the session state of %j', (statements, phases, writes, hasState) => {
  for (const statement of statements) {
    const { sessions, session } = opened();
    const commits: boolean[] = [];
    sessions.onWrite = (_session, isCommit) => commits.push(isCommit);
    sessions.onStatement(session, statement);
    expect([...sessions.phases], statement).toEqual([...phases, 'statement']);
    expect(commits, statement).toEqual(writes);
    expect(session.hasSessionState, statement).toEqual(hasState);
  }
});

it.each(['begin', 'statement'])(
  'does not execute a statement if a fault ends its session in the phase %s',
  (phase) => {
    const { program, socket, sessions, session } = opened({ [phase]: 'session' });
    expect(sessions.onStatement(session, 'begin')).toBe(false);
    expect(socket.state).toBe('destroyed');
    expect(program.delays).toEqual([]);
  },
);

it.each([
  [false, 1],
  [true, 5000],
])(
  'executes a statement whose connection is reset (partway through the response: %s)',
  async (truncates, delay) => {
    const { program, socket, sessions, session } = opened({ statement: 'connection' });
    const connections = [{ side: 'client' }, { peer: 2 }, { sender: 1 }, {}].map((other) => ({
      side: 'server',
      peer: 1,
      sender: 40_000,
      truncate: vi.fn(),
      ...other,
    }));
    program.kernel.ports.established = connections;
    program.kernel.random.chance = () => truncates;
    expect(sessions.onStatement(session, 'select 1')).toBe(true);
    expect(socket.state).toBe('open');
    expect(program.delays).toEqual([delay]);
    expect(connections.map(({ truncate }) => truncate.mock.calls.length)).toEqual([
      0,
      0,
      0,
      Number(truncates),
    ]);
    await program.advance(delay);
    expect(socket.state).toBe('reset');
  },
);

it.each([
  ['session', 'open', 'destroyed'],
  ['connection', 'open', 'reset'],
  ['connection', 'destroyed', 'destroyed'],
] as const)(
  'ends the %s of a transaction just after its response (socket: %s)',
  async (fault, before, after) => {
    const { program, socket, sessions, session } = opened({ transaction: fault });
    sessions.onResponse(session, true, program.kernel.now + 50);
    expect(program.delays).toEqual([51]);
    socket.state = before;
    await program.advance(51);
    expect(socket.state).toBe(after);
  },
);

it('counts the first hundred distinct errors, and keeps the error of the last statement', () => {
  const { sessions, session } = opened();
  sessions.onStatement(session, 'last');
  for (let at = 0; at < 102; at += 1) sessions.onError(session, `error ${at}`, 'earlier');
  expect(sessions.errors.size).toBe(100);
  expect(session.error).toBeNull();
  sessions.onError(session, 'error 0');
  expect(sessions.errors.get('error 0')).toEqual({
    message: 'error 0',
    statement: 'last',
    times: 2,
    lastAt: 1000,
  });
  expect(session.error).toBe('error 0');
});
