import { afterAll, beforeAll, describe, it, vi } from 'vitest';
import type { Sandbox } from '../../cli/testing/sandbox.ts';
import { releasedProject } from './testing/released-project.ts';
import { SECRETS, TRACES, projectOf } from './testing/stored-files.ts';
import { expectReplayed, expectShownWhole } from './testing/stored-trace.ts';

const SCRIPT_TRACE = 'stored/script.jsonl';

// The traces of one project share its copy, which is slow to make and to remove.
describe.each([...Map.groupBy([...TRACES, SCRIPT_TRACE], projectOf)])('a trace in %s', (_project, traces) => {
  let sandbox: Sandbox;
  beforeAll(() => {
    sandbox = releasedProject();
    sandbox.environment = { ...SECRETS };
    for (const [name, value] of Object.entries(SECRETS)) vi.stubEnv(name, value);
  });
  afterAll(() => {
    sandbox.remove();
    vi.unstubAllEnvs();
  });

  it.each(traces.filter((name) => name !== SCRIPT_TRACE))(
    '%s: its plan is run again, and gives a verdict',
    (name) => expectReplayed(sandbox, name, name.includes('chaos')),
  );

  it.each(traces)('%s is shown in full', (name) => expectShownWhole(sandbox, name));
});
