import type { Narrator } from '../../checks/property/report-formatters.ts';
import type { Member } from '../members/member-reader.ts';

/** A member's new role, as a trace records it. It is null if the member's program has ended. */
type RoleChange = { readonly role: string | null; readonly term?: string };

/** Compares two readings of a member. A leader of a later term counts as a change, because readings can skip its election. */
export function roleChangeOf(before: Member | null, after: Member | null): RoleChange | undefined {
  if (after === null) return before === null ? undefined : { role: null };
  const isSame = before?.role === after.role && (after.role !== 'leader' || before.term === after.term);
  return isSame ? undefined : { role: after.role, term: String(after.term) };
}

/** Tells the changes of role. Those that neither begin nor end a leadership are details. */
export function roleNarrator(): Narrator {
  const roles = new Map<string, string | null>();
  return {
    entries(logged, node) {
      const { kind, role, term } = Object(logged) as RoleChange & { readonly kind?: unknown };
      if (kind !== 'role-change') return [];
      const before = roles.get(node) ?? null;
      roles.set(node, role);
      if (role === 'leader') return [{ text: `became the leader of term ${term}` }];
      if (role === null || before === null) return [];
      if (before === 'leader') return [{ text: `stepped down, and is ${nameOf(role)} in term ${term}` }];
      return [{ text: `became ${nameOf(role)} in term ${term}`, isDetail: true }];
    },
    onReset: (node) => void roles.delete(node),
    roleOf(node) {
      // Most members are followers, so the line of a fault does not say that.
      const role = roles.get(node) ?? 'follower';
      return role === 'follower' ? undefined : nameOf(role);
    },
  };
}

function nameOf(role: string): string {
  if (role === 'removed') return role;
  return role === 'leader' ? 'the leader' : `a ${role}`;
}
