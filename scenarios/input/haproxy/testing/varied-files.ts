import type { Stream } from '../../../../sim/index.ts';
import {
  BACKEND_DIRECTIVES,
  BIND_OPTIONS,
  CHECKS,
  FRONTEND_DIRECTIVES,
  GLOBALS,
  ROUTES,
  SERVER_OPTIONS,
  SERVER_PATH_OPTIONS,
  WORKING_CHECK,
} from './manual-options.ts';

/** A file that passes TLS through. `FRONT` and `PORT1` to `PORT3` stand for ports. */
const PASSTHROUGH = `global
nbthread 1
maxconn 100
defaults
mode tcp
timeout connect 5s
timeout client 30s
timeout server 30s
frontend clients
bind 127.0.0.1:FRONT
default_backend ctrl
backend ctrl
${WORKING_CHECK}
default-server fall 1 rise 1 verify none check check-ssl
server c1 127.0.0.1:PORT1
server c2 127.0.0.1:PORT2
server c3 127.0.0.1:PORT3
backend any
server c1 127.0.0.1:PORT1
server c2 127.0.0.1:PORT2
server c3 127.0.0.1:PORT3
`;

const REENCRYPTING = PASSTHROUGH.replace('FRONT', 'FRONT ssl crt PEM').replace('check-ssl', 'ssl');

/** A text to find, and the replacements of which one is drawn. */
type Edit = readonly [place: string | RegExp, replacements: readonly string[]];

const before = (header: string, lines: readonly string[]): Edit => [
  `\n${header}\n`,
  lines.map((line) => `\n${line}$&`),
];
const appended = (line: RegExp, options: readonly string[]): Edit => [
  line,
  options.map((option) => `$& ${option}`),
];

const ADDITIONS: readonly Edit[] = [
  before('defaults', GLOBALS),
  before('frontend clients', BACKEND_DIRECTIVES),
  before('backend ctrl', FRONTEND_DIRECTIVES),
  before('backend any', BACKEND_DIRECTIVES),
  appended(/^bind .*/m, BIND_OPTIONS),
  appended(/^default-server .*/m, SERVER_OPTIONS),
  appended(/^server c2 .*/m, SERVER_OPTIONS),
];

const PATH_CHANGES: readonly Edit[] = [
  appended(/^default-server .*/m, SERVER_PATH_OPTIONS),
  appended(/^server c3 .*/m, SERVER_PATH_OPTIONS),
  [WORKING_CHECK, CHECKS],
  ['default_backend ctrl', ROUTES],
  [/^server c3 .*/m, ['', 'server c3 127.0.0.1:PORT2']],
  [/FRONT.*/, ['FRONT', 'FRONT ssl crt PEM']],
  before('backend any', ['mode http', 'disabled']),
];

/** Returns a working file with one to three further options. In half of the files, a part of the path changes too. */
export function variedFile(stream: Stream): string {
  const working = stream.pick([
    PASSTHROUGH,
    PASSTHROUGH,
    REENCRYPTING,
    REENCRYPTING.replace('mode tcp', 'mode http'),
  ]);
  const edits = [
    ...(stream.chance(0.5) ? [stream.pick(PATH_CHANGES)] : []),
    ...Array.from({ length: stream.int(1, 3) }, () => stream.pick(ADDITIONS)),
  ];
  return edits.reduce(
    (text, [place, replacements]) => text.replace(place, stream.pick(replacements)),
    working,
  );
}
