import type { NodeWorker, Profiler, Runtime, Session } from 'node:inspector';

/** The limit that a step has exceeded. */
export type Resource = 'time' | 'memory';

/** Why a step is interrupted. `suspicion`: it is long, and may be a loop that was stopped before. */
export type Alarm = Resource | 'suspicion';

/** The thread that a watchdog thread watches, and the limits of its steps. */
export interface WatchedThread {
  readonly threadId: number;
  /** The thread's `stat` file in `/proc`, or null if there is none. The process's CPU time then counts. */
  readonly statFile: string | null;
  readonly heartbeat: Int32Array;
  readonly watching: Int32Array;
  /** An expression for the function that stops a step. It takes an {@link Alarm}, and returns false to be retried. */
  readonly stop: string;
  readonly maxStepSeconds: number;
  readonly maxStepBytes: number;
  readonly maxHeapBytes: number;
}

interface HeapUsage {
  readonly usedSize: number;
  readonly totalSize: number;
}

/** A step that the watchdog has seen running, with the readings at that moment. */
interface Step {
  readonly beat: number;
  readonly threadSeconds: number;
  readonly threadFaults: number;
  readonly processFaults: number;
  /** The smallest size of the process during the step. The garbage of earlier steps may be freed in this one. */
  rss: number;
  heap: HeapUsage | null;
  /** For each limit, the share of it at which the step's stack is next compared with those of earlier runaways. */
  readonly compareAt: Record<Resource, number>;
  /** Set once the step must be stopped. `retryAt` is the thread's CPU time for the next attempt. */
  verdict: { readonly exceeded: Resource; retryAt: number } | null;
  readonly suspicion: { readonly exceeded: Alarm; retryAt: number };
}

type Post = <Result>(method: string, params?: object) => Promise<Result>;

/**
 * The main function of the watchdog thread. Its source text is run, so it must use nothing else of this module.
 *
 * JavaScript that interrupts other JavaScript corrupts it: a regular expression, for example, overwrites the matches
 * of a `String.replace` in progress. So steps are measured from the outside, through the operating system and
 * inspector methods that run no JavaScript. Code is evaluated in the watched thread only to end its run.
 */
