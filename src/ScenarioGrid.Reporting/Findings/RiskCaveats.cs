using System.Reflection;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;
using ScenarioGrid.Reporting.Tables;
using static ScenarioGrid.Reporting.Summary.FindingTopic;
using static ScenarioGrid.Reporting.Summary.LabelledFinding;

namespace ScenarioGrid.Reporting.Findings;

/// <summary>The findings on losses that remain in the reported configuration, and on the precision of figures.
/// </summary>
internal sealed class RiskCaveats(ReportData data, EvaluatedCell cell)
{
    /// <summary>The share of the horizon by which downtime must rise to deserve a finding (assumed).</summary>
    private const double MaterialDowntimeShare = 0.01;

    /// <summary>The share of a stake by which a loss can differ from it and still count as total.</summary>
    private const double StakeTolerance = 1e-3;

    /// <summary>The number of parties whose largest uncovered loss is on the first screen.</summary>
    private const int MaxBearers = 2;

    private readonly Campaign _campaign = data.Campaign;
    private readonly ProposedChange? _change = ProposedChange.Find(data);

    public IEnumerable<LabelledFinding> List()
    {
        var criteria = data.Limits.Concat(data.Objectives).DistinctBy(criterion => criterion.Label).ToList();
        var totalLosses = criteria.SelectMany(FindTotalLosses).DistinctBy(finding => finding.Text);
        var precision = criteria.SelectMany(Qualify);
        return [.. ListExposures(), .. totalLosses, .. ListDowntime(), .. ListUncovered(), .. precision];
    }

    /// <summary>Returns the dollars that a finding leaves at risk, or 0 if it names none.</summary>
    public static double GetAmount(LabelledFinding finding) => finding switch
    {
        { Topic: not StillAtRisk } => 0,
        { Code: "largest-route" } => finding.Figures.GetValueOrDefault("takes", double.PositiveInfinity),
        _ => finding.Figures.Where(figure => figure.Key is "loss" or "es99" or "stake").Sum(figure => figure.Value),
    };

    private static string Dollars(double? value) => Figures.Compact(Figures.FormatIfKnown(value, Usd.Info));

    private IEnumerable<LabelledFinding> ListExposures()
    {
        var griefing = data.Outcome.Evidence.TacticSearches.Select(search => search.CheapestGriefing)
            .OfType<AttackCaseResult>().Where(tactic => tactic.Cell == cell.Index);
        if (griefing.MaxBy(t => (t.StressCase is null, t.Profit.Value)) is { StressCase: { } name } cheapest)
        {
            var loss = Dollars(-cheapest.Profit.Value);
            var text = $"Attack \"{cheapest.Attack}\" can breach a limit under stress by losing {loss}";
            yield return Caveat(
                FindingCode.GriefingUnderStress, StillAtRisk, text, $"It does so in {data.NameCase(name)}.")
                .About(cheapest.Attack, cell.Index).With("profit", cheapest.Profit.Value) with { Parent = name };
        }

        var unused = UnusedAlternatives.Find(data.Plan, cell.Index);
        var routes = data.GetExposure(cell).Routes
            .Where(item => item.Route.Takes > 0 && !unused.Contains(item.Instance));
        if (routes.MaxBy(item => item.Route.Takes) is { Route: var route, Instance: var instance })
        {
            // The needs stand in brackets, so they lose their own.
            var needs = Figures.Compact(RoutesBlock.FormatNeeds(route)).Replace(" (", ", ").Replace(")", "");
            var rate = route.AnnualRate is > 0 and var yearly
                ? $", at a rate of {Figures.Compact(Figures.FormatSampled(yearly, Fraction.Info))} a year"
                : "";
            var isCounted = rate.Length > 0 && new CaseFigures(data.Plan, cell.Settings).LimitsAnnualLoss(instance);
            var count = isCounted ? $", counted in {instance}.{ExactFigure.AnnualLoss}" : "";
            var text =
                $"A thief can take about {Dollars(route.Takes)} from {instance} ({route.Name}: {needs}){rate}{count}";
            yield return Caveat(
                FindingCode.LargestRoute, StillAtRisk, text,
                "This is the mean of the largest listed theft, before any shock. A late alarm lets it take more.")
                .About($"{instance}.{route.Name}", cell.Index).With("takes", route.Takes)
                .With("rate", route.AnnualRate);
        }

        foreach (var note in _change is null ? [] : new FillNotes(data, _change).DescribeDollarLoans())
        {
            yield return Caveat(
                FindingCode.RiskierLoans, StillAtRisk, "New deposits could take riskier loans", note.Text);
        }

        var pegs = PeggedCollateral.Find(_campaign).Where(peg => !peg.HasFailureLimit).ToList();
        foreach (var peg in pegs)
        {
            var failure = peg.Failure;
            var topic = _change?.Concerns(failure.Factor) == false ? Background : StillAtRisk;
            var detail = PegText.Describe(peg, namesLender: pegs.Exists(other => other.Lender != peg.Lender));
            yield return Caveat(
                FindingCode.PegFailure, topic, $"{Dollars(failure.LossIfWorthless)} if {failure.Factor} fails", detail)
                .About(failure.Factor).With("loss", failure.LossIfWorthless);
        }
    }

