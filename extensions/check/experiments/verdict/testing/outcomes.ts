import type { ActorName, Call } from '../../lab/actor.ts';
import type { Outcome } from '../../lab/experiment.ts';
import type { Subject } from '../../probes/probe.ts';
import { sqlOperation } from '../../../../programs/calls/protocols/sql.ts';
import type { DataKind, Row } from '../../state/store.ts';
import type { TableChange } from '../../state/stores.ts';
import { effectsOf } from '../effects.ts';
import type { Evidence } from '../evidence.ts';
import { GeneratedValues } from '../generated-values.ts';
import { TableRoles } from '../table-roles.ts';

export const NOW = Date.parse('2026-01-01T12:00:00Z');

const CONNECTIONS = { A: {}, B: {} };

export const inserted = (table: string, ...added: Row[]): TableChange => ({
  table,
  kind: 'sql',
  removed: [],
  added,
});

export const updated = (table: string, before: Row, after: Row): TableChange => ({
  table,
  kind: 'sql',
  removed: [{ id: 1, ...before }],
  added: [{ id: 1, ...before, ...after }],
});

export const inKind = (kind: DataKind, change: TableChange): TableChange => ({ ...change, kind });

/** A counter in Redis that expires in a minute. */
export const counted = (value: number): TableChange =>
  inKind('redis', inserted('cache.hits', { key: 'hits', value, expires: NOW + 60_000 }));

export function call(by: ActorName, text: string, rest: Partial<Call> = {}): Call {
  return {
    text,
    shape: text,
    reads: [],
    writes: [],
    ...sqlOperation(text),
    by,
    occurrence: 0,
    server: 'postgres',
    connection: CONNECTIONS[by],
    stack: [],
    event: 0,
    result: '',
    isError: false,
    isInTransaction: false,
    wasBlocked: false,
    fault: null,
    ...rest,
  };
}

export function outcome(
  statuses: Outcome['statuses'],
  changes: TableChange[] = [],
  rest: Partial<Outcome> = {},
): Outcome {
  return {
    statuses,
    changes,
    bodies: {},
    calls: [],
    startedAt: NOW,
    endedAt: NOW + 100,
    crash: null,
    violations: [],
    hasOpenTransaction: false,
    wasRestarted: false,
    ...rest,
  };
}

/** `POST /seats as ann` */
export function subject(line: string): Subject {
  const [method = '', path = '', , user] = line.split(' ');
  return {
    route: `${method} ${path}`,
    request: { method, path, body: '', headers: user === undefined ? {} : { authorization: user } },
  };
}

export const effects: Evidence['effects'] = (of) => effectsOf(of, new GeneratedValues(), []);

export function evidence(A: Subject, B = A, roles = new TableRoles([])): Evidence {
  return { subjects: { A, B }, instances: 1, ignored: [], roles: roles.roles(new Set()), effects };
}
