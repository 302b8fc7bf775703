using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.Convergence;

/// <summary>The check of a run's time step, which simulates its deciding cases again on a finer grid.</summary>
/// <remarks>
/// The cases, the grid and the number of paths follow from the campaign and its results alone, so every process obtains
/// the same check.
/// </remarks>
/// <param name="campaign">The campaign.</param>
/// <param name="results">The results of its cells.</param>
/// <param name="frontier">The evaluated cells and the recommendation.</param>
internal sealed class TimeStepChecker(Campaign campaign, IReadOnlyList<CellResult> results, Frontier frontier)
{
    public const string StepName = "time step";

    /// <summary>The number of paths of each case, if the campaign has as many and the budget allows it.</summary>
    public const int MaxPaths = 64;

    /// <summary>The number of paths below which the budget does not reduce a check.</summary>
    private const int MinReducedPaths = 16;

    /// <summary>The budget as a share of the run's path-ticks, and its bounds in path-ticks.</summary>
    private const double BudgetShare = 0.2;
    private const double MinBudget = 100_000;
    private const double MaxBudget = 16_000_000;

    /// <summary>The largest factor by which a grid that exceeds the budget may multiply the number of ticks.</summary>
    private const int MaxFactorOverBudget = 64;

    /// <summary>The multiple of a case's paths with which the finer grid decides a doubt by itself (assumed).</summary>
    private const int RefinementFactor = 2;

    /// <summary>The attacks without which the limits of a case were tested.</summary>
    internal IReadOnlyList<ExcludedAttack> ExcludedAttacks { get; init; } = [];

    /// <summary>The cases of the configurations on which the answer depends.</summary>
    internal TimeStepCases[] Deciding => field ??= [.. frontier.FindDeciding(campaign).Select(
        cell => new TimeStepCases(campaign, cell, results.First(result => result.Cell == cell.Index)))];

    /// <summary>Simulates the configurations on which the answer depends on both grids.</summary>
    /// <param name="runner">The executor of the campaign's cases.</param>
    /// <returns>The check, or null if the run has no objective, limit or computed cell.</returns>
    public TimeStepCheck? Run(ICaseRunner runner)
    {
        if (campaign.CriterionStatistics().Count == 0 || frontier.Cells.Count == 0)
        {
            return null;
        }

        var own = campaign.Grid;
        if (FineGrids.IsOneBlock(campaign, own.LongestTick))
        {
            return new TimeStepCheck(own.LongestTick, own.ShortestTick, Paths: 0, []);
        }

        Case[] cases = [.. Deciding.SelectMany(cell => cell.Stated, Case.Create)];
        var budget = GetBudget(campaign, Racing.CountExhaustivePaths(campaign, results));
        if (ChooseSize(campaign, budget, cases.Length) is not var (fineGrid, paths))
        {
            const string Reason = "no finer grid is affordable; use a tick that is a round multiple of the block time";
            return new TimeStepCheck(
                own.LongestTick, own.ShortestTick, Paths: 0, [.. cases.Select(c => c.ToError(Reason))]);
        }

        runner.BeginStep(StepName);
        return Check(cases, fineGrid, paths, runner);
    }

    /// <summary>Estimates the path-ticks of the check, given the paths of the sweep without racing.</summary>
    /// <returns>The path-ticks of all its tasks, and of the longest one.</returns>
    internal static (double Total, double Longest) EstimatePathTicks(Campaign campaign, double swept)
    {
        if (campaign.CriterionStatistics().Count == 0 || FineGrids.IsOneBlock(campaign, campaign.Grid.LongestTick))
        {
            return (0, 0);
        }

        var cases = campaign.StressCases.All.Count > 0 ? 4 : 2;
        return ChooseSize(campaign, GetBudget(campaign, swept), cases) is var (grid, paths)
            ? ((double)cases * paths * (grid.Count + campaign.Ticks), CoupledSimulation.BlockPaths * grid.Count)
            : (0, 0);
    }

