import { expect, vi } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import type { Host } from '../../../../runner/host/host.ts';
import type { Interrupt } from '../../../../runner/host/interrupt.ts';
import type { CheckReport } from '../../check-report.ts';
import { checkInPlace } from '../check-in-place.ts';
import type { InPlaceRequest } from '../check-in-place.ts';
import type { Stall } from '../command/damaged-processes.ts';
import { InPlaceRun } from '../in-place-run.ts';
import type { RunEnd } from '../in-place-run.ts';
import { INITIAL_VALUES, MemoryService } from './memory-service.ts';
import type { MemoryRoutes } from './memory-service.ts';

const VISIT = 'update visits set n = n + 1';
export const ROUTES: MemoryRoutes = {
  visits: ({ query }) => query(VISIT),
  add: ({ query, path }) => query(`update ${path.split('/')[2]} set n = n + 1`),
  likes: async ({ query }) => query(`update likes set n = ${(await query('select n from likes')) + 1}`),
  async orders({ query }) {
    if ((await query('select n from stock')) <= 0) return 409;
    await query('update stock set n = n + -1');
    return query('update sold set n = n + 1');
  },
  async report({ query }) {
    for (const table of Object.keys(INITIAL_VALUES)) await query(`select n from ${table}`);
  },
  fragile: ({ query, service }) =>
    query(VISIT).catch(() =>
      service.handler.crashed({ error: 'broken', mechanism: 'an uncaught exception' }),
    ),
  once: ({ query, copy }) => (copy === null ? query(VISIT) : 401),
  twice: ({ query, service }) =>
    service.copies.filter(({ path }) => path === '/twice').length < 2 ? query(VISIT) : 401,
  bound: ({ query, copy }) => (typeof copy?.client === 'string' ? 403 : query(VISIT)),
  pay({ query, copy, service }) {
    if (copy === null) return query(VISIT);
    service.handler.blocked('a connection to the bank');
    return 502;
  },
  forbidden: () => 403,
};
export const NOTHING_ACCEPTED = { accept: [], ignore: [], prefix: null, requiresComplete: false };

/** `startWorker` starts a service on another copy of the database, which gets all later copies of requests. */
export type Tests = (
  service: MemoryService,
  pass: number,
  startWorker: () => MemoryService,
) => Promise<(Partial<RunEnd> & { stall?: Stall }) | void>;

export const sending =
  (...lines: string[]) =>
  async (service: MemoryService): Promise<void> => {
    for (const line of lines) await service.send(line);
  };

/** Checks a service in memory. `tests` stands for the test command. */
export async function check(
  tests: Tests,
  options: Partial<InPlaceRequest> = {},
  { routes = ROUTES, isPressed = false, directory = temporaryProject({}) } = {},
): Promise<CheckReport & { passes: MemoryService[]; directory: string; ids: string[] }> {
  const passes: MemoryService[] = [];
  vi.spyOn(InPlaceRun.prototype, 'run').mockImplementation(async function (
    this: InPlaceRun,
    _line,
    { mayStartSlowly, onOutput, onStall },
  ) {
    expect(mayStartSlowly).toBe(passes.length === 0);
    const start = (): MemoryService => new MemoryService(routes, (workspace) => this.handlerFor(workspace));
    const service = start();
    const end = await tests(service, passes.push(service) - 1, start);
    onOutput(end?.output ?? '');
    if (end?.stall !== undefined) onStall(end.stall);
    this.warnings = ['a role remains'];
    return {
      exit: 'exit code 0',
      hasTimedOut: false,
      output: '',
      testFiles: [],
      hasSeenDatabase: true,
      connectionErrors: [],
      refusedServers: [],
      databasePorts: [],
      notes: service.notes,
      failure: null,
      ...end,
    };
  });
  const progress = { notes() {}, work: () => ({ update() {}, end() {} }) };
  const host: object = { directory, environment: {}, clock: () => performance.now(), progress };
  const report = await checkInPlace(
    {
      tests: ['npm', 'test'],
      out: 'out',
      maxSilenceMs: 60_000,
      allowedHosts: [],
      allowed: [],
      isDisposable: false,
      only: null,
      since: null,
      isSinglePass: false,
      forMs: Infinity,
      maxExperiments: null,
      shard: null,
      accepted: NOTHING_ACCEPTED,
      acceptFile: 'accept.json',
      ...options,
    },
    host as Host,
    { pressed: () => isPressed } as Interrupt,
  );
  return { ...report, passes, directory, ids: report.findings.map(({ id }) => id) };
}
