import { describe, expect, it } from 'vitest';
import { CORRECT, checked, later } from './testing/stock-service.ts';

const onFault = (code: string): string =>
  `try { ${CORRECT} } catch (error) { setImmediate(() => { ${code} }); return 503; }`;
const THROWS = onFault("throw new Error('the database is gone');");
const EXITS = onFault("console.error('the database is gone'); process.exit(3);");
const FAULTY = onFault('error.response.status;');

describe('a crash', { timeout: 120_000 }, () => {
  it.each([
    ['an error that tolerate names', THROWS, "tolerate: ['is gone']"],
    ['an exit code that tolerate names', EXITS, "tolerate: ['exit code 3']"],
    ['a logged error that tolerate names', EXITS, 'tolerate: [/gone/]'],
    ['an error that restart accepts', THROWS, "restart: '1s'"],
  ])('is a minor finding after %s', async (_name, handler, app) => {
    expect(await checked({ handler, app })).toMatchObject({ verdict: 'passed', minor: [{ kind: 'crash' }] });
  });

  it.each([
    ['an error that tolerate does not name', THROWS, "tolerate: ['ECONNREFUSED']"],
    ['an exit that tolerate does not name', EXITS, "tolerate: ['exit code 4']"],
    ['an error, with only restartAfter', THROWS, "restartAfter: '1s'"],
    ['faulty code, in spite of restart', FAULTY, "restart: '1s'"],
  ])('fails the check after %s', async (_name, handler, app) => {
    expect((await checked({ handler, app })).findings).toMatchObject([{ kind: 'crash' }]);
  });

  it('that is tolerated does not fail an idle service', async () => {
    const start = later(25, "throw new Error('time to restart');");
    expect(await checked({ start, app: "tolerate: ['time to restart']" })).toMatchObject({ ids: [] });
  });
});