    private static double GetBudget(Campaign campaign, double swept) =>
        Math.Clamp(BudgetShare * swept * campaign.Ticks, MinBudget, MaxBudget);

    /// <summary>Simulates the cases, their variants without excluded attacks and a tactic, all in one batch.</summary>
    private TimeStepCheck Check(Case[] cases, TimeGrid fineGrid, int paths, ICaseRunner runner)
    {
        List<Trial> trials =
            [.. cases.Select(c => new Trial(campaign, c, new(new(c.Settings, paths), campaign.Grid, fineGrid)))];
        var withExclusions = cases.Index().Where(entry => GetExcluded(entry.Item.Settings).Any()).ToArray();
        foreach (var (_, selected) in withExclusions)
        {
            var request = ExcludedAttack.Remove(new(selected.Settings, paths), GetExcluded(selected.Settings));
            trials.Add(Trial.InOnlyCell(CaseSimulator.CreateCampaign(campaign, request), selected, request, fineGrid));
        }

        var tactic = SelectTactic(fineGrid, paths);
        if (tactic is not null)
        {
            trials.Add(tactic.Value.Trial);
        }

        int[] measures = [.. MeanComparison.GetJudgedMeasures(campaign)];
        var simulated = CoupledSimulation.Run([.. trials.Select(trial => trial.Coupled)], measures, runner);
        var compared = trials.Zip(simulated, (t, values) => Compare(new(t.Campaign), t.Case, values, e => e.Compare()))
            .ToArray();
        var doubts = trials.Index().Where(entry => IsInDoubt(compared[entry.Index]))
            .Select(entry => (entry.Index, Coupled: Refine(entry.Item)))
            .Where(doubt => doubt.Coupled is not null).ToList();
        var longer = doubts.ConvertAll(doubt => doubt.Coupled!);
        var refined = longer.Count == 0 ? [] : CoupledSimulation.Run(longer, measures, runner);
        foreach (var ((index, _), values) in doubts.Zip(refined))
        {
            var trial = trials[index];
            compared[index] = Compare(new(trial.Campaign), trial.Case, values, e => e.CompareDirectly());
        }

        foreach (var ((index, _), without) in withExclusions.Zip(compared[cases.Length..]))
        {
            compared[index] = without.Error is null ? compared[index] with { Limits = without.Limits } : without;
        }

        return new TimeStepCheck(fineGrid.LongestTick, fineGrid.ShortestTick, paths, compared[..cases.Length])
        {
            Tactic = tactic is var (attack, last) ? new(attack, last.Coupled.FineGrid.LongestTick, compared[^1]) : null,
        };
    }

    /// <summary>Returns true if the finer grid does not confirm a pass, although it shows no breach.</summary>
    private static bool IsInDoubt(CheckedCase compared) =>
        compared.Limits.Any(limit => !limit.Confirms())
        && compared.Limits.All(limit => limit is { Verdict: Verdict.Pass, FineVerdict: not Verdict.Fail });

    /// <summary>Returns a case with more paths, or null if the budget allows no more.</summary>
    private static CoupledCase? Refine(Trial trial)
    {
        var coupled = trial.Coupled;
        var wanted = (long)RefinementFactor * Estimate.CountPaths(trial.Case.Criteria);
        var paths = (int)Math.Min(wanted, (long)MaxBudget / coupled.FineGrid.Count);
        return paths > coupled.Request.Paths ? coupled with { Request = coupled.Request with { Paths = paths } } : null;
    }

    private IEnumerable<ExcludedAttack> GetExcluded(double[] settings) =>
        ExcludedAttacks.Where(entry => entry.AppliesTo(settings));

