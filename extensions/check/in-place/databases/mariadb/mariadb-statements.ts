import { classify } from '../../../../programs/api/calls.ts';
import { replaceTokens, statementsOf, stringLiteral, tableReferences } from '../../../../programs/api/sql.ts';
import type { Statement, Syntax, TableReference, Token } from '../../../../programs/api/sql.ts';
import { inRoutine } from '../data-guard.ts';
import { comparedWithNames } from '../name-comparisons.ts';
import {
  definers,
  grantedDatabases,
  isServerWideGrant,
  otherAccountClauseIn,
  removalBy,
} from './mariadb-account-statements.ts';
import {
  SYSTEM_DATABASE,
  changedDatabases,
  qualifyingDatabases,
  shownDatabases,
  usedDatabases,
} from './mariadb-names.ts';
import type { KnownDatabases } from './mariadb-names.ts';
import { isHarmless, outsideEffectOf } from './mariadb-outside-effects.ts';

/** What the rewriting of statements needs from their server. */
export interface MariadbContext extends KnownDatabases {
  /** The account that runs these statements, quoted for SQL, if the server lets it reach only copies. */
  readonly restrictedAccount: string | null;
  /** Runs a statement with the tests' own account instead. Returns whether it has succeeded. */
  runUnrestricted(sql: string): Promise<boolean>;
  /** Returns the name of the copy, which is made if the original exists. The server's own databases keep their names. */
  copyOf(name: string): Promise<string>;
  /** Records a statement that affects the whole server, and throws unless it is harmless. */
  passedOn(command: string, isHarmless: boolean): void;
  /** Throws because something could change an original, unless that is allowed. */
  refuse(what: string): void;
}

/** A batch that affects only copies. */
export interface RewrittenBatch {
  readonly sql: string;
  /** The indexes of the parameters that hold the name of a database. */
  readonly nameParameters: readonly number[];
  readonly parameterCount: number;
  readonly mayChangeSchema: boolean;
}

const NAME_SOURCES = { column: /^(?:\w+_schema|schema_name|db)$/, call: 'database|schema ( )' };
const SERVER_WIDE = [
  'create|alter|drop|rename or? replace? user|role|server',
  'set global|persist|persist_only|password',
  'set default role',
  'install|uninstall|kill',
];
/** The statements that an experiment may not send, but that leave nothing behind outside the copy. */
const TRACELESS = [
  'flush local|no_write_to_binlog? privileges|tables|table|hosts|status|query',
  'reset query cache',
  'alter database|schema',
];
/** The tables of these engines keep their rows in other tables, which may be originals. */
const REMOTE_ENGINE = /^(?:federated|connect|spider)$/;

/** Rewrites the statements of one session, so that they affect only copies. */
export class MariadbRewriter {
  /** Whether the current database may be one of the server's own. */
  isInSystemDatabase = false;
  private readonly context: MariadbContext;
  /** Words such as `DROP USER` in a string that may become a part of computed SQL. */
  private accountClause: string | undefined;
  /** Whether the session has run or defined computed SQL. */
  private hasComputedSql = false;

  constructor(context: MariadbContext) {
    this.context = context;
  }

  /** Returns the name of the copy for a database that the session selects. */
  select(database: string): Promise<string> {
    this.isInSystemDatabase = SYSTEM_DATABASE.test(database);
    return this.context.copyOf(database);
  }

  /** Returns the name of the copy if a value is the name of a database, and otherwise the value. */
  async lookUp(value: string): Promise<string> {
    return this.context.exists(value) ? this.context.copyOf(value) : value;
  }

  /** Rewrites a batch that a client has sent. */
  async rewrite(sql: string, syntax: Syntax): Promise<RewrittenBatch> {
    const statements = statementsOf(sql, syntax);
    const batch = await this.rewriteStatements(sql, statements);
    // The restricted account cannot pass on the privileges that it lacks.
    const isDone =
      this.context.restrictedAccount !== null &&
      batch.parameterCount === 0 &&
      statements.length === 1 &&
      statements.every((statement) => statement.is('grant|revoke') && isServerWideGrant(statement)) &&
      (await this.context.runUnrestricted(sql));
    return isDone ? { ...batch, sql: 'do 0' } : batch;
  }

