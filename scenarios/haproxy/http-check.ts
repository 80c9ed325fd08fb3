import { healthJson } from '../../core/controller/index.ts';
import { leadingWords } from './words.ts';
import type { Statement } from './words.ts';

/** A request of an HTTP check, and the rules that its response must satisfy. */
export interface Exchange {
  readonly method: string;
  readonly uri: string;
  /** The words of each `http-check expect`. */
  readonly expectations: readonly (readonly string[])[];
}

/** The parts of a controller's response that a check can test. */
interface Response {
  readonly status: number;
  readonly body: string;
}

/** By option of `http-check send`: the number of its values. */
const SEND_VALUES: ReadonlyMap<string, number> = new Map([['hdr', 2]]);

/** The options that may precede the match of an `http-check expect`. Each takes one value. */
const EXPECT_OPTION = /^(?:min-recv|comment|(?:ok|error|tout)-status|on-success|on-error|status-code)$/;

/** Returns the exchanges that the `option httpchk` and the `http-check` rules of one section describe. */
export function exchangesOf(rules: readonly Statement[]): readonly Exchange[] {
  const texts = (statement: Statement): readonly string[] => statement.slice(2).map(({ text }) => text);
  const option = rules.findLast((rule) => leadingWords(rule, 2) === 'option httpchk');
  const [first, second] = option === undefined ? [] : texts(option);
  const initial =
    second === undefined ? { method: 'OPTIONS', uri: first ?? '/' } : { method: first ?? '', uri: second };
  const exchanges = [{ ...initial, expectations: [] as (readonly string[])[] }];
  let sends = 0;
  for (const rule of rules) {
    const directive = leadingWords(rule, 2);
    if (directive === 'http-check expect') exchanges.at(-1)?.expectations.push(texts(rule));
    if (directive !== 'http-check send') continue;
    // The first `send` completes the request of `option httpchk`.
    const base = (sends === 0 ? exchanges.pop() : undefined) ?? {
      method: 'OPTIONS',
      uri: '/',
      expectations: [],
    };
    const options = sendOptions(texts(rule));
    const uri = options.get('uri') ?? options.get('uri-lf') ?? base.uri;
    exchanges.push({ ...base, method: options.get('meth') ?? base.method, uri });
    sends += 1;
  }
  return exchanges;
}

function sendOptions(words: readonly string[]): ReadonlyMap<string, string> {
  const options = new Map<string, string>();
  for (let at = 0; at < words.length; at += 1 + (SEND_VALUES.get(words[at] ?? '') ?? 1))
    options.set(words[at] ?? '', words[at + 1] ?? '');
  return options;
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
