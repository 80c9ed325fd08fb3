import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { onTestFinished } from 'vitest';

/** A process that has locked a folder. It is killed when the test ends. */
export interface LockHolder {
  readonly pid: number;
  kill(): Promise<void>;
}

interface HolderOptions {
  /** The URL of the module that exports `lockFolder`. */
  readonly module?: string;
  /** The command that runs Node, such as `unshare` with its options. */
  readonly wrapper?: readonly string[];
}

/** Starts a process that locks a folder, and rejects with its error's message if it cannot. */
export async function startHolder(
  folder: string,
  { module = import.meta.resolve('../folder-lock.ts'), wrapper = [] }: HolderOptions = {},
): Promise<LockHolder> {
  const script = `
    const { lockFolder } = await import(${JSON.stringify(module)});
    console.log(await lockFolder(${JSON.stringify(folder)}).then(() => 'locked', (error) => error.message));
    process.stdin.resume();`;
  const node = [process.execPath, '--import', import.meta.resolve('tsx'), '--input-type=module'];
  const [command, ...argv] = [...wrapper, ...node, '--eval', script];
  const child = spawn(command, argv, { stdio: ['pipe', 'pipe', 'inherit'] });
  const closed = once(child, 'close');
  const kill = async (): Promise<void> => {
    child.kill('SIGKILL');
    await closed;
  };
  onTestFinished(kill);
  const result = String((await once(child.stdout, 'data'))[0]).trim();
  if (result !== 'locked') throw new Error(result);
  return { pid: child.pid ?? 0, kill };
}