  private async rewriteStatements(
    sql: string,
    statements: readonly Statement[],
    isOfRoutine = false,
  ): Promise<RewrittenBatch> {
    const replacements = new Map<Token, string>();
    const parameters = statements.flatMap(({ tokens }) => tokens.filter(({ kind }) => kind === 'parameter'));
    const nameParameters: number[] = [];
    let mayChangeSchema = false;
    const ofRoutines = new Set(isOfRoutine ? statements : routineStatements(statements));
    for (const statement of statements) {
      const tables = tableReferences(statement);
      const isInRoutine = ofRoutines.has(statement);
      const replace = async (at: number, map: (value: string) => Promise<string>): Promise<void> => {
        const token = statement.token(at);
        const name = await map(statement.value(at));
        const quote = token.kind === 'word' ? '' : token.text.slice(-1);
        if (name !== statement.value(at)) replacements.set(token, quote + name + quote);
      };
      for (const at of usedDatabases(statement)) await replace(at, (name) => this.select(name));
      const granted = grantedDatabases(statement);
      for (const at of granted) await replace(at, (pattern) => this.copyForGrant(pattern));
      for (const at of [
        ...changedDatabases(statement),
        ...shownDatabases(statement),
        ...qualifyingDatabases(statement, tables, this.context),
      ])
        if (!granted.includes(at)) await replace(at, (name) => this.context.copyOf(name));
      for (const at of this.comparedValues(statement, tables))
        if (statement.token(at).kind === 'parameter')
          nameParameters.push(parameters.indexOf(statement.token(at)));
        else await replace(at, (value) => this.lookUp(value));
      for (const at of dynamicTexts(statement))
        if (isConstant(statement, at)) {
          const { syntax } = statement;
          const constant = statement.value(at);
          const { sql: text } = await this.rewriteStatements(
            constant,
            statementsOf(constant, syntax),
            isInRoutine,
          );
          if (text !== constant) replacements.set(statement.token(at), stringLiteral(text, syntax));
        } else this.confine(statements, replacements);
      this.checkReach(statement, tables, isInRoutine);
      if (changesEscapes(statement) && sql.includes('\\', statement.tokens.at(-1)?.end))
        this.context.refuse('a batch that changes the meaning of its own backslashes');
      mayChangeSchema ||= statement.has('create|alter|drop|rename|execute');
    }
    this.checkStrings(statements);
    return {
      sql: replaceTokens(sql, replacements),
      nameParameters,
      parameterCount: parameters.length,
      mayChangeSchema,
    };
  }

  private isSystemTable({ qualifier }: TableReference): boolean {
    return qualifier === '' ? this.isInSystemDatabase : SYSTEM_DATABASE.test(qualifier);
  }

  private comparedValues(statement: Statement, tables: readonly TableReference[]): readonly number[] {
    const listed = statement
      .afterEach('show databases|schemas like')
      .filter((at) => at < statement.tokens.length);
    return [
      ...listed,
      ...comparedWithNames(
        statement,
        tables.filter((table) => this.isSystemTable(table)),
        NAME_SOURCES,
      ),
    ];
  }

  private copyForGrant(pattern: string): Promise<string> {
    if (pattern.includes('%')) this.context.refuse(`privileges on the databases ${pattern}`);
    return this.context.copyOf(pattern.replaceAll('\\_', '_'));
  }

  /** The restricted account keeps its privileges over other accounts, so the server would not stop such computed SQL. */
  private checkStrings(batch: readonly Statement[]): void {
    for (const statement of batch.filter(canPassStrings)) {
      const constants = dynamicTexts(statement).filter((at) => isConstant(statement, at));
      for (const at of statement.positions((at, { kind }) => kind === 'string' && !constants.includes(at)))
        this.accountClause ??= otherAccountClauseIn(statement.value(at));
    }
    if (this.hasComputedSql && this.accountClause !== undefined)
      this.context.refuse(`dynamic SQL that is computed, and may contain ${this.accountClause}`);
  }

  /**
   * The text of a batch's dynamic SQL is computed, so only the server can keep it from an original. A routine runs with
   * the privileges of its definer, who becomes the restricted account, or else with those of any caller.
   */
  private confine(batch: readonly Statement[], replacements: Map<Token, string>): void {
    const account = this.context.restrictedAccount;
    if (account === null || batch.some((statement) => statement.has('security invoker')))
      return this.context.refuse(
        'dynamic SQL that is computed, under an account that Lockstep cannot restrict',
      );
    this.hasComputedSql = true;
    for (const statement of batch)
      for (const at of definers(statement)) {
        const length = statement.is('@|(', at + 1) ? 3 : 1;
        for (const token of statement.tokens.slice(at, at + length))
          replacements.set(token, token === statement.token(at) ? account : '');
      }
  }

