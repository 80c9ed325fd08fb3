import { chmodSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { ON_LINUX } from '../../../../dev/vitest/host.ts';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { loadSchema } from './load-schema.ts';

/** Loads a file with a mock of psql, which records its input, and fails if it has a text for standard error. */
async function load(schema: object, stderr = '') {
  const root = temporaryProject({
    psql: '#!/bin/sh\necho "$PGCLIENTENCODING $*" >call; cat >input; ! grep . stderr >&2',
    stderr,
  });
  chmodSync(`${root}/psql`, 0o755);
  await loadSchema(
    { file: `${root}/a.sql`, up: '', ...schema },
    { name: 'shop', programs: root, psqlArguments: [] },
  );
  return { call: readFileSync(`${root}/call`, 'utf8'), input: readFileSync(`${root}/input`, 'latin1') };
}

it.runIf(ON_LINUX)(
  'removes the commands of a dump for its own database, and keeps the line numbers',
  async () => {
    const removed = [
      '\\restrict key',
      '\\unrestrict key',
      'DROP DATABASE IF EXISTS "shop";',
      'create database if not exists shop\nowner ann;',
      'create database shop;',
      '\\c  shop  ;  ',
    ].join('\n');
    const kept =
      '\n-- \\restrict key\nSET transaction_timeout = 0; select;\ncreate database other; -- drop database shop;';
    expect((await load({ up: removed + kept })).input).toBe('\n'.repeat(6) + kept);
  },
);

it.runIf(ON_LINUX).each([
  [{ up: 'é' }, /^UTF8 (?!.*single)/, '\xc3\xa9'],
  [{ up: 'é', isTransactional: true }, /^UTF8 .*--single-transaction/, '\xc3\xa9'],
  [{ up: 'vacuum', isTransactional: true }, /^UTF8 (?!.*single)/, 'vacuum'],
])('chooses the encoding and the transaction for %j', async (schema, call, input) => {
  expect(await load(schema)).toEqual({ call: expect.stringMatching(call) as unknown, input });
});

it.runIf(ON_LINUX).each([
  ['NOTICE: ERROR: none\npsql:<stdin>:12: ERROR:  no', /^no$/, '/a.sql', 12],
  [
    'psql:part.sql:3: ERROR:  extension "vector" is not available',
    /available\. Install the extension/,
    '/part.sql',
    3,
  ],
  ['FATAL:  schema "auth" does not exist', /exist\. Supabase/, '/a.sql', undefined],
])('finds the position of the error in %j', async (stderr, message, file, line) => {
  await expect(load({}, stderr)).rejects.toMatchObject({
    message: expect.stringMatching(message) as unknown,
    file: expect.stringContaining(file) as unknown,
    line,
  });
});

it.runIf(ON_LINUX)('passes on a failure that is not an error of a statement', async () => {
  await expect(load({}, 'out of memory')).rejects.toThrow(/Command failed[^]*out of memory/);
});
