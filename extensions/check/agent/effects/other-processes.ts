import { ChildProcess } from 'node:child_process';
import os from 'node:os';
import { basename } from 'node:path';
import type { Agent } from '../agent.ts';
import { patch } from '../patch.ts';
import { block } from './block.ts';

/** These programs have an agent, or compile the code. */
const NODE_PROGRAM = /^(?:node|p?np[mx]|yarn|corepack|esbuild|(?:schema|migration|query)-engine.*)$/;

/** Keeps experiments from acting through a process that is already running, or from replacing this one. */
export function guardOtherProcesses(agent: Agent): void {
  const guard = (owner: object, name: string, effectOf: (args: readonly unknown[]) => string | null): void =>
    patch(owner, name, (_self, args, call) => {
      const effect = agent.isolation.divertsEffects ? effectOf(args) : null;
      if (effect !== null) throw block(agent, effect);
      return call(...args);
    });
  guard(process, 'kill', ([pid, signal]) =>
    signal === 0 || pid === process.pid ? null : 'a signal to another process',
  );
  guard(os, 'setPriority', () => 'a change of priority');
  if ('execve' in process) guard(process, 'execve', ([file]) => `the start of ${basename(String(file))}`);
  patch<ChildProcess>(ChildProcess.prototype, 'spawn', (child, args, spawn) => {
    const result = spawn(...args);
    const program = basename(child.spawnfile);
    if (child.spawnfile === process.execPath || NODE_PROGRAM.test(program)) return result;
    guard(child, 'kill', ([signal]) => (signal === 0 ? null : `a signal to ${program}`));
    for (const pipe of child.stdio ?? [])
      for (const name of pipe === null || pipe === undefined ? [] : ['write', 'end'])
        guard(pipe as object, name, ([chunk]) =>
          chunk === undefined && pipe !== child.stdin ? null : `input for ${program}`,
        );
    return result;
  });
}
