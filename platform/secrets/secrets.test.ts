import { afterEach, expect, it, vi } from 'vitest';
import { parse, stringify } from 'yaml';
import { fromPortable, toPortable } from '../../sim/primitives/values/portable-json.ts';
import type { Json } from '../../sim/primitives/values/portable-json.ts';
import { digestOf } from '../external-inputs.ts';
import { temporaryProject } from '../testing/temporary-project.ts';
import {
  knownSecrets,
  maskJson,
  maskText,
  maskYaml,
  unmaskData,
  unmaskJson,
  unmaskText,
  unmaskYaml,
  useSecretsOf,
} from './secrets.ts';

const [FIRST, SECOND] = ['Zq7x-K2m', 'another-Pw9é'];

function setSecret(value: string): void {
  vi.stubEnv('SHOP_TOKEN', value);
  useSecretsOf(import.meta.dirname);
}

afterEach(() => {
  vi.unstubAllEnvs();
  useSecretsOf(process.cwd());
});

const bytesOf = (secret: string) => [1, ...Buffer.from(secret), 2];

it('replaces a secret in the byte arrays of a trace, and gives a rotated one back', () => {
  const dataOf = (secret: string) => ({
    list: bytesOf(secret),
    typed: Uint8Array.from(bytesOf(secret)),
    other: [1, 2, 3, 4, 5, 6],
  });
  setSecret(FIRST);
  const masked = maskJson(JSON.stringify(toPortable(dataOf(FIRST))));
  expect(masked).not.toContain('90,113');
  setSecret(SECOND);
  expect(unmaskData(fromPortable(JSON.parse(masked) as Json))).toEqual(dataOf(SECOND));
  expect(fromPortable(JSON.parse(unmaskJson(masked)) as Json)).toEqual(dataOf(SECOND));
});

it.each([{ collectionStyle: 'flow' }, { indentSeq: true }, { indentSeq: false }] as const)(
  'does so in the lists of a scenario: %o',
  (style) => {
    const dataOf = (secret: string) => ({
      requests: [{ key: bytesOf(secret), n: [7] }, bytesOf(secret)],
      seed: 1,
    });
    setSecret(FIRST);
    const masked = maskYaml(stringify(dataOf(FIRST), style));
    expect(masked).not.toContain('113');
    setSecret(SECOND);
    expect(parse(unmaskYaml(masked).text)).toEqual(dataOf(SECOND));
  },
);

it('leaves at most two characters of a secret before an ellipsis', () => {
  setSecret(FIRST);
  for (let length = 3; length < FIRST.length; length += 1) {
    const text = `GET /?a=${FIRST.slice(0, length)}… to shop`;
    expect(maskText(text)).toBe(`GET /?a=((secret:SHOP_TOKEN:0-${length}))… to shop`);
    expect(unmaskText(maskText(text))).toBe(text);
  }
  expect(maskText('an oZq7…')).toBe('an o((secret:SHOP_TOKEN:0-3))…');
});

it.each([(text: string) => text, (text: string) => Buffer.from(text)])(
  'gives an input a digest that depends on all but its secrets (%#)',
  (convert) => {
    const digest = (secret: string, host: string) => {
      setSecret(secret);
      return digestOf(convert(`postgres://app:${secret}@${host}/shop`));
    };
    expect(digest(FIRST, 'db')).toBe(digest(SECOND, 'db'));
    expect(digest(FIRST, 'db')).not.toBe(digest(FIRST, 'replica'));
  },
);

it('leaves a summary short enough to be read again, and without the secret at which it was cut', () => {
  setSecret(SECOND);
  const masked = (summary: string) =>
    (parse(maskYaml(stringify({ summary }))) as { summary: string }).summary;
  expect(masked(`${SECOND} `.repeat(20).trim())).toHaveLength(300);
  expect(masked(`${'x'.repeat(293)}${SECOND}`.slice(0, 300))).not.toContain('another');
});

it.each([
  ['Blue!Sky2024x', 'user=ann&password=Blue!Sky2024x&stay=1'],
  ['Tr0ub4dor!xyz', 'user=ann&password=Tr0ub4dor%21xyz'],
  ['correcthorsebattery', 'password=correcthorsebattery&user=ann'],
  ['Blue99"Cd9!xyz77', JSON.stringify({ password: 'Blue99"Cd9!xyz77' })],
])('keeps %s out of a kept request and of output, and gives it back from any origin', (password, body) => {
  for (const isInFile of [true, false]) {
    const folder = temporaryProject(isInFile ? { 'login.js': `const word = '${password}';` } : {});
    const load = () => {
      useSecretsOf(folder);
      if (!isInFile) knownSecrets().addRequests(JSON.stringify({ ann: [{ body }] }), []);
    };
    load();
    const kept = maskYaml(stringify({ requests: [{ body }] }));
    for (const text of [kept, maskText(body), maskText(`login with ${password}`)])
      for (const piece of [password.slice(0, 5), password.slice(-3)]) expect(text).not.toContain(piece);
    load();
    expect(parse(unmaskYaml(kept).text)).toEqual({ requests: [{ body }] });
  }
});

it('hides the password of a form that only output has', () => {
  useSecretsOf(temporaryProject({}));
  expect(maskText('user=ann&password=Blue!Sky2024x&stay=1')).toBe('user=ann&password=*************&stay=1');
});

it('hides all of a password whose beginning its position shows', () => {
  useSecretsOf(temporaryProject({}));
  const body = JSON.stringify({ password: 'Blue99"Cd9!xyz77' });
  knownSecrets().seen.learn(body, true);
  expect(maskText(body)).toBe(`{"password":"${'*'.repeat(17)}"}`);
});

it('keeps a value of a query out of a kept request, but shows it in other positions', () => {
  const id = '01ARZ3NDEKTSV4RRFFQ69G5FAV';
  useSecretsOf(temporaryProject({ 'login.js': `send('${id}');` }));
  const request = { url: `/login?app=${id}` };
  for (const text of [maskYaml(stringify(request)), maskText(JSON.stringify(request))])
    expect(text).not.toMatch(/01ARZ/);
  expect(maskText(`/orders/${id} is incorrect`)).toBe(`/orders/${id} is incorrect`);
});

it('hides a credential whose name is taken for the end of another secret', () => {
  useSecretsOf(temporaryProject({ '.env': 'DB_SECRET=my-own-password' }));
  expect(maskText('password=log-word-1\n')).not.toContain('log-word-1');
});
