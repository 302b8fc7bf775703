using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Import.Lenders;

/// <summary>The facts in an import's provenance about the oracle of each asset.</summary>
public static class OracleFacts
{
    private const string Label = ".priceDescription";
    private const string FeedLabel = ".feedDescription";
    private const string StatedType = ".oracleType";

    /// <summary>Returns the types that the user gave to the import in a folder, by symbol.</summary>
    public static IReadOnlyDictionary<string, AssetOracle> ReadStated(string folder)
    {
        var stated = new Dictionary<string, AssetOracle>();
        foreach (var (name, value) in ImportFiles.ReadFacts(folder))
        {
            if (name.EndsWith(StatedType, StringComparison.Ordinal) && OracleText.Parse(value) is { } oracle)
            {
                stated[name[..^StatedType.Length]] = oracle;
            }
        }

        return stated;
    }

    internal static void AddLabel(ImportResult result, string symbol, string description) =>
        result.Facts.Read(symbol + Label, description, "description()");

    internal static void AddFeedLabel(ImportResult result, string symbol, string description) =>
        result.Facts.Read(symbol + FeedLabel, description, "description() of ASSET_TO_USD_AGGREGATOR()");

    internal static void AddStated(ImportResult result, string symbol, AssetOracle oracle) =>
        result.Facts.Assume(symbol + StatedType, OracleText.Format(oracle), "given by --oracle");

    /// <summary>Returns a sentence that quotes the labels of an asset's oracle, or null if it has none.</summary>
    internal static string? QuoteLabels(ImportResult result, string symbol)
    {
        string? Quote(string fact) => result.Facts.Items.FirstOrDefault(item => item.Name == symbol + fact) is { } found
            ? Diagnostic.Quote(found.Value)
            : null;

        return (Quote(Label), Quote(FeedLabel)) switch
        {
            ({ } label, { } feed) => $"The oracle of {symbol} has the label {label}, and reads the feed {feed}.",
            (null, { } feed) => $"The oracle of {symbol} reads the feed {feed}.",
            ({ } label, null) => $"The oracle of {symbol} has the label {label}, which does not show what it reads.",
            _ => null,
        };
    }
}
