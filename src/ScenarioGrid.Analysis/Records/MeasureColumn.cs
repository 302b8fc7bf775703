using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Analysis.Records;

/// <summary>A measure of which every result has each statistic.</summary>
/// <param name="Name">The name in the campaign file, such as <c>vaults.badDebt</c>.</param>
/// <param name="Unit">The unit of its values.</param>
public sealed record MeasureColumn(string Name, ColumnUnit Unit)
{
    /// <summary>True if the measure is the same on every path.</summary>
    public bool IsExact { get; init; }

    /// <summary>True if some paths may have no value. The number of the others then has a column.</summary>
    public bool CanBeUndefined { get; init; }

    /// <summary>The lowest value on any path, or null if there is no bound.</summary>
    public double? Lowest { get; init; }

    /// <summary>The highest value on any path, or null if there is no bound.</summary>
    public double? Highest { get; init; }

    /// <summary>Describes a measure of a campaign.</summary>
    public static MeasureColumn From(Campaign campaign, int index)
    {
        var measure = campaign.Measures[index];
        var (lowest, highest) = campaign.GetBounds(index);
        return new MeasureColumn(measure.Name, ColumnUnit.From(measure.Port.Unit))
        {
            IsExact = measure.IsExact,
            CanBeUndefined = measure.Port.CanBeUndefined,
            Lowest = double.IsFinite(lowest) ? lowest : null,
            Highest = double.IsFinite(highest) ? highest : null,
        };
    }
}
