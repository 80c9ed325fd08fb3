import { MessageReader, encodeMessage } from '../../../../programs/api/postgres.ts';
import type { Message } from '../../../../programs/api/postgres.ts';
import type { Syntax } from '../../../../programs/api/sql.ts';
import { replaceCopyNames } from '../copy-names.ts';
import { rewriteBatch } from './postgres-statements.ts';
import type { NameParameters, PostgresContext } from './postgres-statements.ts';

/** Rewrites the messages of one connection, so that they affect only copies. */
export class PostgresRewriter {
  private readonly context: PostgresContext;
  /** By the name of the prepared statement. */
  private readonly nameParameters = new Map<string, NameParameters>();

  constructor(context: PostgresContext) {
    this.context = context;
  }

  /** Rewrites the statements and the bound parameters in `unit`, which must consist of whole messages. */
  async rewrite(unit: Buffer, syntax: Syntax): Promise<Buffer> {
    const rewritten: Buffer[] = [];
    for (const { kind, body } of new MessageReader().take(unit)) {
      const changed =
        kind === 'Q' || kind === 'P'
          ? await this.rewriteText(kind, body, syntax)
          : kind === 'B'
            ? await this.rewriteBind(body)
            : body;
      rewritten.push(encodeMessage({ kind, body: changed }));
    }
    return Buffer.concat(rewritten);
  }

  private async rewriteText(kind: 'Q' | 'P', body: Buffer, syntax: Syntax): Promise<Buffer> {
    const start = kind === 'P' ? body.indexOf(0) + 1 : 0;
    const end = body.indexOf(0, start);
    const text = body.toString('utf8', start, end);
    const { sql: changed, parameters } = await rewriteBatch(text, syntax, this.context);
    if (kind === 'P') this.nameParameters.set(body.toString('latin1', 0, start), parameters);
    return changed === text
      ? body
      : Buffer.concat([body.subarray(0, start), Buffer.from(changed), body.subarray(end)]);
  }

  private async rewriteBind(body: Buffer): Promise<Buffer> {
    const nameAt = body.indexOf(0) + 1;
    const formatsAt = body.indexOf(0, nameAt) + 1;
    const parameters = this.nameParameters.get(body.toString('latin1', nameAt, formatsAt));
    if (parameters === undefined || parameters.size === 0) return body;
    const countAt = formatsAt + 2 + 2 * body.readUInt16BE(formatsAt);
    const { values, end } = parseValues(body, countAt);
    const changed = await Promise.all(
      values.map(async (value, at) => {
        const mapping = parameters.get(at + 1);
        return value === null || mapping === undefined
          ? value
          : Buffer.from(await this.context[mapping](String(value)));
      }),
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
    // A value with a zero byte is binary, and may hold the lengths of its parts.
    value?.includes(prefix) === true && !value.includes(0)
      ? Buffer.from(replaceCopyNames(value.toString(), originalOf))
      : value,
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
