import { quoteIdentifier } from '../../../../programs/api/postgres.ts';
import {
  isCatalog,
  replaceTokens,
  statementsOf,
  stringLiteral,
  tableReferences,
} from '../../../../programs/api/sql.ts';
import type { Statement, Syntax, TableReference, Token } from '../../../../programs/api/sql.ts';
import { inRoutine } from '../data-guard.ts';
import { CopyRefusal, beyondCopy } from '../database-server.ts';
import { comparedWithNames } from '../name-comparisons.ts';
import { callsOf, outsideEffectOf } from './postgres-outside-effects.ts';
import { APPLICATION_NAME } from './postgres-session.ts';

/** What the rewriting of a connection's statements needs from its server. */
export interface PostgresContext {
  /** The prefix of the names of this run's copies. */
  readonly prefix: string;
  /** The name of the connection's database, as the tests know it. */
  readonly database: string;
  /** Returns the name of the copy for a statement that creates, changes or drops a database. */
  forChange(name: string): Promise<string>;
  /** Returns the name of the copy if there is one already, and otherwise the name itself. */
  forLookup(name: string): Promise<string>;
  /** Whether a role owns an original database or a tablespace, or has privileges on one. Null is the current role. */
  hasSharedObjects(role: string | null, as: 'owner' | 'grantee'): Promise<boolean>;
  /** Returns an original database that depends on a role, if only such originals of copies keep it from being dropped. */
  originalThatKeeps(role: string): Promise<string | null>;
  /** Whether a role existed before the check. */
  isOriginalRole(role: string): boolean;
  /** Records a role that the tests create. */
  createsRole(role: string): void;
  /** The routines that the tests have defined with a command that is not harmless, each with that command. */
  readonly harmfulRoutines: Map<string, string>;
  /** Records code that may raise an error because it sees the name of the copy. */
  guardsOnName(): void;
  /** Records a statement that affects the whole server, and throws unless it is harmless. */
  passedOn(command: string, isHarmless: boolean): void;
}

/** The parameters of a statement that hold the name of a database, by their number, with the way to map each. */
export type NameParameters = ReadonlyMap<number, 'forChange' | 'forLookup'>;

const ROUTINE = 'create or? replace? function|procedure';
const NAME_SOURCES = { column: /^(?:datname|catalog_name|\w+_catalog)$/, call: 'current_database ( )' };
const PATTERN_OPERATORS = ['not? like|ilike|similar to?', '!? ~ ~? *?'];
const LISTS_DATABASES = /^pg_(?:database|stat_\w+)$/;
/** The catalog tables that all databases of a server share. */
const SHARED_CATALOG =
  /^pg_(?:database|db_role_setting|authid|auth_members|tablespace|shdepend|shdescription|shseclabel|parameter_acl|subscription)$/;
const SIGNAL_FUNCTION = /^pg_(?:terminate|cancel)_backend$/;
const REMOTE_FUNCTION = /^dblink(?:_exec|_connect|_connect_u)?$/;
/** The phrases that the name of a database follows in a fragment of dynamic SQL. */
const BEFORE_DATABASE = 'alter|on|in database';
/** The beginnings of the statements that can change another database. */
const DATABASE_VERBS = ['alter|grant|revoke', 'comment|security on|label', 'drop|reassign owned by'];
/** The commands that an experiment may not send, but that leave nothing behind outside the copy. */
const TRACELESS = /^(?:CHECKPOINT|LOAD|pg_stat_reset\(\)|dblink\w+\(\))$/;
/** The commands for the whole server that destroy nothing. {@link refuseDynamicNames} checks those on a database. */
const HARMLESS =
  /^(?:CREATE (?:ROLE|USER|GROUP)|GRANT|(?:ALTER|\w+ ON) DATABASE|PREPARE TRANSACTION|\w+ PREPARED|pg_(?:switch_wal|logical_emit_message)\(\))$/;
/** The phrases that the roles follow which a statement changes or drops. */
const BEFORE_ROLES = ['alter|drop role|user|group if? exists?', 'on role', 'from'];

/**
 * Rewrites a batch so that it affects only copies.
 *
 * @throws {CopyRefusal} if that is impossible
 */
export async function rewriteBatch(
  sql: string,
  syntax: Syntax,
  context: PostgresContext,
): Promise<{ readonly sql: string; readonly parameters: NameParameters }> {
  const rewrite = new BatchRewrite(context);
  for (const statement of statementsOf(sql, syntax)) await rewrite.add(statement);
  return { sql: replaceTokens(sql, rewrite.replacements), parameters: rewrite.parameters };
}

class BatchRewrite {
  readonly replacements = new Map<Token, string>();
  readonly parameters = new Map<number, 'forChange' | 'forLookup'>();
  private readonly context: PostgresContext;
  /** The roles that the current branch of the batch creates. If one exists, the rest of that branch does not run. */
  private readonly newRoles = new Set<string>();

