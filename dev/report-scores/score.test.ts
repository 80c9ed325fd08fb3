it('scores each kind of clue by its own locations', () => {
  const output = [
    ...['  Timers and messages that have stopped', `${FILE}:1`, ''],
    ...['  Code that ran in these steps, most relevant first', ...others(1), INSIDE, ''],
  ].join('\n');

  expect(scoreOf(BUG, { property: 'serves', output: `${output}\n` }).clues).toEqual([
    { kind: 'code of the steps', lines: 4, file: true, function: true },
    { kind: 'stopped streams', lines: 3, file: true, function: false },
  ]);
});
