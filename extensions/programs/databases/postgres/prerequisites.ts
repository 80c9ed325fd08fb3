import type { SchemaFile } from '../shared/schema/schema-files.ts';
import { statementTokens } from './sql-tokens.ts';
import type { Token } from './sql-tokens.ts';

/**
 * The roles and the database that a schema expects to exist, as a dump expects those of its source server.
 */
export interface Prerequisites {
  /** The roles that the schema uses without creating them. */
  readonly roles: readonly string[];
  /** The subset of `roles` that own objects. */
  readonly owners: readonly string[];
  /** The database that the schema connects to or configures, or null if it names none. */
  readonly database: string | null;
}

const NO_ROLE = /^(public|current_role|current_user|session_user|none|all|postgres|pg_.*)$/;

/** `\connect shop`, as `pg_dump --create` writes it. */
export const CONNECT = /^\\c(?:onnect)?[ \t]+(?:"([^"\n]+)"|([\w$]+))[ \t]*;?[ \t]*$/m;

/** Finds the prerequisites in the SQL of a schema. */
export function prerequisitesOf(files: readonly SchemaFile[]): Prerequisites {
  const statements = files.flatMap(({ up }) => statementTokens(up));
  // This also searches inside strings, which a `DO` block may execute.
  const createdNames = (kind: string): ReadonlySet<string> => {
    const pattern = new RegExp(`^(?![ \\t]*--).*?\\bcreate\\s+(?:${kind})\\s+(?:"([^"]+)"|([\\w$]+))`, 'gim');
    const lines = files.map(({ up }) => up.replaceAll(';', ';\n')).join('\n');
    return new Set(
      Array.from(lines.matchAll(pattern), ([, quoted, plain = '']) => quoted ?? plain.toLowerCase()),
    );
  };
  const createdRoles = createdNames('role|user|group');
  const missing = (names: readonly string[]): readonly string[] =>
    [...new Set(names)].filter((name) => !NO_ROLE.test(name) && !createdRoles.has(name));
  const owners = statements.flatMap(ownersIn);
  const connected = files.flatMap(({ up }) => CONNECT.exec(up)?.slice(1).join('') ?? []);
  const createdDatabases = createdNames('database');
  const configured = statements.flatMap((tokens) => [
    ...namesAfter(tokens, 'alter', 'database'),
    ...namesAfter(tokens, 'on', 'database'),
    ...namesAfter(tokens, 'in', 'database'),
  ]);
  const databases = [...connected, ...configured.filter((name) => !createdDatabases.has(name))];
  return {
    roles: missing([...owners, ...statements.flatMap(rolesIn)]),
    owners: missing(owners),
    database: databases.find((name) => !/^(postgres|template[01])$/.test(name)) ?? null,
  };
}

/**
 * Returns whether an SQL file can run in one transaction. It cannot if it contains a statement such as
 * `CREATE INDEX CONCURRENTLY`, `VACUUM` or `COMMIT`. Migration tools run such files without a transaction
 * too, either automatically or by configuration.
 */
export function allowsTransaction(sql: string): boolean {
  const exceptions = [
    ...[['concurrently'], ['vacuum'], ['add', 'value'], ['alter', 'system'], ['commit'], ['rollback']],
    ...['create', 'drop'].flatMap((verb) => [
      [verb, 'database'],
      [verb, 'tablespace'],
    ]),
  ];
  const isException = (tokens: readonly Token[]): boolean =>
    exceptions.some((keywords) => {
      const after = indexAfter(tokens, keywords);
      return after >= 0 && tokens[after - keywords.length - 1]?.text !== 'on';
    });
  return !CONNECT.test(sql) && !statementTokens(sql).some(isException);
}

function ownersIn(tokens: readonly Token[]): readonly string[] {
  return [
    ...(indexAfter(tokens, ['alter']) < 0 ? [] : namesAfter(tokens, 'owner', 'to').slice(0, 1)),
    ...(indexAfter(tokens, ['create', 'schema']) < 0 ? [] : namesAfter(tokens, 'authorization')),
    ...namesAfter(tokens, 'session', 'authorization').filter((name) => name !== 'default'),
    ...namesAfter(tokens, 'privileges', 'for', 'role'),
    ...namesAfter(tokens, 'privileges', 'for', 'user'),
  ];
}

function rolesIn(tokens: readonly Token[]): readonly string[] {
  const from = (...keywords: readonly string[]): readonly Token[] => {
    const at = indexAfter(tokens, keywords);
    return at < 0 ? [] : tokens.slice(at - 1);
  };
  const [grant, revoke] = [from('grant'), from('revoke')];
  const policy = [...from('create', 'policy'), ...from('alter', 'policy')];
  const condition = policy.findIndex(({ text }) => text === '(');
  const isMembership = (statement: readonly Token[]): boolean => indexAfter(statement, ['on']) < 0;
  return [
    ...namesAfter(grant, 'to'),
    ...(isMembership(grant) && indexAfter(grant, ['to']) >= 0 ? namesAfter(grant, 'grant') : []),
    ...namesAfter(revoke, 'from'),
    ...(indexAfter(policy, ['rename']) < 0
      ? namesAfter(policy.slice(0, condition < 0 ? undefined : condition), 'to')
      : []),
    ...namesAfter(tokens, 'granted', 'by'),
    ...namesAfter(tokens, 'in', 'role'),
    ...(tokens[0]?.text === 'alter' ? namesAfter(tokens.slice(0, 3), 'alter', 'role') : []),
    ...(tokens[0]?.text === 'alter' && tokens[2]?.text !== 'mapping'
      ? namesAfter(tokens.slice(0, 3), 'alter', 'user')
      : []),
    ...(tokens[0]?.text === 'set' ? namesAfter(tokens, 'role').filter((name) => name !== 'to') : []),
  ];
}

/** Returns the index after the first occurrence of the keywords, or -1 if there is none. */
function indexAfter(tokens: readonly Token[], keywords: readonly string[]): number {
  const at = tokens.findIndex((_, from) =>
    keywords.every(
      (word, offset) => tokens[from + offset]?.kind === 'word' && tokens[from + offset]?.text === word,
    ),
  );
  return at < 0 ? -1 : at + keywords.length;
}

/** Returns the comma-separated names that follow the keywords. */
function namesAfter(tokens: readonly Token[], ...keywords: readonly string[]): readonly string[] {
  const names: string[] = [];
  for (let at = indexAfter(tokens, keywords); at >= 0; at = tokens[at + 1]?.text === ',' ? at + 2 : -1) {
    if (tokens[at]?.kind === 'word' && tokens[at]?.text === 'group') at += 1;
    const token = tokens[at];
    if (token === undefined || token.kind === 'symbol') break;
    names.push(token.text);
  }
  return names;
}
