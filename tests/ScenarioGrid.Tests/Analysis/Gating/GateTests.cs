using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Analysis.Gating;

public sealed class GateTests
{
    private static readonly LimitVerdict[] Met = [new("limit", Verdict.Pass, 0, 1)];
    private static readonly CaseId Thin = new("thin");
    private static readonly CaseId Deep = new("deep");

    private static readonly EvaluatedCell Sound = AssumedChecks.Complete(new EvaluatedCell(0, [], [], Met)
    {
        StressCases = [new("thin", [], Met, IsAccepted: true), new("deep", [], Met, IsAccepted: true)],
        AttackCases = [new(0, "push", "thin", [], [Estimate.Exact(0, 8)], Estimate.Exact(0, 8), Verdict.Pass)],
    });

    [Fact]
    public void A_cell_passes_only_with_every_check_in_every_case()
    {
        Assert.Equal(4 * Enum.GetValues<PassCheck>().Length, Sound.Checks.Count);
        Assert.Equal(StatusReason.Checked, GetReason(Sound));
        Assert.All(Sound.Checks, row =>
            Assert.Equal(StatusReason.NotChecked, GetReason(Sound with { Checks = [.. Sound.Checks.Except([row])] })));
    }

    [Theory]
    [InlineData(CaseOutcome.NotChecked, StatusReason.NotChecked)]
    [InlineData(CaseOutcome.Covered, StatusReason.NotChecked)]
    [InlineData(CaseOutcome.NotTested, StatusReason.HiddenLoss)]
    [InlineData(CaseOutcome.Conditional, StatusReason.Condition)]
    [InlineData(CaseOutcome.Undecided, StatusReason.TimeStep)]
    public void Any_open_row_decides_the_status(CaseOutcome outcome, StatusReason expected) =>
        Assert.All(Sound.Checks, row => Assert.Equal(expected, GetReason(Replace(row with { Outcome = outcome }))));

    [Fact]
    public void A_case_is_covered_only_by_one_that_was_checked()
    {
        static CaseCheck Cover(CaseId id, CaseId by) => new(id, PassCheck.Peak, CaseOutcome.Covered) { CoveredBy = by };

        Assert.Equal(StatusReason.Checked, GetReason(Replace(Cover(Deep, Thin))));
        Assert.Equal(StatusReason.NotChecked, GetReason(Replace(Cover(Deep, Thin), Cover(Thin, Deep))));
        Assert.Equal(StatusReason.NotChecked, GetReason(Replace(Cover(Deep, new CaseId("unknown")))));
    }

    [Fact]
    public void A_pass_needs_the_comparison_of_a_proposal_and_the_checks_of_the_recommendation()
    {
        var run = new RunFacts(Sound, HasLimits: true, HasErrors: false) { JudgesProposal = true };
        var withoutChecks = Sound with { Index = 1, Checks = [] };

        Assert.Equal(StatusReason.Checked, Gate.GetReason(run));
        Assert.Equal(StatusReason.NotChecked, Gate.GetReason(run with { Judged = Sound with { Change = null } }));
        Assert.Equal(StatusReason.NotChecked, Gate.GetReason(run with { Recommended = withoutChecks }));
    }

    [Theory]
    [InlineData(PassCheck.Horizon, CaseOutcome.Holds, StatusReason.Checked)]
    [InlineData(PassCheck.Horizon, CaseOutcome.NotChecked, StatusReason.NotChecked)]
    [InlineData(PassCheck.Horizon, CaseOutcome.NotTested, StatusReason.HiddenLoss)]
    [InlineData(PassCheck.Peak, CaseOutcome.Conditional, StatusReason.Condition)]
    [InlineData(PassCheck.Confirmation, CaseOutcome.Undecided, StatusReason.NotConfirmed)]
    [InlineData(PassCheck.TimeStep, CaseOutcome.Undecided, StatusReason.TimeStep)]
    public void The_open_check_gives_the_reason(PassCheck check, CaseOutcome outcome, StatusReason expected)
    {
        var cell = Replace(new CaseCheck(Thin, check, outcome));
        cell = cell with { Objections = [.. Gate.Review(cell).Objections] };

        Assert.Equal(expected, Gate.Judge(cell, isProposal: false).Reason);
    }

