import { healthJson } from '../../core/controller/index.ts';
import { leadingWords } from './words.ts';
import type { Statement } from './words.ts';

/** A request of an HTTP check, and the rules that its response must satisfy. */
export interface Exchange {
  readonly method: string;
  readonly uri: string;
  readonly version: string;
  /** The request's header lines. */
  readonly headers: readonly string[];
  /** The words of each `http-check expect`. */
  readonly expectations: readonly (readonly string[])[];
}

/** The parts of a controller's response that a check can test. */
interface Response {
  readonly status: number;
  readonly body: string;
}

/** The options before the match of an `http-check expect` that only change the log. Each takes one value. */
const EXPECT_OPTION = /^(?:comment|(?:error|tout)-status|on-success|on-error|status-code)$/;

/** Matches the header lines that do not change a controller's response. */
const HARMLESS_HEADER = /^(?:Host: ?[\w.:[\]-]+$|(?:Accept|Connection|User-Agent|X-[\w-]+):)/i;

const DEFAULT_REQUEST = {
  method: 'OPTIONS',
  uri: '/',
  version: 'HTTP/1.0',
  headers: [] as readonly string[],
};

/** Returns the exchanges that the `option httpchk` and the `http-check` rules of one section describe. */
export function exchangesOf(rules: readonly Statement[]): readonly Exchange[] {
  const texts = (statement: Statement): readonly string[] => statement.slice(2).map(({ text }) => text);
  const option = rules.findLast((rule) => leadingWords(rule, 2) === 'option httpchk');
  const [first, second, ...rest] = option === undefined ? [] : texts(option);
  // In the older syntax, headers follow the version.
  const [version = DEFAULT_REQUEST.version, ...headers] =
    rest.length === 0 ? [] : rest.join(' ').split('\r\n');
  const initial =
    second === undefined
      ? { ...DEFAULT_REQUEST, uri: first ?? '/' }
      : { method: first ?? '', uri: second, version, headers };
  const exchanges = [{ ...initial, expectations: [] as (readonly string[])[] }];
  let sends = 0;
  for (const rule of rules) {
    const directive = leadingWords(rule, 2);
    if (directive === 'http-check expect') exchanges.at(-1)?.expectations.push(texts(rule));
    if (directive !== 'http-check send') continue;
    // The first `send` completes the request of `option httpchk`.
    const base = (sends === 0 ? exchanges.pop() : undefined) ?? { ...DEFAULT_REQUEST, expectations: [] };
    exchanges.push({ ...base, ...requestOf(texts(rule), base) });
    sends += 1;
  }
  return exchanges;
}

/** Returns a request with the parts that the words of an `http-check send` replace. */
function requestOf(words: readonly string[], base: Exchange): Omit<Exchange, 'expectations'> {
  const options = new Map<string, string>();
  const headers = [];
  for (let at = 0; at < words.length; at += words[at] === 'hdr' ? 3 : 2) {
    const [name = '', value = '', content = ''] = words.slice(at, at + 3);
    if (name === 'hdr') headers.push(`${value}: ${content}`);
    else options.set(name, value);
  }
  return {
    method: options.get('meth') ?? base.method,
    uri: options.get('uri') ?? options.get('uri-lf') ?? base.uri,
    version: options.get('ver') ?? base.version,
    headers: headers.length > 0 ? headers : base.headers,
  };
}

/** Returns the part of a request whose effect is unknown, if there is one. */
export function unknownPartOf({ method, uri, version, headers }: Exchange): string | undefined {
  if (!['GET', 'HEAD', 'OPTIONS'].includes(method)) return method;
  if (/[\s%]/.test(uri)) return uri;
  if (!/^HTTP\/1\.[01]$/.test(version)) return version;
  return headers.find((header) => !HARMLESS_HEADER.test(header)) ?? headers.filter(isHost)[1];
}

/** Whether a request lacks the header that HTTP/1.1 requires. */
export function lacksHost({ version, headers }: Exchange): boolean {
  return version === 'HTTP/1.1' && !headers.some(isHost);
}

function isHost(header: string): boolean {
  return /^host:/i.test(header);
}

/** Returns the response of a healthy OpenZiti controller. */
export function responseTo({ method, uri }: Exchange, isLeader: boolean): Response | null {
  const [path = ''] = uri.replace(/^https?:\/\/[^/]*/, '').split('?');
  if (!path.startsWith('/health-checks')) return null;
  const raft = path.endsWith('/controller/raft') ? ({ isLeader, isRaftEnabled: true } as const) : null;
  const data = { checks: [{ id: 'bolt.read', healthy: true }], healthy: true };
  return {
    status: raft === null || isLeader ? 200 : 429,
    body: method === 'HEAD' ? '' : healthJson({ data, raft }, 0),
  };
}

/** Whether a response satisfies the rules of an exchange, or null if that cannot be told. */
export function satisfies(response: Response, { expectations }: Exchange): boolean | null {
  if (expectations.length === 0) return response.status < 400;
  const results = expectations.map((words) => matches(response, words));
  return results.includes(false) ? false : results.includes(null) ? null : true;
}

function matches({ status, body }: Response, words: readonly string[]): boolean | null {
  let at = 0;
  while (EXPECT_OPTION.test(words[at] ?? '')) at += 2;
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
