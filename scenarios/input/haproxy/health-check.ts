import { CHECK_TARGET } from '../../nodes/balancer/balancer-settings.ts';
import { connectsOf, isDiverted, opensTls } from './check-connections.ts';
import type { Position } from './diagnostics.ts';
import { WITHOUT_TLS, httpOutcome } from './http-outcome.ts';
import type { Outcome } from './http-outcome.ts';
import { lineageOf } from './sections.ts';
import type { Section } from './sections.ts';
import type { Server } from './servers.ts';
import { trackedServer } from './tracked-server.ts';
import { leadingWords } from './words.ts';
import type { Statement } from './words.ts';

/** A backend's health check, and what it does with OpenZiti's controllers. */
export interface HealthCheck extends Outcome {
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

/** Evaluates the check of a backend's server. `sections` are all of the file, in which it may track another server. */
export function healthCheckOf(backend: Section, server: Server, sections: readonly Section[]): HealthCheck {
  if (!server.options.has('track') || server.options.has('check')) return ownCheckOf(backend, server);
  const common = { position: server.keyword, usesTls: opensTls(undefined, server), isSelective: true };
  const tracked = trackedServer(backend, server, sections);
  if (tracked === undefined)
    return { ...common, ...defective('none', 'the option `track` tracks no server with a check') };
  const { passes, cause, position } = ownCheckOf(tracked.backend, tracked.server);
  const doubtful = opaque(
    server.keyword,
    'the tracked server may be another controller, or its check may not work',
  );
  return { ...common, ...doubtful, ...(cause !== '' && { passes, cause, position }) };
}

function defective(passes: Outcome['passes'], cause: string): Outcome {
  return { passes, cause, doubts: [], isLeaderCheck: false };
}

function opaque(position: Position, cause: string): Outcome {
  return { passes: 'unknown', cause: '', doubts: [{ position, cause }], isLeaderCheck: false };
}

function ownCheckOf(backend: Section, server: Server): HealthCheck {
  const lineage = lineageOf(backend);
  const option = lineage
    .flatMap(({ statements }) => statements)
    .findLast((statement) => CHECK_OPTIONS.includes(leadingWords(statement, 2)));
  const position = option?.[0] ?? server.keyword;
  const kind = option?.[1]?.text;
  const common = { position, usesTls: opensTls(undefined, server), isSelective: true };
  const plain = (cause: string): HealthCheck => ({
    ...common,
    ...defective('all', cause),
    isSelective: false,
  });
  if (!server.options.has('check'))
    return { ...plain('no server has the option `check`'), position: server.keyword };
  if (kind === undefined || kind === 'ssl-hello-chk') return plain('the check only connects');
  if (kind === 'external-check') return { ...common, ...opaque(position, 'the check runs a program') };
  if (PROTOCOL_CHECKS.includes(kind))
    return { ...plain(`controllers do not speak the protocol of \`option ${kind}\``), passes: 'none' };
  const rules = rulesOf(lineage, kind === 'httpchk' ? 'http-check' : kind, `option ${kind}`);
  const stated = connectsOf(rules);
  const connects = stated.length > 0 ? stated : [undefined];
  if (kind === 'httpchk')
    return {
      ...common,
      ...httpOutcome(rules, server),
      usesTls: connects.every((each) => opensTls(each, server)),
    };
  if (!rules.some((rule) => leadingWords(rule, 2) === 'tcp-check expect'))
    return plain('the check expects no response');
  const mayGetResponse = connects.some((each) => opensTls(each, server) || isDiverted(each, server));
  return {
    ...common,
    ...opaque(position, 'the rules of `tcp-check` are not evaluated'),
    ...(!mayGetResponse && WITHOUT_TLS),
  };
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