    [Fact]
    public void The_reason_names_the_kind_of_case_that_prevents_a_pass()
    {
        static StatusReason Judge(EvaluatedCell cell) => Gate.Judge(cell, isProposal: false).Reason;
        LimitVerdict[] breached = [Met[0] with { Verdict = Verdict.Fail }];
        var attack = Sound.AttackCases[0] with { StressCase = null, Verdict = Verdict.Fail };

        Assert.Equal(StatusReason.Breach, Judge(Sound with { Limits = breached }));
        Assert.Equal(StatusReason.Attack, Judge(Sound with { AttackCases = [attack] }));
        Assert.Equal(StatusReason.StressCase, Judge(Sound with { StressCases = [new("thin", [], breached, false)] }));
        Assert.Equal(StatusReason.Inconclusive, Judge(Sound with { IsStopped = true }));
        Assert.Equal(StatusReason.AttackBlocked, Judge(Sound with { InfeasibleAttacks = ["push"], Checks = [] }));
    }

    [Fact]
    public void Only_a_proposal_passes_despite_a_breach_and_its_reason_states_why()
    {
        var breaching = Sound with { Limits = [Met[0] with { Verdict = Verdict.Fail }] };
        var safer = breaching with { Change = new ChangeCheck(0, []) { LowersRisk = true } };
        var inheriting = breaching with { WithoutInherited = Sound };

        Assert.Equal(
            new CellVerdict(StatusReason.LowersRisk, StatusReason.Breach), Gate.Judge(safer, isProposal: true));
        Assert.Equal(StatusReason.InheritedBreach, Gate.Judge(inheriting, isProposal: true).Reason);
        Assert.Equal(RunStatus.Fail, Gate.Judge(safer, isProposal: false).Status);
        Assert.Equal(RunStatus.Fail, Gate.Judge(inheriting, isProposal: false).Status);
    }

    [Theory]
    [InlineData(true, true, false, StatusReason.Draft)]
    [InlineData(false, false, false, StatusReason.Unfinished)]
    [InlineData(false, true, true, StatusReason.Disputed)]
    public void Nothing_passes_in_a_draft_or_a_provisional_run(
        bool isDraft, bool isFinished, bool isDisputed, StatusReason expected)
    {
        var run = new RunScope(HasLimits: true, isDraft, isFinished, isDisputed);
        var passes = Enum.GetValues<StatusReason>().Where(reason => reason.GetStatus() == RunStatus.Pass);

        Assert.All(passes, reason => Assert.Equal(new(expected, expected), Gate.Restrict(new(reason, reason), run)));
    }

    [Fact]
    public void A_cell_has_no_public_flag_that_an_output_could_take_for_its_verdict()
    {
        Type[] flagTypes = [typeof(bool), typeof(Verdict), typeof(IReadOnlyList<CaseCheck>)];
        var flags = typeof(EvaluatedCell).GetProperties().Where(property => flagTypes.Contains(property.PropertyType));

        Assert.Equal(
            ["IsRiskReduction", "IsStopped", "IsSwept", "LacksTacticSearch"],
            flags.Select(flag => flag.Name).Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData(5)]
    [InlineData(53)]
    [InlineData(99)]
    public void The_bisection_finds_the_tightest_candidate_that_holds(int tightest)
    {
        var cells = Enumerable.Range(0, 100).Select(i => new EvaluatedCell(i, [], [], [Met[0] with { Margin = i }]));
        CellCheck Check(EvaluatedCell cell) => new(cell.Index, PassCheck.Horizon, [])
        {
            Rejection = cell.Index < tightest ? new(CaseId.Base, PassCheck.Horizon, CaseOutcome.NotTested) : null,
        };

        var checks = cells.Take(CandidateSearch.MaxRejections).Select(Check).ToList();
        while (new CandidateSearch(checks).FindNextProbe(cells) is { } next)
        {
            checks.Add(Check(next));
        }

        Assert.Equal(tightest, checks.Where(check => check.Rejection is null).Min(check => check.Cell));
        Assert.InRange(checks.Count - CandidateSearch.MaxRejections, 1, 7);
    }

    private static EvaluatedCell Replace(params CaseCheck[] rows) =>
        Sound with { Checks = [.. rows.Concat(Sound.Checks).DistinctBy(row => (row.Case, row.Check))] };

    private static StatusReason GetReason(EvaluatedCell cell) =>
        Gate.GetReason(new RunFacts(cell, HasLimits: true, HasErrors: false));
}
