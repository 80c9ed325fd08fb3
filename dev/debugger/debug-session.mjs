import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { basename } from 'node:path';
import { WebSocket } from 'ws';

/**
 * A place at which the debugger has stopped, as the source map names it.
 *
 * @typedef {object} Stop
 * @property {string} file the name of the source file
 * @property {string} code the source line, without its indentation
 * @property {unknown} value that of the expression, or the error that it throws
 */

/**
 * Runs the command, attaches a debugger to the inspector that it opens on a free port, and continues at every stop.
 *
 * @param {readonly string[]} argv the arguments of Node
 * @param {string} cwd
 * @param {string} expression evaluated at each stop
 * @param {NodeJS.ProcessEnv} [env] its PATH selects the version of Node. Default: this process's Node and environment.
 * @returns {Promise<{ stops: Stop[], code: number, stdout: string, stderr: string }>}
 */
export async function debugSession(argv, cwd, expression, env) {
  const child = spawn(env === undefined ? process.execPath : 'node', ['--inspect-port=0', ...argv], {
    cwd,
    env,
    timeout: 200_000,
    killSignal: 'SIGKILL',
  });
  const output = { stdout: '', stderr: '' };
  /** @type {Promise<Stop[]> | undefined} */
  let stops;
  child.stdout.setEncoding('utf8').on('data', (text) => (output.stdout += text));
  child.stderr.setEncoding('utf8').on('data', (text) => {
    output.stderr += text;
    const [, url] = /^Debugger listening on (ws:\/\/127\.0\.0\.1:\S+)\n/m.exec(output.stderr) ?? [];
    if (url !== undefined) stops ??= stopsOf(new WebSocket(url), expression);
  });
  const [code] = await once(child, 'close');
  return { stops: (await stops) ?? [], code, ...output };
}

/**
 * @param {WebSocket} socket
 * @param {string} expression
 */
async function stopsOf(socket, expression) {
  /** @type {Stop[]} */
  const stops = [];
  const scripts = new Map();
  let id = 0;
  const post = (/** @type {string} */ method, params = {}) =>
    socket.send(JSON.stringify({ id: (id += 1), method, params }));
  /** @type {Omit<Stop, 'value'> | null} */
  let place = null;
  socket.on('message', (/** @type {Buffer} */ data) => {
    const { method, params, result, id: answered } = JSON.parse(data.toString());
    if (method === 'Debugger.scriptParsed') scripts.set(params.scriptId, params);
    // Node accepts messages a moment before it waits, and would miss an earlier request to continue.
    if (method === 'NodeRuntime.waitingForDebugger') post('Runtime.runIfWaitingForDebugger');
    if (method === 'NodeRuntime.waitingForDisconnect') socket.close();
    if (method === 'Debugger.paused') {
      const [{ location, callFrameId }] = params.callFrames;
      place = sourceOf(scripts.get(location.scriptId), location);
      post('Debugger.evaluateOnCallFrame', { callFrameId, expression, returnByValue: true });
    } else if (place !== null && answered === id) {
      stops.push({
        ...place,
        value: result.exceptionDetails ? result.result.description : result.result.value,
      });
      place = null;
      post('Debugger.resume');
    }
  });
  socket.on('open', () => {
    post('NodeRuntime.notifyWhenWaitingForDisconnect', { enabled: true });
    post('Debugger.enable');
    post('NodeRuntime.enable');
  });
  await once(socket, 'close');
  return stops;
}

/**
 * @param {{ url: string, sourceMapURL: string }} script
 * @param {{ lineNumber: number, columnNumber: number }} location
 */
function sourceOf({ url, sourceMapURL }, { lineNumber, columnNumber }) {
  if (sourceMapURL === '') return { file: basename(url), code: '' };
  const inline = sourceMapURL.split(';base64,')[1];
  const base = inline === undefined ? new URL(sourceMapURL, url) : undefined;
  const map = JSON.parse(String(base ? readFileSync(base) : Buffer.from(inline ?? '', 'base64')));
  const entry = new SourceMap(map).findEntry(lineNumber, columnNumber);
  if (!('originalSource' in entry)) return { file: basename(url), code: '' };
  const source = new URL(entry.originalSource, base);
  const embedded = map.sourcesContent?.[map.sources.indexOf(entry.originalSource)];
  const text = String(existsSync(source) ? readFileSync(source) : embedded);
  return { file: basename(source.pathname), code: text.split('\n')[entry.originalLine]?.trim() ?? '' };
}

/**
 * Parses the command's JSON document, which follows what the system has logged.
 *
 * @param {string} stdout
 * @returns {{ hash: string, files: { trace: string } }}
 */
export function documentIn(stdout) {
  return JSON.parse(stdout.slice(stdout.search(/^\{/m)));
}
