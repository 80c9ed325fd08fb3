import { randomUUID } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';

/** The program's observations, for its test. */
export const seen: Record<string, unknown> = {};

async function codeOf(url: string, options?: RequestInit): Promise<string> {
  try {
    const response = await fetch(url, options);
    return `${response.status} ${await response.text()}`;
  } catch (error) {
    const { name, cause } = error as Error;
    return (cause as { code?: string } | undefined)?.code ?? name;
  }
}

async function main(): Promise<void> {
  const [, , greeting] = process.argv;
  const start = Date.now();
  await wait(1000);
  seen['waited'] = Date.now() - start;
  const response = await fetch('http://server:8080/path?a=1', { method: 'POST', body: `${greeting} ö` });
  seen['answer'] = await response.json();
  seen['date'] = response.headers.get('date')?.slice(0, 16);
  seen['refused'] = await codeOf('http://server:81/');
  seen['unknown'] = await codeOf('http://nowhere/');
  seen['aborted'] = await codeOf('http://stopped/', { signal: AbortSignal.timeout(500) });
  const large = 'x'.repeat(300_000);
  seen['large'] = (await codeOf('http://server:8080/', { method: 'PUT', body: large })).length;
  seen['random'] = [Math.random(), randomUUID()];
  seen['order'] = await order();
  seen['globals'] = [
    globalThis.setTimeout === setTimeout,
    process.env,
    process.uptime() > 1,
    __filename.length > 0,
  ];
  seen['done'] = true;
}

/** Returns the order in which a timer, an immediate, a tick and a microtask run. */
async function order(): Promise<string> {
  const calls: string[] = [];
  setTimeout(() => calls.push('timeout'), 2);
  setImmediate(() => calls.push('immediate'));
  process.nextTick(() => calls.push('tick'));
  queueMicrotask(() => calls.push('microtask'));
  await wait(10);
  return calls.join(' ');
}

await main();
