using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Engine.Inputs.MarketData;

/// <summary>The user's description of a file whose headers are not the standard ones.</summary>
public sealed record ColumnNames
{
    /// <summary>The header of each column that has another name in the file, by its standard name.</summary>
    public IReadOnlyDictionary<string, string> Headers { get; init; } = new Dictionary<string, string>();

    /// <summary>The headers of columns that are deliberately not read.</summary>
    public IReadOnlyList<string> Ignored { get; init; } = [];

    /// <summary>A sentence on how to name or ignore a column, which messages about the header end with.</summary>
    public string Advice { get; init; } = "";

    /// <summary>Whether the names come from the command line instead of a campaign file.</summary>
    public bool IsFromCommandLine { get; init; }

    /// <summary>Returns the option with which the user names the header of a column of the positions.</summary>
    internal string Format(string name, string header) =>
        IsFromCommandLine
            ? ShellCommand.Option("--column", name, header)
            : $"'columns: {{{name}: {YamlText.Quote(header)}}}'";
}
