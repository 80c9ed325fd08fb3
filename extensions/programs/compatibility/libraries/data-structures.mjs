import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import { Map as ImmutableMap } from 'immutable';
import { produce } from 'immer';
import * as R from 'ramda';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  serve() {
    let byImmer = { items: {} };
    let byImmutable = ImmutableMap();
    createServer((request, response) => {
      const item = request.url.slice(1);
      byImmer = produce(byImmer, (draft) => {
        draft.items[item] = (draft.items[item] ?? 0) + 1;
      });
      byImmutable = byImmutable.updateIn(['items', item], 0, (count) => count + 1);
      const most = R.pipe(R.toPairs, R.sortBy(R.last), R.last, R.head)(byImmer.items);
      response.end(JSON.stringify({ most, isFrozen: Object.isFrozen(byImmer.items), same: byImmutable }));
    }).listen(80);
  },
  async runClient() {
    const answers = [];
    for (const item of ['desk', 'lamp', 'lamp'])
      answers.push(await (await fetch(`http://server/${item}`)).json());
    deepEqual(answers.at(-1), { most: 'lamp', isFrozen: true, same: { items: { desk: 1, lamp: 2 } } });
  },
});
