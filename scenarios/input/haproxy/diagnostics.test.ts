import { expect, it } from 'vitest';
import { haproxyFiles } from './haproxy-files.ts';
import { FILE_SEPARATOR } from './sections.ts';

const WORKING = `global
resolvers dns
nameserver first 127.0.0.11:53
frontend clients
bind :443
default_backend ctrl
backend ctrl
balance roundrobin
option httpchk GET /health-checks/controller/raft
default-server check check-ssl verify none
server c1 c1:1280
server c2 c2:1280
`;

function judge(text: string) {
  const reading = haproxyFiles.settingsOf('haproxy.cfg', text);
  if (!('value' in reading)) throw new Error(JSON.stringify(reading.mistakes));
  const findings = reading.ignored ?? [];
  const causes = findings.filter(({ incomplete }) => incomplete);
  return {
    ...reading.value.purpose,
    findings,
    causes,
    text: causes.map(({ message }) => message).join('\n'),
  };
}

/** Adds the comment to each line that has a cause of incompleteness. */
function accepted(text: string) {
  const lines = new Set(judge(text).causes.map(({ line }) => line));
  return text
    .split('\n')
    .map((line, at) => (lines.has(at + 1) ? `${line} # Lockstep: accept, tested` : line))
    .join('\n');
}

const TRACKING = `backend checks
option httpchk GET /health-checks/controller/raft
server c1 c1:1280 check check-ssl verify none
backend ctrl
server c1 c1:1280 track checks/c1
`;

it.each([
  ['none', 'none port 8008'],
  ['none', 'none novel'],
  ['none', 'none init-addr last'],
  ['none', 'none init-addr 10.0.0.1'],
  ['none', 'required ca-file ca.pem verifyhost ctrl.example'],
  [/none\n[^]*/, 'required ca-file ca.pem\nserver c1 127.0.0.1:1280 verifyhost 127.0.0.1\n'],
  [/none([^]*)c2:1280/, 'none resolvers dns$1c1:1281'],
  [/nameserver.*([^]*)none/, '$1none resolvers dns'],
  [':443', ':443 accept-proxy'],
  ['bind', 'tcp-request connection reject unless { src 10.0.0.0/8 }\nbind'],
  ['bind', 'tcp-request connection accept if { src 10.0.0.0/8 }\ntcp-request connection reject\nbind'],
  ['default_backend ctrl', 'use_backend ctrl if { req.ssl_sni ctrl.example }'],
  ['/health-checks/controller/raft', '/leader'],
  [/server c1[^]*/, 'server-template c 3 _ctrl._tcp.example resolvers dns\n'],
  [/backend ctrl\nbalance[^]*/, TRACKING],
])('a comment accepts the doubt that arises if %s becomes %j', (from, to) => {
  const text = WORKING.replace(from, to);

  const [before, after] = [judge(text), judge(accepted(text))];

  expect({ before: before.isMet, after: after.isMet }).toEqual({ before: false, after: true });
  expect(before.text).toContain('add `# lockstep: accept` to the line');
  expect(after.summary).toMatch(
    /clients reach the leader(?: of \d controllers?)?, given \d accepted lines?$/,
  );
});

it.each([
  ['check-ssl', 'ssl', 'a second layer'],
  ['none', 'none send-proxy', 'PROXY protocol'],
  ['none', 'none weight 0', 'turns every client away'],
  ['none', 'none resolvers other', 'no section `resolvers other`'],
  ['none', 'none init-addr none', 'never looked up'],
  ['none', 'none init-addr dns', 'refuses `init-addr dns`'],
  ['bind', 'tcp-request connection reject\nbind', 'turns every client away'],
  ['bind', 'tcp-request content accept if TRUE\ntcp-request connection reject\nbind', 'every client away'],
  ['c2:1280', 'c2:1280 novel disabled', 'is disabled'],
  [/\n$/, '', 'no line feed'],
  ['\nbackend', `\n${FILE_SEPARATOR}\nbackend`, 'no line feed'],
])('no comment accepts the defect that arises if %j becomes %j', (from, to, cause) => {
  const { isMet, text } = judge(accepted(WORKING.replace(from, to)));

  expect(isMet).toBe(false);
  expect(text).toContain(cause);
});

it.each([
  ['global', 'global\nulimit-n 16384'],
  ['none', 'none resolvers dns init-addr none'],
  ['none', 'none init-addr last,libc,none'],
  [/none([^]*)c2:1280/, 'none resolvers dns resolve-opts allow-dup-ip$1c1:1281'],
  [/none[^]*/, 'none init-addr none\nserver c1 10.0.0.1:1280\nserver c2 [::1]:1280\n'],
  ['/raft', '/raft\nhttp-check connect ssl alpn h2,http/1.1'],
  ['\nbackend', `\n\n${FILE_SEPARATOR}\nbackend`],
])('there is no doubt if %j becomes %j', (from, to) => {
  expect(judge(WORKING.replace(from, to)).causes).toEqual([]);
});

it('a comment does not accept the same doubt about another line', () => {
  const text = WORKING.replace('c1:1280', '$& novel # lockstep: accept').replace('c2:1280', '$& novel');

  expect(judge(text).causes.map(({ line }) => line)).toEqual([12]);
});

it('a comment that accepts nothing gets a warning', () => {
  const { isMet, findings } = judge(WORKING.replace(':443', '$& # lockstep: accept'));

  expect({ isMet, findings }).toMatchObject({ isMet: true, findings: [{ line: 5, column: 11 }] });
});

it.each([
  ['#lockstep:accept', true],
  ['## Lockstep: accept. Tested.', true],
  ['# lockstep: accept because a proxy is in front', true],
  ['# lockstep: accept: tested', true],
  ['# TODO do not add lockstep: accept here', false],
  ['# TODO do not add # lockstep: accept', false],
  ['# lockstep: accept? not tested yet', false],
  ['# lockstep: accept-proxy is a doubt', false],
  ['# lockstep: accepted', false],
])('whether the comment %j accepts a doubt is %s', (comment, accepts) => {
  const { isMet, text } = judge(WORKING.replace(':443', `$& accept-proxy ${comment}`));

  expect(isMet).toBe(accepts);
  expect(text.includes("begin the line's comment with `# lockstep: accept`")).toBe(!accepts);
});
