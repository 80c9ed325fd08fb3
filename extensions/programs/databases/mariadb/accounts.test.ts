import { expect, it } from 'vitest';
import { allowLogin, createAccounts, createMissingDefiners } from './accounts.ts';

/** A session in which every query has these rows. It records all other statements. */
function sessionWith(...rows: object[]) {
  const statements: string[] = [];
  const record = (statement: string) => statements.push(statement);
  return { statements, selectRows: () => rows, execute: record, query: record, write: record };
}

it('lets only root and Lockstep write to a read-only server', async () => {
  const session = sessionWith({ definer: 'a@b@10.%' });
  await createAccounts(session);
  expect(await createMissingDefiners(session)).toBe(true);
  expect(await createMissingDefiners(sessionWith())).toBe(false);
  expect(session.statements.flatMap((each) => /^revoke .* from (.*)/.exec(each)?.[1] ?? [])).toEqual([
    "''@'%'",
    "'a@b'@'10.%'",
  ]);
});

it('removes only the passwords of the accounts that a client can match', async () => {
  const far = { Host: '10.%', is_guarded: 1, is_super: 0 };
  const session = sessionWith(far, { Host: '%', is_guarded: 1 }, { Host: 'localhost', is_guarded: 0 });
  await allowLogin(session, 'ann');
  expect(session.statements).toEqual(["alter user 'ann'@'%' identified by '' require none"]);
  await allowLogin(sessionWith({ ...far, is_super: 1 }), 'ann');
  await expect(allowLogin(sessionWith(far), 'ann')).rejects.toThrow("'ann'@'10.%'");
});
