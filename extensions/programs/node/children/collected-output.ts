import { withCode } from '../internal/argument-errors.ts';
import type { ChildOptions } from './child-options.ts';
import type { ChildProcess } from './child-process.ts';

/** The callback of `execFile`. */
export type Done = (error: Error | null, stdout: unknown, stderr: unknown) => void;

const DEFAULT_MAX_BUFFER = 2 ** 20;

/** Buffers a child's output up to `maxBuffer`, and calls back when the child closes. */
export function collectOutput(
  child: ChildProcess,
  command: string,
  options: ChildOptions,
  done?: Done,
): ChildProcess {
  const { maxBuffer = DEFAULT_MAX_BUFFER, encoding = 'utf8' } = options;
  let failure: Error | null = null;
  const collect = (name: 'stdout' | 'stderr'): (() => unknown) => {
    let whole = Buffer.alloc(0);
    child[name]?.on('data', (chunk) => {
      whole = Buffer.concat([whole, Buffer.from(chunk as string)]);
      if (whole.length <= maxBuffer || failure !== null) return;
      whole = whole.subarray(0, maxBuffer);
      const message = `${name} maxBuffer length exceeded`;
      failure = withCode(new RangeError(message), 'ERR_CHILD_PROCESS_STDIO_MAXBUFFER');
      child.kill(options.killSignal ?? undefined);
    });
    return () => (Buffer.isEncoding(encoding ?? 'buffer') ? whole.toString(encoding as 'utf8') : whole);
  };
  const [out, errors] = [collect('stdout'), collect('stderr')];
  let isAborted = false;
  child.once('error', (error: Error) => {
    isAborted = true;
    done?.(Object.assign(error, { cmd: command }), out(), errors());
  });
  child.once('close', (code: number | null, signal: string | null) => {
    if (isAborted) return;
    if (failure !== null) Object.assign(failure, { cmd: command });
    else if (code !== 0)
      failure = Object.assign(new Error(`Command failed: ${command}\n${String(errors())}`), {
        code,
        killed: child.killed,
        signal,
        cmd: command,
      });
    done?.(failure, out(), errors());
  });
  return child;
}
