import { CHECK_TARGET } from '../balancer/balancer-settings.ts';
import { quoted } from './diagnostics.ts';
import type { Position } from './diagnostics.ts';
import { exchangesOf, lacksHost, responseTo, satisfies, unknownPartOf } from './http-check.ts';
import { lineageOf } from './sections.ts';
import type { Section } from './sections.ts';
import type { Server } from './servers.ts';
import { leadingWords } from './words.ts';
import type { Statement } from './words.ts';

/** What a backend's health check does with OpenZiti's controllers. */
export interface HealthCheck {
  /** The controllers that pass it. */
  readonly passes: 'leader' | 'followers' | 'all' | 'none' | 'unknown';
  /** Why not exactly the leader passes, as a clause. Empty if it does. */
  readonly cause: string;
  /** Whether it tests a response, as the leader check of another product does. */
  readonly isSelective: boolean;
  readonly usesTls: boolean;
  readonly position: Position;
}

/** The checks that only test whether a server speaks another product's protocol. */
const PROTOCOL_CHECKS = ['ldap-check', 'mysql-check', 'pgsql-check', 'redis-check', 'smtpchk', 'spop-check'];

/** The options that choose the kind of check. The last one counts. */
export const CHECK_OPTIONS: readonly string[] = [
  ...PROTOCOL_CHECKS,
  'httpchk',
  'tcp-check',
  'ssl-hello-chk',
  'external-check',
].map((name) => `option ${name}`);

/** The directives that make a check find the leader. */
export const LEADER_CHECK = `\`option httpchk GET ${CHECK_TARGET}\``;

/** Matches an `http-check connect` that reaches the server as its clients do. */
const PLAIN_CONNECT = /^http-check connect(?: (?:default|ssl|linger|alpn (?:h2,)?http\/1\.1))*$/;

/** Evaluates the check of a backend's server. */
export function healthCheckOf(backend: Section, server: Server): HealthCheck {
  const lineage = lineageOf(backend);
  const option = lineage
    .flatMap(({ statements }) => statements)
    .findLast((statement) => CHECK_OPTIONS.includes(leadingWords(statement, 2)));
  const position = option?.[0] ?? server.keyword;
  const kind = option?.[1]?.text;
  const common = { position, usesTls: usesTls([], server) };
  const plain = (cause: string): HealthCheck => ({ passes: 'all', cause, isSelective: false, ...common });
  const opaque = (cause: string): HealthCheck => ({ passes: 'unknown', cause, isSelective: true, ...common });
  if (server.options.has('track') && !server.options.has('check'))
    return { ...opaque('the check of a tracked server is not evaluated'), position: server.keyword };
  if (!server.options.has('check'))
    return { ...plain('no server has the option `check`'), position: server.keyword };
  if (kind === undefined || kind === 'ssl-hello-chk') return plain('the check only connects');
  if (kind === 'external-check') return opaque('the check runs a program');
  if (PROTOCOL_CHECKS.includes(kind))
    return { ...plain(`controllers do not speak the protocol of \`option ${kind}\``), passes: 'none' };
  const rules = rulesOf(lineage, kind === 'httpchk' ? 'http-check' : kind, `option ${kind}`);
  if (kind === 'httpchk')
    return { ...httpOutcome(rules, server), isSelective: true, usesTls: usesTls(rules, server), position };
  const expects = rules.some((rule) => leadingWords(rule, 2) === 'tcp-check expect');
  return expects
    ? opaque('the rules of `tcp-check` are not evaluated')
    : plain('the check expects no response');
}

/** Returns the rules of a check. A section that has any replaces all those of its `defaults`, including the request. */
function rulesOf(lineage: readonly Section[], directive: string, option: string): readonly Statement[] {
  const isRule = (statement: Statement): boolean =>
    leadingWords(statement, 2) === option ||
    (statement[0].text === directive && !['send-state', 'disable-on-404'].includes(statement[1]?.text ?? ''));
  return (
    lineage.map(({ statements }) => statements.filter(isRule)).findLast((rules) => rules.length > 0) ?? []
  );
}

function httpOutcome(rules: readonly Statement[], server: Server): Pick<HealthCheck, 'passes' | 'cause'> {
  if (!rules.some((rule) => ['option httpchk', 'http-check send'].includes(leadingWords(rule, 2))))
    return {
      passes: 'none',
      cause: 'the rules of `http-check` replace those of `defaults`, and send no request',
    };
  const exchanges = exchangesOf(rules);
  const requests = exchanges.map(({ method, uri }) => quoted(`${method} ${uri}`));
  const foreign = exchanges.findIndex((exchange) => responseTo(exchange, true) === null);
  if (foreign >= 0)
    return { passes: 'unknown', cause: `${requests[foreign]} is none of OpenZiti's health checks` };
  if (!usesTls(rules, server))
    return { passes: 'none', cause: 'the check does not use TLS, which controllers require (`check-ssl`)' };
  if (exchanges.some(lacksHost))
    return { passes: 'none', cause: 'a request with HTTP/1.1 and no `Host` header gets status 400' };
  const unknown = unknownRuleOf(rules) ?? exchanges.map(unknownPartOf).find((part) => part !== undefined);
  if (unknown !== undefined) return { passes: 'unknown', cause: `${quoted(unknown)} is not evaluated` };
  const [leader, follower] = [true, false].map((isLeader) => {
    const results = exchanges.map((exchange) => {
      const response = responseTo(exchange, isLeader);
      return response && satisfies(response, exchange);
    });
    return results.includes(false) ? false : results.includes(null) ? null : true;
  });
  if (leader === null || follower === null)
    return {
      passes: 'unknown',
      cause: 'only `status`, `rstatus` and `string` of `http-check expect` are evaluated',
    };
  if (leader === true && follower === false) return { passes: 'leader', cause: '' };
  const statuses = [true, false].map((isLeader) =>
    exchanges.map((each) => responseTo(each, isLeader)?.status).join(', '),
  );
  const cause = `to ${requests.join(', ')}, the leader responds with ${statuses[0]} and a follower with ${statuses[1]}`;
  return { passes: leader === true ? 'all' : follower === true ? 'followers' : 'none', cause };
}

/** Returns the first rule that goes beyond one plain connection, one request, and tests of its response, in that order. */
function unknownRuleOf(rules: readonly Statement[]): string | undefined {
  const lines = rules
    .map((rule) => leadingWords(rule, Infinity))
    .filter((line) => !/^option |^http-check comment /.test(line));
  if (PLAIN_CONNECT.test(lines[0] ?? '')) lines.shift();
  if (/^http-check send\b(?!.* body)/.test(lines[0] ?? '')) lines.shift();
  return lines.find((line) => !line.startsWith('http-check expect '));
}

/** Whether a check connects with TLS. A server's `ssl` does not apply to a check of another address or port. */
function usesTls(rules: readonly Statement[], { options }: Server): boolean {
  const byDefault =
    options.has('check-ssl') ||
    (options.has('ssl') && !['port', 'addr', 'no-check-ssl'].some((name) => options.has(name)));
  const connects = rules.filter((rule) => leadingWords(rule, 2) === 'http-check connect');
  if (connects.length === 0) return byDefault;
  return connects.every((rule) =>
    rule.some(({ text }) => text === 'ssl' || (text === 'default' && byDefault)),
  );
}
