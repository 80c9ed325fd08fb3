import type { Agent } from '../agent.ts';

/** The field `write` of a request to esbuild's service: the length of its name, the name, the type and the value. */
const WRITES = Buffer.from('\x05\0\0\0write\x01\x01', 'latin1');

/** Changes a request to esbuild's native service so that it returns the files of a build, instead of writing them. */
export function keepEsbuildFromWriting({ isolation, seal }: Agent, request: unknown): void {
  if (!isolation.divertsEffects && (!seal.isOn || seal.allowsProgram('esbuild'))) return;
  if (!ArrayBuffer.isView(request)) return;
  const bytes = Buffer.from(request.buffer, request.byteOffset, request.byteLength);
  const at = bytes.indexOf(WRITES);
  if (at < 0) return;
  bytes[at + WRITES.length - 1] = 0;
  seal.holdBack({ kind: 'program', name: 'esbuild' });
}