    private IEnumerable<LabelledFinding> ListUncovered()
    {
        // A loss that withholds the pass has a finding of its own.
        var open = data.GetFindings(FindingCode.LossNotLimited).Select(finding => finding.Subject);
        var losses = UncoveredLoss.Find(data.Plan, data, cell).ExceptBy(open, loss => loss.Measure.Name).ToList();
        var largest = losses.DistinctBy(loss => loss.Bearer).Take(MaxBearers).ToList();
        var sign = new HorizonCut(data).Sign;
        foreach (var loss in losses)
        {
            var place = _campaign.NamedCases[loss.Measure.Case].Name is [_, ..] name ? $" in {name}" : "";
            var text = $"The worst 1% of paths{place} cost {loss.Bearer} {sign}{Dollars(loss.ExpectedShortfall)} "
                + $"({loss.Measure.Port.DisplayName})";
            var detail = $"No limit covers {FindingTemplates.NameAsInLimits(loss.Measure.Name)}. "
                + "The figure is the mean of those paths, without stress cases and up to the horizon.";
            var topic = largest.Contains(loss) && _change is not { ChangesOnlyRates: true } ? StillAtRisk : Background;
            yield return Caveat(FindingCode.UncoveredLoss, topic, text, detail).About(loss.Measure.Name, cell.Index)
                .With("mean", loss.Mean).With("es99", loss.ExpectedShortfall) with { Parent = loss.Bearer };
        }
    }

    /// <summary>Finds the downtimes that a change at least doubles, unless the table shows them.</summary>
    private IEnumerable<LabelledFinding> ListDowntime()
    {
        if (data is not { RecommendsChange: true, Current: { } current })
        {
            yield break;
        }

        var shown = _campaign.CriterionStatistics().Select(criterion => criterion.Measure);
        var downtimes = _campaign.Measures.Index()
            .Where(measure => measure.Item is { IsSum: false, Port.Name: WellKnownNames.Ports.Downtime });
        foreach (var (index, measure) in downtimes.ExceptBy(shown, measure => measure.Index))
        {
            var before = data.GetEstimate(current.Index, index, "mean") ?? Estimate.NoData;
            var after = data.GetEstimate(cell.Index, index, "mean") ?? Estimate.NoData;

            // A rare outage has no interval, which must not hide that the change makes it common.
            var noise = BatchResiduals.CriticalValue * (after.StandardError + 2 * before.StandardError);
            if (after.Value - 2 * before.Value > noise
                && after.Value - before.Value > MaterialDowntimeShare * _campaign.Grid.Horizon)
            {
                var (from, to) = Figures.FormatPair(before.Value, after.Value, Second.Info);
                var text = $"The change raises the mean of {measure.Name} from {from} to {to}";
                yield return Caveat(FindingCode.AddedDowntime, Warning, text, "No limit covers it.")
                    .About(measure.Name, cell.Index).With("currentMean", before.Value).With("mean", after.Value);
            }
        }
    }

