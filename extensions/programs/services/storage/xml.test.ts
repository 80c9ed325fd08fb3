import { expect, it } from 'vitest';
import { textsOf, xmlResponse } from './xml.ts';

it('escapes text, repeats the elements of an array, and omits undefined ones', () => {
  expect(xmlResponse('A', { B: [{ C: '<&>' }, { C: 0 }], D: undefined }).body).toBe(
    '<?xml version="1.0" encoding="UTF-8"?><A><B><C>&lt;&amp;&gt;</C></B><B><C>0</C></B></A>',
  );
});

it('decodes named and numeric entities, and keeps unknown ones', () => {
  expect(textsOf('<A>&quot;&#65;&#x42;&other;</A><B>b</B><A></A>', 'A')).toEqual(['"AB&other;', '']);
});
