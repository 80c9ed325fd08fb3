import * as vitest from 'vitest';
import { PEERS, checkPeer } from '../../runner/host/peer-packages.ts';
import { locationOf } from '../current-test.ts';
import { gateTest } from '../system/system-gate.ts';

/** Declares a gate over a system as a test of vitest, without a timeout. */
export function systemGate(...gate: Parameters<typeof gateTest>): void {
  const run = gateTest(...gate);
  checkPeer(PEERS.gates);
  vitest.test(gate[0], { timeout: 0 }, (context) =>
    run(locationOf(context.task), async (page) => {
      // Reporters show annotations beside the test, such as GitHub's beside the line. Vitest has them since 3.2.
      if ('annotate' in context) await context.annotate(`HTML report: ${page}`);
    }),
  );
}