export async function watchThread(watched: WatchedThread): Promise<never> {
  const TICK_MS = 50;
  /** A step is measured once it has used this much CPU time, or whenever the process has grown by this much. */
  const SUSPECT = { seconds: 0.3, bytes: 32 * 2 ** 20 };
  /** The shares of the limits for code that has exceeded them before. Shrinking repeats such a run many times. */
  const REPEAT_SHARE = { time: 1 / 20, memory: 1 / 8 };
  /** The CPU time after which a step that was stopped, but still runs, is stopped again. */
  const RETRY_SECONDS = 2;

  const { readFileSync } = process.getBuiltinModule('node:fs');
  const inspector = process.getBuiltinModule('node:inspector');
  const { heartbeat, watching, statFile } = watched;
  const runawayStacks = { time: new Set<string>(), memory: new Set<string>() };

  const processFaults = (): number => process.resourceUsage().minorPageFault;
  /** Reads a field of a `stat` file by its number in proc(5). The second field, a name, may contain spaces. */
  const statField = (file: string, field: number): number =>
    Number(
      readFileSync(file, 'utf8')
        .replace(/^.*\) /, '')
        .split(' ')[field - 3],
    );
  const threadFaults = (): number => (statFile === null ? processFaults() : statField(statFile, 10));
  const threadSeconds = (): number =>
    statFile === null ? process.cpuUsage().user / 1e6 : statField(statFile, 14) / 100;

  /** The inspector reaches a worker thread only through the main thread. `attached` collects the sessions. */
  async function workerPost(session: Session, attached: string[]): Promise<Post> {
    const { sessionId } = await new Promise<NodeWorker.AttachedToWorkerEventDataType>((resolve) => {
      session.on('NodeWorker.attachedToWorker', ({ params }) => {
        attached.push(params.sessionId);
        if (Number(/\d+/.exec(params.workerInfo.title)?.[0]) === watched.threadId) resolve(params);
      });
      session.post('NodeWorker.enable', { waitForDebuggerOnStart: false });
    });
    const pending: ((result: never) => void)[] = [];
    session.on('NodeWorker.receivedMessageFromWorker', ({ params }) => {
      const { id, result } = JSON.parse(params.message) as { id?: number; result: never };
      if (id !== undefined) pending[id]?.(result);
    });
    return (method, params) =>
      new Promise((resolve) => {
        const message = JSON.stringify({ id: pending.push(resolve) - 1, method, params });
        session.post('NodeWorker.sendMessageToWorker', { sessionId, message });
      });
  }

  /** Connects only for one action, because an open session would keep a debugger, or the process, from closing. */
  async function withInspector(action: (post: Post) => Promise<void>): Promise<void> {
    const session = new inspector.Session();
    const attached: string[] = [];
    session.connectToMainThread();
    const mainPost: Post = (method, params) =>
      new Promise((resolve) => session.post(method, params, (_error, result) => resolve(result as never)));
    await action(watched.threadId === 0 ? mainPost : await workerPost(session, attached));
    // A session must not be closed from within one of its own callbacks.
    await new Promise(setImmediate);
    for (const sessionId of attached) session.post('NodeWorker.detach', { sessionId });
    session.disconnect();
  }

  /** Returns the functions on the watched thread's stack, which the CPU profiler records when it starts. */
  async function currentStack(post: Post): Promise<string> {
    void post('Profiler.enable');
    void post('Profiler.start');
    const { profile } = await post<Profiler.StopReturnType>('Profiler.stop');
    const frames = profile.nodes
      .map(({ callFrame }) => callFrame)
      .filter(({ url }) => url !== '' && !url.startsWith('node:'));
    return [...new Set(frames.map((at) => `${at.url}:${at.lineNumber}:${at.columnNumber}`))].sort().join();
  }

  /** Returns the share of its memory limit that a step uses, or Infinity if the heap is full. */
  async function memoryShare(post: Post, step: Step): Promise<number> {
    const heap = await post<HeapUsage>('Runtime.getHeapUsage');
    // A run of state machines may fill the heap with its trace, for which the current step is not to blame.
    if (heap.usedSize > watched.maxHeapBytes && Atomics.load(watching, 0) < 2) return Infinity;
    step.heap ??= heap;
    // Buffers show only in the size of the process. Its growth is attributed to threads by their page faults.
    const ownPart = (threadFaults() - step.threadFaults) / Math.max(1, processFaults() - step.processFaults);
    const grown = (process.memoryUsage.rss() - step.rss) * Math.min(1, ownPart);
    const unusedHeap = heap.totalSize - heap.usedSize;
    return Math.max(heap.usedSize - step.heap.usedSize, grown - unusedHeap) / watched.maxStepBytes;
  }

  /** Like `memoryShare`, but without garbage if the result can stop the step. */
  async function keptMemoryShare(post: Post, step: Step): Promise<number> {
    const share = await memoryShare(post, step);
    if (share < Math.min(1, step.compareAt.memory)) return share;
    // Taking a heap profile collects garbage at once. `HeapProfiler.collectGarbage` would wait for the step to end.
    void post('HeapProfiler.startSampling');
    void post('HeapProfiler.stopSampling');
    return memoryShare(post, step);
  }

  async function exceeds(post: Post, step: Step, resource: Resource, share: number): Promise<boolean> {
    // A full heap leaves no time to look at the stack.
    if (share === Infinity) return true;
    if (share < Math.min(1, step.compareAt[resource])) return false;
    step.compareAt[resource] = 2 * share;
    const stack = await currentStack(post);
    if (share < 1) return runawayStacks[resource].has(stack);
    if (stack !== '' && Atomics.load(heartbeat, 0) === step.beat) runawayStacks[resource].add(stack);
    return true;
  }

  async function inspect(post: Post, step: Step): Promise<void> {
    const timeShare = (threadSeconds() - step.threadSeconds) / watched.maxStepSeconds;
    if (step.verdict === null && (await exceeds(post, step, 'memory', await keptMemoryShare(post, step))))
      step.verdict = { exceeded: 'memory', retryAt: 0 };
    if (step.verdict === null && (await exceeds(post, step, 'time', timeShare)))
      step.verdict = { exceeded: 'time', retryAt: 0 };
    const isSuspect = Atomics.load(watching, 0) === 3 && timeShare >= REPEAT_SHARE.time;
    const verdict = step.verdict ?? (isSuspect ? step.suspicion : null);
    const { beat } = step;
    if (verdict === null || threadSeconds() < verdict.retryAt) return;
    if (Atomics.compareExchange(heartbeat, 0, beat, -beat) !== beat) return;
    const expression = `${watched.stop}('${verdict.exceeded}')`;
    const response = await post<Runtime.EvaluateReturnType | undefined>('Runtime.evaluate', { expression });
    if (response?.result.value !== false) verdict.retryAt = threadSeconds() + RETRY_SECONDS;
    Atomics.compareExchange(heartbeat, 0, -beat, beat);
    Atomics.notify(heartbeat, 0);
  }

  function newStep(beat: number, rss: number): Step {
    const first = (resource: Resource): number =>
      runawayStacks[resource].size > 0 ? REPEAT_SHARE[resource] : 1;
    const compareAt = { time: first('time'), memory: first('memory') };
    return {
      beat,
      rss,
      compareAt,
      threadSeconds: threadSeconds(),
      threadFaults: threadFaults(),
      processFaults: processFaults(),
      heap: null,
      verdict: null,
      suspicion: { exceeded: 'suspicion', retryAt: 0 },
    };
  }

  // The interval also keeps this thread alive while it waits for the inspector.
  let onTick = (): void => {};
  setInterval(() => onTick(), TICK_MS);
  let last = newStep(0, 0);
  for (;;) {
    await new Promise<void>((resolve) => (onTick = resolve));
    const beat = Atomics.load(heartbeat, 0);
    if (beat === 0 || Atomics.load(watching, 0) === 0) continue;
    const rss = process.memoryUsage.rss();
    const step = last;
    step.rss = Math.min(step.rss, rss);
    if (beat !== step.beat) last = newStep(beat, rss);
    else if (threadSeconds() - step.threadSeconds >= SUSPECT.seconds || rss - step.rss >= SUSPECT.bytes)
      await withInspector((post) => inspect(post, step));
  }
}
