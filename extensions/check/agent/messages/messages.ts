import type { StepRequest } from '../../experiments/flow/step.ts';
import type { Crash } from '../../experiments/lab/lab.ts';

/** The kinds of database server whose data can be copied. */
export type DatabaseKind = 'postgres' | 'mariadb' | 'mongodb' | 'redis';

/** Where a server listens: on a TCP port, or on a Unix domain socket. */
export type Address = { readonly host: string; readonly port: number } | { readonly path: string };

/** Formats an address as `localhost:5432`, or as the path of its socket. */
export function formatAddress(address: Address): string {
  return 'path' in address ? address.path : `${address.host}:${address.port}`;
}

/** The advice that accompanies each limitation of copies. */
export const DISPOSABLE_ADVICE =
  "If the tests' databases may be changed, as in CI, add --disposable: then nothing is copied.";

/** A database server that the tests connect to. */
export interface Target {
  readonly kind: DatabaseKind;
  readonly address: Address;
}

/**
 * The settings that an agent receives from its run. An agent is Lockstep's code in a process or a thread of the tests.
 */
export interface AgentSettings {
  /** The loopback port of the hub. */
  readonly hubPort: number;
  /** The loopback port of a mail server that discards everything. */
  readonly mailPort: number;
  /** The secret by which the hub and the agents recognise each other. */
  readonly token: string;
  /** The path of the agent's own module. */
  readonly agentFile: string;
  /** The folder of the scripts that are found on `PATH` before `node` and the native database clients. */
  readonly shimFolder: string;
  /** The folder with the layers to which files are diverted. */
  readonly layerFolder: string;
  /** The folder in which the agents list the servers that the tests have started. */
  readonly serverFolder: string;
  /** An agent appends a {@link ConnectionAttempt} to this file as a line of JSON. A message could be lost at its process's exit. */
  readonly connectionFile: string;
  /** An agent that must stop the run writes the reason into this file, followed by any lines of advice. */
  readonly refusalFile: string;
  /** Whether the tests' databases may be changed, so that a program may reach them directly. */
  readonly isDisposable: boolean;
  /** Whether the tests run in a throwaway view, in which every local server is their own or an allowed one. */
  readonly hasView: boolean;
  /** The hosts, servers and sockets outside that the tests may use. Experiments never may. */
  readonly allowed: readonly string[];
}

/** A connection of the tests to a server that is not allowed, and that no Node process of theirs has started. */
export interface ConnectionAttempt {
  readonly address: Address;
  readonly wasRefused: boolean;
}

/** The settings of an agent that only records. */
export interface RecorderSettings extends Pick<AgentSettings, 'hubPort'> {
  /** The file to which the agent appends the path of each env file that the process loads. */
  readonly envFileList: string;
  /** The file to which each process appends the paths of all files that it reads, apart from those of packages and caches. */
  readonly fileList: string;
  /** Whether the agent reports HTTP servers instead of requests. */
  readonly observesStart: boolean;
}

/** The identity of a process or a thread of the tests. */
export interface Identity {
  readonly agent: string;
  /** The agent id of the test runner's worker that this agent runs in or descends from, or null outside of workers. */
  readonly worker: string | null;
}

/**
 * Where a port of the hub leads: to a database's copy, to an allowed server on another machine, or to a refusal that
 * stops the run if a client connects.
 */
export type PortTarget = Target | { readonly allowed: Address } | { readonly refusal: string };

/** The first frame of each connection to the hub. */
export type Greeting = Identity & { readonly token: string } & (
    | { readonly purpose: 'control' }
    /** The frames that follow carry a driver's data, each with a {@link WriteOrigin}. */
    | { readonly purpose: 'database'; readonly target: Target; readonly isPooled: boolean }
    /** The hub responds with the number of a port that leads a native client to the copy. */
    | { readonly purpose: 'port'; readonly target: PortTarget }
  );

/** The request and the source lines that have caused a write to a database connection. */
export interface WriteOrigin {
  /** The id of the request. It is absent for background work, and for the tests' own statements. */
  readonly request?: number;
  readonly stack?: readonly string[];
  /** See `Origin.createdAt`. */
  readonly createdAt?: readonly string[] | null;
  readonly isOfMiddleware?: boolean;
  /** Whether an experiment has caused the write. */
  readonly isOfExperiment?: boolean;
}

/** The method and the path of a request. */
export type RequestLine = Pick<StepRequest, 'method' | 'path'>;

/** The method of a route that is registered for all. */
export const ANY_METHOD = 'ALL';

/** A route that an application has registered. */
export interface RegisteredRoute extends RequestLine {
  /** The source of a regular expression for the paths of its requests. */
  readonly expression: string;
}

