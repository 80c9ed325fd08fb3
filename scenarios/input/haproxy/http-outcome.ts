import { connectsOf, isDiverted, opensTls } from './check-connections.ts';
import { quoted } from './diagnostics.ts';
import type { Position } from './diagnostics.ts';
import {
  exchangesOf,
  isHealthRequest,
  isKnownExpectation,
  lacksHost,
  responseTo,
  satisfies,
  unknownPartsOf,
} from './http-check.ts';
import type { Exchange } from './http-check.ts';
import type { Server } from './servers.ts';
import { leadingWords } from './words.ts';
import type { Statement } from './words.ts';

/** A part of a health check whose effect Lockstep cannot tell. */
export interface Doubt {
  readonly position: Position;
  /** A clause that names the part. */
  readonly cause: string;
}

/** What a health check does with OpenZiti's controllers. */
export interface Outcome {
  /** The controllers that pass it if all doubtful parts work. It is `unknown` only if the check has no known defect. */
  readonly passes: 'leader' | 'followers' | 'all' | 'none' | 'unknown';
  /** The known defect, as a clause. Empty if there is none. */
  readonly cause: string;
  /** The rule that causes the defect, if it is not the one that chooses the kind of check. */
  readonly position?: Position;
  readonly doubts: readonly Doubt[];
  /** Whether it requests the leader endpoint, and has no known defect. */
  readonly isLeaderCheck: boolean;
}

/** A known defect of a check. */
export type Defect = Pick<Outcome, 'passes' | 'cause' | 'position'>;

/** The defect of a check that sends plain text to a controller. */
export const WITHOUT_TLS: Defect = {
  passes: 'none',
  cause: 'the check does not use TLS, which controllers require (`check-ssl`)',
};

/** Matches an `http-check connect` that reaches the server as its clients do. */
const PLAIN_CONNECT = /^http-check connect(?: (?:default|ssl|linger|alpn (?:h2,)?http\/1\.1))*$/;

/** Evaluates the rules of an HTTP check. Defects and doubts are found independently, so that no doubt hides a defect. */
export function httpOutcome(rules: readonly Statement[], server: Server): Outcome {
  if (!rules.some((rule) => ['option httpchk', 'http-check send'].includes(leadingWords(rule, 2)))) {
    const cause = 'the rules of `http-check` replace those of `defaults`, and send no request';
    return { passes: 'none', cause, doubts: [], isLeaderCheck: false };
  }
  const exchanges = exchangesOf(rules);
  const doubts = doubtsAbout(rules, exchanges);
  const defect = transportDefect(rules, exchanges, server) ?? selectionDefect(exchanges);
  if (defect !== undefined) return { ...defect, doubts, isLeaderCheck: false };
  const isLeaderCheck = exchanges.some(asksForLeader);
  return { passes: doubts.length > 0 ? 'unknown' : 'leader', cause: '', doubts, isLeaderCheck };
}

/** Returns why controllers refuse a request. Another program responds only to a path of its own at another address. */
function transportDefect(
  rules: readonly Statement[],
  exchanges: readonly Exchange[],
  server: Server,
): Defect | undefined {
  const toOthers = exchanges.filter((each) => !isHealthRequest(each) && isDiverted(each.connect, server));
  const connects = [...connectsOf(rules), ...exchanges.map(({ connect }) => connect)];
  const exempt = new Set(toOthers.map(({ connect }) => connect));
  if (connects.some((connect) => !exempt.has(connect) && !opensTls(connect, server))) return WITHOUT_TLS;
  if (exchanges.some((each) => !exempt.has(each.connect) && lacksHost(each)))
    return { passes: 'none', cause: 'a request with HTTP/1.1 and no `Host` header gets status 400' };
  return undefined;
}

/** Returns why the responses cannot select the leader alone, whatever the rules that are not evaluated do. */
function selectionDefect(exchanges: readonly Exchange[]): Defect | undefined {
  const [leader, follower] = [true, false].map((isLeader) => {
    const results = exchanges.map((exchange) => {
      const response = responseTo(exchange, isLeader);
      return response && satisfies(response, exchange);
    });
    return results.includes(false) ? false : results.includes(null) ? null : true;
  });
  const mayDiffer = exchanges.some((each) => asksForLeader(each) || responseTo(each, true) === null);
  if (mayDiffer && leader !== false && follower !== true) return undefined;
  const known = exchanges.filter((each) => responseTo(each, true) !== null);
  const statuses = [true, false].map((isLeader) =>
    known.map((each) => responseTo(each, isLeader)?.status).join(', '),
  );
  const cause = `to ${known.map(quotedRequest).join(', ')}, the leader responds with ${statuses[0]} and a follower with ${statuses[1]}`;
  const passes = leader === false ? (follower === false ? 'none' : 'followers') : 'all';
  const rule = faultyExpectation(known, passes);
  if (rule === undefined) return { passes, cause };
  const effect = passes === 'all' ? 'accepts both' : "rejects the leader's response";
  const [{ line, column }] = rule;
  return {
    passes,
    cause: `${cause}, and ${quoted(leadingWords(rule, Infinity))} ${effect}`,
    position: { line, column },
  };
}

/** Returns the expectation that rejects the leader or accepts a follower, if the request is the right one. */
function faultyExpectation(exchanges: readonly Exchange[], passes: Defect['passes']): Statement | undefined {
  const exchange = exchanges.find(asksForLeader);
  const response = exchange && responseTo(exchange, true);
  if (!exchange || !response) return undefined;
  return exchange.expectations.find(
    (rule) => satisfies(response, { ...exchange, expectations: [rule] }) === (passes === 'all'),
  );
}

function asksForLeader(exchange: Exchange): boolean {
  return responseTo(exchange, true)?.status !== responseTo(exchange, false)?.status;
}

function doubtsAbout(rules: readonly Statement[], exchanges: readonly Exchange[]): readonly Doubt[] {
  const foreign = exchanges
    .filter((exchange) => !isHealthRequest(exchange))
    .map((exchange) => ({
      position: exchange.positions.uri,
      cause: `${quotedRequest(exchange)} is none of OpenZiti's health checks`,
    }));
  const unknown = [
    ...unknownRulesOf(rules).map((rule) => ({ ...rule[0], text: leadingWords(rule, Infinity) })),
    ...exchanges.flatMap(unknownPartsOf),
  ];
  return [
    ...foreign,
    ...unknown.map(({ text, ...position }) => ({ position, cause: `${quoted(text)} is not evaluated` })),
  ];
}

/** Returns the rules that go beyond one plain connection, one request, and known tests of its response, in that order. */
function unknownRulesOf(rules: readonly Statement[]): readonly Statement[] {
  const steps = rules.filter((rule) => !/^option |^http-check comment$/.test(leadingWords(rule, 2)));
  const sendAt = steps[0]?.[1]?.text === 'connect' ? 1 : 0;
  return steps.filter((rule, at) => {
    const line = leadingWords(rule, Infinity);
    if (at < sendAt) return !PLAIN_CONNECT.test(line);
    if (line.startsWith('http-check expect ')) return !isKnownExpectation(rule);
    return at > sendAt || !/^http-check send\b(?!.* body)/.test(line);
  });
}

function quotedRequest({ method, uri }: Exchange): string {
  return quoted(`${method} ${uri}`);
}
