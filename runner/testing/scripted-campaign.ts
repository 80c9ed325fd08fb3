import { onTestFinished } from 'vitest';
import { FakeBackend, resultOf } from '../../cli/testing/fake-backend.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import type { CampaignSummary } from '../../reports/index.ts';
import type { CampaignRequest } from '../backend/run-request.ts';

/** A campaign of 24 seeds with the default options. */
export const CAMPAIGN: CampaignRequest = {
  scenario: 'chaos',
  nodes: null,
  durationMicros: null,
  config: null,
  properties: null,
  mutant: null,
  out: 'out',
  shrinkMs: null,
  from: 1,
  to: 24,
  forMs: null,
  jobs: 1,
  resume: false,
  untilReached: false,
};

/** A sandbox whose clock stands still, and which is removed when the current test finishes. */
export function temporarySandbox(): Sandbox {
  const sandbox = new Sandbox();
  sandbox.tickMs = 0;
  onTestFinished(() => sandbox.remove());
  return sandbox;
}

/** A backend in which every third seed fails. Seed 15 fails soonest, and seed 24 in another way. */
export function failingBackend(): FakeBackend {
  const backend = new FakeBackend();
  const open = backend.open.bind(backend);
  // A shrunk scenario has the name that its file states.
  backend.open = (path, changes) => open(path.endsWith('/scenario.yaml') ? 'chaos-shrunk' : path, changes);
  backend.shrinks = 2;
  backend.outcome = (seed) => {
    const { violation, ...rest } = resultOf(seed, Number(seed) % 3 === 0);
    return {
      ...rest,
      events: seed === 15 ? 50 : 100,
      violation: violation && { ...violation, ...(seed === 24 && { pattern: 'another kind' }) },
    };
  };
  return backend;
}

/** The parts of a summary that do not depend on how long the campaign took. */
export function withoutTimes(summary: CampaignSummary): unknown {
  // Files and shrunk runs are added to `failures`, and not to the copy of a kind's first failure.
  const kinds = summary.kinds.map((kind) => ({ ...kind, first: kind.first.seed }));
  return JSON.parse(JSON.stringify({ ...summary, kinds }), (key, value: unknown) =>
    ['realMs', 'eventsPerSecond', 'virtualPerReal'].includes(key) ? undefined : value,
  );
}