    /// <summary>Finds the losses that equal the whole stake of those who bear them.</summary>
    private IEnumerable<LabelledFinding> FindTotalLosses(Metric criterion)
    {
        var measure = _campaign.Measures[criterion.Measure];
        if (measure.IsSum || criterion.UnitInfo != Usd.Info
            || measure.Port.Property.GetCustomAttribute<BorneByAttribute>() is not { Stake: { } name } loss)
        {
            yield break;
        }

        var index = _campaign.Instances[measure.Instance].Kind.IndexOf(name);
        var position = data.Objectives.Concat(data.Limits).ToList().IndexOf(criterion);
        foreach (var shown in ProposalSummary.GetComparedCells(data))
        {
            var stake = index < 0 ? 0 : data.Plan.GetParameterValues(measure.Instance, shown.Settings)[index];
            var result = data.Results[shown.Index];
            var cases = result.StressCases.Prepend(result.GetBaseCriteria(_campaign));
            if (cases.Any(criteria => Math.Abs(criteria[position].Value - stake) < StakeTolerance * stake))
            {
                var text = $"A loss of {Dollars(stake)} wipes out {loss.Bearer} in {data.Name(shown)}";
                var topic = shown.Index == cell.Index ? StillAtRisk : Background;
                yield return Caveat(FindingCode.TotalLoss, topic, text, "Their loss cannot be larger.")
                    .About(measure.Name, shown.Index).With("stake", stake);
            }
        }
    }

    /// <summary>Returns true for a mean or an expected shortfall that its paths bound only from below.</summary>
    private static bool LacksUpperBound(Metric criterion, Estimate estimate)
    {
        var restsOnFewPaths = estimate is { HasData: true, HasInterval: false, StandardError: > 0, Value: not 0 }
            && double.IsFinite(estimate.Value);
        var isOpenAbove = criterion.Limit is null && estimate is { HasInterval: true, High: double.PositiveInfinity }
            && double.IsFinite(estimate.StandardError);
        return StatisticCatalog.Get(criterion.Statistic).LimitTest == LimitTest.UnobservedLoss
            && (restsOnFewPaths || isOpenAbove);
    }

    private IEnumerable<LabelledFinding> Qualify(Metric criterion)
    {
        var estimate = data.GetEstimate(cell.Index, criterion.Measure, criterion.Statistic) ?? Estimate.NoData;
        var name = _campaign.Measures[criterion.Measure].Name;
        if (LacksUpperBound(criterion, estimate))
        {
            const string Detail = "The paths may have missed a rarer, larger loss.";
            yield return Caveat(FindingCode.RoughEstimate, Background, $"{criterion.Label} has no upper bound", Detail)
                .About(name);
        }

        if (ReportData.DescribePathCount(estimate, data.Results[cell.Index]) is { } paths)
        {
            yield return Caveat(FindingCode.PartialSample, Background, $"{criterion.Label} is measured {paths}")
                .About(name).With("paths", estimate.Paths);
        }

        if (criterion.Spec is { } limit && data.GetValueAtPeak(cell.Index, limit) is { } peak
            && criterion.FormatInFull(peak) != criterion.FormatInFull(estimate.Value))
        {
            var text = $"{criterion.Label} peaks at {criterion.FormatInFull(peak)} in the scenario, "
                + "before prices recover";
            yield return Caveat(FindingCode.PeakLoss, Background, text).About(name, cell.Index).With("peak", peak);
        }
    }
}
