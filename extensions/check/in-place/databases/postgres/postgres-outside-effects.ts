import type { Unit } from '../../../../programs/api/calls.ts';
import { statementsOf } from '../../../../programs/api/sql.ts';
import type { Statement, Syntax } from '../../../../programs/api/sql.ts';
import { MessageReader, encodeMessage } from '../../../../programs/api/postgres.ts';
import { blockedText, outsideStatement } from '../outside-effects.ts';
import type { Substitute } from '../outside-effects.ts';

/** The statements that act on the whole server. */
const VERBS = [
  'create|alter|drop role|user|group|tablespace|database|subscription',
  'alter system',
  'drop|reassign owned',
  'prepare transaction',
  'commit|rollback prepared',
  'checkpoint',
  'load',
];
const SHARED_OBJECT = 'on database|tablespace|role|parameter';
/** The functions that act on the server's files, sessions, statistics or replication, or connect to another server. */
const FUNCTION =
  /^(?:lo_export|dblink\w*|pg_(?:(?:terminate|cancel)_backend|reload_conf|rotate_logfile\w*|promote|switch_wal|create_restore_point|(?:backup_)?(?:start|stop)(?:_backup)?|wal_replay_(?:pause|resume)|log_\w+|stat_(?:statements_)?reset\w*|file_(?:write|rename|unlink|sync)|(?:create|copy|drop|sync)_\w*replication_slots?|replication_(?:slot_advance|origin_(?:create|drop|advance|session_setup))|logical_(?:emit_message|slot_get_\w+)))$/;

/** Names the command in a statement whose effect would be outside its database. */
export function outsideEffectOf(statement: Statement): string | undefined {
  const verb = VERBS.find((phrase) => statement.is(phrase) || isInBlock(statement, phrase));
  if (verb !== undefined && !statement.has('user mapping for|if')) return statement.spelling(verb);
  if (statement.hasVerb('grant|revoke') && !statement.has('on')) return statement.spelling('grant|revoke');
  if (statement.hasVerb('grant|revoke|comment|security') && statement.has(SHARED_OBJECT))
    return `${statement.spelling('grant|revoke|comment|security')} ${statement.spelling(SHARED_OBJECT)}`;
  if (statement.hasVerb('copy') && copiesOutside(statement)) return 'COPY with a file or a program';
  const [call] = callsOf(statement, FUNCTION);
  if (call !== undefined) return `${statement.name(call - 2)}()`;
  if (!statement.is('do') && !hasStringAfter(statement, 'execute')) return undefined;
  return statement
    .positions((_, { kind }) => kind === 'string')
    .flatMap((at) => statementsOf(statement.value(at), statement.syntax))
    .map((inner) => outsideEffectOf(inner))
    .find((command) => command !== undefined);
}

/** The position of the first argument in each call of some functions. */
export function callsOf(statement: Statement, name: RegExp): readonly number[] {
  return statement.hasVerb('grant|revoke')
    ? []
    : statement.afterEach('(').filter((at) => name.test(statement.name(at - 2)));
}

/** The query of a COPY may have a string after TO as well, in `SIMILAR TO`. */
const copiesOutside = (statement: Statement): boolean =>
  !statement.has('to|from stdout|stdin') &&
  (statement.has('from|to program') || hasStringAfter(statement, 'to'));

/** A single word, such as `load`, may just as well be a column after THEN. */
const isInBlock = (statement: Statement, phrase: string): boolean =>
  phrase.includes(' ') && statement.hasVerb(phrase);

const hasStringAfter = (statement: Statement, phrase: string): boolean =>
  statement.afterEach(phrase).some((at) => statement.tokens[at]?.kind === 'string');

/** Replaces a unit with such a command by one that fails, and ends as the original does. */
export function confineUnit(unit: Unit, syntax: Syntax): Substitute | null {
  const blocked = outsideStatement(unit, syntax, outsideEffectOf);
  if (blocked === undefined) return null;
  const last = new MessageReader().take(unit.bytes).at(-1);
  const text = blockedText(blocked);
  const messages =
    last === undefined || last.kind === 'Q'
      ? [{ kind: 'Q', body: Buffer.from(`${text}\0`) }]
      : [{ kind: 'P', body: Buffer.from(`\0${text}\0\0\0`) }, last];
  return { blocked, bytes: Buffer.concat(messages.map((message) => encodeMessage(message))) };
}
