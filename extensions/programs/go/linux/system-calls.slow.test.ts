import { readFileSync, readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runTranscript } from '../testing/transcript.ts';
import { nameOfCall } from './call-names.ts';

/** The results in these files follow Linux's manual pages, except where a call is reported as `unsimulated`. */
const FOLDER = new URL('../testing/transcripts/', import.meta.url);

describe.each(readdirSync(FOLDER))('%s', (file) => {
  const sections = readFileSync(new URL(file, FOLDER), 'utf8').split(/^# /m).slice(1);

  it.each(sections.map((text) => text.trim().split('\n')))('%s', async (_title, ...lines) => {
    expect(await runTranscript(lines)).toEqual(lines);
  });
});

it.each([
  [0, 'io_setup'],
  [63, 'read'],
  [222, 'mmap'],
  [250, 'number 250'],
  [278, 'getrandom'],
  [424, 'pidfd_send_signal'],
  [452, 'fchmodat2'],
  [999, 'number 999'],
])('the system call %i of linux/arm64 is %s', (number, name) => {
  expect(nameOfCall(number)).toBe(name);
});
