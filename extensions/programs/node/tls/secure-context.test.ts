import { constants } from 'node:crypto';
import { expect, it } from 'vitest';
import { simulate } from '../../script/simulate.ts';
import { certificateFiles } from '../../testing/certificates.ts';
import { createSecureContext } from './secure-context.ts';

const { SSL_OP_NO_TLSv1, SSL_OP_NO_TLSv1_1, SSL_OP_NO_TLSv1_2, SSL_OP_NO_TLSv1_3 } = constants;

it('enables the minor versions of TLS that its options allow', () =>
  simulate(1, async (world) => {
    for (const [options, enabled] of [
      [null, [2, 3]],
      [{ secureProtocol: 'TLS_method' }, [0, 1, 2, 3]],
      [{ secureProtocol: 'TLSv1_method' }, [0]],
      [{ minVersion: 'TLSv1', secureOptions: SSL_OP_NO_TLSv1 | SSL_OP_NO_TLSv1_1 }, [2, 3]],
      [{ secureOptions: SSL_OP_NO_TLSv1_2 | SSL_OP_NO_TLSv1_3 }, []],
    ] as const) {
      const [oldest, newest] = createSecureContext(options).versions;
      expect([0, 1, 2, 3].filter((minor) => minor >= oldest && minor <= newest)).toEqual(enabled);
    }
    await world.sleep(1);
  }));

it('reads a revocation list from text or from bytes', () =>
  simulate(1, async (world) => {
    const text = certificateFiles['certificates/revoked.pem'] ?? '';
    const [first, second] = createSecureContext({ crl: [text, Buffer.from(text)] }).revocations;
    expect(first?.serialNumbers.length).toBe(1);
    expect(second).toEqual(first);
    await world.sleep(1);
  }));
