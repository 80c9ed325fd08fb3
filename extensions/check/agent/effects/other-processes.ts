import { ChildProcess } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import { basename } from 'node:path';
import type { Agent } from '../agent.ts';
import { patch } from '../patch.ts';
import { block } from './block.ts';
import { NODE_PROGRAM } from './confined-programs.ts';
import { keepEsbuildFromWriting } from './esbuild-service.ts';

const { readFileSync } = fs;

/**
 * Keeps experiments from acting through a process that is already running, or from replacing this one. The other code
 * of a sealed process may act only on the processes of the tests.
 */
export function guardOtherProcesses(agent: Agent): void {
  const { seal, settings } = agent;
  const children = new Set([0, process.pid]);
  const isOfTests = (pid: number): boolean =>
    children.has(pid) || environmentOf(pid).includes(settings.agentFile);
  for (const [owner, name] of [
    [process, 'kill'],
    [os, 'setPriority'],
  ] as const)
    patch(owner, name, (_self, args, call) => {
      const [pid, value] = args;
      const isOwn = name === 'kill' ? value === 0 : value === undefined;
      if (!seal.isOn || isOwn || isOfTests(Math.abs(Number(pid)))) return call(...args);
      seal.holdBack({ kind: 'signals' });
      return true;
    });
  if ('execve' in process)
    patch(process, 'execve', (_self, args, call) => {
      if (!seal.isOn) return call(...args);
      seal.holdBack({ kind: 'program', name: basename(String(args[0])) });
      return process.exit();
    });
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
    if (child.pid !== undefined) children.add(child.pid);
    const program = basename(child.spawnfile);
    if (program === 'esbuild' && child.stdin)
      patch(
        child.stdin,
        'write',
        (_self, chunks, write) => (keepEsbuildFromWriting(agent, chunks[0]), write(...chunks)),
      );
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

function environmentOf(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/environ`, 'latin1');
  } catch {
    return '';
  }
}
