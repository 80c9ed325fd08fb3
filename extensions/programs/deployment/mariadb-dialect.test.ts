import { expect, it, vi } from 'vitest';
import { errorPacket, okPacket, packets, resultSet } from '../databases/mariadb/testing/packets.ts';
import { mariadbDialect } from './mariadb-dialect.ts';

it('logs in after the greeting, and reads replies that arrive in parts', () => {
  const write = vi.fn();
  const session = mariadbDialect.session('ann', 'shop', write);
  const stream = [
    packets(0, '\x0a11.4'),
    okPacket(),
    resultSet('\x015', '\x016', '\xfe\0\0\0\0'),
    errorPacket(1, 'no'),
  ];
  expect([...Buffer.concat(stream)].flatMap((byte) => session.receive(Buffer.of(byte)) ?? [])).toMatchObject([
    { column: [] },
    { column: ['5', '6'] },
    { kind: 'error', message: 'no' },
  ]);
  expect(mariadbDialect.session('ann', 'shop', write).receive(errorPacket(1040, 'full'))).toMatchObject({
    message: 'full',
  });
  expect(write).toHaveBeenCalledOnce();
});

it('rounds the idle timeout up to seconds', () => {
  expect(mariadbDialect.setupQueries('shop', 1100)).toContain(
    'set autocommit = 0, idle_transaction_timeout = 2',
  );
});
