export type {
  CampaignDocument,
  CampaignPropertyDocument,
  FailureDocument,
} from './json/campaign-document.ts';
export { campaignDocument } from './json/campaign-document.ts';
export type { MutantsDocument } from './json/mutants-document.ts';
export { mutantsDocument } from './json/mutants-document.ts';
export type { MutantFinding, MutantsSummary } from './mutants/mutants-summary.ts';
export { mutantsReport } from './terminal/mutants-report.ts';
export { campaignSuite } from './junit/campaign-suite.ts';
export { junitDocument } from './junit/junit-document.ts';
export type { JunitCase, JunitOutcome, JunitSuite } from './junit/junit-suite.ts';
export { suiteWithError, emptySuite } from './junit/junit-suite.ts';
export { mutantsSuite } from './junit/mutants-suite.ts';
export { runSuite, runSuiteName } from './junit/run-suite.ts';
export type { ErrorDocument, ErrorKind, FileErrorDocument } from './json/error-document.ts';
export type { ListDocument, ListedDocument } from './json/list-document.ts';
export { listDocument } from './json/list-document.ts';
export type { PlanDocument, PropertyDocument, RunDocument, ViolationDocument } from './json/run-document.ts';
export { runDocument } from './json/run-document.ts';
export type { CampaignProgress, CampaignSummary } from './campaign/campaign-summary.ts';
export type { CampaignFailure } from './campaign/failure-list.ts';
export type { CampaignProperty } from './campaign/campaign-coverage.ts';
export type { CampaignSettings, CampaignState, TalliedRun } from './campaign/campaign-tally.ts';
export { CampaignTally } from './campaign/campaign-tally.ts';
export { adjustedNotes } from './text/adjusted-settings.ts';
export { seedsToConfirm } from './campaign/confirming-seeds.ts';
export type { Coverage } from './campaign/campaign-coverage.ts';
export { formatStates } from './campaign/campaign-coverage.ts';
export type { Checklist, ChecklistRow } from './checklist/checklist.ts';
export type { FailureKind } from './campaign/failure-list.ts';
export type { FailureContext } from './failure/failure-timeline.ts';
export type { WaitClue, WaitEntry } from './failure/wait-clue.ts';
export { isRelevantDivergence } from './failure/nearest-pass.ts';
export type { NearestPass } from './failure/nearest-pass.ts';
export { missedDeadline } from './failure/missed-deadline.ts';
export { SubsystemHistory } from './failure/subsystem-history.ts';
export type { SubsystemStates } from './failure/subsystem-history.ts';
export { ReportedEvents } from './failure/reported-events.ts';
export { canOverlap } from './failure/same-resource.ts';
export { usedBy } from './failure/trace-fields.ts';
export { FailureTimeline } from './failure/failure-timeline.ts';
export type { ViolationAnalysis, NeededLoss } from './failure/causal-chain.ts';
export type { ChainStep, NodeFieldList } from './failure/chain-steps.ts';
export type { CodeLine } from './failure/code-line.ts';
export type { DescribedEvent } from './failure/described-event.ts';
export { describeEvent } from './failure/described-event.ts';
export type { Evidence, RunEvidence } from './campaign/evidence.ts';
export { EvidenceTally, evidenceIn } from './campaign/evidence.ts';
export { neverRuns, nothingTested } from './campaign/nothing-tested.ts';
export type { ListedEntry, Listing } from './run/listed-entries.ts';
export type { FinalNodeState } from './run/final-node-state.ts';
export { finalNodeStates } from './run/final-node-states.ts';
export type { FailureFiles, RunFiles, RunReport } from './run/run-report.ts';
export type { RecheckReport, RecordedFailure } from './run/recheck-report.ts';
export { isStale } from './run/recheck-report.ts';
export { STALE_CAMPAIGN_NOTE, otherGoNote, recheckLines, recheckResult } from './terminal/recheck-lines.ts';
export type { Robustness, RunSize, ShrunkReport } from './run/shrunk-report.ts';
export { shrunkFirstSummary } from './terminal/shrunk-first-summary.ts';
export { shrunkLine, shrunkSummary, shrunkTables } from './terminal/shrunk-tables.ts';
export type { GateCommand, Rerun } from './rerun.ts';
export { campaignCommand, explainCommand, replayRunCommand, runCommand, scenarioCommand } from './rerun.ts';
export { nextAfterRun } from './run/next-after-run.ts';
export type { Seed } from './seed.ts';
export { MAX_SEED, parseSeed, replayCommand, runDirectory, seedArguments, whyCommand } from './seed.ts';
export { posixQuote, shellQuote, withVariables } from './shell.ts';
export { mermaidDiagram } from './exports/mermaid-diagram.ts';
export { perfettoTrace } from './exports/perfetto-trace.ts';
export { shivizLog } from './exports/shiviz-log.ts';
export type { SlowSeed } from './page/campaign/campaign-page.ts';
export { campaignPage } from './page/campaign/campaign-page.ts';
export type { DecodedRun } from './page/decoded-run.ts';
export { withBuild } from './page/html.ts';
export { decodeRecorded, pageFile, withRun, withWaits } from './page/page-file.ts';
export type { PageRun } from './page/page-data.ts';
export type { PagedRun } from './page/page-run.ts';
export { pageRunOf } from './page/page-run.ts';
export type { RecordedRun } from './page/run-recorder.ts';
export { RunRecorder } from './page/run-recorder.ts';
export { COMMAND, withActualCommand } from './command-name.ts';
export { columns } from './terminal/columns.ts';
export {
  campaignReport,
  campaignTables,
  campaignVerdictLine,
  formatFailureKinds,
} from './terminal/campaign-report.ts';
export { campaignSummary, gateSummary, verboseCampaignSummary } from './terminal/campaign-summary.ts';
export type { DecisiveEvent } from './terminal/decisive-event-report.ts';
export { decisiveEventReport } from './terminal/decisive-event-report.ts';
export type { ExplainedPart, ExplainedWait, Explanation, OpenWait } from './run/explanation.ts';
export { explanationDocument } from './json/explanation-document.ts';
export { explanationReport, waitsOfPage } from './terminal/explanation-report.ts';
export { failureReport, failureTables } from './terminal/failure-report.ts';
export { failureHead, failureSummary, unshrunkSummary } from './terminal/failure-summary.ts';
export { listReport } from './terminal/list-report.ts';
export type { Paint } from './terminal/paint.ts';
export { colourPaint, paintFor, plainPaint } from './terminal/paint.ts';
export { printable, printableFile, printableInColour } from './terminal/printable.ts';
export { formatFault } from '../sim/format/text/fault.ts';
export { count, formatCount, duration, moment, formatApproximate } from '../sim/format/text/number-format.ts';
export { runReport, runTables, verdictLine } from './terminal/run-tables.ts';
export { storyLines } from './terminal/story-lines.ts';
export { windowLines } from './terminal/window-lines.ts';
export { runSummary } from './terminal/run-summary.ts';
export type { Vocabulary } from './text/vocabulary.ts';
export { plainVocabulary, vocabularyOf } from './text/vocabulary.ts';
export type { SearchEnding, SearchReport } from './search/search-report.ts';
export { searchDocument, searchVerdict } from './search/search-report.ts';
export { searchSummary } from './search/search-summary.ts';
export { substituteOf } from './text/scenario-title.ts';
export { formatLeft } from './text/time-left.ts';
export { fitLine } from './text/fitted-line.ts';
export { keptTestLines } from './terminal/kept-test.ts';
export type { KeptTest } from './run/shrunk-report.ts';
export { changeDocument, changeReport, changeVerdict } from './coverage/change-report.ts';
export type { ChangeSummary } from './coverage/change-report.ts';
export { PointTally } from './coverage/code-point.ts';
export type {
  CodeCoverage,
  CodePoint,
  PointCounts,
  PointKind,
  ReachedPoints,
} from './coverage/code-point.ts';
export { coverageFileLines, coverageReport } from './coverage/coverage-report.ts';
export type { CoverageFiles } from './coverage/coverage-report.ts';
export { coverageSummary } from './coverage/coverage-summary.ts';
export type { CoverageSummary } from './coverage/coverage-summary.ts';
export { lcovOf } from './coverage/lcov.ts';

// Comparisons of settings.
export { compareRows } from './comparison/compare-rows.ts';
export type { Comparison, KeyAdvice } from './comparison/comparison.ts';
export { RowTally } from './comparison/row-tally.ts';
export { comparedResult, comparisonDocument } from './json/comparison-document.ts';
export { comparisonPage } from './page/comparison/comparison-page.ts';
export { comparisonSummary, comparisonVerdictLine } from './terminal/comparison-summary.ts';
export { roundStep } from './campaign/histogram.ts';

// Verdicts.
export { claimsOf, resultOf, verdictOf } from './verdict/verdict.ts';
export type { Outcome as VerdictOutcome, Verdict } from './verdict/verdict.ts';
export { THE_FIX, fixDoubts, withFixCheck } from './verdict/fix-doubts.ts';
export { runVerdict } from './verdict/run-verdict.ts';
export { campaignVerdict } from './verdict/campaign-verdict.ts';
export { formatClaims, outcomeLabel } from './verdict/verdict-texts.ts';
export { completedOutcome } from './junit/verdict-case.ts';
export { withCauses } from './failure/missing-causes.ts';
