import { parseEnv } from 'node:util';
import { expect, it } from 'vitest';
import { parseEnvFile } from '../../../platform/secrets/env-files.ts';
import { envFileText, secretsIn, withoutSecrets } from './secrets.ts';

it('finds passwords in URLs, and values of at least 5 characters whose names suggest a secret', () => {
  const variables = {
    A_KEY: '1234',
    B_KEY: '12345',
    DB_PWD: 'hunter',
    REGION: 'north',
    MONGO: 'mongodb+srv://ann:p@ssword@host/a',
    HINT: 'like redis://ann:example@host',
  };
  expect(secretsIn(variables)).toEqual(['12345', 'hunter', 'p@ssword']);
});

it.each(['postgres', 'postgresql', 'mysql', 'mysql2', 'mariadb', 'redis', 'rediss', 'smtp', 'smtps'])(
  'replaces a secret password in a URL of %s, and moves other secrets to the local file',
  (scheme) => {
    const open = { PUBLIC: `${scheme}://hunter:open@db`, REGION: 'eu' };
    const localEnv = { API: `https://ann:hunter@api/${scheme}://`, QUERY: `${scheme}://db?key=hunter` };
    const variables = { ...open, ...localEnv, OWN: `${scheme}://hunter:hunter@db` };
    expect(withoutSecrets(variables, ['other', 'hunter'])).toEqual({
      env: { ...open, OWN: `${scheme}://hunter:app@db` },
      localEnv,
    });
  },
);

it('writes an env file that Node reads back', () => {
  const variables = { A: ' a # b', B: "it's # b", C: "`it's` # c", D: 'two\nlines', E: 'a\'`"b' };
  expect(parseEnv(envFileText(variables))).toEqual(variables);
});

it('keeps the carriage returns of a key', () => {
  const variables = { KEY: '-----BEGIN KEY-----\r\nab+/\r\n', JSON: '{\r\n"a": "it\'s"}' };
  expect(parseEnvFile(Buffer.from(envFileText(variables)))).toEqual(variables);
});

it('reads each pair of short values back unchanged, or names the variable that it refuses', () => {
  const parts = ['', "'", '"', '`', '\\', '\\n', '\r', '\n', '#', ' '];
  const values = parts.flatMap((first) => parts.map((second) => first + second));
  const refused = [];
  for (const A of values)
    for (const B of parts) {
      let text;
      try {
        text = envFileText({ A, B });
      } catch (error) {
        expect(String(error)).toMatch(/cannot hold the variable [AB] /);
        refused.push(A + B);
        continue;
      }
      expect(parseEnvFile(Buffer.from(text))).toEqual({ A, B });
    }
  expect(refused).toContain('\\n\r');
  expect(refused.filter((value) => !value.includes('\\'))).toEqual([]);
});

it('replaces a secret password in the query of a URL', () => {
  const variables = { DB: 'postgres://db/shop?user=ann&password=hunter&sslmode=disable' };
  expect(withoutSecrets(variables, secretsIn(variables))).toEqual({
    env: { DB: 'postgres://db/shop?user=ann&password=app&sslmode=disable' },
    localEnv: {},
  });
});
