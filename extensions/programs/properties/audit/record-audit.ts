import { propertyIdOf } from '../../../../sim/index.ts';
import type { ProcessTypes, PropertyFamily } from '../../../../sim/index.ts';
import { gap, warning } from '../../../../sim/checks/property/claim.ts';
import type { Audit } from '../../../../sim/system/audit/audited-run.ts';
import { assertionNote } from '../../node/assert/assertion-notes.ts';

/** The records of `lockstep/assert` that check nothing by themselves, with the properties that read them. */
const RECORDS = [
  {
    kind: 'operation',
    call: 'operation()',
    readers: ['linearizable'],
    add: 'linearizable(register), or an objective',
  },
  { kind: 'owns', call: 'owning()', readers: ['one-owner'], add: 'oneOwner()' },
  {
    kind: 'done',
    call: 'done()',
    readers: ['done-at-least-once', 'done-at-most-once'],
    add: 'doneAtLeastOnce(…) or doneAtMostOnce(…)',
  },
] as const;

/** The names of the families whose monitors are Lockstep's own, apart from those that are named after their sentence. */
const READY_MADE = [
  ...RECORDS.flatMap(({ readers }) => readers),
  'answers-in-the-end',
  'confirmed-is-kept',
  'converges',
  'linearizable-store',
  'no-leaks',
  'no-server-errors',
];

/** Whatever programs record with `lockstep/assert` must be read by a property, an objective or a monitor. */
export const recordAudit: Audit = ({ system, input, claim }) => {
  const kinds = new Set<string>();
  /** Whether each call of `sometimes` has held, by its sentence. */
  const goals = new Map<string, boolean>();
  const names = system.listedProperties.map(({ name }) => name);
  const mayReadAll = system.listedProperties.some(isCustomMonitor);
  const isRead = ({ kind, readers }: (typeof RECORDS)[number]): boolean =>
    mayReadAll ||
    readers.some((name) => names.includes(name)) ||
    (kind === 'operation' && input.objectives !== undefined);
  return {
    onNote(_node, observed) {
      const note = assertionNote(observed);
      if (note !== null) kinds.add(note.kind);
      if (note?.kind === 'sometimes')
        goals.set(note.sentence, note.holds || goals.get(note.sentence) === true);
    },
    onResult() {
      for (const { call, add } of RECORDS.filter((record) => kinds.has(record.kind) && !isRead(record)))
        claim(gap(`the calls of ${call}`, 'because no property reads them', `Add ${add} to the system.`));
      const remedy = 'To require it, add the same call to the properties, imported from lockstep.';
      for (const [sentence, isMet] of goals)
        if (!names.includes(propertyIdOf(sentence)))
          claim(warning(`sometimes('${sentence}')`, 'was never true', remedy), isMet);
    },
  };
};

function isCustomMonitor({ name, properties }: PropertyFamily<ProcessTypes>): boolean {
  return !READY_MADE.includes(name) && !properties.some(({ sentence }) => propertyIdOf(sentence) === name);
}
