using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html.Components;

namespace ScenarioGrid.Web.Pages.Monitors;

/// <summary>The result of one limit, formatted for display.</summary>
/// <param name="reading">The result.</param>
/// <param name="isCurrent">False if the monitor has no valid result, so that the verdict must not be shown.</param>
public sealed class LimitView(LimitReading reading, bool isCurrent)
{
    public LimitReading Reading => reading;

    public bool IsCurrent => isCurrent;

    public string Name => reading.Label.Length > 0 ? Prose.Capitalise(reading.Label) : reading.Measure;

    /// <summary>Whether the measure must stay below the limit.</summary>
    public bool IsUpperLimit => reading.Comparison.StartsWith('<');

    /// <summary>The condition, such as "&lt; 2.5M USD".</summary>
    public string Condition => $"{reading.Comparison} {reading.LimitText}";

    public string Case => reading.DescribeCase();

    public BadgeView Badge => isCurrent ? BadgeView.FromVerdict(reading.Verdict) : new BadgeView("not current");

    public UnitInfo Unit => reading.Unit switch
    {
        "fraction" => Fraction.Info,
        "USD" => Usd.Info,
        "s" => Second.Info,
        "1/yr" => PerYear.Info,
        "" => Number.Info,
        var symbol => new UnitInfo(symbol, symbol, "", []),
    };

    /// <summary>The 95 % confidence interval.</summary>
    public string Interval => (reading.Low, reading.High) switch
    {
        ({ } low, { } high) when low == high => "no variation",
        ({ } low, { } high) => Figures.Join(Format(low), "to", Format(high)),
        ({ } low, null) => $"at least {Format(low)}",
        (null, { } high) => $"at most {Format(high)}",
        _ => "unbounded",
    };

    /// <summary>
    /// The distance from the unfavourable end of the interval to the limit, relative to the larger of the two. It is
    /// negative beyond the limit.
    /// </summary>
    private double Margin
    {
        get
        {
            if (((IsUpperLimit ? reading.High : reading.Low) ?? reading.Value) is not { } bound)
            {
                return double.NegativeInfinity;
            }

            var distance = IsUpperLimit ? reading.Limit - bound : bound - reading.Limit;
            var size = Math.Max(Math.Abs(reading.Limit), Math.Abs(bound));

            // A measure of zero against a limit of zero is the best possible result.
            return size == 0 ? 1 : distance / size;
        }
    }

    /// <summary>Returns the limits of the latest evaluation, by verdict and then by margin, worst first.</summary>
    public static IEnumerable<LimitView> ListTightestFirst(MonitorStatus status) =>
        (status.LastEvaluation?.Limits ?? [])
            .Select(limit => new LimitView(limit, MonitorText.HasResult(status.State)))
            .OrderBy(limit => limit.Reading.Verdict != Verdict.Fail)
            .ThenBy(limit => limit.Reading.Verdict == Verdict.Pass)
            .ThenBy(limit => limit.Margin);

    private string Format(double value) => Figures.Format(value, Unit, reading.Limit);
}
