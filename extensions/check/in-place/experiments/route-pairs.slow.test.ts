import { expect, it } from 'vitest';
import { plainPaint } from '../../../../reports/index.ts';
import { checkVerdict } from '../../check-verdict.ts';
import { checkDocument } from '../../report/check-document.ts';
import { checkSummary } from '../../report/check-summary.ts';
import { ROUTES, check, sending } from '../testing/check-in-memory.ts';
import type { Tests } from '../testing/check-in-memory.ts';
import type { MemoryRoutes } from '../testing/memory-service.ts';
import { inVirtualTime } from '../testing/virtual-time.ts';

/** The first two write the same table. */
const [ADD, VISIT, SELL] = ['POST /add/visits', 'POST /visits', 'POST /add/sold'];
const PAIR = { routes: [ADD, VISIT], reason: expect.stringContaining('one at a time') as string };

/** Tests in which each worker sends its requests to its own copy. */
const inWorkers =
  (...workers: string[][]): Tests =>
  async (_service, _pass, startWorker) => {
    for (const lines of workers) await sending(...lines)(startWorker());
  };

it(
  'names two routes that use the same table on separate copies, and is incomplete',
  inVirtualTime(async () => {
    const report = await check(inWorkers([VISIT, SELL], [ADD]));
    expect(checkDocument(report)).toMatchObject({ unracedPairs: [PAIR] });
    expect(checkSummary(report, plainPaint, false).join('\n')).toContain(`${ADD} against ${VISIT}: `);
    expect(checkVerdict(report).outcome).toBe('incomplete');
  }),
);

it(
  'names them if one has had all its experiments before it reaches the copy of the other',
  inVirtualTime(async () => {
    const report = await check(inWorkers([VISIT, VISIT, VISIT, VISIT], [VISIT, ADD]));
    expect(report.unracedPairs).toEqual([PAIR]);
  }),
);

it.each([
  ['share a copy', [[VISIT, ADD]]],
  ['share one of several copies', [[VISIT], [ADD], [ADD, VISIT]]],
  ['use different tables', [[VISIT], [SELL]]],
  ['are the same', [[VISIT], [VISIT]]],
])(
  'says nothing about routes that %s',
  inVirtualTime(async (_name, workers) => {
    expect(checkDocument(await check(inWorkers(...workers)))).not.toHaveProperty('unracedPairs');
  }),
);

it(
  'does not blame parallel workers for a route that only a later pass has reached',
  inVirtualTime(async () => {
    const report = await check(async (service, pass) => {
      await sending(VISIT, ...(pass === 0 ? [] : [ADD]))(service);
      return { exit: pass === 0 ? 'exit code 1' : 'exit code 0' };
    });
    expect(report.unracedPairs).toEqual([
      { routes: [ADD, VISIT], reason: expect.stringContaining('different runs') as string },
    ]);
  }),
);

it(
  'leaves a pair to the shard that would race it, and to the search for a finding of its routes',
  inVirtualTime(async () => {
    const tests = inWorkers([VISIT, SELL], [ADD]);
    const pairs = [];
    for (const number of [1, 2]) pairs.push((await check(tests, { shard: { number, of: 2 } })).unracedPairs);
    expect(pairs.flat()).toEqual([PAIR]);
    expect((await check(tests, { only: `race ${SELL} (sold)` })).unracedPairs).toEqual([]);
    expect((await check(tests, { only: `race ${ADD} (visits)` })).unracedPairs).toEqual([PAIR]);
  }),
);

it.each([
  ['that of an unknown path', 'Cannot POST /add/visits', 1],
  ['its own', 'no such counter', 0],
])(
  'names a pair only if the 404 of one route in the application of the other is %s',
  inVirtualTime(async (_name, body, pairs) => {
    let isOther = false;
    const add: MemoryRoutes[string] = (context) => {
      const isUnknown = context.path !== '/add/visits';
      if (!isOther && !isUnknown) return ROUTES['add'](context);
      context.service.bodies.set(context.id, isUnknown ? `Cannot POST ${context.path}` : body);
      return 404;
    };
    const tests: Tests = async (service) => {
      isOther = false;
      await service.send(ADD);
      isOther = true;
      await service.send(VISIT);
    };
    expect((await check(tests, {}, { routes: { ...ROUTES, add } })).unracedPairs).toHaveLength(pairs);
  }),
);
