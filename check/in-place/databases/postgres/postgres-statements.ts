import { MessageReader, encodeMessage } from '../../../../programs/databases/postgres/messages.ts';
import type { Message } from '../../../../programs/databases/postgres/messages.ts';
import { replaceCopyNames } from '../copy-names.ts';
import { Refusal } from '../database-server.ts';
import { replaceAsync } from '../replace-async.ts';
import { APPLICATION_NAME } from './postgres-session.ts';

/** Maps the names of databases to those of their copies. */
export interface DatabaseNames {
  /** The prefix of the names of this run's copies. */
  readonly prefix: string;
  /** Returns the name of the copy for a statement that creates, changes or drops a database. */
  forChange(name: string): Promise<string>;
  /** Returns the name of the copy if there is one already, and otherwise the name itself. */
  forLookup(name: string): Promise<string>;
}

const MAY_NAME_DATABASE = /database|datname|_catalog|_backend/i;
const NAME = String.raw`(?<name>"(?:[^"]|"")+"|[\p{L}_][\p{L}\d_$]*)`;
const GAP = String.raw`(?:\s|--[^\n]*|/\*[^]*?\*/)+`;
const SKIPPED = String.raw`\be'(?:[^'\\]|\\[^]|'')*'|'(?:[^']|'')*'|--[^\n]*|/\*[^]*?\*/|\$(?<tag>\w*)\$[^]*?\$\k<tag>\$`;
const CHANGE = new RegExp(
  String.raw`${SKIPPED}|\b(?<before>(?:create|drop|alter|(?:grant|revoke|comment)\b[^;']*?\bon)${GAP}database${GAP}(?:if${GAP}exists${GAP})?)${NAME}(?<options>(?:'[^']*'|[^;'])*)`,
  'giu',
);
const OTHER_DATABASE = new RegExp(
  String.raw`(?<before>\btemplate\s*[=\s]\s*|^\s*rename\s+to\s+|^\s*,\s*)(?:${NAME}|'(?<literal>[^']*)')`,
  'giu',
);
const LOOKUP =
  /(?<before>(?:datname|\w_catalog)"?\)?\s*=\s*(?:lower\()?)(?:'(?<literal>[^']*)'|\$(?<parameter>\d+))/gi;
/** Matches an update of `pg_database`, with which scripts set `datallowconn` before they drop a database. */
const CATALOG_UPDATE = /\bupdate\s+(?:pg_catalog\.)?pg_database\b/i;
const SIGNAL =
  /\b(?<call>pg_(?:terminate|cancel)_backend)\s*\((?:\s*(?<pid>[\w."$:]+|pg_backend_pid\(\))\s*(?=[,)]))?/gi;

const unquote = (name: string): string =>
  name.startsWith('"') ? name.slice(1, -1).replaceAll('""', '"') : name.toLowerCase();

/** Rewrites the statements of one connection that name a database, so that they affect its copy. */
export class PostgresRewriter {
  private readonly names: DatabaseNames;
  /** The numbers of the parameters that hold the name of a database, by prepared statement. */
  private readonly nameParameters = new Map<string, readonly number[]>();

  constructor(names: DatabaseNames) {
    this.names = names;
  }

  /** Rewrites the statements and the bound parameters in `unit`, which must consist of whole messages. */
  async rewrite(unit: Buffer): Promise<Buffer> {
    if (this.nameParameters.size === 0 && !MAY_NAME_DATABASE.test(unit.toString('latin1'))) return unit;
    const rewritten: Buffer[] = [];
    for (const { kind, body } of new MessageReader().take(unit)) {
      const changed =
        kind === 'Q' || kind === 'P'
          ? await this.rewriteText(kind, body)
          : kind === 'B'
            ? await this.rewriteBind(body)
            : body;
      rewritten.push(encodeMessage({ kind, body: changed }));
    }
    return Buffer.concat(rewritten);
  }

  /** @throws {Refusal} if the statement may end a session of another program */
  async rewriteStatement(statement: string): Promise<string> {
    const { names } = this;
    const changed = await replaceAsync(
      statement,
      CHANGE,
      async ({ before, name = '', options = '' }, whole) => {
        if (before === undefined) return whole;
        const rest = await replaceAsync(options, OTHER_DATABASE, async (other, text) => {
          const source = other['literal'] ?? unquote(other['name'] ?? '');
          return /^template[01]$/.test(source) ? text : `${other['before']}${await names.forChange(source)}`;
        });
        return `${before}${await names.forChange(unquote(name))}${rest}`;
      },
    );
    const lookUp = CATALOG_UPDATE.test(statement) ? 'forChange' : 'forLookup';
    const lookedUp = await replaceAsync(changed, LOOKUP, async ({ before, literal }, whole) =>
      literal === undefined ? whole : `${before}'${await names[lookUp](literal)}'`,
    );
    return replaceAsync(lookedUp, SIGNAL, ({ call, pid }) => {
      if (pid === undefined)
        throw new Refusal(`the tests call ${call} in a way that may reach sessions outside the copies`);
      const own = `select pid from pg_stat_activity where datname like '${names.prefix}%' and application_name <> '${APPLICATION_NAME}'`;
      return `${call}(case when ${pid} = any(array(${own})) then ${pid} end`;
    });
  }

  private async rewriteText(kind: 'Q' | 'P', body: Buffer): Promise<Buffer> {
    const start = kind === 'P' ? body.indexOf(0) + 1 : 0;
    const end = body.indexOf(0, start);
    const text = body.toString('utf8', start, end);
    if (kind === 'P') {
      const name = body.toString('latin1', 0, start);
      const parameters = [...text.matchAll(LOOKUP)]
        .flatMap(({ groups }) => groups?.['parameter'] ?? [])
        .map(Number);
      if (parameters.length > 0) this.nameParameters.set(name, parameters);
      else this.nameParameters.delete(name);
    }
    const changed = MAY_NAME_DATABASE.test(text) ? await this.rewriteStatement(text) : text;
    return changed === text
      ? body
      : Buffer.concat([body.subarray(0, start), Buffer.from(changed), body.subarray(end)]);
  }

  private async rewriteBind(body: Buffer): Promise<Buffer> {
    const nameAt = body.indexOf(0) + 1;
    const formatsAt = body.indexOf(0, nameAt) + 1;
    const parameters = this.nameParameters.get(body.toString('latin1', nameAt, formatsAt));
    if (parameters === undefined) return body;
    const countAt = formatsAt + 2 + 2 * body.readUInt16BE(formatsAt);
    const { values, end } = parseValues(body, countAt);
    const changed = await Promise.all(
      values.map(async (value, at) =>
        value !== null && parameters.includes(at + 1)
          ? Buffer.from(await this.names.forLookup(String(value)))
          : value,
      ),
    );
    return Buffer.concat([body.subarray(0, countAt), encodeValues(changed), body.subarray(end)]);
  }
}

/** Gives the copies in a row, an error or a notice the names of their originals. Tests often verify `current_database()` before they delete anything. */
export function withOriginalNames(
  message: Message,
  prefix: string,
  originalOf: (name: string) => string,
): Message {
  const { kind, body } = message;
  if (!'DEN'.includes(kind) || !body.includes(prefix)) return message;
  if (kind !== 'D') return { kind, body: Buffer.from(replaceCopyNames(body.toString(), originalOf)) };
  const values = parseValues(message.body, 0).values.map((value) =>
    value?.indexOf(prefix) === 0 ? Buffer.from(originalOf(value.toString('latin1'))) : value,
  );
  return { kind: 'D', body: encodeValues(values) };
}

/** Parses the list of values in a Bind or a DataRow message. */
function parseValues(
  body: Buffer,
  countAt: number,
): { readonly values: readonly (Buffer | null)[]; readonly end: number } {
  let end = countAt + 2;
  const values = Array.from({ length: body.readUInt16BE(countAt) }, () => {
    const length = body.readInt32BE(end);
    end += 4 + Math.max(0, length);
    return length < 0 ? null : body.subarray(end - length, end);
  });
  return { values, end };
}

function encodeValues(values: readonly (Buffer | null)[]): Buffer {
  const count = Buffer.alloc(2);
  count.writeUInt16BE(values.length);
  const encoded = values.flatMap((value) => {
    const length = Buffer.alloc(4);
    length.writeInt32BE(value?.length ?? -1);
    return value === null ? [length] : [length, value];
  });
  return Buffer.concat([count, ...encoded]);
}
