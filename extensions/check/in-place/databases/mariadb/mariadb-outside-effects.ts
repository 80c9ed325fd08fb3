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

/** Names the command in a statement whose effect would be outside its database. */
export function outsideEffectOf(statement: Statement): string | undefined {
  const verb = statement.is(FIRST_WORD) ? FIRST_WORD : VERBS.find((phrase) => statement.hasVerb(phrase));
  if (verb !== undefined) return statement.spelling(verb);
  if (statement.hasVerb('grant|revoke|kill')) return statement.spelling('grant|revoke|kill');
  const scope = globalScope(statement);
  if (scope !== undefined) return `SET ${scope.toUpperCase()}`;
  if (statement.has('into outfile|dumpfile')) return statement.spelling('into outfile|dumpfile');
  if (statement.is('create') && statement.has('soname')) return 'CREATE FUNCTION with SONAME';
  if (!statement.is('prepare') && !statement.has('execute immediate')) return undefined;
  return statement
    .positions((_, { kind }) => kind === 'string')
    .flatMap((at) => statementsOf(statement.value(at), statement.syntax))
    .map((inner) => outsideEffectOf(inner))
    .find((command) => command !== undefined);
}

/** The first server-wide scope among the assignments of a statement such as `SET a = 1, GLOBAL b = 2, @@global.c = 3`. */
function globalScope(statement: Statement): string | undefined {
  const isAssigned = (scope: number): boolean => {
    const variable = statement.is('.', scope + 1) ? scope : scope + 1;
    return statement.is('=|:=|:', statement.lastPart(variable) + 1);
  };
  return statement
    .afterEach(statement.hasVerb('set') ? 'set|, @? @?' : 'set @ @')
    .filter(isAssigned)
    .map((at) => statement.name(at))
    .find((name) => ['global', 'persist', 'persist_only'].includes(name));
}

/** Replaces a query or an execution of such a command by a query that fails. */
export function confineUnit(unit: Unit, syntax: Syntax): Substitute | null {
  const blocked = outsideStatement(unit, syntax, outsideEffectOf);
  return blocked === undefined ? null : { blocked, bytes: encodeQuery(blockedText(blocked)) };
}
