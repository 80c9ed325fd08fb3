import { expect, it, vi } from 'vitest';
import { simulate } from '../../script/simulate.ts';
import { program } from '../current.ts';

it("passes Node's warnings to the running program, except those that a process gets only once", () =>
  simulate(1, async (world) => {
    const received = vi.spyOn(program().process, 'emitWarning').mockReturnValue();
    const name = 'ExperimentalWarning';
    const passed = [
      ['a'],
      ['a', null],
      ['a', { type: 'Other' }],
      [new Error()],
      ['a', 'DeprecationWarning', 'DEP0174'],
    ];
    const dropped = [['a', name], ['a', { type: name }], [Object.assign(new Error(), { name })]];
    for (const args of [...passed, ...dropped]) process.emitWarning(...(args as [string]));
    await world.sleep(1);
    expect(received.mock.calls).toEqual(passed);
  }));
