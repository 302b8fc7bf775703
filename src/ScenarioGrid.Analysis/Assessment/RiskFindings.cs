using System.Reflection;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using static ScenarioGrid.Analysis.Assessment.Caveats;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The findings on the losses that remain in a configuration, and on the precision of its figures.</summary>
internal sealed class RiskFindings(Caveats run)
{
    /// <summary>The share of the horizon by which downtime must rise to deserve a finding (assumed).</summary>
    private const double MaterialDowntimeShare = 0.01;

    /// <summary>The share of a stake by which a loss can differ from it and still count as total.</summary>
    private const double StakeTolerance = 1e-3;

    /// <summary>The significant digits in which a peak must differ from the final value.</summary>
    private const int PeakDigits = 3;

    private readonly Campaign _campaign = run.Campaign;
    private readonly long _cell = run.Cell.Index;

    public IEnumerable<Finding> List()
    {
        var objectives = _campaign.Objectives.Select((o, index) => new Criterion(o.Measure, o.Statistic, index, null));
        var limits = _campaign.Limits.Select(
            (limit, index) => new Criterion(limit.Measure, limit.Statistic, _campaign.Objectives.Count + index, limit));
        var criteria = limits.Concat(objectives).DistinctBy(c => (c.Measure, c.Statistic)).ToList();
        var totalLosses = criteria.SelectMany(FindTotalLosses)
            .DistinctBy(f => (f.Parent, f.Cell, f.GetFigure("stake")));
        var precision = criteria.SelectMany(Qualify);
        return [.. ListExposures(), .. totalLosses, .. ListDowntime(), .. ListUncovered(), .. precision];
    }

    /// <summary>Returns true for a mean or an expected shortfall that its paths bound only from below.</summary>
    private static bool LacksUpperBound(Criterion criterion, Estimate estimate)
    {
        var restsOnFewPaths = estimate is { HasData: true, HasInterval: false, StandardError: > 0, Value: not 0 }
            && double.IsFinite(estimate.Value);
        var isOpenAbove = criterion.Limit is null && estimate is { HasInterval: true, High: double.PositiveInfinity }
            && double.IsFinite(estimate.StandardError);
        return StatisticCatalog.Get(criterion.Statistic).LimitTest == LimitTest.UnobservedLoss
            && (restsOnFewPaths || isOpenAbove);
    }

    private IEnumerable<Finding> ListExposures()
    {
        var griefing = run.Context.Evidence.TacticSearches.Select(search => search.CheapestGriefing)
            .OfType<AttackCaseResult>().Where(tactic => tactic.Cell == _cell);
        if (griefing.MaxBy(t => (t.StressCase is null, t.Profit.Value)) is { StressCase: { } name } cheapest)
        {
            var finding = Note(FindingCode.GriefingUnderStress, cheapest.Attack, _cell) with { Parent = name };
            yield return finding.With("profit", cheapest.Profit.Value);
        }

        var unused = UnusedAlternatives.Find(run.Exposures.Plan, _cell);
        var routes = run.Exposures.Get(_cell).Routes
            .Where(item => item.Route.Takes > 0 && !unused.Contains(item.Instance));
        if (routes.MaxBy(item => item.Route.Takes) is { Route: var route, Instance: var instance })
        {
            yield return Note(FindingCode.LargestRoute, $"{instance}.{route.Name}", _cell)
                .With("takes", route.Takes).With("rate", route.AnnualRate);
        }

        if (run.Change?.RiskierLoans is [_, ..])
        {
            yield return Note(FindingCode.RiskierLoans);
        }

        foreach (var peg in run.Exposures.GetPegs(_cell).Where(peg => !peg.HasFailureLimit))
        {
            var finding = Note(FindingCode.PegFailure, peg.Failure.Factor) with { Parent = peg.Lender };
            yield return finding.With("loss", peg.Failure.LossIfWorthless);
        }
    }

