using System.Reflection;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Memo;

/// <summary>The notes on losses that equal the <see cref="BorneByAttribute.Stake"/> of those who bear them.</summary>
/// <param name="context">The memo.</param>
/// <param name="cells">The configurations that it compares.</param>
internal sealed class TotalLossNotes(MemoContext context, IReadOnlyList<EvaluatedCell> cells)
{
    /// <summary>The share of a stake by which a loss can differ from it and still be shown as equal.</summary>
    private const double Tolerance = 1e-3;

    /// <summary>Returns one note for each stake that a criterion shows as lost, in the base or a stress case.</summary>
    public IEnumerable<MemoNote> Create(IEnumerable<Criterion> criteria)
    {
        var losses =
            from criterion in criteria
            from cell in cells
            let loss = FindTotalLoss(cell, criterion)
            where loss is not null
            group context.Name(cell) by loss;
        foreach (var names in losses)
        {
            var text = $"In {Prose.List(names.Distinct())}, a loss of {Figures.FormatDollars(names.Key.Stake)} wipes "
                + $"out {names.Key.Bearer}. Their loss cannot be larger.";
            yield return new MemoNote("Total loss", text);
        }
    }

    private TotalLoss? FindTotalLoss(EvaluatedCell cell, Criterion criterion)
    {
        var measure = context.Campaign.Measures[criterion.Measure];
        if (measure.IsSum || criterion.Unit != Usd.Info
            || measure.Port.Property.GetCustomAttribute<BorneByAttribute>() is not { Stake: { } name } loss)
        {
            return null;
        }

        var index = context.Campaign.Instances[measure.Instance].Kind.IndexOf(name);
        var stake = index < 0 ? 0 : context.Data.Plan.GetParameterValues(measure.Instance, cell.Settings)[index];
        var values = cell.StressCases.Select(criterion.GetValue).Append(context.GetEstimate(cell, criterion).Value);
        return values.Any(value => Math.Abs(value - stake) < Tolerance * stake) ? new(loss.Bearer, stake) : null;
    }

    private sealed record TotalLoss(string Bearer, double Stake);
}
