using ScenarioGrid.Engine.MarketData;

namespace ScenarioGrid.Engine.Perpetuals;

/// <summary>The user's options for reading a file of perpetual positions.</summary>
internal sealed record PerpetualFileOptions
{
    /// <summary>The market to simulate, or null if the file has only one.</summary>
    public string? Market { get; init; }

    /// <summary>The mark price of that market, or null if the file has a column for it.</summary>
    public double? MarkPrice { get; init; }

    /// <summary>The user's names for columns.</summary>
    public ColumnNames Columns { get; init; } = new();

    /// <summary>Whether a large share of the positions may have negative equity.</summary>
    public bool AcceptUnderwater { get; init; }
}
