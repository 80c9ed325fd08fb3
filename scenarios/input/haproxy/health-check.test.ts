import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { readHaproxy } from './read-haproxy.ts';

const LEADER = '/health-checks/controller/raft';
const ACCEPT = ' # lockstep: accept';

const WORKING = `frontend clients
bind :443
default_backend ctrl
backend ctrl
option httpchk GET ${LEADER}
default-server check check-ssl verify none
server c1 c1:1280
server c2 c2:1280
`;

const PLAIN = WORKING.replace(' check-ssl', '');
const TRACKING = WORKING.replace(
  'backend ctrl\noption',
  'backend ctrl\nserver c1 c1:1280 track all/c1\nbackend all\noption',
);

/** Returns the findings that make a file incomplete. */
function causesOf(text: string) {
  const reading = readHaproxy(text);
  if (!('value' in reading)) throw new Error(JSON.stringify(reading.mistakes));
  return (reading.ignored ?? []).filter(({ incomplete }) => incomplete);
}

/** Returns the causes that remain if the user accepts every line. */
const defectsOf = (text: string) =>
  causesOf(text.replaceAll('\n', `${ACCEPT}\n`)).map(({ message }) => message);

const withCheck = (request: string, rules: readonly string[] = [], file = WORKING) =>
  file.replace(LEADER, [request, ...rules.map((rule) => `http-check ${rule}`)].join('\n'));

it.each([
  withCheck('/health-checks', ['connect ssl sni ctrl.example']),
  withCheck('/health-checks', ['send hdr Authorization abc']),
  withCheck('/health-checks', ['expect rstring isLeader']),
  withCheck('/health-checks?a=%20'),
])('a doubt does not hide that followers pass check %#, which is a choice', (text) => {
  expect(causesOf(text).map(({ message }) => message)).toContainEqual(
    expect.stringContaining('to followers, too'),
  );
  expect(defectsOf(text)).toEqual([]);
});

it.each([
  [withCheck(LEADER, ['expect status 429', 'expect rstring isLeader']), 'only to followers'],
  [withCheck(LEADER, ['expect ok-status L7OK status 429']), 'only to followers'],
  [withCheck('/version HTTP/1.1'), 'no `Host` header'],
  [withCheck('/version', [], PLAIN), 'does not use TLS'],
  [withCheck('/version', ['connect port 1280']), 'does not use TLS'],
  [withCheck(LEADER, ['expect status 200', 'connect ssl'], PLAIN), 'does not use TLS'],
  [PLAIN.replace(/httpchk.*/, 'tcp-check\ntcp-check expect string 200'), 'does not use TLS'],
  [withCheck('/leader', ['connect port 8008']).replace(' verify none', ''), 'neither `ca-file`'],
  [withCheck('/health-checks', [], TRACKING), 'to followers, too'],
  [TRACKING.replace('all/c1', 'all/c3'), 'tracks no server with a check'],
  [TRACKING.replace('all/c1', 'c1'), 'tracks no server with a check'],
])('a doubt does not hide the defect of check %#', (text, defect) => {
  expect(defectsOf(text)).toEqual([expect.stringContaining(defect)]);
});

it.each([
  withCheck('/leader', [], PLAIN.replace('none', 'none port 8008')),
  withCheck('/leader HTTP/1.1', ['connect addr 10.0.0.9']),
  withCheck(LEADER, ['expect status 200,429', 'expect rstring isLeader.:.true']),
  withCheck('/health-checks', ['send uri-lf /health-checks/%[var(proc.path)]']),
  withCheck('/health-checks', [
    'send meth GET',
    'expect status 200',
    'connect port 8008',
    'send uri /leader',
  ]),
  PLAIN.replace(/httpchk.*/, 'tcp-check\ntcp-check connect ssl\ntcp-check expect string 200'),
  PLAIN.replace(/httpchk.*/, 'tcp-check\ntcp-check connect port 8008\ntcp-check expect string leader'),
  TRACKING,
])('check %# may find the leader, and has only doubts', (text) => {
  expect(causesOf(text)).not.toEqual([]);
  expect(defectsOf(text)).toEqual([]);
});

