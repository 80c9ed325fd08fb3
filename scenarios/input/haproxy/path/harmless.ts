/*
 * The keywords of HAProxy that cannot keep a client from the leader. A keyword on a client's path that is neither listed
 * here nor evaluated by the reader makes a file incomplete. Clients and controllers are taken to support TLS 1.3.
 */
import { list } from '../keywords.ts';

/** The terms on which a keyword is harmless. */
export interface Harmless {
  /** Matches its harmless values, which are the words after it. Default: all are. */
  readonly values?: RegExp;
  /** Its effect on a failover, which the simulation lacks. */
  readonly unmodelled?: string;
}

/** Harmless keywords by name. */
export type HarmlessKeywords = ReadonlyMap<string, Harmless>;

type Row = readonly [keywords: readonly string[], terms?: Harmless];

const table = (...rows: readonly Row[]): HarmlessKeywords =>
  new Map(rows.flatMap(([keywords, terms = {}]) => keywords.map((keyword) => [keyword, terms] as const)));
const options = (...lines: readonly string[]): readonly string[] =>
  list(...lines).map((name) => `option ${name}`);
const timeouts = (line: string): readonly string[] => list(line).map((name) => `timeout ${name}`);

/** No limit, or one of at least 10. */
const CAPACITY = /^(?:sessions )?(?:0|[1-9]\d+)$/;

/** No timeout, or one of at least a second. */
const LONG_TIME = /^(?:0|[1-9]\d{3,}(?:ms)?|\d+[smhd])$/;

/** A list of cipher suites with one that implementations of TLS 1.3 have. */
const COMMON_SUITE = /TLS_AES_(?:128_GCM_SHA256|256_GCM_SHA384)/;

