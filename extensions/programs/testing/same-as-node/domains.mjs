// Domains handle the errors of operations that are started in them.
import domain from 'node:domain';
import { EventEmitter } from 'node:events';

const own = domain.create();
const said = [];
own.on('error', (error) => {
  const { message, domainThrown, domainEmitter } = error;
  said.push(`${message} ${error.domain === own} ${domainThrown} ${domainEmitter !== undefined}`);
});
own.run(() => {
  console.log(process.domain === own, domain.active === own);
  setTimeout(() => {
    throw new Error('timer');
  }, 5);
  process.nextTick(() => {
    throw new Error('tick');
  });
  const inside = new EventEmitter();
  setTimeout(() => inside.emit('error', new Error('emitter')), 10);
});
const added = new EventEmitter();
own.add(added);
added.on('named', () => console.log('inside', process.domain === own));
added.emit('named');
added.emit('error', new Error('added'));
own.intercept(() => console.log('never'))(new Error('intercepted'));
own.intercept((value) => console.log('value', value))(null, 3);
setTimeout(() => {
  console.log(said.join('\n'));
  console.log(process.domain ?? 'none');
}, 30);
