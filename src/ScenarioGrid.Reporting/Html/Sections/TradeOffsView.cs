using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Html.Sections;

/// <summary>The effect of moving one parameter of the recommendation to an adjacent value of the sweep.</summary>
public sealed class TradeOffsView(ReportData data)
    : SectionView<TradeOffsSection, TradeOffsView>("trade-offs", "Trade-offs")
{
    public override string Title => "Trade-offs of one step in each setting";

    public override bool HasContent => data.Recommendation is not null && Sentences.Count > 0;

    public IReadOnlyList<string> Sentences => field ??= [.. DescribeSteps()];

    private Recommendation Recommendation => data.Recommendation!;

    private static bool IsSignificant(ObjectiveChange change) => change.Change != Change.NotSignificant;

    /// <summary>Formats the distance between two settings, such as "5 points", "0.5 /yr" or "240k USD".</summary>
    private static string FormatStep(double distance, UnitInfo unit, UnitSuffix suffix)
    {
        var rounded = QuantityFormat.Rounded(Math.Abs(distance), 6);
        return unit.IsCompatibleWith(Fraction.Info) || suffix.Suffix is null or ""
            ? Figures.ToPoints(QuantityFormat.Input(rounded, unit))
            : QuantityFormat.Text(rounded, unit, suffix);
    }

    /// <summary>Returns one sentence per setting for which a step has a significant effect.</summary>
    private IEnumerable<string> DescribeSteps()
    {
        foreach (var group in Recommendation.Steps.GroupBy(step => step.Parameter))
        {
            var axis = data.Axes.ToList().FindIndex(candidate => candidate.Name == group.Key);
            var effects = group.Select(step => DescribeStep(step, axis)).OfType<string>().ToList();
            if (effects.Count > 0)
            {
                var setting = Prose.Capitalise(ConfigurationText.DescribeAxis(data.Axes[axis]));
                yield return $"{setting}: {string.Join("; ", effects)}.";
            }
        }
    }

    /// <summary>Describes a step, such as "1 d more changes stolen value by -3.1M USD". Returns null if the setting
    /// is not numeric or no change is significant.</summary>
    /// <remarks>The step is not converted to a slope, because the response may jump between two levels.</remarks>
    private string? DescribeStep(ParameterStep step, int axis)
    {
        var distance = step.Neighbour.Settings[axis] - Recommendation.Cell.Settings[axis];
        if (data.Axes[axis].Unit is not { } unit || !double.IsFinite(distance) || !step.Changes.Any(IsSignificant))
        {
            return null;
        }

        var changes = step.Changes.Index().Where(entry => IsSignificant(entry.Item))
            .Select(entry => DescribeChange(entry.Index, entry.Item.Difference.Value));
        var direction = distance > 0 ? "more" : "less";
        return $"{FormatStep(distance, unit, data.Axes[axis].Suffix)} {direction} changes "
            + Prose.List(changes);
    }

    private string DescribeChange(int objective, double difference)
    {
        var spec = data.Campaign.Objectives[objective];
        var amount = Figures.FormatDistance(difference, data.Campaign.GetUnit(spec.Measure, spec.Statistic));
        return $"{data.ObjectiveLabels[objective]} by {(difference < 0 ? "\u2212" : "+")}{amount}";
    }
}
