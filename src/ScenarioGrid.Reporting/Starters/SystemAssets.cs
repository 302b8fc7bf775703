using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Positions;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Reporting.Starters;

/// <summary>The assignment of the assets of several lenders to markets. Each symbol has one market.</summary>
/// <remarks>
/// An asset has a market of its own if a bridge backs it, if a venue trades it, or if lenders disagree on the factor
/// that it follows. Any other asset has the market of its factor.
/// </remarks>
internal sealed class SystemAssets
{
    private const string Dollar = BookAsset.DollarFactor;

    private readonly ILookup<string, BookAsset> _listings;
    private readonly string[] _backed;
    private readonly string[] _traded;

    public SystemAssets(IReadOnlyList<SystemMember> members)
    {
        _listings = members.SelectMany(member => member.Book?.Assets ?? []).ToLookup(asset => Key(asset.Name));
        _backed = [.. members.Where(member => member.IsBridge).Select(member => Key(member.Asset!))];
        _traded = [.. members.Where(member => member.IsVenue).Select(member => Key(member.Asset!))];
    }

    /// <summary>Returns the name of the market of a symbol. It is USD for a constant price.</summary>
    public string GetMarket(string symbol)
    {
        if (FindBacked(symbol) is { } backed)
        {
            return backed;
        }

        var followed = _listings[Key(symbol)].Select(asset => GetFactorMarket(asset.Factor)).Distinct().ToList();
        if (followed.Find(_backed.Contains) is { } claim)
        {
            // A separate market would hide that the token fails with the bridge.
            return claim;
        }

        return followed is [var only] && !_traded.Contains(Key(symbol)) ? only : Key(symbol);
    }

    /// <summary>Returns the market of a price factor, which is that of its token if a lender lists one.</summary>
    public string GetFactorMarket(string factor)
    {
        var name = Key(factor);
        var wrapped = 'W' + name;
        var isWrapped = name != Dollar && !_listings.Contains(name) && !_backed.Contains(wrapped)
            && (_listings.Contains(wrapped) || _traded.Contains(wrapped));
        return FindBacked(factor) ?? (isWrapped ? wrapped : name);
    }

    /// <summary>Returns the markets with their pegs, largest first.</summary>
    /// <param name="lenders">The lenders.</param>
    /// <param name="fitted">The instances of the file of markets.</param>
    /// <param name="problems">The collector of errors in that file.</param>
    public StarterFactor[] FindFactors(
        IReadOnlyList<SystemLender> lenders, IEnumerable<SpecEntry> fitted, DiagnosticBag problems)
    {
        var book = MergeListings(lenders);
        AssetExposure Add(IGrouping<string, AssetExposure> same) => new(
            book.Assets[book.IndexOfAsset(same.Key)] with { Factor = GetMarket(same.Key) },
            same.Sum(total => total.Supplied), same.Sum(total => total.Borrowed), same.First().MeanThreshold);

        var totals = lenders.SelectMany(lender => lender.Priced).GroupBy(total => Key(total.Asset.Name))
            .Select(Add).ToList();
        var factors = StarterFactor.Find(book, totals, PegEvidence.Assess(book, totals), fitted, problems);
        return [.. factors.SelectMany(factor => _backed.Contains(factor.Name) ? factor.AsBridged() : [factor])];
    }

    private static string Key(string symbol) => AssetSymbols.Normalise(symbol);

    private string? FindBacked(string symbol) =>
        Array.Find(_backed, backed => AssetSymbols.IsSameOrWrapped(symbol, backed));

    /// <summary>Returns a book with each symbol once and with all modes, which is the evidence for pegs.</summary>
    private PositionBook MergeListings(IReadOnlyList<SystemLender> lenders)
    {
        var assets = _listings.Select(same => same.MinBy(asset => asset.Factor == Dollar)!)
            .Select(asset => asset with { Name = Key(asset.Name), Factor = GetFactorMarket(asset.Factor) });
        var merged = new PositionBook([.. assets], []);
        int[] Move(PositionBook book, IEnumerable<int> indices) =>
            [.. indices.Select(index => merged.IndexOfAsset(Key(book.Assets[index].Name)))];

        var modes = lenders.Select(lender => lender.Book).SelectMany(book => book.Modes, (book, mode) =>
            mode with { Collateral = Move(book, mode.Collateral), Borrowable = Move(book, mode.Borrowable) });
        return merged with { Modes = [.. modes] };
    }
}