  /** Refuses or records a statement that reaches beyond the copies even after its names have been replaced. */
  private checkReach(statement: Statement, tables: readonly TableReference[], isInRoutine: boolean): void {
    const { context } = this;
    const passOn = (command: string): void =>
      context.passedOn(
        isInRoutine ? inRoutine(command) : command,
        isInRoutine || isHarmless(statement, command),
      );
    const removal = removalBy(statement);
    const user = removal?.users.find((each) => each === 'current_user' || context.hasPrivileges(each));
    if (removal !== null && user !== undefined)
      context.refuse(`${removal.command} for ${user}, an account with privileges`);
    const serverWide = SERVER_WIDE.find((phrase) => statement.hasVerb(phrase));
    if (serverWide !== undefined) return passOn(statement.spelling(serverWide));
    if (statement.has('revoke all privileges? ,')) return context.refuse('REVOKE ALL for all databases');
    if (isServerWideGrant(statement)) passOn(statement.spelling('grant|revoke'));
    if (statement.hasVerb('grant|revoke')) return;
    if (statement.is('shutdown')) context.refuse('SHUTDOWN');
    if (
      statement.has('table') &&
      statement.afterEach('engine =?').some((at) => REMOTE_ENGINE.test(statement.name(at)))
    )
      context.refuse('a table whose engine connects to a server');
    if (this.changesSystemDatabase(statement, tables))
      context.refuse('a statement that changes a system database such as mysql');
    const isConfined =
      changedDatabases(statement).length + dynamicTexts(statement).length > 0 ||
      (TRACELESS.some((phrase) => statement.is(phrase)) && !statement.has('read lock'));
    const command = isConfined ? undefined : outsideEffectOf(statement);
    if (command !== undefined) passOn(command);
  }

  private changesSystemDatabase(statement: Statement, tables: readonly TableReference[]): boolean {
    const isSystem = (at: number): boolean => SYSTEM_DATABASE.test(statement.name(at));
    const qualifiers = statement
      .afterEach('.')
      .map((at) => at - 2)
      .filter(isSystem);
    const changed = changedDatabases(statement);
    if (statement.is('show|flush|prepare|execute')) return false;
    if (changed.length > 0) return changed.some(isSystem);
    if (!this.isInSystemDatabase && qualifiers.length === 0) return false;
    const written = tables.filter(({ isWritten }) => isWritten);
    if (written.some((table) => this.isSystemTable(table))) return true;
    if (classify(statement).kind !== 'unknown' && !statement.is('call')) return false;
    // It is unknown what the statement changes, so it may name a system database only to read a table.
    const isRead = (at: number): boolean =>
      tables.some((table) => table.at === at) || statement.is('.', at + 3);
    return (
      !qualifiers.every(isRead) ||
      (this.isInSystemDatabase && (written.length === 0 || statement.has('rename')))
    );
  }
}

/** The statements of a batch that belong to the definition of a routine or a trigger, and so do not run now. */
function routineStatements(batch: readonly Statement[]): readonly Statement[] {
  let depth = 0;
  return batch.filter((statement) => {
    const defines =
      statement.is('create') && statement.has('procedure|function|trigger') && !statement.has('soname');
    if (depth <= 0 && !defines) return false;
    const closes = statement.is('end') && !statement.is('end if|loop|while|repeat|case|for');
    depth += statement.afterEach('begin').length - statement.afterEach('begin end').length - Number(closes);
    return true;
  });
}

/** The position of each expression whose value the server runs as a statement. */
function dynamicTexts(statement: Statement): readonly number[] {
  const prepared = statement.afterEach('prepare').filter((at) => statement.is('from', at + 1));
  return [...prepared.map((at) => at + 2), ...statement.afterEach('execute immediate')];
}

/** Whether the strings of a statement can reach computed SQL directly, through a variable, or as arguments. */
function canPassStrings(statement: Statement): boolean {
  return (
    statement.hasVerb('set|declare|call') || statement.has('into @') || dynamicTexts(statement).length > 0
  );
}

/** Whether the text of dynamic SQL at a position is a single string. */
function isConstant(statement: Statement, at: number): boolean {
  const { tokens } = statement;
  return tokens[at]?.kind === 'string' && (at === tokens.length - 1 || statement.is('using', at + 1));
}

/** Whether a statement may switch `NO_BACKSLASH_ESCAPES`, which applies to the rest of its batch at once. */
function changesEscapes(statement: Statement): boolean {
  const { tokens, syntax } = statement;
  return (
    statement.is('set') &&
    tokens.some(({ key }) => key === 'sql_mode') &&
    tokens.some(({ text }) => /no_backslash_escapes/i.test(text)) === syntax.hasBackslashEscapes
  );
}