  constructor(context: PostgresContext) {
    this.context = context;
  }

  async add(statement: Statement): Promise<void> {
    const tables = tableReferences(statement);
    await this.refuseOwnedObjects(statement);
    await this.refuseKeptRoles(statement);
    refuseOtherConnections(statement);
    for (const at of changedDatabases(statement)) await this.rename(statement, at, 'forChange');
    for (const at of [...qualifyingDatabases(statement, tables), ...databaseArguments(statement)])
      await this.rename(statement, at, 'forLookup');
    const catalogs = tables.filter((table) => isCatalog(table) || LISTS_DATABASES.test(table.name));
    const mapping = updatesDatabaseRow(statement, tables) ? 'forChange' : 'forLookup';
    const patterns = this.matchOriginalName(statement);
    for (const at of comparedWithNames(statement, catalogs, NAME_SOURCES))
      if (!patterns.includes(at)) await this.rename(statement, at, mapping);
    this.limitSignals(statement);
    await this.rewriteCode(statement);
    await this.passOn(statement);
  }

  /** Reports a statement that acts outside its database even after the rewriting. */
  private async passOn(statement: Statement): Promise<void> {
    const { context, newRoles } = this;
    if (statement.is('end|else|elsif|elseif|when|exception')) newRoles.clear();
    for (const [name, harmful] of context.harmfulRoutines)
      if (!statement.hasVerb(ROUTINE) && !statement.is('drop|alter|comment|grant|revoke'))
        if (callsOf(statement, new RegExp(`^${RegExp.escape(name)}$`)).length > 0)
          context.passedOn(harmful, false);
    const command = serverWideCommand(statement);
    if (command === undefined || TRACELESS.test(command)) return;
    if (statement.hasVerb(ROUTINE))
      return this.contextOfRoutine(statement).passedOn(command, HARMLESS.test(command));
    for (const at of statement.afterEach('create role|user|group'))
      if (statement.isName(at)) {
        newRoles.add(statement.value(at));
        context.createsRole(statement.value(at));
      }
    const roles = changedRoles(statement, command);
    const original = roles.find(
      (at) =>
        statement.is('all|current_user|current_role|session_user', at) ||
        (context.isOriginalRole(statement.value(at)) && !newRoles.has(statement.value(at))),
    );
    if (original === undefined) return context.passedOn(command, roles.length > 0 || HARMLESS.test(command));
    const copy = await context.forLookup(context.database);
    if (!statement.is('set|reset', original + 1) || copy === context.database)
      return context.passedOn(`${command} for the existing role ${statement.value(original)}`, false);
    // A role can have settings for a single database, which end with that database.
    const { text } = statement.token(original);
    this.replacements.set(statement.token(original), `${text} in database ${quoteIdentifier(copy)}`);
  }

  /** The context of the code in a routine, which has no effect until a statement calls it. */
  private contextOfRoutine(definition: Statement): PostgresContext {
    const { context } = this;
    const [start = 0] = definition.afterEach(ROUTINE);
    return {
      ...context,
      createsRole() {},
      passedOn(command, isHarmless) {
        if (!isHarmless) context.harmfulRoutines.set(definition.name(definition.lastPart(start)), command);
        context.passedOn(inRoutine(command), true);
      },
    };
  }

  private async rename(statement: Statement, at: number, mapping: 'forChange' | 'forLookup'): Promise<void> {
    const token = statement.tokens[at];
    if (token?.kind === 'parameter') this.parameters.set(Number(token.text.slice(1)), mapping);
    if (token === undefined || (token.kind !== 'string' && !statement.isName(at))) return;
    const copy = await this.context[mapping](statement.value(at));
    const quote = token.kind === 'string' ? "'" : '"';
    if (copy !== statement.value(at)) this.replacements.set(token, ` ${quote}${copy}${quote}`);
  }

  /**
   * Lets a pattern for `current_database()` see the name of the original, as in a guard for a suffix. The result is only
   * a truth value, so no statement can use that name. Returns the positions of the patterns.
   */
  private matchOriginalName(statement: Statement): readonly number[] {
    return statement.afterEach(NAME_SOURCES.call).flatMap((end) => {
      const pattern = Math.max(...PATTERN_OPERATORS.map((operator) => statement.after(operator, end)));
      if (pattern < 0 || statement.is('.', end - 4)) return [];
      const name = stringLiteral(this.context.database, statement.syntax);
      for (const [at, text] of [`(${name}`, '', '::name)'].entries())
        this.replacements.set(statement.token(end - 3 + at), text);
      return pattern;
    });
  }

