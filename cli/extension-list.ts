import type { Extension } from './extension.ts';

const PROGRAMS: Extension = {
  commands: [
    {
      name: 'go',
      after: 'init',
      load: async () => (await import('../extensions/programs/commands/go-test/go-test-command.ts')).GO_TEST,
    },
    {
      name: 'try',
      after: 'explore',
      load: async () => (await import('../extensions/programs/commands/try/try-package.ts')).TRY,
    },
  ],
  threadJobs: {
    'go test': async () =>
      (await import('../extensions/programs/commands/go-test/runner/test-job.ts')).GO_TEST_JOB,
  },
};

const CHECK: Extension = {
  commands: [
    {
      name: 'check',
      after: 'init',
      load: async () => (await import('../extensions/check/commands/check-command.ts')).CHECK,
    },
  ],
  threadJobs: { check: async () => (await import('../extensions/check/search/check-threads.ts')).CHECK_JOB },
  setups: [
    {
      name: 'service',
      about: 'this project',
      execute: async (...given) =>
        (await import('../extensions/check/commands/init-service.ts')).initService(...given),
    },
  ],
};

const LIVE: Extension = {
  commands: [
    {
      name: 'cluster',
      after: 'check-config',
      load: async () => (await import('../extensions/live/commands/run-cluster.ts')).CLUSTER,
    },
    {
      name: 'controller',
      after: 'cluster',
      load: async () => (await import('../extensions/live/commands/run-controller.ts')).CONTROLLER,
    },
    {
      name: 'ctl',
      after: 'controller',
      load: async () => (await import('../extensions/live/commands/controller-request.ts')).CTL,
    },
    {
      name: 'replay-recording',
      after: 'ctl',
      load: async () => (await import('../extensions/live/commands/replay-recordings.ts')).REPLAY_RECORDING,
    },
  ],
};

/** The extensions of the command. Outside `exports/`, no other file of the centre names them. */
export const EXTENSIONS: readonly Extension[] = [PROGRAMS, CHECK, LIVE];