/** A rule that only records something, or changes a header that has no meaning for the transport. */
const ANNOTATION =
  /^(?:(?:set|add|del)-header (?:X-\S+|Content-Security-Policy|Forwarded|Permissions-Policy|Referrer-Policy|Server|Strict-Transport-Security)(?: |$)|set-var\(|set-log-level |capture |track-sc\d )/i;

const TLS_FLAGS = list(
  'force-tlsv13 no-sslv3 no-tls-tickets no-tlsv10 no-tlsv11 no-tlsv12 prefer-client-ciphers',
);

const TLS_OPTIONS: readonly Row[] = [
  [[...TLS_FLAGS, ...list('allow-0rtt ca-file ciphers crt ssl-min-ver')]],
  [['ciphersuites'], { values: COMMON_SUITE }],
  [['ssl-max-ver'], { values: /^TLSv1\.3$/ }],
];

/** The directives of the section `global`. */
export const HARMLESS_GLOBALS = table(
  [
    list(
      'busy-polling ca-base chroot cpu-map crt-base daemon description expose-experimental-directives external-check gid',
      'grace group hard-stop-after insecure-fork-wanted localpeer log log-send-hostname log-tag master-worker',
      'mworker-max-reloads nbthread node noepoll nokqueue noreuseport nosplice pidfile presetenv quiet server-state-base',
      'server-state-file set-dumpable set-var setenv ssl-default-bind-ciphers ssl-default-server-ciphers ssl-dh-param-file',
      'ssl-server-verify stats tune.ssl.cachesize tune.ssl.default-dh-param tune.ssl.lifetime uid user',
    ),
  ],
  [list('maxcompcpuusage maxcomprate maxpipes maxzlibmem tune.comp.maxlevel tune.idletimer tune.pipesize')],
  [list('tune.maxaccept tune.maxpollevents tune.runqueue-depth'), { values: /^[1-9]/ }],
  [list('fd-hard-limit ulimit-n'), { values: /^[1-9]\d{3,}$/ }],
  [['tune.bufsize'], { values: /^(?:16384|[2-9]\d{4}|[1-9]\d{5})$/ }],
  [list('maxconn maxconnrate maxsessrate maxsslconn maxsslrate'), { values: CAPACITY }],
  [list('ssl-default-bind-ciphersuites ssl-default-server-ciphersuites'), { values: COMMON_SUITE }],
  [
    list('ssl-default-bind-options ssl-default-server-options'),
    { values: new RegExp(`^(?:(?:${TLS_FLAGS.join('|')}|ssl-min-ver \\S+)(?: |$))+$`) },
  ],
  [list('spread-checks max-spread-checks'), { unmodelled: 'it shifts the times of checks' }],
);

/** The directives of a frontend, a backend and their `defaults`. */
export const HARMLESS_DIRECTIVES = table(
  [
    list(
      'acl backlog capture clitcpka-cnt clitcpka-idle clitcpka-intvl compression declare description email-alert',
      'error-log-format errorfile errorfiles errorloc errorloc302 errorloc303 external-check fullconn guid http-error',
      'http-reuse id log log-format log-format-sd log-tag max-keep-alive-queue server-state-file-name unique-id-format',
    ),
  ],
  [
    options(
      'abortonclose accept-invalid-http-request accept-invalid-http-response clitcpka contstats disable-h2-upgrade',
      'dontlog-normal dontlognull forwarded forwardfor h1-case-adjust-bogus-client h1-case-adjust-bogus-server',
      'http-buffer-request http-ignore-probes http-keep-alive http-no-delay http-pretend-keepalive http-use-proxy-header',
      'httplog httpslog idle-close-on-response independent-streams log-health-checks log-separate-errors logasap',
      'originalto socket-stats splice-auto splice-request splice-response tcp-smart-accept tcp-smart-connect tcplog',
    ),
  ],
  [timeouts('tarpit')],
  [timeouts('client client-fin http-keep-alive http-request queue server-fin'), { values: LONG_TIME }],
  [list('maxconn rate-limit'), { values: CAPACITY }],
  [list('http-request http-response http-after-response'), { values: ANNOTATION }],
  [list('http-send-name-header unique-id-header'), { values: /^X-/i }],
  [['stats'], { values: /^(?!uri )|^uri \/(?:haproxy|stats)/ }],
  [['tcp-request'], { values: /^inspect-delay |^(?:connection|session|content) (?:accept|track-sc\d src)$/ }],
  [
    timeouts('server tunnel'),
    {
      values: LONG_TIME,
      unmodelled:
        'it ends the wait for a silent server; simulated clients do so after `workload.attemptTimeout`',
    },
  ],
  [
    [...options('srvtcpka tcpka'), ...list('srvtcpka-cnt srvtcpka-idle srvtcpka-intvl')],
    { unmodelled: 'it detects a lost host on idle connections' },
  ],
  [
    [...options('prefer-last-server'), ...list('cookie stick stick-table persist ignore-persist')],
    { unmodelled: 'it keeps clients with their server while that is up' },
  ],
  [options('http-server-close httpclose'), { unmodelled: 'each request opens a new connection' }],
  [options('allbackups'), { unmodelled: 'it uses all backup servers at once' }],
  [['retry-on'], { unmodelled: 'it repeats requests after other failures than those of connecting' }],
  [['http-check disable-on-404'], { unmodelled: 'it drains a server that responds with 404' }],
  [
    list('hash-type hash-balance-factor'),
    { unmodelled: 'it decides which clients move when a server goes down' },
  ],
);

/** The options of a `bind`. */
export const HARMLESS_BIND_OPTIONS = table(
  ...TLS_OPTIONS,
  [list('backlog defer-accept id name nice no-ca-names shards tfo thread v4v6 v6only')],
  [['maxconn'], { values: CAPACITY }],
  [['tcp-ut'], { values: LONG_TIME }],
  [['mss'], { values: /^1\d{3}$/ }],
  [['curves'], { values: /X25519(?::|$)|P-256/ }],
  [['verify'], { values: /^none$/ }],
);

/** The options of a server. */
export const HARMLESS_SERVER_OPTIONS = table(
  ...TLS_OPTIONS,
  [
    list(
      'agent-addr agent-inter agent-port agent-send cookie guid hash-key id log-proto max-reuse maxqueue no-verifyhost',
      'non-stick pool-low-conn pool-max-conn pool-purge-delay resolve-net resolve-opts resolve-prefer ssl-reuse stick',
      'tls-tickets',
    ),
  ],
  [list('maxconn minconn'), { values: CAPACITY }],
  [['ws'], { values: /^(?:auto|h1)$/ }],
  [['backup'], { unmodelled: 'the server gets clients only while all others are down' }],
  [['weight'], { values: /^[1-9]/, unmodelled: "it changes the server's share of the clients" }],
  [['slowstart'], { unmodelled: 'it limits the clients of a server that has just been marked up' }],
  [
    list('observe on-error error-limit'),
    { unmodelled: "it counts the errors of clients' requests as failed checks" },
  ],
  [['on-marked-up'], { unmodelled: 'it closes the connections to backup servers' }],
  [['resolvers'], { unmodelled: 'a failed name lookup takes the server out of rotation' }],
  [['tcp-ut'], { values: LONG_TIME, unmodelled: 'it ends the connections to a lost host' }],
  [['init-state'], { unmodelled: 'it sets the mark of a server before its first check' }],
);

/** The directives that HAProxy ignores if no proxy on the path is in http mode. */
export const HTTP_DIRECTIVES: readonly string[] = [
  ...list('http-after-response http-request http-response monitor-uri redirect stats'),
  ...options('checkcache'),
];

/** The options that HAProxy ignores on a `bind` without `ssl`. */
export const TLS_BIND_OPTIONS: readonly string[] = list(
  'alpn ciphersuites curves ecdhe force-sslv3 force-tlsv10 force-tlsv11 force-tlsv12 no-tlsv13 npn ssl-max-ver strict-sni verify',
);