  /** These statements also apply to the databases themselves, in whichever of them they run. */
  private async refuseOwnedObjects(statement: Statement): Promise<void> {
    for (const [verb, as] of [
      ['drop', 'grantee'],
      ['reassign', 'owner'],
    ] as const)
      for (const at of statement.afterEach(`${verb} owned by`).flatMap((from) => statement.list(from))) {
        const role = statement.is('current_user|current_role|session_user', at) ? null : statement.value(at);
        if (await this.context.hasSharedObjects(role, as))
          throw beyondCopy(
            `${verb.toUpperCase()} OWNED for a role that ${as === 'owner' ? 'owns' : 'has privileges on'} an original database`,
          );
      }
  }

  /** The tests may have dropped all that a role owns, but only in the copies. The server's error would not say so. */
  private async refuseKeptRoles(statement: Statement): Promise<void> {
    if (!statement.hasVerb('drop role|user|group') || statement.has('user mapping for|if')) return;
    const roles = statement.afterEach('drop role|user|group if? exists?').flatMap((at) => statement.list(at));
    for (const role of roles.filter((at) => statement.isName(at)).map((at) => statement.value(at))) {
      const original = await this.context.originalThatKeeps(role);
      if (original !== null)
        throw new CopyRefusal(
          `DROP ROLE ${role} cannot succeed, because that role still owns the original database ${original}, or has objects or privileges there`,
        );
    }
  }

  /** Turns the id of any process other than the tests' own sessions into null, for which these functions do nothing. */
  private limitSignals(statement: Statement): void {
    const own = `array(select pid from pg_stat_activity where datname like '${this.context.prefix}%' and application_name <> '${APPLICATION_NAME}' order by 1)`;
    for (const at of callsOf(statement, SIGNAL_FUNCTION)) {
      const end = statement.tokens[statement.endOfArgument(at)];
      if (end === undefined) continue;
      this.replacements.set(statement.token(at - 1), `((${own})[array_position(${own}, (`);
      this.replacements.set(end, `)::int)]${end.text}`);
    }
  }

  /** Rewrites the strings that hold code: the body of a block or a routine, and a constant after EXECUTE. */
  private async rewriteCode(statement: Statement): Promise<void> {
    const { syntax } = statement;
    const hasBody = statement.hasVerb('do') || statement.hasVerb(ROUTINE);
    const context = statement.hasVerb(ROUTINE) ? this.contextOfRoutine(statement) : this.context;
    const isCode = (at: number, { kind }: Token): boolean =>
      kind === 'string' && (hasBody ? !statement.is('default|=', at - 1) : isExecuted(statement, at));
    for (const at of statement.positions(isCode)) {
      const code = statement.value(at);
      refuseDynamicNames(statementsOf(code, syntax));
      const { sql, parameters } = await rewriteBatch(code, syntax, context);
      if ([...parameters.values()].includes('forChange'))
        throw beyondCopy('a routine that updates pg_database');
      if (/\bcurrent_(?:database|catalog)\b/i.test(sql) && /\b(?:raise|assert)\b/i.test(sql))
        this.context.guardsOnName();
      if (sql !== code) this.replacements.set(statement.token(at), ` ${stringLiteral(sql, syntax)}`);
    }
  }
}

const isExecuted = (statement: Statement, at: number): boolean =>
  at === statement.tokens.length - 1 && statement.is('execute', at - 1);

/** The positions of the databases that a statement creates, changes, drops or uses as a template. */
function changedDatabases(statement: Statement): readonly number[] {
  if (statement.hasVerb('grant|revoke|comment|security'))
    return statement.afterEach('on database').flatMap((at) => statement.list(at));
  if (statement.hasVerb('alter role|user')) return statement.afterEach('in database');
  if (!statement.hasVerb('create|alter|drop|reindex database')) return [];
  const [name = 0] = statement.afterEach('database if? exists? concurrently?');
  const template = statement
    .afterEach('template =?')
    .filter((at) => at > name + 1 && statement.is('create') && at < statement.tokens.length)
    .slice(0, 1)
    .filter((at) => !statement.is('default', at) && !/^template[01]$/.test(statement.value(at)));
  return [name, ...template, ...statement.afterEach('rename to')];
}

/** The positions of the strings and parameters that name a database for one of the server's functions. */
function databaseArguments(statement: Statement): readonly number[] {
  return [
    ...callsOf(statement, /^pg_database_size$/),
    ...callsOf(statement, /^has_database_privilege$/).flatMap((at) => statement.list(at).slice(-2, -1)),
  ].filter((at) => !statement.isName(at));
}

