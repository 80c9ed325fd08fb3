import type { IncomingMessage } from 'node:http';
import { note } from 'lockstep/assert';
import type { CommandHost } from '../../../../../cli/command-host.ts';
import { runController } from '../../../commands/run-controller.ts';
import { listControllers } from '../../../../../core/controller/index.ts';
import type { ControllerState } from '../../../../../core/controller/index.ts';
import type { ControllerTypes } from '../../../controller/controller-types.ts';
import type { Caller } from '../../../identity/authenticator.ts';
import { ProcessRuntime } from '../../../process/process-runtime.ts';
import { StateFolder } from '../../../storage/state-folder.ts';
import { requestLocalController } from '../../../web/local-request.ts';
import type { LocalResponse } from '../../../web/local-request.ts';
import { WebServer } from '../../../web/web-server.ts';
import type { WebHandler } from '../../../web/web-server.ts';
import { WEB_PORT } from '../deployment.ts';
import type { Sample } from './samples.ts';

/*
 * This program is `lockstep controller`, with an operator on the same machine. The operator's questions go straight to
 * the handler of the web listener, because TLS would take most of the run's time. The wrappers below change nothing that
 * the controller does. They report what is on its disk, and choose the moments at which to ask.
 */

type Image = ControllerTypes['Durable'];

/** The interval of the questions that no step has prompted, in milliseconds. A lease ends without a step. */
const POLL_MS = 1_000;

const ROUTES = ['/controllers', '/raft-checks?type=short', '/members'];
const LEADER_ENDPOINT = '/health-checks/controller/raft?type=short';
const NEVER_CLOSED = {
  aborted: false,
  addEventListener(_type: string, _listener: unknown): void {},
} as AbortSignal;

let handler: WebHandler | undefined;
let runtime: ProcessRuntime<ControllerTypes> | undefined;
/** Whether to ask as soon as the controller is idle, and whether the observer waits for that. */
const due = { ask: false, report: false };
let isAsking = false;
const latest = { responses: '', disk: '', statuses: '' };

const report = (sample: Sample): void => note(sample);

async function get(url: string): Promise<{ readonly status: number; readonly json?: string }> {
  const message = { method: 'GET', url, headers: {} } as IncomingMessage;
  Object.assign(message, { setEncoding: () => [] });
  return (await handler?.(message, NEVER_CLOSED, { kind: 'verified' } as Caller)) ?? { status: 0 };
}

/** An idle controller responds to all routes before it takes another input, so the responses describe one state. */
async function ask(): Promise<void> {
  if (isAsking || !due.ask || runtime?.isIdle !== true) return;
  isAsking = true;
  due.ask = false;
  const [endpoint, ...responses] = await Promise.all([LEADER_ENDPOINT, ...ROUTES].map(get));
  isAsking = false;
  if (due.ask) return ask();
  const bodies = responses.map(({ json = '' }) => json);
  const leads = endpoint?.status === 200 || /"isLeader":\s*true/.test(endpoint?.json ?? '');
  const text = `${leads}${bodies.join()}`;
  if (text !== latest.responses) report({ kind: 'responses', bodies, leads });
  else if (due.report) report({ kind: 'unchanged' });
  latest.responses = text;
  due.report = false;
}

function askSoon(isAwaited: boolean): void {
  due.ask = true;
  due.report ||= isAwaited;
  queueMicrotask(() => void ask());
}

/** Asks after each step that may have changed a list without a line in the log. */
function onState(state: ControllerState | null): void {
  if (state === null) return;
  const flags = listControllers(state).map(({ id, online, local }) => `${id} ${online} ${local}`);
  const statuses = `${state.raft.commit} ${state.status.view !== null} ${flags.join()}`;
  if (statuses !== latest.statuses || due.ask) askSoon(false);
  latest.statuses = statuses;
}

function reportDisk(image: Image | null): void {
  if (image === null) return;
  const { raft, membership } = image;
  const { joining, founding } = membership;
  const hasData = raft.removed || raft.log.length > 0 || raft.snapshot.configuration.members.length > 0;
  const founded = hasData
    ? { cluster: founding?.decided?.cluster ?? 0, incarnation: raft.incarnation }
    : null;
  const data = joining.cluster === 0 ? founded : { cluster: joining.cluster, incarnation: joining.ticket };
  const sample: Sample = { kind: 'disk', data, incarnation: raft.incarnation };
  if (JSON.stringify(sample) !== latest.disk) report(sample);
  latest.disk = JSON.stringify(sample);
}

const listen = WebServer.listen.bind(WebServer);
WebServer.listen = (address, identity, given, events) => listen(address, identity, (handler = given), events);

const folder = Object.getOwnPropertyDescriptors(StateFolder.prototype as StateFolder<Image>);
Object.assign(StateFolder.prototype, {
  async save(this: StateFolder<Image>, image: Image) {
    report({ kind: 'saving' });
    await folder.save.value?.call(this, image);
    reportDisk(image);
    askSoon(true);
  },
  watch(this: StateFolder<Image>, process: ProcessRuntime<ControllerTypes>) {
    folder.watch.value?.call(this, process);
    reportDisk(this.state.image);
    if (!(process instanceof ProcessRuntime))
      throw new TypeError('the folder watches something else than the runtime');
    runtime = process;
    runtime.observe(onState);
    askSoon(true);
  },
});

const host: Partial<CommandHost> = {
  directory: '/',
  environment: process.env,
  codeDigest: '',
  stdout: {
    isTerminal: false,
    stream: null,
    write(text: string) {
      console.log(text.trimEnd());
      askSoon(true);
    },
  },
  onInterrupt(action: () => void): () => void {
    process.on('SIGTERM', action);
    return () => process.off('SIGTERM', action);
  },
};

/** Sends a request such as `POST /init` over HTTPS, as `ctl` does. */
export function operate(route: string): Promise<LocalResponse> {
  const [method = '', path = ''] = route.split(' ');
  const identity = { cert: 'own.pem', key: 'own.key', ca: 'ca.pem' };
  return requestLocalController(identity, { host: '0.0.0.0', port: WEB_PORT }, { method, path }).catch(
    ({ message }: Error) => ({ error: { code: 'NO_RESPONSE', message } }),
  );
}

setInterval(() => askSoon(false), POLL_MS);
// Nothing in these runs may halt a controller, so a rejection stays unhandled, and violates no-crash.
void runController({ config: 'ctrl.yml', record: null }, host as CommandHost);
