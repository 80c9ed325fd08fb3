import { describe, expect, it } from 'vitest';
import { readHaproxy } from '../read-haproxy.ts';

const WORKING = `global
defaults
mode tcp
frontend clients
bind :443
default_backend ctrl
backend ctrl
option httpchk GET /health-checks/controller/raft
default-server check check-ssl verify none
server c1 c1:1280
server c2 c2:1280
`;

const REENCRYPTING = WORKING.replace(':443', ':443 ssl crt a.pem').replace('check-ssl', 'ssl');
const HTTP = REENCRYPTING.replace('tcp', 'http');
const REDIRECTING = HTTP.replace('bind', 'bind :80\nredirect scheme https code 301 if !{ ssl_fc }\nbind');

function findingsOf(text: string) {
  const reading = readHaproxy(text);
  if (!('value' in reading)) throw new Error(JSON.stringify(reading.mistakes));
  const all = reading.ignored ?? [];
  const defects = all
    .filter(({ incomplete }) => incomplete)
    .map(({ line, message }) => `${line}: ${message}`);
  return { defects, messages: all.map(({ message }) => message) };
}

describe("a client's path through HAProxy (S3.3)", () => {
  it.each([
    ['check-ssl', 'ssl', /^10: no client reaches `c1`: `ssl` wraps/],
    [':443', ':443 ssl crt a.pem', /^10: no client reaches `c1`: HAProxy sends it plain text/],
    [':443', ':443 accept-proxy', /^5: `accept-proxy` refuses/],
    [':443', 'quic4@:443', /^5: .* can connect to/],
    ['tcp', 'http', /^5: in http mode, HAProxy cannot read/],
    ['/raft', '/raft HTTP/1.1', /^8: .*no `Host` header/],
    ['/raft', '/raft\nhttp-check send ver HTTP/1.1', /^8: .*no `Host` header/],
    ['/raft', '/raft\nhttp-check connect ssl port 80', /^9: .*port 80` is not evaluated/],
    ['none', 'none send-proxy-v2', /^9: `send-proxy-v2` sends the PROXY/],
    ['none', 'none no-check-ssl', /^8: .*does not use TLS/],
    ['none', 'none alpn h2,http/1.1', /^9: `alpn h2,http\/1.1` lets/],
    ['none', 'none port 8008', /^9: `port 8008` sends checks/],
    ['none', 'none weight 0', /^9: `weight 0` turns every client away/],
    ['none', 'none novel', /^9: `novel` is unknown/],
    ['none', 'required', /^10: .*neither `ca-file`/],
    ['none', 'required ca-file ca.pem verifyhost c1', /^9: `verifyhost c1` requires a name/],
    ['default_backend', '#', /^7: no client reaches the backend/],
    ['bind', 'disabled\nbind', /^8: no client reaches the backend/],
    ['frontend clients', 'backend web\n$&\nuse_backend web', /^9: no client reaches the backend/],
    ['bind', 'use_backend web if TRUE\nbind', /^5: .*which clients meet/],
    ['bind', 'tcp-request connection reject\nbind', /^5: .*turns every client away/],
    ['frontend', 'frontend web\nbind *:443\nfrontend', /^7: another frontend binds/],
    ['frontend', 'frontend web\nbind :80,10.0.0.1:440-450\nfrontend', /^7: another frontend binds/],
    ['c1:1280', 'localhost:443', /^10: .*HAProxy itself binds/],
    ['c1:1280', 'c1:128000', /^10: .*not a host and a port/],
    [':443', ':443,:0', /^5: .* can connect to/],
    ['server c2', 'server c1', /^11: .*the name of an earlier one/],
    ['bind', 'server c3 c3:1280\nbind', /^5: .*`server` in a `frontend`/],
    [/frontend[^]*\nbackend ctrl/, 'backend ctrl\nbind :443', /^5: .*`bind` in a `backend`/],
    ['frontend', 'frontend web\ndefault_backend ctlr\nfrontend', /^5: .*no backend `ctlr`/],
    ['none', 'none inter 2000s', /^10: .*need up to 1h40m/],
    ['c2:1280', 'c2:1280 downinter 30m', /^11: .*need up to 30m2s/],
    ['none', 'none no-tlsv13', /^9: .*cannot tell .*`no-tlsv13`/],
    ['mode tcp', 'timeout connect 5', /^3: `timeout connect 5` allows only 5ms/],
    ['mode tcp', 'timeout client 50', /^3: .*in milliseconds/],
    ['global', 'global\nlua-load a.lua', /^2: .*cannot tell/],
    ['c2:1280', 'C1:1280', /^11: .*same address as `c1`/],
    ['c2:1280', 'c2', /^11: .*not a host and a port/],
    ['c2:1280', 'c2:1280 disabled', /^11: .*is disabled/],
    ['c2:1280', 'c2:1280 no-check', /^11: .*whether `c2` leads: it has no option `check`/],
  ])('has a defect if %j becomes %j', (from, to, defect) => {
    expect(findingsOf(WORKING.replace(from, to)).defects[0]).toMatch(defect);
  });

  it.each([
    [
      'a server with `ssl` is checked without TLS',
      HTTP.replace('none', 'none no-check-ssl'),
      /does not use TLS/,
    ],
    ['only the client agrees on HTTP/2', REENCRYPTING.replace('a.pem', 'a.pem alpn h2,http/1.1'), /`alpn h2/],
    ['a rule denies requests', `${HTTP}http-request deny`, /`http-request deny`/],
    ['clients with TLS are redirected', `${HTTP}redirect scheme https if { ssl_fc }`, /`redirect scheme/],
    [
      'no bind takes redirected clients',
      REDIRECTING.replace(' ssl crt a.pem', ''),
      /cannot read a client's TLS/,
    ],
    ['TLS requires a name', HTTP.replace('a.pem', 'a.pem strict-sni'), /`strict-sni`/],
  ])('has a defect if %s', (_case, text, defect) => {
    expect(findingsOf(text).defects).toEqual([expect.stringMatching(defect)]);
  });

  it.each([
    ['TLS is passed through', WORKING],
    ['TLS is opened again', REENCRYPTING],
    ['HAProxy translates HTTP/2', HTTP.replace('a.pem', 'a.pem alpn h2,http/1.1')],
    ['plain HTTP is redirected', REDIRECTING],
    ['plain HTTP has a bind of its own', HTTP.replace('bind', 'bind :80\nbind')],
    ['IPv6 has its own bind', WORKING.replace('bind', 'bind [::]:443 v6only\nbind')],
    ['servers on other hosts have the port of the bind', WORKING.replace(':443', ':1280')],
    [
      'another frontend has another host',
      `${WORKING.replace(':443', '10.0.0.1:443')}frontend web\nbind 10.0.0.2:443`,
    ],
    ['old versions of TLS are off', WORKING.replace('none', 'none no-sslv3 no-tlsv10 no-tls-tickets')],
    ['one section is both', WORKING.replace('frontend', 'listen').replaceAll(/.*backend.*/g, '')],
    ['the check has a host', WORKING.replace('/raft', '/raft HTTP/1.1\nhttp-check send hdr Host ctrl')],
    ['tcp mode ignores a rule', `${WORKING}http-request deny`],
    ['a bind without TLS ignores an option', WORKING.replace(':443', ':443 strict-sni')],
    ['a rule is off the path', `${WORKING}listen stats\nbind :8404\nhttp-request deny`],
  ])('has no defect if %s', (_case, text) => {
    expect(findingsOf(text).defects).toEqual([]);
  });

  it('is followed to its end, so that all defects are reported at once', () => {
    const text = WORKING.replace(':443', ':443 accept-proxy')
      .replace('/raft', '')
      .replace('check-ssl', 'ssl send-proxy');
    expect(findingsOf(text).defects.map((defect) => Number.parseInt(defect))).toEqual([5, 8, 9, 10, 11]);
  });

  it('starts at a plain TCP frontend if the file has only a backend, and the assumptions are named', () => {
    const backend = WORKING.slice(WORKING.indexOf('\nbackend'));
    expect(findingsOf(backend)).toEqual({
      defects: [],
      messages: [expect.stringContaining('`random` since'), expect.stringContaining('a plain TCP frontend')],
    });
    expect(findingsOf(backend.replace('check-ssl', 'ssl')).defects).toHaveLength(2);
  });
});
