import { UNKNOWN_CODE } from '../../cli/host.ts';
import type { Host } from '../../cli/host.ts';
import type { GateCommand } from '../../reports/index.ts';
import { codeDigest } from './code-digest.ts';

/** What the command says within a test. */
export interface Said {
  text: string;
}

/** The machine as the command sees it within a test: what it says is kept for the test's own message. */
export function testHost(said: Said, gate?: GateCommand): Host {
  const output = {
    isTerminal: false,
    stream: null,
    write(text: string) {
      said.text += text;
    },
  };
  return {
    stdout: output,
    stderr: output,
    environment: process.env,
    directory: process.cwd(),
    version: UNKNOWN_CODE,
    codeDigest: UNKNOWN_CODE,
    computeCodeDigest: codeDigest,
    programDigest: UNKNOWN_CODE,
    mutant: null,
    ...(gate === undefined ? {} : { gate }),
    launch: () => Promise.reject(new Error('a gate starts no processes')),
    startPool: () => Promise.reject(new Error('a gate starts no threads')),
    processors: 1,
    clock: () => performance.now(),
    drawSeed: () => Math.floor(Math.random() * 2 ** 31),
    yieldNow: () => new Promise((resolve) => setImmediate(resolve)),
    // Ctrl-C stops vitest itself.
    onInterrupt: () => () => undefined,
  };
}
