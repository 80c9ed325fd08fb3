import { spawnSync } from 'node:child_process';
import { EventEmitter } from 'node:events';
import { ServerResponse } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';
import { liveContext } from './context.ts';
import { intercepted } from './copy-server.ts';
import { collectBody } from './held-responses.ts';
import { FrameReader, encodeFrame } from './messages/frames.ts';
import type { RecorderApi } from './messages/messages.ts';
import { patch } from './patch.ts';
import { collectRequest } from './requests.ts';

/** Sends its input to a port, and prints the reply. The replies of a recording's hub fit into one segment. */
const RELAY = `const socket = require('node:net').connect(Number(process.argv[1]), '127.0.0.1');
process.stdin.pipe(socket, { end: false });
socket.once('data', (reply) => process.stdout.write(reply, () => process.exit()));`;

interface RecorderParts {
  readonly hubPort: number;
  readonly readVariables: () => NodeJS.ProcessEnv;
  /** Whether the agent intercepts the `inject` of Fastify or hapi in this process. */
  readonly hasInject: () => boolean;
  readonly reportLoss: RecorderApi['lost'];
}

/**
 * Records the requests of injectors that the agent does not know, such as serverless-http. Each assigns a socket to a
 * response before it calls the application. That call cannot be delayed, so the process blocks while the hub reads the data.
 */
export function recordOtherInjectors({ hubPort, readVariables, hasInject, reportLoss }: RecorderParts): void {
  const record = (request: IncomingMessage, response: ServerResponse): void => {
    const call = <Name extends 'begin' | 'end'>(name: Name, ...[argument]: Parameters<RecorderApi[Name]>) => {
      const input = encodeFrame({ id: 0, name, argument });
      const { stdout, error } = spawnSync(process.execPath, ['-e', RELAY, `${hubPort}`], { input, env: {} });
      const reply = error === undefined ? new FrameReader().take(stdout)[0]?.header : undefined;
      if (reply === undefined)
        reportLoss(`${request.method} ${request.url} (${error?.message ?? 'its report has got no reply'})`);
      return (reply as { readonly result: Awaited<ReturnType<RecorderApi[Name]>> } | undefined)?.result;
    };
    intercepted.add(request);
    const sent = collectRequest(request);
    const begun = call('begin', { ...sent(), variables: readVariables() });
    const body = collectBody(response, () => undefined);
    // The injector's own listener may let the test go on, and reset the data.
    response.prependOnceListener('finish', () => {
      const answer = { status: response.statusCode, responseHeaders: response.getHeaders(), body: body() };
      const exchange = { ...answer, request: sent(), pattern: null, copyPort: 0, foreignServer: null };
      if (begun !== undefined) call('end', { id: begun.id, exchange });
    });
  };
  const reportIfMissed = (request: IncomingMessage, response: ServerResponse): void => {
    const line = `${request.method} ${request.url}`;
    response.once('finish', () => {
      if (!intercepted.has(request))
        reportLoss(`${line} (it reached its handler in a way that Lockstep does not intercept)`);
    });
  };
  // Some injectors give the response a stand-in for its request, which is then the stream that was created last.
  let lastStream: unknown;
  patch(EventEmitter, 'init', (emitter, args, init) => {
    if (emitter instanceof Readable) lastStream = emitter;
    return init(...args);
  });
  patch<ServerResponse>(ServerResponse.prototype, 'assignSocket', (response, args, assign) => {
    const request = (response.req.url === undefined ? Object(lastStream) : response.req) as IncomingMessage;
    // The sockets of servers, and the responses of Fastify's and hapi's `inject`, have these fields.
    const isKnown =
      'server' in Object(args[0]) || (hasInject() && ('_lightMyRequest' in response || '_shot' in response));
    if (request.url !== undefined && !intercepted.has(request) && liveContext() === undefined)
      (isKnown ? reportIfMissed : record)(request, response);
    return assign(...args);
  });
}