/** A request of the tests, and its response. */
export interface Exchange {
  readonly request: StepRequest;
  readonly status: number;
  readonly responseHeaders: Readonly<Record<string, unknown>>;
  readonly body: string;
  /** The path as the framework's router has matched it, such as `/shelves/:kind`, or null if that is unknown. */
  readonly pattern: string | null;
  /** The routes of its application that may change data, unless its process has reported them already. */
  readonly registered?: readonly RegisteredRoute[];
  /** The loopback port on which the agent accepts copies of requests for the same application, or 0 in a recording. */
  readonly copyPort: number;
  /** The address of a foreign server that the request has used and that copies must not reach, or null. */
  readonly foreignServer: string | null;
}

/** The header that marks the copy of a request. Its value is a {@link CopyMark} as JSON. */
export const COPY_HEADER = 'x-lockstep-copy';

/** Tells an agent how to dispatch the copy of a request. */
export interface CopyMark {
  readonly token: string;
  readonly request: number;
  /** The client address that the service sees, or null to keep that of the original request. */
  readonly client: string | null;
}

/** A server that a process of the tests has started. */
export interface OwnServer {
  /** A port, or the path of a socket. */
  readonly port: number | string;
  readonly isHttp: boolean;
}

/** Says that a test runner is going to run a file, or that the reporting process has started one. */
export interface TestFileEvent {
  readonly kind: 'planned' | 'started';
  /** The absolute path. */
  readonly file: string;
}

/** The functions that agents call. */
export interface HubApi {
  listening(server: OwnServer): void;
  testFile(event: TestFileEvent): void;
  /** Resolves when a request of the tests may be dispatched. The response of a watched request must be held. */
  begin(request: RequestLine): Promise<{ readonly id: number; readonly isWatched: boolean }>;
  /** Resolves when the response may be released. Without an exchange, the request cannot be copied. */
  end(request: { readonly id: number; readonly exchange: Exchange | null }): Promise<void>;
  /** Reports an error that ends a service's process. */
  crashed(crash: ReportedCrash): void;
  /** Reports that an effect of an experiment, such as a connection or a child process, has been blocked. */
  blocked(description: string): void;
}

/** A Node process that has begun to listen for HTTP requests. */
export interface Listener {
  /** The port that the service has asked for. */
  readonly port: number;
  readonly cwd: string;
  /** The entry file and its arguments. Tools such as ts-node have put the service's own file there by then. */
  readonly argv: readonly string[];
  readonly execArgv: readonly string[];
  /** The variables with which the process was started. */
  readonly env: Readonly<Record<string, string>>;
}

/** The functions that agents call during a recording. */
export interface RecorderApi extends Pick<HubApi, 'end'> {
  begin(request: RequestLine & { readonly variables: NodeJS.ProcessEnv }): ReturnType<HubApi['begin']>;
  listening(listener: Listener): void;
  /** Reports a request that could not be recorded, with the reason. */
  lost(description: string): void;
}

/**
 * The role of a process during a pause. The `service` serves the copies of requests, a `neighbour` shares its
 * databases, and a `bystander` only waits.
 */
export type PauseRole = 'service' | 'neighbour' | 'bystander';

/** Asks whether the copies with these request ids will do anything within some time. */
export interface IdleQuery {
  readonly requests: readonly number[];
  /** The first request id of the current experiment. The work of earlier copies is forgotten. */
  readonly since: number;
  readonly withinMs: number;
}

/** What a process of the tests is doing at one moment. */
export interface ProcessStatus {
  readonly pid: number;
  /** `work` is a computation, a timer, a file operation or a reply that the process waits for. */
  readonly pending: 'work' | 'intervals' | 'nothing';
  /** The state of the process's tests, as far as its runner shows it. Further tests may follow those that are over. */
  readonly tests: 'running' | 'over' | 'unknown';
}

/** The functions that the hub calls. */
export interface AgentApi {
  /** Names the layer for the files of the next experiments. */
  useLayer(name: string): void;
  /** Stops the test runner's clock. Unless the process is a bystander, it is also cut off from foreign servers. */
  pause(role: PauseRole): Promise<void>;
  resume(role: PauseRole): Promise<void>;
  findSources(isOn: boolean): void;
  /** Returns the user's source files that have run since the last call. The first call returns none. */
  takeRunFiles(): readonly string[];
  isIdle(query: IdleQuery): Promise<boolean>;
  /** Whether the copy with this request id has reached the application. */
  hasReceived(request: number): boolean;
  /** Timers with a delay beyond `horizonMs` do not count as pending. */
  status(horizonMs: number): ProcessStatus;
  /** Ends a process whose tests are over. */
  exit(): void;
  /** Removes from their pools the connections that copies have left checked out. Returns whether there were any. */
  releaseConnections(): boolean;
  /** Does nothing. Its response shows that the event loop is running. */
  ping(): void;
}

/** A crash in a process of the tests. */
export interface ReportedCrash extends Crash {
  /** The method and the path of the test's own request that has caused it. It is absent during experiments. */
  readonly request?: string;
}
