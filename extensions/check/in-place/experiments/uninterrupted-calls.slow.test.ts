import { expect, it } from 'vitest';
import { plainPaint } from '../../../../reports/index.ts';
import { checkVerdict } from '../../check-verdict.ts';
import { checkDocument } from '../../report/check-document.ts';
import { checkSummary } from '../../report/check-summary.ts';
import type { Opener } from '../hub/proxied-connection.ts';
import { check, sending } from '../testing/check-in-memory.ts';
import type { MemoryRoutes } from '../testing/memory-service.ts';
import { inVirtualTime } from '../testing/virtual-time.ts';

const [READ, WRITE] = ['select n from stock', 'update visits set n = n + 1'];
const CONNECTIONS = {
  pool: {},
  client: { isPooled: false },
  redis: { kind: 'redis' },
} satisfies Record<string, Partial<Opener>>;
type Calls = readonly (readonly [keyof typeof CONNECTIONS, string])[];

function checkCalls(calls: Calls) {
  const routes: MemoryRoutes = {
    async visits({ service, id }) {
      for (const [name, sql] of calls)
        await service.database.connect(service.workspace, CONNECTIONS[name]).query(sql, { request: id });
    },
  };
  return check(sending('POST /visits'), {}, { routes });
}

const naming = (text: string) => ({
  route: 'POST /visits',
  reason: expect.stringMatching(`${text}.*without --in-place`) as string,
});

it.each<[Calls]>([
  [[['client', WRITE]]],
  [
    [
      ['pool', READ],
      ['client', WRITE],
    ],
  ],
])(
  'checks a route only in part if none of its writes can be interrupted: %j',
  inVirtualTime(async (calls) => {
    const report = await checkCalls(calls);
    expect(checkVerdict(report).outcome).toBe('incomplete');
    expect(checkDocument(report)).toMatchObject({ partlyChecked: [naming('outside a pool')] });
    expect(checkDocument(report)).not.toHaveProperty('uninterruptedRoutes');
  }),
);

it.each<[Calls, string[]]>([
  [
    [
      ['redis', READ],
      ['pool', WRITE],
    ],
    ['Redis'],
  ],
  [[['redis', WRITE]], ['Redis']],
  [
    [
      ['client', READ],
      ['pool', WRITE],
    ],
    ['outside a pool'],
  ],
  [
    [
      ['client', READ],
      ['redis', WRITE],
    ],
    ['outside a pool', 'Redis'],
  ],
])(
  'is incomplete with the calls %j, and names those that it does not interrupt',
  inVirtualTime(async (calls, texts) => {
    const report = await checkCalls(calls);
    expect(checkVerdict(report).outcome).toBe('incomplete');
    expect(checkDocument(report)).toMatchObject({ uninterruptedRoutes: texts.map(naming) });
    expect(checkSummary(report, plainPaint, false).join('\n')).toContain('POST /visits (some faults): ');
  }),
);

it(
  'says nothing about a route that only uses a pool',
  inVirtualTime(async () => {
    const report = await checkCalls([
      ['pool', READ],
      ['pool', WRITE],
    ]);
    expect(checkVerdict(report).outcome).toBe('passed');
    expect(checkDocument(report)).not.toHaveProperty('uninterruptedRoutes');
  }),
);
