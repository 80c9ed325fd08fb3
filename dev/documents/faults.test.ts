import { expect, it } from 'vitest';
import { FAULT_OPTIONS } from '../../sim/runs/input/drawn-faults.ts';
import { manual } from './testing/readme.ts';

it("the manual's table of faults has exactly the kinds that the option faults takes", () => {
  const [table = ''] =
    /^\| kind of fault[^]*?\n\n/m.exec(manual.get('docs/your-code/systems.md') ?? '') ?? [];
  const kinds = table.split('\n').flatMap((row) => row.split('|')[1]?.match(/(?<=`)\w+(?=`)/g) ?? []);
  expect(kinds.toSorted()).toEqual(FAULT_OPTIONS.toSorted());
});
