/** Returns the words of some lines. */
export const list = (...lines: readonly string[]): readonly string[] => lines.join(' ').split(' ');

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

/** The options of a `bind` that take a value. */
export const BIND_OPTIONS_WITH_VALUE: ReadonlySet<string> = new Set(
  list(
    'accept-netscaler-cip alpn backlog ca-file ca-ignore-err ca-sign-file ca-sign-pass ca-verify-file ciphers',
    'ciphersuites crl-file crt crt-ignore-err crt-list curves ecdhe gid group id interface level maxconn mode mss name',
    'namespace nice npn process proto shards ssl-max-ver ssl-min-ver tcp-ut thread tls-ticket-keys uid user verify',
  ),
);

/** The directives of a proxy that can send a client elsewhere, or turn it away, whatever their values. */
export const ROUTING_DIRECTIVES: readonly string[] = [
  ...list(
    'dispatch filter force-persist load-server-state-from-file monitor monitor-net monitor-uri redirect source',
  ),
  ...list('tcp-response transparent use-fcgi-app use-server'),
  ...list('checkcache nolinger persist transparent').map((name) => `option ${name}`),
];