/** The positions of the database in `shop.public.items`, and in `shop.public.items.id`. */
function qualifyingDatabases(statement: Statement, tables: readonly TableReference[]): readonly number[] {
  const parts = (at: number): number => (statement.lastPart(at) - at) / 2 + 1;
  return [
    ...tables.map(({ at }) => at).filter((at) => parts(at) === 3),
    ...statement.positions((at) => parts(at) === 4),
  ];
}

/**
 * Whether a statement updates the row of one named database, as scripts do before they drop it.
 *
 * @throws {CopyRefusal} if it changes a shared catalog in any other way
 */
function updatesDatabaseRow(statement: Statement, tables: readonly TableReference[]): boolean {
  const shared = tables.find(({ name, isWritten }) => isWritten && SHARED_CATALOG.test(name));
  if (shared === undefined) return false;
  const last = statement.tokens.length - 1;
  const isPlain =
    tables.length === 1 &&
    statement.hasVerb('update') &&
    statement.tokens.findIndex((_, at) => statement.name(at) === 'datname') === last - 2 &&
    statement.is('where', last - 3) &&
    statement.is('=', last - 1) &&
    ['string', 'parameter'].includes(statement.token(last).kind);
  if (!isPlain) throw beyondCopy(`a statement that changes ${shared.name}`);
  return true;
}

/** The server itself would open these connections, so they would not be redirected. */
function refuseOtherConnections(statement: Statement): void {
  if (callsOf(statement, REMOTE_FUNCTION).length > 0) throw beyondCopy('dblink');
  if (statement.hasVerb('create foreign table') || statement.hasVerb('import foreign schema'))
    throw beyondCopy('a foreign table');
  if (statement.hasVerb('create subscription')) throw beyondCopy('CREATE SUBSCRIPTION');
  if (statement.hasVerb('copy') && statement.has('from|to program')) throw beyondCopy('COPY with a program');
}

/** Whether a statement runs a text as SQL. `EXECUTE` also names a privilege, and the function of a trigger. */
function runsDynamicSql(statement: Statement): boolean {
  const [trigger = Infinity] = statement.afterEach('create or? replace? constraint|event? trigger');
  return statement.afterEach('execute').some((at) => {
    if (statement.is('on|,', at)) return false;
    const callsTrigger =
      at > trigger &&
      statement.is('function|procedure', at) &&
      statement.isName(at + 1) &&
      statement.is('(', statement.lastPart(at + 1) + 1);
    // The function may run its arguments.
    return !callsTrigger || statement.tokens.slice(at).some(({ kind }) => kind === 'string');
  });
}

/**
 * Code may put a statement on a database together only if it takes the name from `current_database()`. Any of its
 * strings may become a part of that statement. Code that only creates a trigger or grants `EXECUTE` may still pass a
 * whole statement to that function.
 */
function refuseDynamicNames(code: readonly Statement[]): void {
  if (!code.some((statement) => statement.has('execute'))) return;
  const isDynamic = code.some(runsDynamicSql);
  const usesCurrent = code.some((statement) => statement.has('current_database|current_catalog'));
  const fragments = code.flatMap((statement) =>
    statement
      .positions(
        (at, { kind }) => kind === 'string' && !isExecuted(statement, at) && !statement.hasVerb('raise'),
      )
      .flatMap((at) => statementsOf(statement.value(at), statement.syntax)),
  );
  for (const fragment of fragments) {
    if (!isDynamic && !DATABASE_VERBS.some((verb) => fragment.hasVerb(verb))) continue;
    const namesDatabase = fragment
      .afterEach(BEFORE_DATABASE)
      .some((at) => !usesCurrent || /^[^%]/.test(fragment.name(at)));
    const words = fragment.spelling(namesDatabase ? BEFORE_DATABASE : 'drop|reassign owned');
    if (words !== '')
      throw new CopyRefusal(
        `the tests use a block with EXECUTE and a string that contains ${words}, which could change an original database`,
      );
  }
}

/** Names the command in a statement that acts outside its database even after the rewriting. Code is rewritten by itself. */
function serverWideCommand(statement: Statement): string | undefined {
  const isConfined =
    changedDatabases(statement).length + callsOf(statement, SIGNAL_FUNCTION).length > 0 ||
    statement.hasVerb('drop|reassign owned') ||
    statement.is('do') ||
    isExecuted(statement, statement.tokens.length - 1);
  return isConfined ? undefined : outsideEffectOf(statement);
}

/** The positions of the roles that a command changes. It has none if its text is computed. */
function changedRoles(statement: Statement, command: string): readonly number[] {
  if (!/^(?:(?:ALTER|DROP|\w+ ON) (?:ROLE|USER|GROUP)|REVOKE)$/.test(command)) return [];
  const [first] = BEFORE_ROLES.flatMap((phrase) => statement.afterEach(phrase));
  return first === undefined || statement.has('execute')
    ? []
    : statement.list(first).filter((at) => statement.isName(at));
}
