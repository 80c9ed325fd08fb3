import { expect, it } from 'vitest';
import { confirmingCommand } from './rerun.ts';

it('the command that confirms a fix runs only seeds that the failing campaign has not run', () => {
  expect(confirmingCommand(5, 200, 201, [])).toMatch(/ --until-sure 5\/200$/);
  expect(confirmingCommand(5, 200, 401, ['--nodes', '3'])).toMatch(/ --seeds 401\.\.520 --nodes 3$/);
});