it.each([
  [LEADER, ['expect rstring isLeader'], [6]],
  [
    LEADER,
    ['connect ssl sni a', 'send hdr Authorization a', 'expect status 200', 'expect hdr name a'],
    [6, 7, 9],
  ],
  [LEADER, ['send uri /leader'], [6]],
  ['/leader', ['send hdr Host ctrl'], [5]],
  [`${LEADER} HTTP/2`, ['send meth POST'], [5, 6]],
])('each doubt about %s with %j is at the line that causes it', (request, rules, lines) => {
  expect(causesOf(withCheck(request, rules)).map(({ line }) => line)).toEqual(lines);
});

it('a doubt about the check does not move the verdict to a later backend', () => {
  const first = withCheck(LEADER, ['send hdr Authorization abc']).replace('none', 'none send-proxy');
  const second = WORKING.replace('clients\nbind :443', 'others\nbind :444').replaceAll('ctrl', 'other');

  expect(defectsOf(first + second)).toEqual([expect.stringContaining('PROXY protocol')]);
});

/** Files with one known defect each. */
const DEFECTIVE = {
  followers: withCheck(LEADER, ['expect status 429']),
  noHost: withCheck(`${LEADER} HTTP/1.1`),
  noTls: PLAIN,
  otherPathWithoutTls: withCheck('/version', [], PLAIN),
  noCheck: WORKING.replace('check check-ssl', 'check-ssl'),
  tracksAnyController: withCheck('/health-checks', [], TRACKING),
  twoLayers: WORKING.replace('check-ssl', 'ssl'),
  noCaFile: WORKING.replace(' verify none', ''),
  sameAddress: WORKING.replace('c2:', 'c1:'),
  rejects: WORKING.replace('default_backend', 'tcp-request connection reject\n$&'),
};

type Defect = keyof typeof DEFECTIVE;

/** Doubtful lines, each with the defects that it may really repair. */
const DOUBTFUL: readonly (readonly [line: string, ...repairs: Defect[]])[] = [
  ['http-check connect ssl sni ctrl.example', 'noTls', 'otherPathWithoutTls'],
  ['http-check connect default via-socks4'],
  ['http-check connect port 8008', 'otherPathWithoutTls'],
  ['http-check send hdr Authorization abc'],
  ['http-check send meth POST body abc'],
  ['http-check send ver HTTP/2', 'noHost'],
  ['http-check expect rstring isLeader.:.true'],
  ['http-check expect ok-status L7OK status 200-499'],
  ['http-check set-var(check.a) int(1)'],
  ['default-server port 8008', 'otherPathWithoutTls'],
  ['default-server check-alpn h2'],
  ['default-server novel'],
  ['tcp-request connection accept if { src 10.0.0.0/8 }', 'rejects'],
  ['tcp-request content accept if { src 10.0.0.0/8 }'],
  ['use_backend ctrl if { src 10.0.0.0/8 }'],
  ['server-template t 3 _ctrl._tcp.example'],
  ['novel 1'],
];

it('no accepted lines make a file with a known defect sound, unless one may repair it', async () => {
  const additions = (defect: Defect) => {
    const lines = DOUBTFUL.filter(([, ...repairs]) => !repairs.includes(defect)).map(([line]) => line);
    // A second request may repair any check.
    return fc
      .array(fc.tuple(fc.nat(), fc.constantFrom(...lines)), { maxLength: 3 })
      .filter((added) => added.filter(([, line]) => line.startsWith('http-check send')).length < 2);
  };
  const files = fc.constantFrom(...(Object.keys(DEFECTIVE).sort() as Defect[])).chain((defect) =>
    additions(defect).map((added) => {
      const lines = DEFECTIVE[defect].split('\n');
      for (const [at, line] of added) lines.splice(1 + (at % (lines.length - 1)), 0, line);
      return lines.join('\n');
    }),
  );
  await fc.assert(
    fc.property(files, (text) => defectsOf(text).length > 0),
    { seed: 1, numRuns: 500 },
  );
});

it.each([
  [PLAIN, ['endpoint-exact']],
  [withCheck(LEADER, ['expect status 429']), ['endpoint-exact']],
  [withCheck('/health-checks'), []],
  [withCheck('/leader'), []],
])('the leader endpoint gets no tick if the runs replace the defective check %#', (text, expected) => {
  expect(causesOf(text).flatMap(({ rulesOut = [] }) => rulesOut)).toEqual(expected);
});
