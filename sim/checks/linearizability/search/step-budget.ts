/** The remaining number of model steps, which several searches can share. */
export interface StepBudget {
  left: number;
}
