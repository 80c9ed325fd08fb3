import { declaringOptionOf } from '../../../sim/consensus/plans/declared-requests.ts';
import { AttemptCounter } from '../../../sim/index.ts';
import type { ProcessTypes, RunObserver } from '../../../sim/index.ts';
import { operationIn } from '../node/assert/assertion-notes.ts';
import { isFetch, formatTarget } from '../runtime/requests/requests.ts';
import type { CallRequest, HttpResponse } from '../runtime/requests/request-types.ts';
import { shorten } from '../runtime/labels/short-text.ts';
import { isSegment } from '../os/tcp/segment.ts';
import type { UnreachedNote } from '../os/tcp/failures.ts';
import { FaultAftermath } from './ready-made/fault-aftermath.ts';
import { trackOperations } from './ready-made/operations.ts';
import { responseKind } from './responses.ts';
import { ABANDONED } from '../runtime/requests/abandon.ts';
import { TOO_MANY_CALLS } from '../runtime/requests/open-calls.ts';

/** The lowest HTTP status that counts as a failed request. */
const MIN_ERROR_STATUS = 400;

/**
 * Counts the workload requests, reported operations and connections between programs that succeed. Many programs continue
 * after an error, and every property holds vacuously in a system that does nothing.
 */
export function programAttempts(): RunObserver<ProcessTypes> {
  const requests = new AttemptCounter('requests');
  const operations = new AttemptCounter('operations');
  const connections = new AttemptCounter('connections');
  /** The credentials with which requests have succeeded, and the credentials that got a 401. */
  const [accepted, refused] = [new Set<string>(), new Set<string>()];
  /** For each called function, the number of rejections that no fault explains, and the first error message. */
  const rejected = new Map<string, { readonly first: string; times: number }>();
  return {
    watches: [
      (view) => {
        const faults = new FaultAftermath(view);
        return {
          parts: [faults],
          ...trackOperations(view, (operation) => () => {
            const { node, request: sentRequest, response } = operation;
            const expected = isFetch(sentRequest) ? sentRequest.expectedStatus : undefined;
            const target = declaringOptionOf(sentRequest) ?? formatTarget(sentRequest) ?? 'others';
            // An intended rejection says nothing about the other requests to its route.
            const targetCounter = requests.of(
              expected === undefined ? target : `${target} (expecting ${expected})`,
            );
            const { status, body, error, method = '', url = '' } = response as HttpResponse;
            if (error === TOO_MANY_CALLS || error === ABANDONED) return;
            if (status !== undefined) connections.succeed();
            if (status !== undefined && (status === 401 || status < MIN_ERROR_STATUS))
              (status === 401 ? refused : accepted).add(credentialsOf(node, sentRequest));
            const isExpected =
              expected === undefined ? (status ?? 0) < MIN_ERROR_STATUS : status === expected;
            if (error === undefined && isExpected) {
              requests.succeed();
              targetCounter.succeed();
              return;
            }
            const call = isFetch(sentRequest) ? undefined : (sentRequest as CallRequest | undefined)?.call;
            const kind = responseKind(response);
            const first = error?.split('\n', 1)[0] ?? `${method} ${url}`;
            requests.fail(call === undefined ? kind : `${call}: ${kind}`, first);
            targetCounter.fail(
              kind,
              shorten(error ?? (typeof body === 'string' ? body : JSON.stringify(body ?? ''))),
            );
            if (call === undefined || (faults.hasBegun && faults.explains(operation))) return;
            const before = rejected.get(call) ?? { first, times: 0 };
            rejected.set(call, { ...before, times: before.times + 1 });
          }),
          onDeliver(_from, _to, payload) {
            if (isSegment(payload) && payload.kind === 'syn-ack') connections.succeed();
          },
          onNote(_node, observed) {
            const { status } = operationIn(observed) ?? {};
            if (status === 'served') operations.succeed();
            if (status === 'failed') operations.fail('a failed operation');
            const note = observed as UnreachedNote | null;
            // A single node has no peers, so any address that it fails to reach is outside the system.
            if (note?.kind === 'unreached' && view.nodeCount > 1) connections.fail(note.reason, note.message);
          },
        };
      },
    ],
    findings() {
      // A workload may send invalid credentials on purpose, in addition to valid ones.
      requests.hasAuthenticated = [...accepted].some((each) => each !== '' && !refused.has(each));
      const attempts = [requests.attempts, operations.attempts, connections.attempts].filter(
        (each) => each !== null,
      );
      const findings = [...rejected].map(([call, { first, times }]) => {
        const timesText = times === 1 ? '' : ` ${times} times, first`;
        const text = `the call ${call} was rejected${timesText} with: ${first}`;
        return {
          kind: 'call-rejected',
          text,
          remedy: 'If the call is meant to fail, catch the error in its function, and return a result.',
        };
      });
      return {
        ...(attempts.length > 0 && { attempts }),
        ...(findings.length > 0 && { findings }),
      };
    },
  };
}

/**
 * Returns a key for a request's client and credential headers, or an empty string if it has no credentials.
 */
function credentialsOf(node: number, request: unknown): string {
  const headers = Object.entries((isFetch(request) && request.headers) || {});
  const stated = headers.filter(([name]) => /authorization|cookie|token|api-?key/i.test(name));
  return stated.length === 0 ? '' : `${node} ${JSON.stringify(stated)}`;
}
