import type { DefinedSystem, Process, ProcessTypes } from 'lockstep';

/** The ways in which any system can be broken without violating an invariant. */
export const BREAKS = ['answers nothing', 'refuses everything', 'stops after its first restart'] as const;

/** One of {@link BREAKS}. */
export type Break = (typeof BREAKS)[number];

type Machine = Process<ProcessTypes>;

/** Returns a system of state machines whose members are all broken. */
export function withBrokenMembers(system: DefinedSystem, how: Break): DefinedSystem {
  return {
    ...system,
    build(input, quick) {
      const spec = system.build(input, quick);
      const nodes = spec.system.nodes.map((node) =>
        node.group === 'member' ? { ...node, process: broken(node.process, how) } : node,
      );
      return { ...spec, system: { ...spec.system, nodes } };
    },
  };
}

function broken(process: Machine, how: Break): Machine {
  let starts = 0;
  const isStopped = (): boolean => how !== 'stops after its first restart' || starts > 1;
  return {
    timers: process.timers,
    start(self, disk, incarnation, now, out) {
      starts += 1;
      const mute = new Proxy(out, { get: () => () => {} });
      return process.start(self, disk, incarnation, now, isStopped() ? mute : out);
    },
    step(state, input, now, out) {
      if (!isStopped()) return process.step(state, input, now, out);
      if (how === 'refuses everything' && input.kind === 'request') out.respond(input.id, { kind: 'closed' });
      return state;
    },
  };
}

const HANDLERS: Readonly<Record<Break, string>> = {
  'answers nothing': 'return true;',
  'refuses everything': String.raw`return Boolean(name === 'request' ? values[1].writeHead(503).end() : values[1].end('HTTP/1.1 503 No\r\n\r\n'));`,
  'stops after its first restart': 'if (hasRestarted) return true;',
};

/** Returns the lines that break the HTTP servers of the Node program that begins with them. */
export function breakingPrelude(how: Break): string {
  return `import * as brokenFs from 'node:fs';
import { Server as BrokenServer } from 'node:http';
const hasRestarted = brokenFs.existsSync('started');
for (const path of ['started', '.']) brokenFs.fsyncSync(brokenFs.openSync(path, path === '.' ? 'r' : 'w'));
const realEmit = BrokenServer.prototype.emit;
BrokenServer.prototype.emit = function (name, ...values) {
  if (name === 'upgrade') values[1].on('error', () => {});
  if (name === 'request' || name === 'upgrade') { ${HANDLERS[how]} }
  return realEmit.call(this, name, ...values);
};
`;
}