    private IEnumerable<Finding> ListUncovered()
    {
        // A loss that withholds the pass has a finding of its own.
        var open = run.Assessment.Findings.Where(f => f.Code == FindingCode.LossNotLimited).Select(f => f.Subject);
        var losses = UncoveredLoss.Find(run.Exposures.Plan, run.Context, run.Cell);
        return losses.ExceptBy(open, loss => loss.Measure.Name)
            .Select(loss => (Note(FindingCode.UncoveredLoss, loss.Measure.Name, _cell) with { Parent = loss.Bearer })
                .With("mean", loss.Mean).With("es99", loss.ExpectedShortfall));
    }

    /// <summary>Finds the downtimes that a change at least doubles, unless a criterion shows them.</summary>
    private IEnumerable<Finding> ListDowntime()
    {
        if (run.Assessment.Action != RecommendedAction.Change || run.Context.Current is not { } current)
        {
            yield break;
        }

        var shown = _campaign.CriterionStatistics().Select(criterion => criterion.Measure);
        var downtimes = _campaign.Measures.Index()
            .Where(measure => measure.Item is { IsSum: false, Port.Name: WellKnownNames.Ports.Downtime });
        foreach (var (index, measure) in downtimes.ExceptBy(shown, measure => measure.Index))
        {
            var before = run.Context.GetEstimate(current.Index, index, "mean") ?? Estimate.NoData;
            var after = run.Context.GetEstimate(_cell, index, "mean") ?? Estimate.NoData;

            // A rare outage has no interval, which must not hide that the change makes it common.
            var noise = BatchResiduals.CriticalValue * (after.StandardError + 2 * before.StandardError);
            if (after.Value - 2 * before.Value > noise
                && after.Value - before.Value > MaterialDowntimeShare * _campaign.Grid.Horizon)
            {
                yield return Warn(FindingCode.AddedDowntime, measure.Name, _cell)
                    .With("currentMean", before.Value).With("mean", after.Value);
            }
        }
    }

    /// <summary>Finds the losses that equal the whole stake of those who bear them.</summary>
    private IEnumerable<Finding> FindTotalLosses(Criterion criterion)
    {
        var measure = _campaign.Measures[criterion.Measure];
        if (measure.IsSum || _campaign.GetUnit(criterion.Measure, criterion.Statistic) != Usd.Info
            || measure.Port.Property.GetCustomAttribute<BorneByAttribute>() is not { Stake: { } name } loss)
        {
            yield break;
        }

        var index = _campaign.Instances[measure.Instance].Kind.IndexOf(name);
        foreach (var shown in run.ComparedCells)
        {
            var stake = index < 0 ? 0 : run.Exposures.Plan.GetParameterValues(measure.Instance, shown.Settings)[index];
            var result = run.Context.Results[shown.Index];
            var cases = result.StressCases.Prepend(result.GetBaseCriteria(_campaign));
            if (cases.Any(criteria => Math.Abs(criteria[criterion.Position].Value - stake) < StakeTolerance * stake))
            {
                var finding = Note(FindingCode.TotalLoss, measure.Name, shown.Index) with { Parent = loss.Bearer };
                yield return finding.With("stake", stake);
            }
        }
    }

    private IEnumerable<Finding> Qualify(Criterion criterion)
    {
        Finding Create(FindingCode code, long? cell = null) =>
            Note(code, _campaign.Measures[criterion.Measure].Name, cell) with { Parent = criterion.Statistic };
        var estimate = run.Context.GetEstimate(_cell, criterion.Measure, criterion.Statistic) ?? Estimate.NoData;
        if (LacksUpperBound(criterion, estimate))
        {
            yield return Create(FindingCode.RoughEstimate);
        }

        if (estimate.HasData && estimate.Paths < run.Context.Results[_cell].Paths)
        {
            yield return Create(FindingCode.PartialSample).With("paths", estimate.Paths);
        }

        if (criterion.Limit is { } limit && run.Context.GetValueAtPeak(_cell, limit) is { } peak
            && QuantityFormat.Rounded(peak, PeakDigits) != QuantityFormat.Rounded(estimate.Value, PeakDigits))
        {
            yield return Create(FindingCode.PeakLoss, _cell).With("peak", peak);
        }
    }

    /// <summary>An objective or a limit, with its position among the estimates of a stress case.</summary>
    private sealed record Criterion(int Measure, string Statistic, int Position, LimitSpec? Limit);
}
