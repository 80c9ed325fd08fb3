import type { PropertyWithWorkload, Workload } from '../../../../sim/index.ts';
import { expectKnown } from '../../../../sim/primitives/values/expect-known.ts';
import { ANSWERS_IN_THE_END as ID } from '../responses.ts';
import { AnswersMonitor, TRIES } from './answers-monitor.ts';
import { kindOf } from './operations.ts';
import { repeatedRequest } from './repeated-request.ts';
import { RequestTemplate } from './request-template.ts';
import type { Ask } from './request-template.ts';
import { QuietPeriod, REQUEST_WINDOW } from './timing.ts';
import type { QuietOptions } from './timing.ts';

/** Options of {@link answersInTheEnd}. */
export interface AnswersOptions extends QuietOptions {
  /** A request to send in addition to the requests of the system and of other properties. Default: none. */
  readonly ask?: Ask;
  /**
   * The requests that are meant to wait for other requests, such as a long poll or the wait for a lock: names of functions,
   * or methods with URLs, as in `['acquire', 'GET http://app:8080/events']`. Default: none.
   */
  readonly mayWait?: readonly string[];
}

/**
 * Liveness: every call returns, and every kind of request that was served once is served again after the faults end.
 * Assumes that no call waits for another request, unless `mayWait` names it, and that only a broken system responds to
 * every request of a kind with an error, `false` or a status of 500 or more.
 *
 * ```ts
 * properties: [answersInTheEnd()],
 * ```
 *
 * @throws {TypeError} if the options are invalid
 */
export function answersInTheEnd(options: AnswersOptions = {}): PropertyWithWorkload {
  expectKnown('answersInTheEnd', options, ['ask', 'at', 'mayWait', 'recoversWithin']);
  const { ask, at, mayWait = [] } = options;
  if (!isListOfStrings(mayWait))
    throw new TypeError("answersInTheEnd: mayWait must be a list of names, such as ['poll']");
  const quiet = new QuietPeriod('answersInTheEnd', options);
  const own = ask === undefined ? null : repeatedRequest('answersInTheEnd: ask', ask, at);
  const template = ask === undefined ? null : new RequestTemplate('answersInTheEnd: ask', ask, []);
  const workload: Workload = {
    key: ID,
    repeats: true,
    requests(random, run) {
      const isPlanned = run.planned.some(({ body }) => template?.fieldsOf(body) !== null);
      const added = own === null || isPlanned ? [] : own.requests(random, run);
      const before = [...run.planned, ...added].filter(
        ({ at: time, node }) => time < run.chaos && (at?.includes(node) ?? true),
      );
      const kinds = new Map(before.map(({ node, body }) => [`${node} ${kindOf(body)}`, { node, body }]));
      const last = Array.from({ length: TRIES }, () => [...kinds.values()]).flat();
      // Wait for the final reads of other properties: a repeated write could hide a lost one, or fall between
      // two reads that are compared.
      const wait = run.planned.some(({ at: time }) => time >= run.chaos) ? REQUEST_WINDOW : 0;
      return [
        ...added,
        ...quiet.scheduleAfter(run, last).map((request) => ({ ...request, at: request.at + wait })),
      ];
    },
  };
  return {
    name: ID,
    properties: [
      {
        id: ID,
        sentence: 'Each call returns, and a request that succeeded once succeeds again after recovery.',
        precondition: 'a request that succeeds, and a run that lasts until its quiet period is over',
        requirements: [],
        kind: 'eventually',
      },
    ],
    workload,
    recovery: quiet.recovery + REQUEST_WINDOW,
    shortRecovery: quiet.shortRecovery,
    monitor: (view, report, _selected, profile) =>
      new AnswersMonitor(view, report, {
        quiet,
        at,
        mayWait,
        promptKinds: profile?.promptKinds ?? [],
        servedKinds: profile?.servedKinds ?? [],
      }),
  };
}

function isListOfStrings(value: unknown): boolean {
  return Array.isArray(value) && value.every((each) => typeof each === 'string');
}
