import { setTimeout as wait } from 'node:timers/promises';

/** The outcomes of the requests to the server, without consecutive repetitions. */
export const answers: string[] = [];

async function probeServer(): Promise<string> {
  try {
    const { status } = await fetch('http://server/', { signal: AbortSignal.timeout(2000) });
    return String(status);
  } catch (error) {
    const { name, cause } = error as Error;
    return (cause as { code?: string } | undefined)?.code ?? name;
  }
}

for (;;) {
  const next = await probeServer();
  if (answers.at(-1) !== next) answers.push(next);
  await wait(50);
}
