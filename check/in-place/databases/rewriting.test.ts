import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  encodeCommand as encodeMongodb,
  parseMessage,
} from '../../../programs/databases/mongodb/protocol.ts';
import { encodeCommand, parseValue } from '../../../programs/databases/redis/protocol.ts';
import { Refusal } from './database-server.ts';
import { rewriteStatement } from './mariadb/mariadb-statements.ts';
import { rewriteMessage } from './mongodb/mongodb-commands.ts';
import { PostgresRewriter } from './postgres/postgres-statements.ts';
import { rewriteCommand } from './redis/redis-commands.ts';

const copyOf = (name: string): Promise<string> => Promise.resolve(`copy_${name}`);
/** Texts that look like the statements that are rewritten. */
const MISLEADING = fc
  .array(
    fc.constantFrom(
      'drop database shop',
      ' shop.items ',
      'use shop',
      ';',
      "'",
      '"',
      '\\',
      '`',
      '--',
      '/*',
      '$$',
      '\n',
      'ü',
    ),
  )
  .map((parts) => parts.join(''));

describe('the statements of PostgreSQL', () => {
  const rewriter = new PostgresRewriter({ prefix: 'copy_', forChange: copyOf, forLookup: copyOf });

  it.each([
    ['DROP DATABASE IF EXISTS "Shop" WITH (FORCE)', 'DROP DATABASE IF EXISTS copy_Shop WITH (FORCE)'],
    [
      '/* a */ create database A template = b; drop /**/ database c',
      '/* a */ create database copy_a template = copy_b; drop /**/ database copy_c',
    ],
    ['create database a template template0', 'create database copy_a template template0'],
    ['alter database a rename to b', 'alter database copy_a rename to copy_b'],
    ['revoke connect on database a, b from public', 'revoke connect on database copy_a, copy_b from public'],
    ["select 1 from pg_database where datname = 'a'", "select 1 from pg_database where datname = 'copy_a'"],
  ])('%s', async (statement, rewritten) =>
    expect(await rewriter.rewriteStatement(statement)).toBe(rewritten),
  );

  it('updates the catalog row of a copy, even if the tests have not used that database yet', async () => {
    const unused = new PostgresRewriter({
      prefix: 'copy_',
      forChange: copyOf,
      forLookup: (name) => Promise.resolve(name),
    });
    expect(
      await unused.rewriteStatement("UPDATE pg_database SET datallowconn = false WHERE datname = 'a'"),
    ).toBe("UPDATE pg_database SET datallowconn = false WHERE datname = 'copy_a'");
  });

  it('refuses to end sessions that it cannot limit to the copies', () =>
    expect(rewriter.rewriteStatement('select pg_terminate_backend((select 1))')).rejects.toThrow(Refusal));

  it('keeps its literals, and rewrites what follows them', () =>
    fc.assert(
      fc.asyncProperty(MISLEADING, async (text) => {
        const insert = `insert into notes values ('${text.replaceAll("'", "''")}');`;
        expect(await rewriter.rewriteStatement(`${insert} drop database a`)).toBe(
          `${insert} drop database copy_a`,
        );
      }),
      { seed: 1 },
    ));
});

describe('the statements of MariaDB', () => {
  const names = {
    copyOf,
    exists: (name: string) => name === 'shop',
    contains: (_: string, object: string) => object === 'items',
  };

  it.each([
    ['USE shop', 'USE `copy_shop`'],
    ['-- The schema.\nUSE shop;', '-- The schema.\nUSE `copy_shop`;'],
    ['--\nDROP DATABASE shop;', '--\nDROP DATABASE `copy_shop`;'],
    ['drop database -- old\nshop', 'drop database -- old\n `copy_shop`'],
    ['/**/ use shop; /* a */', '/**/ use `copy_shop`; /* a */'],
    ['# use shop\nselect a.use from a use key (i)', '# use shop\nselect a.use from a use key (i)'],
    ['drop schema if exists`other`', 'drop schema if exists `copy_other`'],
    ['/*!40000 DROP DATABASE IF EXISTS `shop`*/', '/*!40000 DROP DATABASE IF EXISTS `copy_shop`*/'],
    ['delete a from a, `shop` . items', 'delete a from a, `copy_shop` . items'],
    ['create table shop.fresh (n int)', 'create table `copy_shop`.fresh (n int)'],
    [
      'select shop.fresh.n, shop.id from shop use index (i)',
      'select `copy_shop`.fresh.n, shop.id from shop use index (i)',
    ],
    [
      "select 1 from information_schema.tables where `TABLE_SCHEMA` = 'shop'",
      "select 1 from information_schema.tables where `TABLE_SCHEMA` = 'copy_shop'",
    ],
  ])('%s', async (statement, rewritten) => expect(await rewriteStatement(statement, names)).toBe(rewritten));

  it('keeps its literals, and rewrites what follows them', () =>
    fc.assert(
      fc.asyncProperty(MISLEADING, async (text) => {
        const insert = `insert into notes values ('${text.replace(/['\\]/g, '\\$&')}');`;
        expect(await rewriteStatement(`${insert} use shop`, names)).toBe(`${insert} use \`copy_shop\``);
      }),
      { seed: 1 },
    ));
});

describe('the commands of Redis', () => {
  const rewrite = async (...args: string[]): Promise<unknown> =>
    parseValue(
      await rewriteCommand(encodeCommand(args), {
        select: (index) => Promise.resolve(15 - index),
        all: () => [15, 14],
      }),
      0,
    )?.value;

  it('select and flush only copies', async () => {
    expect(await rewrite('select', '1')).toEqual(['SELECT', '14']);
    expect(await rewrite('FlushAll', 'async')).toEqual(['EVAL', expect.any(String), '0', '15', '14']);
  });

  it.each([
    [['MOVE', 'key', '0']],
    [['copy', 'a b', 'c', 'replace', 'db', '0']],
    [['client', 'kill', 'type', 'normal']],
    [['eval', "redis.call('select', 0)", '0']],
    [['reset']],
  ])('refuse %j', (args) => expect(rewrite(...args)).rejects.toThrow(Refusal));
});

describe('the commands of MongoDB', () => {
  it('change in their database only', () =>
    fc.assert(
      fc.asyncProperty(fc.string(), async (text) => {
        const command = { insert: 'notes', documents: [{ text, link: { $db: 'shop' } }], $db: 'shop' };
        expect(parseMessage(await rewriteMessage(encodeMongodb(command), copyOf))?.body).toEqual({
          ...command,
          $db: 'copy_shop',
        });
      }),
      { seed: 1 },
    ));

  it('must not write to another database', () =>
    expect(
      rewriteMessage(
        encodeMongodb({ aggregate: 'a', pipeline: [{ $out: { db: 'b', coll: 'c' } }], $db: 'a' }),
        copyOf,
      ),
    ).rejects.toThrow(Refusal));
});
