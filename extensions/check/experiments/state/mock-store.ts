import { isRecord } from '../../../../sim/primitives/values/is-record.ts';
import type { MockAdmin } from '../../../programs/runtime/admin.ts';
import type { Tables } from '../flow/step.ts';
import type { Row, Store, TableView } from './store.ts';

/** The state of a mock. Each of its fields is a table whose text is `[value]`. */
export class MockStore implements Store {
  readonly kind: 'mock' | 'mail';
  readonly hasFixedTables = false;
  private readonly admin: MockAdmin;
  private readonly node: string;

  constructor(admin: MockAdmin, node: string) {
    this.kind = admin.kind === 'smtp' ? 'mail' : 'mock';
    this.admin = admin;
    this.node = node;
  }

  read(): Tables {
    return Object.fromEntries(
      Object.entries(this.admin.state()).map(([name, value]) => [name, JSON.stringify([value])]),
    );
  }

  write(target: Tables): void {
    const fields = Object.entries(target).flatMap(([name, text]) =>
      (JSON.parse(text) as unknown[]).map((value) => [name, value] as const),
    );
    this.admin.restore(Object.fromEntries(fields));
  }

  view(table: string, text: string): TableView {
    return { name: `${this.node}.${table}`, rows: (JSON.parse(text) as unknown[]).flatMap(rowsOf) };
  }
}

function rowsOf(field: unknown): readonly Row[] {
  const asRow = (value: unknown): Row => (isRecord(value) ? value : { value });
  if (Array.isArray(field)) return field.map(asRow);
  if (isRecord(field)) return Object.entries(field).map(([key, value]) => ({ key, ...asRow(value) }));
  return [{ key: '', value: field }];
}
