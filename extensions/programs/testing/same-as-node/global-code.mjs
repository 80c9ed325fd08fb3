// The declarations of an indirect `eval` and of a script are global, and a direct `eval` sees imported names.
import { join } from 'node:path';
import { runInThisContext } from 'node:vm';

const run = eval;
console.log(run('var count = 1; function next() { return ++count; } let hidden = 2; next()'));
console.log(next(), count, globalThis.count, typeof hidden, Object.keys(globalThis).includes('next'));
console.log(run('var count = count + 10; if (count) { var deep = this.count; }'), next(), deep);
console.log(run("'use strict'; var local = 1; local"), typeof local);
console.log(run('var { first, rest: [second] } = { first: 1, rest: [2] }; // end'), first, second);
console.log(
  run('function early() { return 1; } early = () => 2; early()'),
  early(),
  run('function only() {}'),
);
console.log(run('(function named() { var inner; })').name, typeof named, typeof inner, run(5));

console.log(runInThisContext('const limit = 3; let used = 0; class Box {} var loose = limit; used'));
console.log(runInThisContext('used += limit; new Box() instanceof Box'), used, limit, loose);
console.log(runInThisContext("'use strict'\nvar loose; function strict() { return this; } loose"), strict());
try {
  runInThisContext('limit = 4');
} catch ({ name }) {
  console.log(name);
}

console.log(
  eval("join('a', 'b')"),
  ((join) => eval('join') === join)(1),
  join.name,
  eval('const join = 2; join'),
);
