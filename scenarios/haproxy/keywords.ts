/*
 * The keywords of HAProxy that the simulated balancer has no setting for. A keyword either has no effect on a failover, or
 * is listed with the effect that the simulation lacks. Any other is reported as unknown.
 */

const list = (...lines: readonly string[]): readonly string[] => lines.join(' ').split(' ');
const prefixed = (prefix: string, names: readonly string[]): readonly string[] =>
  names.map((name) => `${prefix} ${name}`);

/** Expands a table whose keys are lists, separated by commas. */
const table = (rows: readonly (readonly [keywords: string, effect: string])[]): ReadonlyMap<string, string> =>
  new Map(
    rows.flatMap(([keywords, effect]) => keywords.split(', ').map((keyword) => [keyword, effect] as const)),
  );

const PERSISTENCE = 'it keeps clients with their server';
const TIMEOUT =
  'it ends the wait for a silent server; simulated clients do so after `workload.attemptTimeout`';

/** The directives of a proxy that affect a failover. */
export const UNMODELLED_DIRECTIVES = table([
  ['timeout server, timeout tunnel, srvtimeout', TIMEOUT],
  [
    'option srvtcpka, option tcpka, srvtcpka-cnt, srvtcpka-idle, srvtcpka-intvl',
    'it detects a lost host on idle connections',
  ],
  ['cookie, stick, stick-table, persist, force-persist, ignore-persist, appsession', PERSISTENCE],
  ['option persist, option prefer-last-server', PERSISTENCE],
  ['use-server, dispatch, transparent, option transparent', 'it chooses the server by another rule'],
  ['option allbackups', 'it uses all backup servers at once'],
  ['retry-on', 'it repeats requests after other failures than a refused connection'],
  ['http-check disable-on-404', 'it drains a server that responds with 404'],
  ['load-server-state-from-file', 'it keeps the marks of servers when HAProxy restarts'],
  ['hash-type, hash-balance-factor', 'it decides which clients move when a server goes down'],
]);

/** The directives of the section `global` that affect a failover. */
export const UNMODELLED_GLOBALS = table([
  ['spread-checks, max-spread-checks', 'it shifts the times of checks'],
]);

/** The directives of a proxy that do not affect a failover. */
export const NEUTRAL_DIRECTIVES: ReadonlySet<string> = new Set([
  ...list(
    'acl backlog bind bind-process capture clitcpka-cnt clitcpka-idle clitcpka-intvl clitimeout compression declare',
    'default_backend description disabled email-alert enabled error-log-format errorfile errorfiles errorloc',
    'errorloc302 errorloc303 external-check filter fullconn grace guid http-after-response http-error http-request',
    'http-response http-reuse http-send-name-header id log log-format log-format-sd log-tag max-keep-alive-queue',
    'maxconn monitor monitor-net monitor-uri rate-limit redirect server-state-file-name source stats tcp-request',
    'tcp-response unique-id-format unique-id-header use-fcgi-app use_backend',
  ),
  ...prefixed('timeout', list('client client-fin http-keep-alive http-request queue server-fin tarpit')),
  ...prefixed(
    'option',
    list(
      'abortonclose accept-invalid-http-request accept-invalid-http-response checkcache clitcpka contstats',
      'disable-h2-upgrade dontlog-normal dontlognull forceclose forwarded forwardfor h1-case-adjust-bogus-client',
      'h1-case-adjust-bogus-server http-buffer-request http-ignore-probes http-keep-alive http-no-delay',
      'http-pretend-keepalive http-restrict-req-hdr-names http-server-close http-use-proxy-header httpclose httplog',
      'httpslog idle-close-on-response independent-streams log-health-checks log-separate-errors logasap nolinger',
      'originalto socket-stats splice-auto splice-request splice-response tcp-smart-accept tcp-smart-connect tcplog',
    ),
  ),
]);

/** The options of a server that affect a failover. */
export const UNMODELLED_OPTIONS = table([
  ['backup', 'the server gets clients only while all others are down'],
  ['weight', "it changes the server's share of the clients"],
  ['slowstart', 'it limits the clients of a server that has just been marked up'],
  ['observe, on-error, error-limit', "it counts the errors of clients' requests as failed checks"],
  ['agent-check', 'an agent can mark the server up or down'],
  ['track', 'the server takes the marks of another one'],
  ['on-marked-up', 'it closes the connections to backup servers'],
  ['resolvers', 'a failed name lookup takes the server out of rotation'],
  ['tcp-ut', 'it ends the connections to a lost host'],
  ['port, addr', 'checks go to another address than clients, and the simulation has one process behind both'],
  ['init-state', 'it sets the mark of a server before its first check'],
]);

/** The options of a server that take a value. */
export const OPTIONS_WITH_VALUE: ReadonlySet<string> = new Set(
  list(
    'addr agent-addr agent-inter agent-port agent-send alpn ca-file check-alpn check-proto check-sni ciphers',
    'ciphersuites cookie crl-file crt curves downinter error-limit fall fastinter guid hash-key id init-addr',
    'init-state inter interface log-proto max-reuse maxconn maxqueue minconn namespace npn observe on-error',
    'on-marked-down on-marked-up pool-low-conn pool-max-conn pool-purge-delay port proto proxy-v2-options redir',
    'resolve-net resolve-opts resolve-prefer resolvers rise sigalgs slowstart sni socks4 source ssl-max-ver',
    'ssl-min-ver tcp-ut track usesrc verify verifyhost weight ws',
  ),
);

/** The options of a server that take no value. Most can be switched off with the prefix `no-`. */
export const FLAGS: ReadonlySet<string> = new Set(
  list(
    'agent-check allow-0rtt backup check check-send-proxy check-ssl check-via-socks4 disabled enabled force-sslv3',
    'force-tlsv10 force-tlsv11 force-tlsv12 force-tlsv13 no-sslv3 no-tlsv10 no-tlsv11 no-tlsv12 no-tlsv13',
    'no-verifyhost non-stick send-proxy send-proxy-v2 send-proxy-v2-ssl send-proxy-v2-ssl-cn ssl ssl-reuse stick',
    'tfo tls-tickets',
  ),
);
