/*
 * Options from the manual of HAProxy 2.6, with plausible values, whether or not the reader knows them. `PEM` and `CA`
 * stand for certificate files, and `DEAD` for a port whose listener closes every connection. Options that contact
 * other services, or need privileges, are left out.
 */

const split = (text: string): readonly string[] => text.trim().split(/\s*[;\n]\s*/);
const options = (text: string): readonly string[] => text.split(/\s+/).map((name) => `option ${name}`);

/** Section 3. */
export const GLOBALS = split(`
  maxconn 200; maxconnrate 100; maxsessrate 100; maxsslconn 100; maxsslrate 100; maxpipes 10; description edge; node lb1
  hard-stop-after 30s; log stderr format raw local0; log-tag lb; log-send-hostname; nosplice; noepoll; nogetaddrinfo
  spread-checks 5; max-spread-checks 100; tune.bufsize 32768; tune.maxaccept 10; tune.ssl.cachesize 1000
  tune.ssl.default-dh-param 2048; tune.http.maxhdr 1; ssl-server-verify none; stats timeout 30s; setenv ZONE a
  ssl-default-bind-options ssl-min-ver TLSv1.2 no-tls-tickets; ssl-default-server-options ssl-max-ver TLSv1.1
  ssl-default-bind-ciphers HIGH; ssl-default-server-ciphersuites TLS_AES_128_CCM_8_SHA256`);

/** Section 4.2, for a frontend. */
export const FRONTEND_DIRECTIVES = [
  ...split(`
    acl local src 127.0.0.0/8; backlog 100; capture request header Host len 20; clitcpka-cnt 3; clitcpka-idle 10s
    compression algo gzip; description clients; enabled; id 7; log global; log-format %ci; maxconn 50; monitor-uri /alive
    rate-limit sessions 100; stats enable; stats uri /; stats uri /stats; tcp-request inspect-delay 1s
    tcp-request content accept if { req.ssl_hello_type 1 }; tcp-request connection reject; tcp-request session accept
    tcp-request connection expect-proxy layer4; tcp-request content reject if { src 127.0.0.0/8 }; timeout client 1m
    timeout client-fin 5s; timeout http-request 10s; timeout http-keep-alive 2s; unique-id-format %ci
    unique-id-header X-Id; http-request set-header X-Forwarded-Proto https; http-request deny; redirect prefix /new
    http-request del-header Host; http-response set-status 503; http-response del-header Server`),
  ...options(`clitcpka contstats dontlog-normal dontlognull forwardfor http-buffer-request http-ignore-probes httpclose
    http-no-delay independent-streams log-separate-errors logasap nolinger socket-stats splice-auto tcp-smart-accept
    tcplog httplog idle-close-on-response disable-h2-upgrade`),
];

/** Section 4.2, for a backend or for `defaults`. */
export const BACKEND_DIRECTIVES = [
  ...split(`
    balance roundrobin; balance leastconn; balance first; balance source; balance random; balance static-rr; balance uri
    cookie SERVER insert; fullconn 100; hash-type consistent; http-reuse always; http-reuse never; retries 0; retries 5
    retry-on conn-failure; http-send-name-header X-Server; max-keep-alive-queue 5; source 127.0.0.1; srvtcpka-idle 10s
    timeout check 3s; timeout connect 2s; timeout queue 30s; timeout server 1m; timeout server-fin 5s; timeout tunnel 1h
    timeout tarpit 1s; http-check send-state; http-check disable-on-404; use-server c1 if TRUE; ignore-persist if TRUE
    tcp-response content reject; dispatch 127.0.0.1:DEAD`),
  ...['', '\noption persist', '\nforce-persist if TRUE'].map(
    (more) => `stick-table type ip size 100\nstick on src${more}`,
  ),
  ...options(`abortonclose allbackups checkcache http-keep-alive http-pretend-keepalive http-server-close log-health-checks
    originalto prefer-last-server redispatch splice-request splice-response srvtcpka tcp-smart-connect tcpka`),
];

