using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Checks;

/// <summary>An upper limit that a campaign lacks, and that its configuration would meet.</summary>
/// <param name="Figure">The figure as a limit names it, such as "bridge.stolen.p95 in theft".</param>
/// <param name="Bound">The suggested bound as a limit writes it, such as "75M USD".</param>
public sealed record MissingLimit(string Figure, string Bound)
{
    /// <summary>The ratio of the bound to the present figure. It leaves room for sampling error (assumed).</summary>
    private const double Headroom = 1.25;

    /// <summary>Returns a bound about a quarter above a figure, with two significant digits.</summary>
    public static double SuggestBound(double value) => QuantityFormat.Rounded(Headroom * value, 2);

    /// <summary>Returns the limit as an item of the section <c>limits</c> writes it.</summary>
    public override string ToString() => $"{Figure} < {Bound}";

    /// <summary>Creates the limit for an exact figure.</summary>
    internal static MissingLimit Create(string figure, double value, UnitInfo unit) =>
        new(figure, QuantityFormat.Text(SuggestBound(value), unit));

    /// <summary>Creates the limit for a statistic of a measure, in the named case of that measure.</summary>
    internal static MissingLimit Create(Campaign campaign, MeasureSpec measure, string statistic, double value)
    {
        var place = campaign.NamedCases.Count > 1 ? $" in {campaign.NamedCases[measure.Case].Name}" : "";
        return Create($"{measure.BaseName}.{statistic}{place}", value, measure.Port.Unit);
    }
}
