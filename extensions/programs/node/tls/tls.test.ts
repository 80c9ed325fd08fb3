import { describe, expect, it } from 'vitest';
import { always, defineSystem } from '../../../../sim/index.ts';
import { program } from '../../runtime/program.ts';
import { certificateFiles as files } from '../../testing/certificates.ts';
import { runProgram } from '../../testing/run-program.ts';

const nothing = always('there are nodes', ({ nodes }) => nodes.length > 0);

describe('TLS connections', async () => {
  const { seen: real } = await import('../../testing/use-tls.ts');
  const state = ({ seen }: { seen: object }): object => seen;
  const system = defineSystem({
    nodes: { server: program('../../testing/use-tls.ts', { files, state }) },
    properties: [nothing],
  });
  const { result, view } = await runProgram(system, 1);
  const simulated = view.state(0) as Readonly<Record<string, unknown>>;

  it('run through all test cases in a simulation without violating a property', () => {
    expect(result.violation).toBeNull();
  });

  it.each(Object.keys(real))('behave as on a real machine: %s', (name) => {
    // The round trip through JSON drops undefined fields. Some versions of OpenSSL have another code for plain text.
    const text = JSON.stringify(real[name]).replace('PACKET_LENGTH_TOO_LONG', 'WRONG_VERSION_NUMBER');
    expect(simulated[name]).toEqual(JSON.parse(text));
  });
});
