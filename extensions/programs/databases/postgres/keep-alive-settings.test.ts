import { expect, it } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import { withAssignments } from './keep-alive-settings.ts';

it.each([
  ['SET TCP_KEEPALIVES_IDLE TO 30', { idle: 30 * SECOND }],
  ["select set_config('tcp_keepalives_interval', '2 min', false)", { interval: 120 * SECOND }],
  ['--tcp-keepalives-count=3 --tcp-user-timeout=500', { count: 3, userTimeout: SECOND / 2 }],
  [
    "tcp_keepalives_idle = '1d'; tcp_user_timeout = '1h'",
    { idle: 86_400 * SECOND, userTimeout: 3600 * SECOND },
  ],
  ['tcp_keepalives_idle = default; tcp_keepalives_count = 0', { idle: 7200 * SECOND, count: 9 }],
  ['tcp_keepalives_count = 99999999999', { count: 2 ** 31 }],
  ['show tcp_keepalives_idle', {}],
])('applies %s', (text, changed) => {
  const before = { idle: 1, interval: 1, count: 1, userTimeout: 1 };
  expect(withAssignments(before, text)).toEqual({ ...before, ...changed });
});
