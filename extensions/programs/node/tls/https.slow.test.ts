import { expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../../../sim/index.ts';
import type { Micros, RunResult, TimedFault } from '../../../../sim/index.ts';
import { httpClient, program } from '../../runtime/program.ts';
import { certificateFiles as files } from '../../testing/certificates.ts';
import { runProgram } from '../../testing/run-program.ts';
import { START_OF_RUN } from '../../../../sim/format/text/run-times.ts';

interface Seen {
  readonly fetched?: string;
  readonly client?: string;
  readonly echo?: string;
  /** The server's clock reading when it served its last request. */
  readonly accepted: number;
  readonly code?: string;
}

async function run(
  certificate: string,
  duration: Micros,
  faults: readonly TimedFault[] = [],
): Promise<{ result: RunResult; client: Seen }> {
  const state = ({ seen }: { seen: object }): object => seen;
  const trusting = { NODE_EXTRA_CA_CERTS: 'certificates/authority.pem' };
  const system = defineSystem({
    nodes: {
      server: program('../../testing/secure-server.ts', { files, env: { CERTIFICATE: certificate } }),
      client: program('../../testing/secure-client.ts', { files, env: trusting, state }),
    },
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
  });
  const { result, view } = await runProgram(system, 1, faults, duration);
  return { result, client: view.state(1) as Seen };
}

/** When the server's certificate was accepted for the last time, in seconds since the start of the run. */
const lastAccepted = ({ accepted }: Seen): number => (accepted - START_OF_RUN) / 1000;

it('supports https, fetch and secure WebSockets, with server and client certificates', async () => {
  const { result, client } = await run('server', 10 * SECOND);
  expect(result.violation).toBeNull();
  expect(client).toMatchObject({ fetched: '/fetched', client: 'ann', echo: 'x' });
  expect(client.code).toBeUndefined();
  expect((await run('server', 10 * SECOND)).result.hash).toBe(result.hash);
});

it('rejects a certificate once it has expired by the clock of the verifying machine', async () => {
  const drift = (ppm: number): TimedFault[] => [
    { at: SECOND, fault: { kind: 'drift', node: 'client', ppm } },
  ];
  const { client } = await run('short', 70 * SECOND);
  expect(client).toMatchObject({ code: 'CERT_HAS_EXPIRED' });
  expect(lastAccepted(client)).toBeCloseTo(59.8, -0.5);
  expect(lastAccepted((await run('short', 70 * SECOND, drift(100_000))).client)).toBeCloseTo(54.5, -0.5);
  expect(lastAccepted((await run('short', 70 * SECOND, drift(-100_000))).client)).toBeCloseTo(66.5, -0.5);
});

it('sends the requests of a fault plan over HTTPS too', async () => {
  const url = 'https://server/';
  const system = defineSystem({
    nodes: {
      server: program('../../testing/secure-server.ts', { files }),
      ann: httpClient({ files, env: { NODE_EXTRA_CA_CERTS: 'certificates/authority.pem' } }),
      bob: httpClient(),
    },
    requests: { ann: [{ url }], bob: [{ url }] },
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
  });
  const { view } = await runProgram(system, 1);
  expect(view.state(1)).toMatchObject({ answer: { status: 200 } });
  expect(view.state(2)).toMatchObject({
    answer: {
      error: expect.stringMatching(
        /^self-signed certificate in certificate chain: .*NODE_EXTRA_CA_CERTS/,
      ) as string,
    },
  });
});
