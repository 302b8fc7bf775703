using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;

namespace ScenarioGrid.Analysis.Search;

/// <summary>
/// A search direction for reverse stress testing: one uncertainty moved in one direction, or several moved together.
/// Categorical parameters, correlations and changes from or to <c>none</c> are excluded because they cannot be scaled.
/// </summary>
/// <param name="Inputs">The inputs that move. There is at least one.</param>
public sealed record StressDirection(IReadOnlyList<UncertainInput> Inputs)
{
    /// <summary>The name of the direction, or of the stress case that defines it.</summary>
    public string Name => Inputs[0].Direction;

    /// <summary>The largest multiple of the steps that keeps every input within its valid range.</summary>
    public double MaxSeverity => Inputs.Min(input =>
        ((input.Step > 0 ? input.Axis.Setting!.High : input.Axis.Setting!.Low) - input.BaseValue) / input.Step);

    /// <summary>
    /// Returns the stress directions of a campaign. Each uncertainty gives one for each side of its base value, at the
    /// most extreme level. Cases that are judged by medians give none. If that leaves no direction, they are those of
    /// the scenario's <see cref="UncertainInput"/>s.
    /// </summary>
    public static IReadOnlyList<StressDirection> FromCampaign(Campaign campaign)
    {
        ArgumentNullException.ThrowIfNull(campaign);
        var cases = campaign.StressCases;
        var listed = cases.All.Where(c => c is { Settings: not null, UsesMedians: false }).SelectMany(c =>
            cases.Axes.Select((axis, i) => new UncertainInput(c.Name, axis, cases.BaseValues[i], c.Settings![i])));
        var extremes = listed.Where(CanScale).GroupBy(input => (input.Axis.Name, input.Step > 0))
            .Select(side => new StressDirection([side.MaxBy(input => Math.Abs(input.Step))!])).ToList();
        var groups = UncertainInput.FindUnswept(campaign).Where(CanScale).GroupBy(input => input.Direction);
        return extremes.Count > 0 ? extremes : [.. groups.Select(group => new StressDirection([.. group]))];
    }

    private static bool CanScale(UncertainInput input) =>
        input is { Axis: { Unit: not null, Setting: not null }, Step: not 0 } && double.IsFinite(input.Step);
}
