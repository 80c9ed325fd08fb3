import type { Unit } from '../../../../programs/api/calls.ts';
import { statementsOf } from '../../../../programs/api/sql.ts';
import type { Statement, Syntax } from '../../../../programs/api/sql.ts';
import { encodeQuery } from '../../../../programs/api/mariadb.ts';
import { blockedText, outsideStatement } from '../outside-effects.ts';
import type { Substitute } from '../outside-effects.ts';

/** The statements that act on the whole server. */
const VERBS = [
  'create|alter|drop|rename or? replace? user|role|server|database|schema|tablespace|logfile|instance',
  'create|alter|drop resource group',
  'set password',
  'set default role',
  'start|stop|change all? slave|slaves|replica|replicas|master|replication|group_replication',
  'cache index',
  'load index',
  'xa prepare',
];
/** These words are verbs only at the start, because each may also name a column. */
const FIRST_WORD =
  'grant|revoke|install|uninstall|kill|shutdown|restart|flush|reset|purge|binlog|backup|clone';
const HARMLESS = /(?:USER|ROLE|PASSWORD|GRANT|REVOKE|INDEX|XA PREPARE|KILL)$/;
const HARMLESS_VARIABLE = /^(?:log_bin_trust_function_creators|max_connections|max_allowed_packet)$/;

/** Names the command in a statement whose effect would be outside its database. */
export function outsideEffectOf(statement: Statement): string | undefined {
  const verb = statement.is(FIRST_WORD) ? FIRST_WORD : VERBS.find((phrase) => statement.hasVerb(phrase));
  if (verb !== undefined) return statement.spelling(verb);
  if (statement.hasVerb('grant|revoke|kill')) return statement.spelling('grant|revoke|kill');
  const [scope] = globalScopes(statement);
  if (scope !== undefined) return `SET ${statement.name(scope).toUpperCase()}`;
  if (statement.has('into outfile|dumpfile')) return statement.spelling('into outfile|dumpfile');
  if (statement.is('create') && statement.has('soname')) return 'CREATE FUNCTION with SONAME';
  if (!statement.is('prepare') && !statement.has('execute immediate')) return undefined;
  return statement
    .positions((_, { kind }) => kind === 'string')
    .flatMap((at) => statementsOf(statement.value(at), statement.syntax))
    .map((inner) => outsideEffectOf(inner))
    .find((command) => command !== undefined);
}

/** The positions of the server-wide scopes among the assignments of a statement such as `SET a = 1, GLOBAL b = 2, @@global.c = 3`. */
function globalScopes(statement: Statement): readonly number[] {
  return statement
    .afterEach(statement.hasVerb('set') ? 'set|, @? @?' : 'set @ @')
    .filter((at) => statement.is('=|:=|:', variableAt(statement, at) + 1))
    .filter((at) => ['global', 'persist', 'persist_only'].includes(statement.name(at)));
}

const variableAt = (statement: Statement, scope: number): number =>
  statement.lastPart(statement.is('.', scope + 1) ? scope : scope + 1);

/** Whether a command for the whole server destroys nothing, provided that it changes no account that has privileges. */
export function isHarmless(statement: Statement, command: string): boolean {
  if (command !== 'SET GLOBAL') return HARMLESS.test(command);
  const [first = 0] = globalScopes(statement);
  // In MySQL, a scope also applies to the later assignments that have none.
  return statement
    .positions((at) => at > first && statement.is('=|:=|:', at) && !statement.is(':', at - 1))
    .every((at) => HARMLESS_VARIABLE.test(statement.name(at - 1)));
}

/** Replaces a query or an execution of such a command by a query that fails. */
export function confineUnit(unit: Unit, syntax: Syntax): Substitute | null {
  const blocked = outsideStatement(unit, syntax, outsideEffectOf);
  return blocked === undefined ? null : { blocked, bytes: encodeQuery(blockedText(blocked)) };
}
