// The message of a failed assertion quotes the asserted expression from the program's source.
import assert, { ok, strict } from 'node:assert';
import other from 'node:assert/strict';

const printFailure = (action) => {
  try {
    action();
  } catch ({ message, generatedMessage }) {
    console.log(message, generatedMessage);
  }
};
const text = 'a)';
printFailure(() => assert(text === 'b'));
printFailure(() => assert.ok(text.length > [1, 2, 3].length, undefined));
printFailure(() => ok(/[)"]/.test(')') && `${text})` === '('));
printFailure(() => strict(0));
printFailure(() => assert.ok());
printFailure(() => assert(0, 'its own words'));
console.log(assert.ok === assert, assert.strict === other, strict.equal === assert.strictEqual);
printFailure(() => {
  assert(text === `\`) and ${text}` /* a ) here */ || text === "it's \\ )" || text === 'b\\ )');
});
printFailure(() => assert(/ab\)[\]/)]c/.test(text) || { a: [text.length / 2] }.b / 2, null));
printFailure(() => assert(text));
printFailure(() => {
  assert.ok(
    // A ) in a comment.
    text === 'b',
  );
});
try {
  assert(0);
} catch ({ actual, expected, operator }) {
  console.log(actual, expected, operator);
}
