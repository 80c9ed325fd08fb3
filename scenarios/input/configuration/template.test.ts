import { expect, it } from 'vitest';
import { templateProblem } from './template.ts';

it.each([
  ['helm', ['{{- .Values.port }}', '{{ include "name" . }}']],
  ['Jinja', ['{% if ha %}', '{#note#}', '{% if ha']],
  ['the program', ['{{ port }}', '{{ port']],
  ['ERB', ['<%= port %>', '<% if ha']],
  ['Terraform', ['%{if ha}', '%{~  endif }']],
  ['ytt', ['#@data/values', '#@if ha:', '#@load("x")', '#@ data.port']],
])('locates the marks of a template for %s, except in comments', (language, marks) => {
  for (const found of marks) {
    const problem = templateProblem('ctrl.yaml', `v: 3\nkey:  ${found} \n`);
    expect(problem).toMatchObject({ line: 2, column: 7, found });
    expect(problem?.expected).toMatch(`with ${language}`);
    expect(templateProblem('ctrl.yaml', `# see ${found}\nkey: 1 # see ${found}`)).toBeNull();
  }
});

it('tells an annotation of ytt from a comment, and a comment from a URL fragment', () => {
  const texts = ['#@  if ha:', 'key: a#{{ b }}', '#@ ask the admin', 'key: 1 #@ ask the admin'];
  expect(texts.map((text) => templateProblem('ctrl.yaml', text)?.found)).toEqual([
    '#@  if ha:',
    '{{ b }}',
    undefined,
    undefined,
  ]);
});
