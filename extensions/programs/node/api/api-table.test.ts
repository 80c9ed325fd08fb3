import { posix } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { ImpureProcessError } from '../../../../sim/index.ts';
import { program } from '../../runtime/current.ts';
import { simulatedModules } from '../modules.ts';
import { inStartedProgram } from '../testing/started-program.ts';
import { API_TABLE, tableRoots } from './api-table.ts';
import { RealApi, findUnexported, objectAt, qualifiedName, realRoot, rootOf } from './real-api.ts';
import type { Member } from './real-api.ts';

/** Matches what Node defines on a prototype, and the simulation on each instance. */
const ON_INSTANCES =
  /^(?:Performance\w+\.prototype\.(?:name|entryType|startTime|duration|detail)|fs\.Stats\.prototype\.\w+time|fs\.Dir\.prototype\.path|FileHandle\.prototype\.fd|net\.Socket\.prototype\.bytesRead)$/;

/** Matches the members of classes that are loaded when they are first used. */
const LOADED_ON_USE = /\b(?:WebSocket|Utf8Stream)\./;

type Check = (object: Record<PropertyKey, () => unknown>, member: Member) => boolean;

let members: readonly Member[];
beforeAll(async () => {
  await findUnexported();
  members = new RealApi().membersOf(tableRoots()).filter((each) => !LOADED_ON_USE.test(qualifiedName(each)));
});

/** The names of the members with this treatment that fail a check, which gets the program's object for each. */
function failing(treatment: string, isRight: Check) {
  return inStartedProgram((rootIn) =>
    members
      .filter((member) => member.treatment === treatment)
      .filter((member) => !isRight(objectAt(member.path, rootIn(rootOf(member.path))) as never, member))
      .map(qualifiedName),
  );
}

it("gives programs Node's own code for each pure member", async () => {
  const isNodesOwn: Check = (object, { path, key }) => {
    const real = objectAt(path, rootOf(path) === 'path' ? posix : realRoot(rootOf(path)));
    return object === real || Object.is(object[key], Reflect.get(real ?? {}, key));
  };
  expect(await failing('pure', isNodesOwn)).toEqual([]);
});

it('gives programs each simulated member', async () => {
  const isPresent: Check = (object, member) =>
    member.key in object || ON_INSTANCES.test(qualifiedName(member));
  expect(await failing('simulated', isPresent)).toEqual([]);
});

it('either hides each refused member, or ends the run when it is called', async () => {
  const isRefused: Check = (object, { key, name }) => {
    // These two check their receiver first.
    if (!(key in object) || /^encapsulate[BK]|^getHeapSnapshot$/.test(name)) return true;
    const { termination } = program();
    expect(() => object[key]?.()).toThrow(ImpureProcessError);
    termination.exitCode = null;
    return String(termination.takeFailure()?.error).includes(`${name}, which is not simulated`);
  };
  expect(await failing('refused', isRefused)).toEqual([]);
});

it('has an entry for each simulated module', () => {
  const isAlias = (name: string) => /\/(?:promises|strict|posix|win32|types)$|^sys$/.test(name);
  const missing = simulatedModules().filter((name) => !(name in API_TABLE) && !isAlias(name));
  // The first has only constants. Loading Node's own `domain` would change all event emitters.
  expect(missing).toEqual(['constants', 'domain']);
});
