using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using static ScenarioGrid.Analysis.Assessment.Caveats;

namespace ScenarioGrid.Analysis.Assessment;

/// <summary>The findings on what a verdict rests on, and on what adopting a change does at once.</summary>
internal sealed class DecisionFindings(Caveats run)
{
    private readonly EvaluatedCell _cell = run.Cell;

    public IEnumerable<Finding> List() => [.. ExplainStatus(), .. ListLaterLosses(), .. DescribeChange()];

    private IEnumerable<Finding> ExplainStatus()
    {
        if (run.Campaign.Limits.Count == 0)
        {
            yield return Warn(FindingCode.NoLimits);
        }

        var verdict = run.Assessment.GetVerdict(_cell);
        if (verdict.Reason == StatusReason.LowersRisk
            || (_cell.IsRiskReduction && verdict.Basis is not (StatusReason.Checked or StatusReason.Draft)))
        {
            yield return Warn(FindingCode.LowersRisk);
        }

        foreach (var limit in _cell.InheritedLimits)
        {
            yield return Warn(FindingCode.InheritedBreach, run.Campaign.Limits[limit].Text, _cell.Index);
        }

        if (verdict.Basis == StatusReason.NotConfirmed)
        {
            yield return Warn(FindingCode.NotConfirmed);
        }
    }

    private IEnumerable<Finding> ListLaterLosses()
    {
        var evidence = (_cell.WithoutInherited is null ? null : run.Context.Evidence.Inheritance?.Evidence)
            ?? run.Context.Evidence;
        var rows = evidence.Checks.Where(check => check.Cell == _cell.Index).SelectMany(check => check.Results);
        foreach (var values in rows.SelectMany(row => row.LaterValues).GroupBy(later => later.Limit))
        {
            // A case that breaches the limit later has a worse figure than those that hold, and reports it itself.
            var limit = run.Campaign.Limits[values.Key];
            if (rows.Any(row => row.Reason is { Code: FindingCode.HorizonTooShort } late && late.Subject == limit.Text))
            {
                continue;
            }

            var worst = values.MaxBy(later => limit.AdverseSign * later.Value)!.Value;
            var isLoss = limit.IsUpper && run.Campaign.GetUnit(limit.Measure, limit.Statistic) == Usd.Info;
            yield return Note(FindingCode.LaterLoss, limit.Text, _cell.Index)
                .With("value", worst).With("loss", isLoss ? worst : null);
        }
    }

    private IEnumerable<Finding> DescribeChange()
    {
        if (run.Context.Evidence.ChangeCosts.Where(cost => cost.Cell == _cell.Index).ToList() is [_, ..] costs)
        {
            // The simulation may merge accounts, whereas the comparison of the books is exact.
            var simulated = costs.Sum(cost => cost.Liquidatable);
            var exact = run.Change?.Books.Sum(book => book.Comparison.ForcedLiquidations.Debt) ?? 0;
            var total = exact > simulated && !Axis.IsSame(exact, simulated) ? exact : simulated;
            var finding = total > 0 ? Warn(FindingCode.ChangeCost) : Note(FindingCode.ChangeCost);
            yield return finding.With("liquidatable", total);
        }

        if (run.Assessment.Action == RecommendedAction.Change
            && run.Context.Frontier.Recommendation is { NextStepSettings: not null } choice)
        {
            yield return Warn(FindingCode.NextStep, cell: choice.NextStep?.Index).With("steps", choice.StepCount);
        }
    }
}
