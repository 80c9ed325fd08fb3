import type { ControllerResponse } from './message.ts';

/**
 * OpenZiti's API error for a request that only a leader can serve, while the cluster has no leader. The
 * client may retry.
 */
export interface ApiError {
  readonly status: 503;
  readonly code: 'CLUSTER_NO_LEADER';
  readonly message: string;
}

const NO_LEADER: ApiError = {
  status: 503,
  code: 'CLUSTER_NO_LEADER',
  message: 'the cluster has no leader at present; ask again',
};

/**
 * Returns the `CLUSTER_NO_LEADER` API error if the response is a refusal for lack of a leader, and null
 * otherwise. Clients can thus distinguish this case from all other errors (OpenZiti #2738).
 */
export function noLeaderError(response: ControllerResponse): ApiError | null {
  switch (response.kind) {
    case 'refused':
      return response.reason === 'NOT_LEADER' && response.leader === null ? NO_LEADER : null;
    case 'joined':
    case 'operated': {
      const { outcome } = response;
      return outcome.kind === 'refused' && outcome.refusal.code === 'NO_LEADER' ? NO_LEADER : null;
    }
    case 'session':
    case 'result':
    case 'answer':
    case 'changed':
    case 'transferred':
    case 'connected':
    case 'http-response':
    case 'controllers':
    case 'members':
    case 'episodes':
    case 'init-done':
    case 'init-refused':
      return null;
  }
}

/** Formats an API error as the JSON body of an HTTP response, in OpenZiti's format. */
export function apiErrorJson({ code, message }: ApiError): string {
  return JSON.stringify({ error: { code, message }, meta: {} });
}
