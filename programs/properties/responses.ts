import { propertyIdOf } from '../../sim/index.ts';
import type { ProcessTypes, PropertyFamily } from '../../sim/index.ts';
import { ANSWERS_WITH, NOT_MADE } from '../../sim/format/text/measure-name.ts';
import { PROGRAM_ENDED_MESSAGE } from '../runtime/current.ts';
import { NO_RESPONSE, fieldOf, fieldsNeededBy } from '../runtime/requests/earlier-responses.ts';
import { isFetch } from '../runtime/requests/requests.ts';
import type { HttpRequest } from '../runtime/requests/request-types.ts';

const REQUESTS_ANSWERED = 'requests-answered';

/** What is checked of a plan with these requests. */
export function responseProperties(requests: readonly unknown[]): readonly PropertyFamily<ProcessTypes>[] {
  const fields = new Set(requests.filter(isFetch).flatMap(fieldsNeededBy));
  return [requestsAnswered, ...[...fields].map(fieldAnswered)];
}

/** Requests that need a field which no answer has, as with a mistyped name, are never made. */
function fieldAnswered(field: string): PropertyFamily<ProcessTypes> {
  const id = propertyIdOf(`an answer has ${field}`);
  const sentence = `A response has the field '${field}', which other requests need.`;
  return {
    name: id,
    properties: [{ id, sentence, requirements: [], kind: 'sometimes' }],
    monitor(view, report) {
      const requestBodies = new Map<string, unknown>();
      return {
        onRequest(node, request, body, origin) {
          if (origin < 0) requestBodies.set(`${node} ${request}`, body);
        },
        onRespond(node, request, response, origin) {
          if (origin >= 0 || typeof response !== 'object' || response === null || !('body' in response))
            return;
          const planned = requestBodies.get(`${node} ${request}`);
          if (!isFetch(planned)) return;
          const known = fieldsFromResponse(planned, response.body);
          if ((fieldOf(known, field) ?? fieldOf({ [view.name(node)]: known }, field)) !== undefined)
            report.exercise(id);
        },
      };
    },
  };
}

/** What later requests can take from an answer. */
function fieldsFromResponse({ as: name }: Pick<HttpRequest, 'as'>, body: unknown): unknown {
  return name === undefined ? body : { ...(typeof body === 'object' && body), [name]: body };
}

/** Where every request fails, as with the wrong name of a host, whatever holds has shown nothing. */
const requestsAnswered: PropertyFamily<ProcessTypes> = {
  name: REQUESTS_ANSWERED,
  properties: [
    {
      id: REQUESTS_ANSWERED,
      sentence: 'A workload request gets a response, not a connection error.',
      requirements: [],
      kind: 'sometimes',
    },
  ],
  monitor: (_view, report) => ({
    onRespond(_node, _id, response, origin) {
      if (origin >= 0) return;
      report.share(`${ANSWERS_WITH}${responseKind(response)}`, 1, 1);
      const isError = typeof response === 'object' && response !== null && 'error' in response;
      if (!isError) report.exercise(REQUESTS_ANSWERED);
    },
  }),
};

/** From here on, a status says that the server has failed. */
const MIN_SERVER_ERROR_STATUS = 500;

/** Whether the answer is one, though it may be that something cannot be had. Null: the request was never made. */
export function isServed(response: unknown): boolean | null {
  if (responseKind(response) === NOT_MADE) return null;
  if (typeof response !== 'object' || response === null) return true;
  return (
    !('error' in response) && !('status' in response && Number(response.status) >= MIN_SERVER_ERROR_STATUS)
  );
}

/** What the summary of a run calls it: the status of a response over HTTP, or the code of an error. */
export function responseKind(response: unknown): string {
  if (typeof response !== 'object' || response === null) return 'a value';
  if ('error' in response) {
    const error = String(response.error);
    if (error.startsWith(NO_RESPONSE)) return NOT_MADE;
    if (error.startsWith('no answer within')) return 'no answer';
    if (error === PROGRAM_ENDED_MESSAGE) return 'an ended client';
    if (error === 'other side closed') return 'a closed connection';
    return /\bE[A-Z]{3,}\b/.exec(error)?.[0] ?? 'an error';
  }
  if ('result' in response && response.result === false) return 'false';
  return 'status' in response ? String(response.status) : 'a result';
}
