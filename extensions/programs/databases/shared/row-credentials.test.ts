import { beforeEach, expect, it } from 'vitest';
import { maskText, useSecretsOf } from '../../../../platform/secrets/secrets.ts';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { logsOfCode } from '../../node/testing/in-program.ts';
import { resultsIn } from '../postgres/statements.ts';

const [ID, TOKEN] = ['Zq8Lw3Rt6Yp1Ke9Vb4Nc', 'HAsDM8BxlKFOMZr7InSN'];
const HIDDEN = '*'.repeat(TOKEN.length);

beforeEach(() => useSecretsOf(temporaryProject({})));

const message = (kind: string, text: string) => ({ kind, body: Buffer.from(text, 'latin1') });
const ROW = [message('D', `\0\x02\0\0\0\x14${ID}\0\0\0\x14${TOKEN}`), message('C', 'SELECT 1\0')];

it("hides the value of a credential's column in a result of PostgreSQL", () => {
  const columns = ['id', 'api_token'].map((name) => name + '\0'.repeat(19)).join('');
  const [result] = resultsIn([message('T', `\0\x02${columns}`), ...ROW]);
  expect(maskText(result)).toBe(`1 row: '${ID}', '${HIDDEN}'`);
});

it('abbreviates the generated values of a result of PostgreSQL whose columns were described earlier', () => {
  expect(resultsIn(ROW)).toEqual(["1 row: '…Nc', '…SN'"]);
});

it("hides the value of a credential's column that SQLite has returned", async () => {
  await logsOfCode(`
    const db = new (require('node:sqlite').DatabaseSync)(':memory:');
    db.prepare('select ? as id, ? as api_token').all('${ID}', '${TOKEN}');`);
  expect(maskText(`${ID} ${TOKEN}`)).toBe(`${ID} ${HIDDEN}`);
});
