import { join } from 'node:path';
import { expect, it } from 'vitest';
import { simulate } from '../../script/simulate.ts';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { mariadb } from './mariadb.ts';

it('does not show the real times of the files of a table', async () => {
  const folder = temporaryProject({
    'schema.sql': 'create table notes (id int); create table visits (id int) engine = MyISAM;',
  });
  const state = `
    select cast(if(engine = 'MyISAM', update_time, create_time) as char) time
    from information_schema.tables where table_schema = 'app'`;
  await simulate(1, async (world) => {
    await world.start('db', mariadb({ database: 'app', schema: join(folder, 'schema.sql'), state }));
    await world.sleep('2s');
    const time = '2026-01-01 12:00:00';
    expect(world.state('db')).toEqual([{ time }, { time }]);
  });
});
