import { expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../cli/testing/sandbox.ts';
import { campaignIn, server } from './testing/small-campaigns.ts';

/* A run does not pass if a fault may have hidden a failure. */

it.each([
  ['fails at its third request', 'if (count === 3) status = 500', 'violated'],
  ['is correct', '', 'passed'],
])(
  'with a harmless fault around all its requests, judges a service that %s',
  async (_name, handler, outcome) => {
    const sandbox = new Sandbox();
    onTestFinished(() => sandbox.remove());
    const pause = "{ at: 0, fault: { kind: 'pause', node: 'bob', for: 5 * SECOND } }";
    const parts = `...serviceOf(program('./app.mjs'), { bob: httpClient() }), faults: ['pause'], generate: () => ({ faults: [${pause}] })`;
    expect(await campaignIn(sandbox, parts, { files: { 'app.mjs': server(handler) } })).toMatchObject({
      outcome,
    });
  },
);
