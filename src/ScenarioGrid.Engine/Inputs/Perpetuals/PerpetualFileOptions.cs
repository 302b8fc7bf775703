using ScenarioGrid.Engine.Inputs.MarketData;
using ScenarioGrid.Engine.Inputs.Positions;

namespace ScenarioGrid.Engine.Inputs.Perpetuals;

/// <summary>The user's options for reading a file of perpetual positions.</summary>
public sealed record PerpetualFileOptions
{
    /// <summary>The path of the file of markets and its name in messages, or null if there is none.</summary>
    public (string Path, string Name)? Markets { get; init; }

    /// <summary>The only market to read, or null for all.</summary>
    public string? Market { get; init; }

    /// <summary>The mark price of that market, or null if the file has a column for it.</summary>
    public double? MarkPrice { get; init; }

    /// <summary>The user's names for the columns of the positions.</summary>
    public ColumnNames Columns { get; init; } = new();

    /// <summary>The user's names for the columns of the markets.</summary>
    public ColumnNames MarketColumns { get; init; } = new();

    /// <summary>Whether a large share of the positions may have negative equity.</summary>
    public bool AcceptUnderwater { get; init; }

    /// <summary>Returns the options that the arguments of a book and a file of markets stand for.</summary>
    public static PerpetualFileOptions From(PositionFileOptions options, string marketsPath)
    {
        ArgumentNullException.ThrowIfNull(options);
        return new PerpetualFileOptions
        {
            Markets = (marketsPath, marketsPath),
            Columns = options.PositionHeaders,
            MarketColumns = options.AssetHeaders,
            AcceptUnderwater = options.AcceptUnderwater,
        };
    }
}
