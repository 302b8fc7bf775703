using ScenarioGrid.Engine.Inputs.Positions;
using static ScenarioGrid.Starters.StarterYaml;

namespace ScenarioGrid.Starters.Lending;

/// <summary>The names by which a <see cref="StarterCampaign"/> refers to its input files.</summary>
/// <param name="Positions">The file of positions.</param>
/// <param name="Assets">The file of assets.</param>
/// <param name="Markets">The file of markets that <c>calibrate</c> wrote, or null.</param>
public sealed record StarterFiles(string Positions, string Assets, string? Markets)
{
    /// <summary>The options with which the book is read.</summary>
    public PositionFileOptions Options { get; init; } = new();

    /// <summary>The file that defines the lender, or null if the campaign defines it.</summary>
    public ImportedLender? Imported { get; init; }

    /// <summary>Returns the keys of <c>positions</c> that describe the layout of the files.</summary>
    internal IEnumerable<string> FormatLayout()
    {
        static string FormatMap(IReadOnlyDictionary<string, string> headers) =>
            FlowMap(headers.Select(pair => $"{Quote(pair.Key)}: {Quote(pair.Value)}"));

        var ignored = string.Join(", ", Options.IgnoreColumns.Select(Quote));
        string?[] lines =
        [
            Options.Columns.Count > 0 ? $"columns: {FormatMap(Options.Columns)}" : null,
            Options.AssetColumns.Count > 0 ? $"assetColumns: {FormatMap(Options.AssetColumns)}" : null,
            Options.IgnoreColumns.Count > 0 ? $"ignoreColumns: [{ignored}]" : null,
            Options.Units == AmountUnits.Base ? "units: base" : null,
            Options.Units == AmountUnits.Tokens ? "units: tokens" : null,
            Options.AcceptUnderwater ? "acceptUnderwater: true" : null,
        ];
        return lines.OfType<string>();
    }
}
