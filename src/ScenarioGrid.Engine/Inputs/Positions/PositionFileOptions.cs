using ScenarioGrid.Engine.Inputs.MarketData;

namespace ScenarioGrid.Engine.Inputs.Positions;

/// <summary>The options for reading a file of positions and its file of assets.</summary>
public sealed record PositionFileOptions
{
    /// <summary>The standard names of the columns of a file of positions.</summary>
    public static IReadOnlyList<string> PositionColumnNames { get; } =
        [.. PositionReader.Columns.Select(column => column.Name)];

    /// <summary>The standard names of the columns of a file of assets.</summary>
    public static IReadOnlyList<string> AssetColumnNames { get; } =
        [.. AssetReader.Columns.Select(column => column.Name)];

    /// <summary>The headers in the file of positions, by the names in <see cref="PositionColumnNames"/>.</summary>
    public IReadOnlyDictionary<string, string> Columns { get; init; } = new Dictionary<string, string>();

    /// <summary>The headers in the file of assets, by the names in <see cref="AssetColumnNames"/>.</summary>
    public IReadOnlyDictionary<string, string> AssetColumns { get; init; } = new Dictionary<string, string>();

    /// <summary>The headers of columns in either file that are deliberately not read.</summary>
    public IReadOnlyList<string> IgnoreColumns { get; init; } = [];

    /// <summary>The path of the file of modes, or null if there is none.</summary>
    public string? ModesPath { get; init; }

    /// <summary>The name of the file of modes in messages and campaigns, or null for its path.</summary>
    public string? ModesName { get; init; }

    /// <summary>The units of the amounts in the file of positions. Caps are always in whole tokens.</summary>
    public AmountUnits Units { get; init; }

    /// <summary>Whether to accept a book in which much of the debt is liquidatable at the start.</summary>
    public bool AcceptUnderwater { get; init; }

    /// <summary>True if the book may have no debt, as a snapshot does after the last borrower has repaid.</summary>
    internal bool AcceptsEmpty { get; init; }

    /// <summary>Whether messages name the options as command-line flags instead of keys of a campaign file.</summary>
    public bool IsFromCommandLine { get; init; }

    /// <summary>The option <see cref="AcceptUnderwater"/> as the user writes it.</summary>
    internal string AcceptUnderwaterText => IsFromCommandLine ? "--accept-underwater" : "'acceptUnderwater: true'";

    /// <summary>The names of the columns of the file of positions.</summary>
    internal ColumnNames PositionHeaders => CreateNames(Columns, "--column", "columns");

    /// <summary>The names of the columns of the file of assets.</summary>
    internal ColumnNames AssetHeaders => CreateNames(AssetColumns, "--asset-column", "assetColumns");

    /// <summary>Returns the option <see cref="Units"/> with a value, as the user writes it.</summary>
    internal string FormatUnits(string value) => IsFromCommandLine ? $"--units {value}" : $"'units: {value}'";

    private ColumnNames CreateNames(IReadOnlyDictionary<string, string> headers, string flag, string key) => new()
    {
        Headers = headers,
        Ignored = IgnoreColumns,
        IsFromCommandLine = IsFromCommandLine,
        Advice = IsFromCommandLine
            ? $"Name a column with {flag} NAME=HEADER, or skip it with --ignore-column HEADER"
            : $"Name a column with '{key}: {{NAME: HEADER}}', or skip it with 'ignoreColumns: [HEADER]'",
    };
}
