import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { issueCertificate } from '../certificates/issue-certificate.ts';
import type { Authority, IssuedCertificate } from '../certificates/issue-certificate.ts';
import { loadIdentity } from './identity-files.ts';
import { IdentityWatcher } from './identity-watcher.ts';

const DAY_MS = 24 * 60 * 60 * 1000;
const days = (from: number, to: number): { from: Date; to: Date } => ({
  from: new Date(Date.now() + from * DAY_MS),
  to: new Date(Date.now() + to * DAY_MS),
});
const authorityOf = (name: string, dates = days(-9, 900)): Authority => ({
  name,
  ...issueCertificate({ name, ...dates }),
});
const [first, second] = [authorityOf('first'), authorityOf('second')];
const issued = (by = first, dates = days(-1, 90), name = 'a'): IssuedCertificate =>
  issueCertificate({ name, subjects: [`spiffe://test/member/${name}`], ...dates }, by);

let folder: string;
let watched: IdentityWatcher;
let lines: string[];
let renewals: (readonly [cert: string, isTrustReduced: boolean])[];

function write(texts: { cert?: string; key?: string; ca?: string }): Promise<void> {
  for (const [name, text] of Object.entries(texts)) writeFileSync(join(folder, name), text);
  return watched.read();
}

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-identity-'));
  for (const [name, text] of Object.entries({ ...issued(), ca: first.cert }))
    writeFileSync(join(folder, name), text);
  const files = { cert: join(folder, 'cert'), key: join(folder, 'key'), ca: join(folder, 'ca') };
  lines = [];
  renewals = [];
  watched = new IdentityWatcher(files, await loadIdentity(files, 'member'), {
    onRenewed: ({ client }, isTrustReduced) => renewals.push([client.cert, isTrustReduced]),
    log: (level, line) => lines.push(`${level} ${line}`),
  });
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

it.each<[string, Parameters<typeof write>[0], RegExp]>([
  ['a certificate without its key', { cert: issued().cert }, /are not a matching certificate and key/],
  ['an empty key', { key: '' }, /are not a matching certificate and key/],
  ['an empty certificate', { cert: '' }, /cert has no certificate, or is truncated/],
  ['half a certificate', { cert: issued().cert.slice(0, 300) }, /cert has no certificate, or is truncated/],
  [
    'half a second authority',
    { ca: first.cert + second.cert.slice(0, 8) },
    /ca has no certificate, or is truncated/,
  ],
  ['the certificate of another member', issued(first, days(-1, 90), 'b'), /names spiffe:\/\/test\/member\/b/],
  ['a certificate that has expired', issued(first, days(-3, -2)), /is only valid from/],
  ['a certificate of tomorrow', issued(first, days(1, 90)), /is only valid from/],
  ['a certificate of an unknown authority', issued(second), /no authority in/],
  ['another authority of the same name', { ca: authorityOf('first').cert }, /no authority in/],
])(
  'the identity watcher keeps the old certificates and logs one warning when the new files have %s',
  async (_, texts, reason) => {
    await write(texts);
    await watched.read();
    expect(renewals).toEqual([]);
    expect(lines).toEqual([expect.stringMatching(/^WARNING the previous certificates stay in use/)]);
    expect(lines[0]).toMatch(reason);
  },
);

it('the identity watcher follows a CA rotation: the new CA is added, the certificate is replaced, and the old CA is removed', async () => {
  const next = issued(second);
  await watched.read();
  await write({ ca: `${first.cert}--- from next year on ---\n${second.cert}` });
  await write({ cert: next.cert });
  await write({ key: next.key });
  await write({ ca: second.cert });
  expect(renewals).toEqual([
    [expect.any(String), false],
    [next.cert, false],
    [next.cert, true],
  ]);
});

it('warns once about a certificate or CA that expires within thirty days', async () => {
  const warnings = (): number => lines.filter((line) => /^WARNING .* expires at/.test(line)).length;
  await write(issued(first, days(-1, 31)));
  expect(warnings()).toBe(0);
  await write(issued(first, days(-1, 29)));
  await watched.read();
  expect(warnings()).toBe(1);
  expect(Math.round(watched.secondsLeft / 86_400)).toBe(29);
  const ending = authorityOf('ending', days(-1, 5));
  await write({ ...issued(ending), ca: ending.cert });
  expect(warnings()).toBe(2);
  expect(Math.round(watched.secondsLeft / 86_400)).toBe(5);
});