/** Section 5.1. */
export const BIND_OPTIONS = split(`
  accept-proxy; accept-netscaler-cip 1; allow-0rtt; alpn h2,http/1.1; alpn http/1.1; backlog 50; ciphers HIGH; curves P-256
  ciphersuites TLS_AES_256_GCM_SHA384; defer-accept; force-tlsv11; force-tlsv12; force-tlsv13; id 3; maxconn 50; mss 1400
  name public; nice 5; no-sslv3; no-tls-tickets; no-tlsv10; prefer-client-ciphers; proto h2; ssl-min-ver TLSv1.2; strict-sni
  tcp-ut 20s; tfo; thread 1; verify none; verify required ca-file CA`);

/** Section 5.2. */
export const SERVER_OPTIONS = split(`
  addr 127.0.0.1; agent-inter 5s; allow-0rtt; alpn http/1.1; backup; check-alpn http/1.1; check-sni localhost; ciphers HIGH
  ciphersuites TLS_AES_128_GCM_SHA256; cookie a; crt PEM; enabled; error-limit 5; fall 2; rise 2; force-tlsv12; force-tlsv13
  init-addr last,libc,none; inter 1500; maxconn 100; maxqueue 10; max-reuse 5; minconn 10; no-backup; no-send-proxy
  no-ssl-reuse; no-sslv3; no-tls-tickets; no-tlsv12; non-stick; observe layer4; on-error mark-down; weight 10; ws h1; tfo
  on-marked-down shutdown-sessions; on-marked-up shutdown-backup-sessions; pool-max-conn 0; pool-purge-delay 1s
  resolve-prefer ipv4; slowstart 10s; sni str(localhost); source 127.0.0.1; ssl-min-ver TLSv1.2; tcp-ut 20s
  verify required ca-file CA`);

/** The options of section 5.2 that change a protocol or a destination. */
export const SERVER_PATH_OPTIONS = split(`
  ssl; no-ssl; no-check; no-check-ssl; send-proxy; send-proxy-v2; send-proxy-v2-ssl; check-send-proxy; alpn h2,http/1.1
  alpn h2,http/1.1 check-alpn http/1.1; check-alpn h2; check-proto h2; proto h2; port DEAD; disabled; weight 0; redir /old
  force-tlsv11; ssl-max-ver TLSv1.1; ciphersuites TLS_AES_128_CCM_8_SHA256; socks4 127.0.0.1:DEAD
  verify required ca-file CA verifyhost other; verify required ca-file CA check-sni other`);

const LEADER = '/health-checks/controller/raft';

/** The health check of the working file. */
export const WORKING_CHECK = `option httpchk GET ${LEADER}`;

/** Other health checks. */
export const CHECKS = [
  ...['', ...options('tcp-check ssl-hello-chk redis-check httpchk'), 'option httpchk GET /health-checks'],
  ...[`option httpchk ${LEADER}`, `option httpchk HEAD ${LEADER}`],
  ...['HTTP/1.0', 'HTTP/1.1', String.raw`HTTP/1.1\r\nHost:\ ctrl`].map(
    (version) => `${WORKING_CHECK} ${version}`,
  ),
  ...split(`
    send ver HTTP/1.1; send ver HTTP/1.1 hdr Host ctrl; send hdr Host ctrl; send uri /; connect; connect ssl; connect default
    connect ssl port DEAD; connect ssl send-proxy; connect ssl alpn h2; expect status 200; expect status 429
    expect ! status 429; expect rstatus ^[24]; expect string healthy; expect ok-status L7OKC status 200`).map(
    (rule) => `${WORKING_CHECK}\nhttp-check ${rule}`,
  ),
];

/** Other ways in which a frontend chooses a backend. The backend `any` has all servers, and no check. */
export const ROUTES = [
  '',
  'use_backend ctrl',
  'default_backend any',
  'use_backend ctrl if FALSE',
  'use_backend ctrl\ndefault_backend any',
  'use_backend any\ndefault_backend ctrl',
  'use_backend any if { src 127.0.0.0/8 }\ndefault_backend ctrl',
  'use_backend ctrl if FALSE\ndefault_backend ctrl',
];
