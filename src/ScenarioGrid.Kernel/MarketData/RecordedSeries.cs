using ScenarioGrid.Kernel.Text;

namespace ScenarioGrid.Kernel.MarketData;

/// <summary>
/// The built-in price series, which need no data file. They are the crises of <see cref="CrisisShape"/>, each with its
/// own bar length.
/// </summary>
public static class RecordedSeries
{
    private static readonly OrderedDictionary<string, PriceSeries> ByName = new(
        from asset in Enum.GetValues<CrisisAsset>()
        from crisis in Enum.GetValues<CrisisShape>()
        where CrisisPaths.Has(crisis, asset)
        select KeyValuePair.Create(NameOf(crisis, asset), CrisisPaths.Bars(crisis, asset)),
        StringComparer.Ordinal);

    /// <summary>Names of all series, such as "ftx-2022" for ether and "ftx-2022-btc" for bitcoin.</summary>
    public static IReadOnlyList<string> Names { get; } = [.. ByName.Keys];

    /// <summary>The series used by a market that does not specify one: the crash of 12 March 2020.</summary>
    public static PriceSeries Default { get; } = ByName["black-thursday-2020"];

    /// <summary>Returns the series with the given name, or null if there is none.</summary>
    public static PriceSeries? Find(string name) => ByName.GetValueOrDefault(name);

    private static string NameOf(CrisisShape shape, CrisisAsset asset) =>
        KebabCase.From(shape.ToString()) + (asset == CrisisAsset.Btc ? "-btc" : "");
}
