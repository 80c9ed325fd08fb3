import { fork } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo, Server, Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach } from 'vitest';
import { writeTree } from '../../../../platform/testing/temporary-project.ts';
import { REAL_MACHINE } from '../../../programs/api/sandbox.ts';
import { writeAgentFiles } from '../command/agent-files.ts';
import { sendCopy } from '../experiments/send-copy.ts';
import { RemoteAgent } from '../hub/agents.ts';
import { FrameReader } from '../../agent/messages/frames.ts';
import type {
  AgentSettings,
  CopyMark,
  Exchange,
  Greeting,
  HubApi,
  PauseRole,
  Target,
  WriteOrigin,
} from '../../agent/messages/messages.ts';
import type { Tools } from './agent-tools.ts';
import { eventually } from './eventually.ts';

/** A function that runs in the other process, so it must not use its closure. */
type Remote = (tools: Tools, ...args: never[]) => unknown;

export const [REQUEST_ID, COPY_ID] = [1, 2];
const TOKEN = 'secret';

export interface AgentProcessOptions {
  /** The path of the main script, from which the agent recognises a test runner. */
  readonly script?: string;
  /** The files of the project. The folder `programs` is on `PATH`. */
  readonly files?: Readonly<Record<string, string>>;
  readonly isDisposable?: boolean;
  /** The process runs on the real machine, as if that were disposable. By default, it may reach all its local servers. */
  readonly allowed?: readonly string[];
}

/** A Node process with the real agent, and a mock of the hub, for the tests of one file or suite. */
export class AgentProcess {
  folder = '';
  /** The port of the process's HTTP server. */
  port = 0;
  /** The port to which mail and native clients are diverted. */
  sinkPort = 0;
  settings!: AgentSettings;
  agent!: RemoteAgent;
  child!: ChildProcess;
  /** What the hub has received during the current test. */
  exchanges: (Exchange | null)[] = [];
  reports: unknown[] = [];
  frames: (WriteOrigin & { readonly target?: Target })[] = [];
  /** Runs while a response is held. */
  whileHeld: (() => Promise<void>) | undefined;
  private readonly servers: Server[] = [];

  constructor(options: AgentProcessOptions = {}) {
    beforeAll(() => this.start(options));
    beforeEach(() => {
      Object.assign(this, { exchanges: [], reports: [], frames: [], whileHeld: undefined });
      rmSync(join(this.folder, 'refusal.txt'), { force: true });
    });
    afterAll(() => {
      this.child.kill('SIGKILL');
      for (const server of this.servers) server.close();
      rmSync(this.folder, { recursive: true });
    });
  }

  /** The reason for which the agent has stopped the run during the current test, or null. */
  get refusal(): string | null {
    const file = join(this.folder, 'refusal.txt');
    return existsSync(file) ? readFileSync(file, 'utf8') : null;
  }

  /** Runs a function outside of any request. */
  async run(code: Remote, ...args: unknown[]): Promise<unknown> {
    this.child.send({ code: String(code), args });
    const [message] = ((await Promise.race([once(this.child, 'message'), this.agent.ended])) ?? []) as {
      result: unknown;
    }[];
    await this.flush();
    return message?.result;
  }

  /** Runs a function in a request of the tests. */
  request(code: Remote, ...args: unknown[]): Promise<unknown> {
    return this.send(this.port, '/run', code, args);
  }

  /** Runs a function in a copy, which goes to the application of the last request. */
  async copy(code: Remote, ...args: unknown[]): Promise<unknown> {
    if (this.exchanges.length === 0) await this.request(() => null);
    return this.send(this.exchanges.at(-1)?.copyPort ?? this.sinkPort, '/run', code, args);
  }

  /** Returns the JSON of a successful response, and otherwise its status. The hub does not watch the path `/unwatched`. */
  async send(
    port: number,
    path: string,
    code: Remote,
    args: unknown[] = [],
    mark: Partial<CopyMark> = {},
  ): Promise<unknown> {
    const request = { method: 'POST', path, headers: {}, body: JSON.stringify({ code: String(code), args }) };
    const { status, body } = await sendCopy(
      REAL_MACHINE.connect({ host: '127.0.0.1', port }),
      request,
      { token: TOKEN, request: COPY_ID, client: null, ...mark },
      new AbortController().signal,
    );
    await this.flush();
    return status === 200 ? JSON.parse(body) : status;
  }

  async paused<T>(role: PauseRole, work: () => Promise<T>): Promise<T> {
    await this.agent.call('pause', role);
    try {
      return await work();
    } finally {
      await this.agent.call('resume', role);
    }
  }

  /** Waits for the messages that the agent has sent so far. */
  private async flush(): Promise<void> {
    await this.agent.call('ping');
  }

  private async start({
    script = 'server.cjs',
    files = {},
    isDisposable = false,
    allowed = ['localhost'],
  }: AgentProcessOptions): Promise<void> {
    const directory = realpathSync(mkdtempSync(join(tmpdir(), 'lockstep-agent-')));
    this.folder = directory;
    writeTree(directory, {
      ...files,
      'package.json': '{}',
      [script]: readFileSync(join(import.meta.dirname, 'agent-driver.cjs'), 'utf8'),
    });
    for (const name of Object.keys(files)) chmodSync(join(directory, name), 0o700);
    this.sinkPort = await this.listen((socket) => socket.resume().write('220 sink'));
    const { environment, settings } = await writeAgentFiles(
      directory,
      {
        hubPort: await this.listen((socket) => this.accept(socket)),
        mailPort: this.sinkPort,
        token: TOKEN,
        isDisposable,
        hasView: false,
        allowed,
      },
      { directory, environment: { PATH: join(directory, 'programs'), HOME: directory } },
    );
    this.settings = settings;
    this.child = fork(script, { cwd: directory, env: environment, execArgv: [], stdio: 'ignore' });
    [this.port] = (await Promise.race([once(this.child, 'message'), once(this.child, 'exit')])) as [number];
    if (this.child.exitCode !== null) throw new Error('the process has ended at its start');
    await eventually(() => this.agent);
  }

  private async listen(accept: (socket: Socket) => unknown): Promise<number> {
    const server = createServer({ noDelay: true }, (socket) => accept(socket.on('error', () => undefined)));
    this.servers.push(server);
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return (server.address() as AddressInfo).port;
  }

  /** The mock's database echoes what it receives. */
  private accept(socket: Socket): void {
    const reader = new FrameReader();
    let control: RemoteAgent | undefined;
    socket.on('data', (data) => {
      for (const { header, body } of reader.take(data)) {
        const greeting = header as Greeting;
        if (control !== undefined) void control.channel.receive(header);
        else if (greeting.purpose === 'control') {
          control = new RemoteAgent(socket, greeting, () => this.api());
          if (greeting.agent === `${this.child.pid}.0`) this.agent = control;
        } else if (greeting.purpose === 'port') socket.end(String(this.sinkPort));
        else {
          this.frames.push(header as WriteOrigin);
          socket.write(body);
        }
      }
    });
  }

  private api(): HubApi {
    return {
      testFile() {},
      listening() {},
      begin: ({ path }) => Promise.resolve({ id: REQUEST_ID, isWatched: path !== '/unwatched' }),
      end: async ({ exchange }) => {
        this.exchanges.push(exchange);
        await this.whileHeld?.();
      },
      crashed: (crash) => this.reports.push(crash),
      blocked: (description) => this.reports.push(description),
    };
  }
}
