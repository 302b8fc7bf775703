using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Comparisons;

/// <summary>Formats a <see cref="ComparedMeasure"/> for tables.</summary>
public static class ComparedMeasureText
{
    extension(ComparedMeasure measure)
    {
        /// <summary>The signed difference, such as "+2.4 points", or "none".</summary>
        public string DifferenceText => FormatSigned(measure.Difference.Value, measure.Unit);

        /// <summary>The confidence interval of the difference, such as "+1.1 points to +3.7 points".</summary>
        public string IntervalText => measure.Difference switch
        {
            { StandardError: 0 } => "no sampling error",
            { StandardError: double.PositiveInfinity } => "too few paths for an interval",
            var d => $"{FormatSigned(d.Low, measure.Unit)} to {FormatSigned(d.High, measure.Unit)}",
        };

        /// <summary>The direction of the change in a few words.</summary>
        public string ChangeText => measure switch
        {
            { Difference: { Value: 0, StandardError: 0 } } => "same",
            { Difference.StandardError: double.PositiveInfinity } => "too few paths",
            { Change: Change.Better } => "better",
            { Change: Change.Worse } => "worse",
            { Change: Change.Small } => "small",
            { Change: Change.NotSignificant } => "not significant",
            _ => "differs",
        };
    }

    private static string FormatSigned(double value, UnitInfo unit) => value switch
    {
        0 => "none",
        > 0 => "+" + Figures.FormatDistance(value, unit),
        < 0 => "-" + Figures.FormatDistance(value, unit),
        _ => QuantityFormat.NoData,
    };
}
