// The message of a failed assertion quotes the asserted expression from the program's source.
import assert, { ok, strict } from 'node:assert';
import other from 'node:assert/strict';

const told = (action) => {
  try {
    action();
  } catch ({ message, generatedMessage }) {
    console.log(message, generatedMessage);
  }
};
const text = 'a)';
told(() => assert(text === 'b'));
told(() => assert.ok(text.length > [1, 2, 3].length, undefined));
told(() => ok(/[)"]/.test(')') && `${text})` === '('));
told(() => strict(0));
told(() => assert.ok());
told(() => assert(0, 'its own words'));
console.log(assert.ok === assert, assert.strict === other, strict.equal === assert.strictEqual);
