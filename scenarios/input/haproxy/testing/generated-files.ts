import * as fc from 'fast-check';

/** The variables that generated files refer to. `UNSET` is not among them. */
export const ENVIRONMENT = { THREE: '3', SIX: '6', OPTIONS: 'fall 5 rise 4' };

const LEADER = '/health-checks/controller/raft';

/** Intervals of 4 s and 6 s, which differ from the default of 2 s. */
const interval = fc.constantFrom(
  '4s',
  '4000',
  '4000ms',
  '3999001us',
  '6s',
  '6000',
  '"${SIX}s"',
  '"${UNSET-4}"s',
);

const serverOption = fc.oneof(
  fc.tuple(fc.constantFrom('inter', 'downinter'), interval).map((words) => words.join(' ')),
  fc
    .tuple(fc.constantFrom('fall', 'rise'), fc.constantFrom('1', '4', '"$THREE"', "'7'", '\\x36'))
    .map((words) => words.join(' ')),
  fc.constantFrom(
    '"${OPTIONS[*]}"',
    'maxconn 10',
    'cookie fall',
    'check-ssl',
    'on-marked-down shutdown-sessions',
  ),
);

const serverOptions = fc.array(serverOption, { maxLength: 3 }).map((options) => options.join(' '));

/** The directives of a health check, in an order that HAProxy accepts. */
const checkRules = fc.oneof(
  { weight: 1, arbitrary: fc.constantFrom([], ['option tcp-check']) },
  {
    weight: 6,
    arbitrary: fc
      .tuple(
        fc.constantFrom(
          ...[`GET ${LEADER}`, LEADER, `HEAD ${LEADER}?type=short HTTP/1.0`, 'GET /health-checks'].map(
            (request) => [`option httpchk ${request}`],
          ),
          ['option httpchk', `http-check send meth GET hdr X-Any uri uri ${LEADER}`],
          ['option httpchk GET /health-checks', `http-check send uri ${LEADER}`],
          ['option httpchk', `http-check send uri ${LEADER}`, 'http-check expect status 200,429'],
          [`option httpchk GET ${LEADER}`, 'http-check send hdr Host ctrl'],
          [`option httpchk GET ${LEADER}`, 'http-check connect ssl', 'http-check send meth GET'],
          [`option httpchk GET ${LEADER}`, 'http-check connect default', 'http-check send meth GET'],
          [`option httpchk GET ${LEADER}`, 'http-check connect', 'http-check send meth GET'],
          [],
        ),
        fc.subarray(
          [
            ...['status 200', 'status 429', 'status 200,429', 'status 200-399', '! status 429', 'rstatus ^2'],
            ...['! rstatus ^5', 'comment any status 200', 'string \\"isLeader\\":\\ true', 'string healthy'],
          ].map((rule) => `http-check expect ${rule}`),
          { maxLength: 1 },
        ),
      )
      .map((groups) => groups.flat()),
  },
);

const directive = fc.oneof(
  serverOptions.map((options) => `default-server ${options}`),
  fc.constantFrom(
    ...[
      'mode tcp',
      'mode http',
      'balance leastconn',
      'balance first',
      'balance source',
      'balance roundrobin',
    ],
    ...['retries 2', 'option redispatch', 'no option redispatch', 'timeout check 5s', 'timeout connect 1d'],
  ),
);

/** A directive, or a conditional block that chooses one. */
const statement = fc.oneof(
  { weight: 4, arbitrary: directive.map((line) => [line]) },
  {
    weight: 1,
    arbitrary: fc
      .tuple(
        fc.constantFrom('0', '1', 'defined(THREE)', '!defined(THREE) || 1 && 0', '!(0 || streq("$THREE",4))'),
        fc.constantFrom('0', 'strneq(a,b)'),
        fc.tuple(directive, directive, directive),
      )
      .map(([first, second, [a, b, c]]) => [`.if ${first}`, a, `.elif ${second}`, b, '.else', c, '.endif']),
  },
);

const body = fc
  .tuple(fc.array(statement, { maxLength: 4 }), checkRules)
  .map(([lines, rules]) => [...lines.flat(), ...rules]);

const layout = fc.record({
  indent: fc.constantFrom('', '    ', '\t'),
  ending: fc.constantFrom('\n', '\r\n', ' # inter 9s\n', '#\n\n'),
  separator: fc.constantFrom(' ', '\t', '  '),
});

/**
 * Generates the text of a valid configuration. Its backend is `NAME`, and has the servers `leader` and `follower` at
 * the Unix sockets `FOLDER/NAME-leader` and `FOLDER/NAME-follower`. The caller replaces the capital words.
 */
export const haproxyFile: fc.Arbitrary<string> = fc
  .record({
    bodies: fc.tuple(body, body, body),
    headers: fc.constantFrom(
      ['defaults', 'defaults', 'backend NAME'],
      ['defaults NAME-a', 'defaults NAME-b from NAME-a', 'backend NAME'],
      ['defaults NAME-a', 'defaults NAME-b', 'backend NAME from NAME-a'],
    ),
    tls: fc.constantFrom('check-ssl', 'check-ssl', 'check-ssl', 'ssl', 'no-check-ssl'),
    own: serverOptions,
    below: fc.array(directive, { maxLength: 1 }),
    layout,
  })
  .map(({ bodies, headers, tls, own, below, layout: { indent, ending, separator } }) => {
    const servers = ['leader', 'follower'].map(
      (name) => `server ${name} FOLDER/NAME-${name} check ${own} ${tls} verify none`,
    );
    const lines = [...headers.flatMap((header, at) => [header, ...(bodies[at] ?? [])]), ...servers, ...below];
    return lines.map((line) => `${indent}${line.replace(' ', separator)}${ending}`).join('');
  });
