import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import type { ProcessTypes, RunSpec } from '../../../../sim/index.ts';
import { USER_ID } from '../../node/process/process-users.ts';
import { digestOfSegment } from '../../os/tcp/digest.ts';
import { assertionsHold } from '../../properties/assertions.ts';
import type { ProgramProcess } from '../../../../platform/programs/loadable-process.ts';

const NAME = 'test';
const HOME = '/home/node';

/** A time that no run reaches, because a test process keeps its own deadline. */
const FOREVER = 10 * 365 * 24 * 3600 * SECOND;

/** The variables that a test finds on every Linux. */
export const TEST_ENVIRONMENT = { HOME, USER: 'node', PATH: '/usr/local/bin:/usr/bin:/bin' } as const;

/** The path of the test binary. The file exists, but is empty. */
export const TEST_BINARY = '/usr/bin/go.test';

/** The files that a test finds on every Linux. */
export const SYSTEM_FILES = {
  [TEST_BINARY]: '',
  '/etc/hosts': `127.0.0.1 localhost\n::1 localhost\n10.0.0.1 ${NAME}\n`,
  '/etc/passwd': `root:x:0:0:root:/root:/bin/sh\nnode:x:${USER_ID}:${USER_ID}::${HOME}:/bin/sh\n`,
  '/etc/group': `root:x:0:\nnode:x:${USER_ID}:\n`,
} as const;

/** A run of one process on a fast machine without faults. */
export function testSpec(process: ProgramProcess, seed: number | string): RunSpec<ProcessTypes> {
  return {
    seed,
    system: {
      nodes: [{ name: NAME, group: 'member', process, disk: { kind: 'blank' }, autostart: true }],
      messageKinds: ['segment'],
      kindOf: () => 0,
      digestOf: digestOfSegment,
      resolve: () => [],
      translate: () => null,
    },
    profile: {
      network: { latency: [0, 0], loss: 0, duplicate: 0, order: 'fifo' },
      disk: { latency: [MILLISECOND / 10, MILLISECOND / 2] },
      clocks: { driftPpm: 0 },
    },
    plan: { faults: [], requests: [] },
    // A test may use loopback as fast as it can, and its timeout ends a loop.
    span: { chaos: FOREVER, recovery: 0, eventsPerSecond: Number.MAX_SAFE_INTEGER },
    families: [assertionsHold],
  };
}
