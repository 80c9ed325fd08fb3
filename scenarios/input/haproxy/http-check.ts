import { healthJson } from '../../../core/controller/index.ts';
import type { Connect } from './check-connections.ts';
import type { Position } from './diagnostics.ts';
import { leadingWords } from './words.ts';
import type { Statement, Word } from './words.ts';

interface Request {
  readonly method: string;
  readonly uri: string;
  readonly version: string;
  /** The request's header lines. */
  readonly headers: readonly string[];
}

/** A request of an HTTP check, and the rules that its response must satisfy. */
export interface Exchange extends Request {
  /** By part of the request: the rule that states it, or leaves it at its default. */
  readonly positions: Readonly<Record<keyof Request, Position>>;
  readonly connect: Connect;
  /** The rules `http-check expect`. */
  readonly expectations: readonly Statement[];
}

/** The parts of a controller's response that a check can test. */
interface Response {
  readonly status: number;
  readonly body: string;
}

/** The options before the match of an `http-check expect` that only change the log. Each takes one value. */
const LOG_OPTION = /^(?:comment|(?:error|tout)-status|on-success|on-error|status-code)$/;

/** The other options before the match. Their effect is not evaluated, but they do not change what matches. */
const OTHER_OPTION = /^(?:min-recv|ok-status)$/;

/** Matches the header lines that do not change a controller's response. */
const HARMLESS_HEADER = /^(?:Host: ?[\w.:[\]-]+$|(?:Accept|Connection|User-Agent|X-[\w-]+):)/i;

/** Matches a URI that HAProxy or the controller may read as another one. */
const NOT_LITERAL = /[\s%]/;

const DEFAULT_REQUEST: Request = { method: 'OPTIONS', uri: '/', version: 'HTTP/1.0', headers: [] };

/** Returns the exchanges that the `option httpchk` and the `http-check` rules of one section describe. */
export function exchangesOf(rules: readonly Statement[]): readonly Exchange[] {
  const option = rules.findLast((rule) => leadingWords(rule, 2) === 'option httpchk');
  const exchanges = option === undefined ? [] : [exchangeOf(option, requestOfOption(option))];
  let connect: Connect;
  let hasSent = false;
  for (const rule of rules) {
    const directive = leadingWords(rule, 2);
    const last = exchanges.at(-1);
    if (directive === 'http-check expect' && last !== undefined)
      exchanges.splice(-1, 1, { ...last, expectations: [...last.expectations, rule] });
    else if (directive === 'http-check connect') {
      connect = rule;
      // The request of `option httpchk` waits for a `connect` that precedes all other rules.
      if (!hasSent && last?.expectations.length === 0) exchanges[0] = { ...last, connect };
    } else if (directive === 'http-check send') {
      // The first `send` completes the request of `option httpchk`.
      exchanges.push({
        ...exchangeOf(rule, requestOfSend(rule), hasSent ? undefined : exchanges.pop()),
        connect,
      });
      hasSent = true;
    }
  }
  return exchanges;
}

/** The parts of a request that one rule states. */
type StatedParts = { readonly [Part in keyof Request]?: Request[Part] | undefined };

/** Returns an exchange with the parts that a rule states. The others are those of `base`, or the defaults. */
function exchangeOf([keyword]: Statement, stated: StatedParts, base?: Exchange): Exchange {
  const { method, uri, version, headers } = base ?? DEFAULT_REQUEST;
  const positionOf = (part: keyof Request): Position =>
    base === undefined || stated[part] !== undefined ? keyword : base.positions[part];
  return {
    method: stated.method ?? method,
    uri: stated.uri ?? uri,
    version: stated.version ?? version,
    headers: stated.headers ?? headers,
    positions: {
      method: positionOf('method'),
      uri: positionOf('uri'),
      version: positionOf('version'),
      headers: positionOf('headers'),
    },
    connect: undefined,
    expectations: base?.expectations ?? [],
  };
}

function argumentsOf(rule: Statement): readonly string[] {
  return rule.slice(2).map(({ text }) => text);
}

function requestOfOption(option: Statement): StatedParts {
  const [first, second, ...rest] = argumentsOf(option);
  if (second === undefined) return { uri: first };
  // In the older syntax, headers follow the version.
  const [version, ...headers] = rest.length === 0 ? [] : rest.join(' ').split('\r\n');
  return { method: first, uri: second, version, headers };
}