    /// <summary>Returns the trial of the tightest tactic against the reported configuration, or null.</summary>
    private (string Attack, Trial Trial)? SelectTactic(TimeGrid sweepsFineGrid, int paths)
    {
        var reported = Deciding.First(cases => cases.Cell.Index == frontier.FindReported(campaign.Current)?.Index);
        if (reported.Tactic is not { Tactic: { } tactic } required)
        {
            return null;
        }

        var selected = Case.Create(reported, required);
        var request = required.Request with { Paths = paths };
        var others = GetExcluded(selected.Settings).Where(entry => entry.Attack != tactic.Attack);
        request = ExcludedAttack.Remove(request, others);
        var single = CaseSimulator.CreateCampaign(campaign, request);

        // The tactic has its own short ticks. They are added to the size of the finer grid of the sweep.
        var maxTicks = (long)sweepsFineGrid.Count + Math.Max(0, single.Ticks - campaign.Ticks);
        return (FineGrids.FindFinest(single, maxTicks) ?? FineGrids.FindCoarsest(single)) is { } fine
            ? (tactic.Attack, Trial.InOnlyCell(single, selected, request, fine))
            : null;
    }

    private static CheckedCase Compare(
        ScenarioPlan plan, Case selected, CoupledPaths paths, Func<LimitExtrapolation, LimitComparison> judge)
    {
        if (paths.Error is { } error)
        {
            return selected.ToError(error);
        }

        var campaign = plan.Campaign;

        // Reports show no objectives for a case that is judged by medians, so only its limits are compared.
        var usesMedians = campaign.UsesMedians(selected.Settings);
        var means = MeanComparison.GetJudgedMeasures(campaign).Where(_ => !usesMedians)
            .Select(measure => MeanComparison.Compute(plan, selected.Settings, measure, paths));
        var judged = usesMedians
            ? campaign.Limits.Select(limit => limit with { Statistic = StressCase.ToMedian(limit.Statistic) })
            : campaign.Limits;
        var limits = judged.Zip(selected.Criteria.Skip(campaign.Objectives.Count), (limit, estimate) =>
            judge(new LimitExtrapolation(limit, estimate, PairedValues.Create(campaign, limit.Measure, paths))));
        return new CheckedCase(selected.Cell, selected.Name, [.. means], [.. limits], Error: null);
    }

    /// <summary>
    /// Returns the finest grid within the budget. If no grid is, the paths are reduced. If that is not enough, the
    /// coarsest grid exceeds the budget, because every run has to be checked.
    /// </summary>
    private static (TimeGrid Grid, int Paths)? ChooseSize(Campaign campaign, double budget, int cases)
    {
        TimeGrid? FindAffordable(int count) =>
            FineGrids.FindFinest(campaign, (long)(budget / count / cases) - campaign.Ticks);

        var paths = Math.Clamp(campaign.Paths, PairedValues.MinPaths, MaxPaths);
        while (paths > MinReducedPaths && FindAffordable(paths) is null)
        {
            paths = Math.Max(paths / 2, MinReducedPaths);
        }

        if (FindAffordable(paths) is { } affordable)
        {
            return (affordable, paths);
        }

        var coarsest = FineGrids.FindCoarsest(campaign);
        return coarsest?.Count <= (long)MaxFactorOverBudget * campaign.Ticks ? (coarsest, paths) : null;
    }

    /// <summary>A case to simulate, with the campaign to which its settings refer.</summary>
    private sealed record Trial(Campaign Campaign, Case Case, CoupledCase Coupled)
    {
        public static Trial InOnlyCell(Campaign single, Case selected, CaseRequest request, TimeGrid fineGrid)
        {
            var settings = new CellGrid(single.Sweep, single.Seed).Settings(0);
            return new Trial(single, selected with { Settings = settings }, new(request, single.Grid, fineGrid));
        }
    }

    /// <summary>One case of a cell with the run's estimates of the objectives and limits.</summary>
    private sealed record Case(long Cell, string? Name, double[] Settings, Estimate[] Criteria)
    {
        public static Case Create(TimeStepCases owner, RequiredCase required) =>
            new(owner.Cell.Index, required.Id.StressCase, required.Request.Settings, required.Criteria);

        public CheckedCase ToError(string error) => new(Cell, Name, [], [], error);
    }
}
