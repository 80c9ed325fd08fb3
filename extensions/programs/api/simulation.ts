/* Loads and runs the programs of a system, and reads what they have done. */

export { withNeutralLocale } from '../../../platform/locale/neutral-locale.ts';
export { trackCalls } from '../calls/call-log.ts';
export { patternOf } from '../calls/call.ts';
export { nodeFor } from '../os/tcp/missing-server.ts';
export type { MissingHost } from '../os/tcp/missing-server.ts';
export { shortenContent } from '../runtime/labels/short-text.ts';
export { loadCode } from '../runtime/load-programs.ts';
export { isProgram } from '../../../platform/programs/loadable-process.ts';
export { isFetch } from '../runtime/requests/requests.ts';
export { runToEnd, runWhile } from '../runtime/settle.ts';
export type { EndNote } from '../runtime/termination.ts';
export { LogCollector } from '../script/logs.ts';
export { exactStack } from '../runtime/labels/user-stack.ts';
export { ASSERTIONS_HOLD } from '../properties/assertions.ts';
export { NO_RESPONSE, fieldsNeededBy } from '../runtime/requests/earlier-responses.ts';
export { loginStatusIn } from '../runtime/requests/http-session.ts';
export type { HttpRequest, HttpResponse } from '../runtime/requests/request-types.ts';
