using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Refinement;

/// <summary>The search for the break-even values of the advised or proposed change. It affects no verdict.</summary>
/// <param name="companion">An independent step whose batches the rounds of the search share, or null.</param>
internal sealed class BreakEvenStep(IDecisionStep? companion = null) : IDecisionStep
{
    private const int MaxQuantities = 2;
    private const int Rounds = 5;
    private const int BlockPaths = ScenarioPlan.DefaultBlockPaths;

    /// <inheritdoc/>
    public string Name => "break-even values";

    /// <inheritdoc/>
    public DecisionEvidence? Advance(DecisionState state, ICaseRunner runner)
    {
        var campaign = state.Campaign;
        if (state.Frontier.FindReported(campaign.Current) is not { Limits.Length: > 0 } cell
            || state.Evidence.BreakEven?.Cell == cell.Index)
        {
            return null;
        }

        var result = state.GetResult(cell.Index);
        var start = FindStart(campaign, cell);
        var address = new CaseAddress(cell.Index, start.Index);

        // Without a verdict at the stated values, fewer paths would only suggest headroom that may not exist.
        var isDecided = cell is { Verdict: Verdict.Fail } or { Passes: true, IsTested: true };
        var paths = isDecided ? ChoosePaths(state, address.GetCriteria(campaign, result)) : 0;
        var request = address.CreateRequest(campaign, state.Grid, result, paths) with
        {
            Overrides = start.Attack?.Tactic ?? [], KeepsTimeGrid = true, MeasuresOnlyCriteria = true,
        };
        if (paths > 0 && ContinuedCase.Create(campaign, cell, request) is { } continued
            && campaign.Limits.All(continued.ReplacesStated))
        {
            request = continued.Request;
        }

        var groups = FindGroups(campaign, request);
        if (groups.Count == 0)
        {
            return null;
        }

        var holds = BreakEvenSearch.Holds(start.Limits);
        var searches = groups.ConvertAll(group => new BreakEvenSearch(1, holds, group.GetEnd(holds), group.Scale));
        var shared = new BreakEvenSearch.SharedRounds(campaign, searches, paths > 0 ? Rounds : 0, runner);
        var evidence = companion?.Advance(state, shared);
        if (evidence is not null && state.With(evidence).Frontier.FindReported(campaign.Current)?.Index != cell.Index)
        {
            return evidence;
        }

        shared.Finish();
        var values = groups.Zip(searches, (group, search) => group.Describe(campaign, search));
        var found = new BreakEven(cell.Index, start.Name, holds, paths, [.. values.Where(v => v.Multiple != 1)]);
        return (evidence ?? state.Evidence) with { BreakEven = found };
    }

    /// <summary>Returns the base case, unless only breaches in stress cases keep the cell from passing.</summary>
    private static Start FindStart(Campaign campaign, EvaluatedCell cell)
    {
        List<Start> starts = [new(null, null, cell.Limits, null)];
        if (AttackConstraints.FindWorst(cell.AttackCases, null) is { Criteria.Length: > 0 } attack)
        {
            starts.Add(new(null, null, StressCaseVerdict.Evaluate(campaign, attack.Criteria), attack));
        }

        var cases = cell.StressCases.Select((result, i) => new Start(i, result.Name, result.Limits, result.Attack));
        starts.AddRange(cases.OrderBy(c => c.Limits.Min(limit => limit.Margin)).Skip(campaign.StressCases.MaxFailures));
        return starts.Find(start => !BreakEvenSearch.Holds(start.Limits)) ?? starts[0];
    }

    /// <summary>Returns the paths of a round, or 0 if too few are affordable to show a breach.</summary>
    /// <remarks>The searches may take a quarter of the sweep's paths, or one block a round in a small run.</remarks>
    private static int ChoosePaths(DecisionState state, Estimate[] criteria)
    {
        var campaign = state.Campaign;
        var swept = state.SweepResults.Sum(r => r.Paths + r.StressCases.Sum(c => (long)Estimate.CountPaths(c)));
        var share = swept / (4 * MaxQuantities * Rounds);
        var perBreach = campaign.Limits.Zip(criteria.Skip(campaign.Objectives.Count), GetPathsPerBreach).Max();
        var fewest = Math.Clamp(perBreach, Vec.MaxWidth, BlockPaths);
        var wanted = Math.Clamp(share, fewest, Math.Max(2 * BlockPaths, perBreach));
        var paths = Math.Min(campaign.InitialPaths, (int)(wanted / Vec.MaxWidth) * Vec.MaxWidth);
        return campaign.RareEvent is null && 2 * paths >= perBreach ? paths : 0;
    }

