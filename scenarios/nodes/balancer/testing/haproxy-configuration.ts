import { MILLISECOND } from '../../../../sim/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { CHECK_TARGET, SHUTDOWN_SESSIONS } from '../balancer-settings.ts';
import type { BalancerSettings } from '../balancer-settings.ts';

/** Formats the settings as an HAProxy backend section for the given servers. */
export function haproxyConfiguration(
  settings: BalancerSettings,
  servers: readonly { readonly name: string; readonly address: string }[],
): string {
  const {
    inter,
    fastinter,
    downinter,
    fall,
    rise,
    timeout,
    connectTimeout,
    mode,
    shutdownSessions,
    check,
    balance,
    draws,
  } = settings;
  const closing = shutdownSessions === true ? ` ${SHUTDOWN_SESSIONS}` : '';
  const ms = (duration: Micros): string => `${String(Math.round(duration / MILLISECOND))}ms`;
  const pauses = [
    ...(fastinter === undefined ? [] : [` fastinter ${ms(fastinter)}`]),
    ...(downinter === undefined ? [] : [` downinter ${ms(downinter)}`]),
  ].join('');
  return [
    'backend controllers',
    `  mode ${mode}`,
    `  balance ${balance ?? 'roundrobin'}${draws === undefined ? '' : `(${draws})`}`,
    ...(check === 'tcp' ? [] : [`  option httpchk GET ${CHECK_TARGET}`, '  http-check expect status 200']),
    ...(connectTimeout === undefined ? [] : [`  timeout connect ${ms(connectTimeout)}`]),
    ...(timeout === undefined ? [] : [`  timeout check ${ms(timeout)}`]),
    `  default-server inter ${ms(inter)}${pauses} fall ${String(fall)} rise ${String(rise)}${closing} check${check === 'tcp' ? '' : ' check-ssl verify required ca-file /etc/haproxy/ca.pem'}`,
    ...servers.map(({ name, address }) => `  server ${name} ${address}`),
    '',
  ].join('\n');
}
