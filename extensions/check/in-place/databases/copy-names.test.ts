import { expect, it, onTestFinished, vi } from 'vitest';
import { CopyNames, replaceCopyNames } from './copy-names.ts';

it("recognises its own names, and any run's names in a text", () => {
  const [own, other] = [new CopyNames(), new CopyNames()];
  const names = [own.next(), `${own.prefix}12`, other.next()];
  expect(names.map((name) => own.isOwn(name))).toEqual([true, true, false]);
  expect(replaceCopyNames(names.join(), (name) => String(names.indexOf(name)))).toBe('0,1,2');
});

it.each([
  [null, false],
  ['EPERM', false],
  ['ESRCH', true],
])(
  'takes an exact name of this machine as left over if its process gives the error %s: %s',
  (code, isLeft) => {
    const kill = vi.spyOn(process, 'kill').mockImplementation(() => {
      if (code === null) return true;
      throw Object.assign(new Error(code), { code });
    });
    onTestFinished(() => kill.mockRestore());
    const name = `${new CopyNames().prefix}12`;
    const names = [name, `my_${name}`, `${name}_backup`, name.replace(/[\da-f]{8}/, '00000000')];
    expect(names.map((each) => new CopyNames().isLeftOver(each))).toEqual([isLeft, false, false, false]);
    expect(kill.mock.calls).toEqual([[process.pid, 0]]);
  },
);