    /// <summary>Returns the number of paths of which one is expected to matter when a limit is just breached.</summary>
    private static double GetPathsPerBreach(LimitSpec limit, Estimate estimate)
    {
        // For a mean, the variance is assumed to grow in proportion to it, as it does for rare losses.
        var variance = estimate.Paths * estimate.StandardError * estimate.StandardError;
        var paths = limit.Statistic switch
        {
            "prob" => 1 / Math.Min(limit.Limit, 1 - limit.Limit),
            "mean" => variance / Math.Abs(estimate.Value * limit.Limit),
            _ => 1 / StatisticCatalog.Find(limit.Statistic)!.TailShare,
        };
        return double.IsFinite(paths) ? paths : BlockPaths;
    }

    private static List<Group> FindGroups(Campaign campaign, CaseRequest request)
    {
        var plan = new ScenarioPlan(campaign);
        var settings = Axis.Assign(plan.Axes, request.Settings).ToDictionary(a => a.Axis.Name, a => a.Value);

        // An axis that sets a parameter through a slot would take precedence over an override.
        var pinned = plan.Axes.Take(request.Settings.Length).Where(axis => axis.Target == AxisTarget.SlotParameter);
        var inputs = UncertainInput.FindAll(campaign)
            .Select(input => input with { BaseValue = settings.GetValueOrDefault(input.Axis.Name, input.BaseValue) })
            .Where(input => input.BaseValue > 0 && pinned.All(axis => axis.Field != input.Axis.Field));
        var groups = inputs.GroupBy(Classify).Where(group => group.Key is not null).OrderBy(group => group.Key);
        return [.. groups.Take(MaxQuantities).Select(group => new Group(group.Key!.Value, [.. group], request))];
    }

    private static StressQuantity? Classify(UncertainInput input) =>
        (input.Direction, input.Axis.Setting!.Uncertainty?.Direction) switch
        {
            (UncertainInput.HarsherShocks, _) => StressQuantity.ShockSeverity,
            (UncertainInput.ThinnerPools, AdverseDirection.Lower) => StressQuantity.Liquidity,
            (UncertainInput.LargerBudgets, _) => StressQuantity.AttackerResources,
            (_, AdverseDirection.Higher) when input.Axis.Unit == PerYear.Info => StressQuantity.HazardRates,
            _ => null,
        };

    /// <summary>Returns the largest relative move that the shocks give a price, or null unless there is one.</summary>
    private static double? FindPriceMove(Campaign campaign, CaseRequest request)
    {
        var plan = CaseSimulator.CreatePlan(campaign, request);
        var shocks = plan.GetShocks(plan.Cells.Settings(0))
            .Where(shock => shock is { StressInput: WellKnownNames.Ports.LogShift, Timing.Severity: > 0 }).ToList();
        double GetShift(double time) => shocks.Where(s => time >= s.Timing.Onset).Sum(s => s.At(time - s.Timing.Onset));
        var times = shocks.SelectMany(s => (s.Shock.GetBreakpoints(s.Timing.Severity) ?? []).Append(0)
            .Select(time => Math.Min(plan.Campaign.Grid.Horizon, s.Timing.Onset + time * s.Timing.Scale)));
        return shocks.DistinctBy(shock => shock.Target).Count() == 1
            ? LaneMath.Exp(times.Select(GetShift).MaxBy(Math.Abs)) - 1
            : null;
    }

    private sealed record Start(int? Index, string? Name, LimitVerdict[] Limits, AttackCaseResult? Attack);

    /// <summary>The inputs of a quantity, with the values that they have in a request.</summary>
    private sealed record Group(StressQuantity Quantity, UncertainInput[] Inputs, CaseRequest Request)
    {
        /// <summary>Returns the multiple at the end of the searched range, within the bounds of every input.</summary>
        public double GetEnd(bool isAdverse)
        {
            var range = Quantity == StressQuantity.ShockSeverity ? 4.0 : 16;
            return isAdverse == (Quantity == StressQuantity.Liquidity)
                ? Math.Max(1 / range, Inputs.Max(input => input.Axis.Setting!.Low / input.BaseValue))
                : Math.Min(range, Inputs.Min(input => input.Axis.Setting!.High / input.BaseValue));
        }

        public CaseRequest Scale(double multiple)
        {
            var scaled = Inputs.Select(i => new InputOverride(i.Axis.Owner, i.Axis.Field, multiple * i.BaseValue));
            return Request with { Overrides = [.. Request.Overrides, .. scaled] };
        }

        public BreakEvenValue Describe(Campaign campaign, BreakEvenSearch search)
        {
            var amount = Inputs.DistinctBy(input => input.BaseValue).ToList() switch
            {
                _ when Quantity == StressQuantity.ShockSeverity && Request.Paths > 0 =>
                    FindPriceMove(campaign, Scale(search.Value)),
                [var only] when only.Axis.Unit == Usd.Info => search.Value * only.BaseValue,
                _ => null,
            };
            return new BreakEvenValue(Quantity, search.Value, search.IsFound, amount);
        }
    }
}