function requestOfSend(send: Statement): StatedParts {
  const words = argumentsOf(send);
  const options = new Map<string, string>();
  const headers = [];
  for (let at = 0; at < words.length; at += words[at] === 'hdr' ? 3 : 2) {
    const [name = '', value = '', content = ''] = words.slice(at, at + 3);
    if (name === 'hdr') headers.push(`${value}: ${content}`);
    else options.set(name, value);
  }
  return {
    method: options.get('meth'),
    uri: options.get('uri') ?? options.get('uri-lf'),
    version: options.get('ver'),
    headers: headers.length > 0 ? headers : undefined,
  };
}

/** Returns the parts of a request whose effect is unknown, each at the rule that states it. */
export function unknownPartsOf({ method, uri, version, headers, positions }: Exchange): readonly Word[] {
  const header = headers.find((each) => !HARMLESS_HEADER.test(each)) ?? headers.filter(isHost)[1];
  return [
    ...(['GET', 'HEAD', 'OPTIONS'].includes(method) ? [] : [{ ...positions.method, text: method }]),
    ...(NOT_LITERAL.test(uri) ? [{ ...positions.uri, text: uri }] : []),
    ...(/^HTTP\/1\.[01]$/.test(version) ? [] : [{ ...positions.version, text: version }]),
    ...(header === undefined ? [] : [{ ...positions.headers, text: header }]),
  ];
}

/** Whether a request lacks the header that HTTP/1.1 requires. */
export function lacksHost({ version, headers }: Exchange): boolean {
  return version === 'HTTP/1.1' && !headers.some(isHost);
}

function isHost(header: string): boolean {
  return /^host:/i.test(header);
}

function pathOf({ uri }: Exchange): string {
  return uri.replace(/^https?:\/\/[^/]*/, '').split('?')[0] ?? '';
}

/** Whether a request is for one of OpenZiti's health checks. */
export function isHealthRequest(exchange: Exchange): boolean {
  return pathOf(exchange).startsWith('/health-checks');
}

/** Returns the response of a healthy OpenZiti controller, or null if it is unknown. */
export function responseTo(exchange: Exchange, isLeader: boolean): Response | null {
  const path = pathOf(exchange);
  if (!isHealthRequest(exchange) || NOT_LITERAL.test(path)) return null;
  const raft = path.endsWith('/controller/raft') ? ({ isLeader, isRaftEnabled: true } as const) : null;
  const data = { checks: [{ id: 'bolt.read', healthy: true }], healthy: true };
  return {
    status: raft === null || isLeader ? 200 : 429,
    body: exchange.method === 'HEAD' ? '' : healthJson({ data, raft }, 0),
  };
}

/** Whether a response satisfies the rules of an exchange, or null if that cannot be told. */
export function satisfies(response: Response, { expectations }: Exchange): boolean | null {
  if (expectations.length === 0) return response.status < 400;
  const results = expectations.map((rule) => matches(response, rule));
  return results.includes(false) ? false : results.includes(null) ? null : true;
}

/** Whether all of an `http-check expect` is evaluated. */
export function isKnownExpectation(rule: Statement): boolean {
  const hasOther = argumentsOf(rule).some((word) => OTHER_OPTION.test(word));
  return !hasOther && matches({ status: 200, body: '' }, rule) !== null;
}

function matches({ status, body }: Response, rule: Statement): boolean | null {
  const words = argumentsOf(rule);
  let at = 0;
  while ([LOG_OPTION, OTHER_OPTION].some((option) => option.test(words[at] ?? ''))) at += 2;
  const [, negations = '', match, pattern = ''] =
    /^([! ]*)(\S+) (.*)$/s.exec(words.slice(at).join(' ')) ?? [];
  const isNegated = negations.replaceAll(' ', '').length % 2 === 1;
  if (match === 'string') return body.includes(pattern) !== isNegated;
  if (match === 'status' && /^\d+(?:[,-]\d+)*$/.test(pattern)) {
    const ranges = pattern.split(',').map((range) => range.split('-').map(Number));
    return ranges.some(([from = 0, to = from]) => from <= status && status <= to) !== isNegated;
  }
  if (match !== 'rstatus') return null;
  try {
    return new RegExp(pattern).test(String(status)) !== isNegated;
  } catch {
    // HAProxy's expressions have another syntax than JavaScript's.
    return null;
  }
}
