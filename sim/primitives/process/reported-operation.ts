/** The start or the outcome of an operation. Its id is unique among the pending operations of its node. */
export interface ReportedOperation {
  readonly id: number;
  readonly status: 'begun' | 'served' | 'failed';
}
