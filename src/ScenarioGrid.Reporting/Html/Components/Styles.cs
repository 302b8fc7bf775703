using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Html.Components;

/// <summary>The CSS classes of verdicts.</summary>
internal static class Styles
{
    public static string? Get(Verdict? verdict) => verdict?.ToString().ToLowerInvariant();

    public static string? Get(TextValue value) => value.IsTested ? $"{Get(value.Verdict)} tested" : Get(value.Verdict);
}
