import { cookiesSetBy } from './experiments/flow/logins.ts';
import { SEQUENCES, changedBetween, statusOf } from './experiments/flow/step.ts';
import type { Dialogue, Snapshot, Step, StepRequest, Tables } from './experiments/flow/step.ts';
import type { RecordedRequest, RecordedState, TestRecording } from './record/test-recording.ts';

/** Converts a recorded request into the form that experiments send. */
export function requestOf({ method, path, headers, body }: RecordedRequest): StepRequest {
  return { method, path, headers, body: Buffer.from(body, 'base64').toString('latin1') };
}

/** Converts a recording into the texts of its requests and responses. */
export function dialogueOf({ requests }: TestRecording): Dialogue {
  return requests.map((recorded) => ({
    request: JSON.stringify(requestOf(recorded)),
    response:
      JSON.stringify(recorded.response.headers) + Buffer.from(recorded.response.body, 'base64').toString(),
  }));
}

/** Converts a recording into steps. Requests without a snapshot of the data are left out. */
export function stepsOf({ requests }: TestRecording): readonly Step[] {
  return requests.flatMap((recorded) => {
    const { before, after, response, inTransaction, overlaps } = recorded;
    if (before === null || after === null) return [];
    const caveat = inTransaction
      ? 'the test had a transaction open'
      : overlaps
        ? 'another request was in progress'
        : null;
    return [
      {
        request: requestOf(recorded),
        before: snapshotOf(before),
        status: statusOf(
          response.status,
          Buffer.from(response.body, 'base64').toString(),
          response.headers['location'],
        ),
        changed: changedBetween(snapshotOf(before), snapshotOf(after)),
        cookies: cookiesSetBy([response.headers['set-cookie'] ?? []].flat()),
        ...(caveat !== null && { caveat }),
      },
    ];
  });
}

/** Whether a recording has the contents of any database. The recording of a service with SQLite has none. */
export function hasData({ requests }: TestRecording): boolean {
  return requests.some(({ before }) => Object.keys(before ?? {}).length > 0);
}

function snapshotOf(state: RecordedState): Snapshot {
  const tablesOf = ({ kind, tables, sequences }: RecordedState[string]): Tables =>
    kind === 'postgres' ? { ...tables, [SEQUENCES]: JSON.stringify(sequences) } : tables;
  return Object.fromEntries(Object.entries(state).map(([node, contents]) => [node, tablesOf(contents)]));
}
