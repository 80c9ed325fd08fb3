import { noteCredentials } from '../../platform/secrets/secrets.ts';
import type { Exchange } from './agent/messages/messages.ts';

/** Notes the credentials of a request and its response, which the tests and a finding may show without their names. */
export function noteCredentialsOf({ request, responseHeaders, body }: Exchange): void {
  noteCredentials(JSON.stringify(request), true);
  noteCredentials(JSON.stringify({ responseHeaders, body }));
}
